package grapevine.machine;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.index.NDIndex;
import ai.djl.ndarray.types.Shape;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The product W A for a sparse W by the engine's operators alone, so that A stays on its device. Receivers with equally
 * many senders are computed together. Nothing is padded with zero weights, which would spread a sender's NaN.
 */
final class GatheredSums {
    /** Receivers with equally many senders, and the senders and weights of one after the other. */
    private record Group(int receivers, int[] senders, double[] weights) {}

    private final List<Group> groups = new ArrayList<>();
    private final int[] places; // of each receiver among the rows of all groups

    /** Takes the columns and the numbers of each row of W. No group gathers more rows than A has. */
    GatheredSums(int[][] senders, double[][] weights) {
        int n = senders.length, place = 0;
        places = new int[n];
        Map<Integer, List<Integer>> byDegree = new TreeMap<>();
        for (int i = 0; i < n; i++)
            byDegree.computeIfAbsent(senders[i].length, degree -> new ArrayList<>())
                    .add(i);
        for (List<Integer> alike : byDegree.values()) {
            for (int i : alike) places[i] = place++;
            int most = Math.max(1, n / Math.max(1, senders[alike.get(0)].length));
            for (int first = 0; first < alike.size(); first += most) {
                List<Integer> some = alike.subList(first, Math.min(alike.size(), first + most));
                groups.add(new Group(
                        some.size(),
                        some.stream()
                                .flatMapToInt(i -> Arrays.stream(senders[i]))
                                .toArray(),
                        some.stream()
                                .flatMapToDouble(i -> Arrays.stream(weights[i]))
                                .toArray()));
            }
        }
    }

    /** W A in A's manager, for A of shape (n, d). */
    NDArray of(NDArray A) {
        try (NDManager scope = A.getManager().newSubManager(A.getDevice())) {
            NDList parts = new NDList();
            for (Group group : groups) parts.add(sums(group, A, scope));
            NDArray all = NDArrays.concat(parts);
            parts.close();
            return scope.ret(rows(all, places, scope));
        }
    }

    private static NDArray sums(Group group, NDArray A, NDManager owner) {
        long m = group.receivers, degree = group.senders.length / m, d = A.size(1);
        if (degree == 0) return owner.zeros(new Shape(m, d), A.getDataType());
        try (NDManager scope = owner.newSubManager()) {
            NDArray w = scope.create(group.weights, new Shape(m, degree, 1)).toType(A.getDataType(), false);
            NDArray terms = rows(A, group.senders, scope).reshape(m, degree, d);
            return scope.ret(terms.muli(w).sum(new int[] {1}));
        }
    }

    private static NDArray rows(NDArray A, int[] indices, NDManager owner) {
        NDArray rows = A.get(new NDIndex("{}", owner.create(indices)));
        rows.attach(owner);
        return rows;
    }
}
