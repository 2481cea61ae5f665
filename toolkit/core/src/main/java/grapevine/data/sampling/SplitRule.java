package grapevine.data.sampling;

import java.util.List;

/** Draws held-out rows instead of {@link RandomSplit}, for a stored run that was trained beside such rows. */
public interface SplitRule {
    /**
     * The rows that are held out, and the others.
     *
     * @param order all rows, shuffled
     * @param equal the same number for rows with equal features
     * @param strata the stratum of each row
     * @param wanted how many rows each stratum should give
     */
    List<int[]> draw(int[] order, int[] equal, int[] strata, int[] wanted);

    /** The rows that are held out, a fifth of each of these shuffled groups by itself, and the others. */
    List<int[]> drawFifths(List<int[]> groups, int[] equal);
}
