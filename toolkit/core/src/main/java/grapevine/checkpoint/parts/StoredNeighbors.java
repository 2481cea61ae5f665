package grapevine.checkpoint.parts;

import java.util.List;

/**
 * The neighbours of {@code federated(n, m)} in JSON. They are n (n - 1) numbers, for which the number n stands. Those of
 * {@code served(n, participants)} follow from its name, and the word {@link #SERVED} stands for them. Any other graph has
 * its lists.
 */
public final class StoredNeighbors {
    public static final String NAME = "neighbors";
    public static final String SERVED = "served";

    private StoredNeighbors() {}

    /** The neighbours of a graph in the plain lists of Java, as a job holds those that need lists. */
    public static List<List<Integer>> plainLists(List<List<Integer>> neighbors) {
        return neighbors.stream().map(heard -> heard.stream().toList()).toList();
    }
}
