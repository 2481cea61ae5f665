package grapevine.graph;

import java.util.List;
import java.util.stream.IntStream;

/** Finds strongly connected components by Kosaraju's two searches, without recursion, since paths may be long. */
final class Components {
    private Components() {}

    /**
     * The clients of the largest component in ascending order; of equally large ones, that with the lowest client.
     *
     * @param senders from whom each client receives
     * @param receivers to whom each client sends
     */
    static int[] largest(List<List<Integer>> senders, List<List<Integer>> receivers) {
        int n = senders.size();
        int[] finished = finishingOrder(receivers), component = new int[n], sizes = new int[n + 1], queue = new int[n];
        for (int label = n; label > 0; label--) {
            int root = finished[label - 1];
            if (component[root] > 0) continue;
            component[root] = label;
            queue[sizes[label]++] = root;
            for (int head = 0; head < sizes[label]; head++)
                for (int j : senders.get(queue[head]))
                    if (component[j] == 0) {
                        component[j] = label;
                        queue[sizes[label]++] = j;
                    }
        }
        int largest = IntStream.of(component)
                .reduce((best, label) -> sizes[label] > sizes[best] ? label : best)
                .orElseThrow();
        return IntStream.range(0, n).filter(i -> component[i] == largest).toArray();
    }

    /** The clients in the order in which a depth-first search is done with them. */
    private static int[] finishingOrder(List<List<Integer>> next) {
        int n = next.size(), done = 0;
        int[] order = new int[n], path = new int[n], tried = new int[n];
        boolean[] seen = new boolean[n];
        for (int root = 0; root < n; root++) {
            if (seen[root]) continue;
            seen[root] = true;
            path[0] = root;
            for (int depth = 0; depth >= 0; ) {
                int i = path[depth];
                if (tried[i] == next.get(i).size()) {
                    order[done++] = path[depth--];
                    continue;
                }
                int j = next.get(i).get(tried[i]++);
                if (!seen[j]) path[++depth] = j;
                seen[j] = true;
            }
        }
        return order;
    }
}
