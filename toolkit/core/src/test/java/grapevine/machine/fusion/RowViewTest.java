package grapevine.machine.fusion;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.NDScope;
import ai.djl.ndarray.index.NDIndex;
import grapevine.core.Engines;
import grapevine.fixtures.TestSize;
import grapevine.machine.Parallel;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Recorded rows have the engine's bits and shapes, and share their memory as the engine's views do. */
class RowViewTest {
    private static final int N = 4, D = 50_003;

    private final NDManager manager = Engines.manager("PyTorch");
    private final NDArray state = manager.arange((float) N * D).sin().reshape(N, D);
    private final Fusion fusion = new Fusion(state);
    private final NDArray lazy = fusion.constant(state);

    @AfterEach
    void close() {
        fusion.close();
        manager.close();
    }

    private static NDArray any(List<NDArray> arrays, Random random) {
        return arrays.get(random.nextInt(arrays.size()));
    }

    /** A random program on whole arrays and rows, and all that it leaves open. */
    private static List<NDArray> program(NDArray X, int seed) {
        Random random = new Random(seed);
        List<NDArray> wholes = new ArrayList<>(List.of(X.add(1), Fusion.duplicate(X)));
        List<NDArray> rows =
                new ArrayList<>(List.of(X.get(0).duplicate(), wholes.get(0).get(1)));
        for (int step = 0; step < 40; step++) {
            NDArray A = any(wholes, random), a = any(rows, random), b = any(rows, random);
            int i = random.nextInt(N);
            switch (random.nextInt(22)) {
                case 0, 1 -> rows.add(A.get(i));
                case 2 -> rows.add(A.get(i + ":" + (i + 1)));
                case 3 -> rows.add(X.get(i).sub(a));
                case 4 -> rows.add(a.reshape(1, -1));
                case 5 -> rows.add(a.reshape(-1));
                case 6 -> rows.add(a.add(b).div(3));
                case 7 -> rows.add(a.mul(0.3).mul(0.7).sub(b.mul(0.1)));
                case 8 -> rows.add(a.div(b.mul(b).add(1)));
                case 9 -> rows.add(Fusion.duplicate(a));
                case 10 -> rows.add(a.zerosLike().sub(0.5).mul(b.max().reshape(1, 1)));
                case 11 -> rows.add(a.tanh());
                case 12 -> a.muli(0.9);
                case 13 -> a.addi(b.duplicate().reshape(-1));
                case 14 -> A.addi(0.25);
                case 15 -> A.get(":, 1:3").negi();
                case 16 -> A.set(new NDIndex(i), a.duplicate().reshape(-1));
                case 17 -> wholes.add(A.sub(a));
                case 18 -> wholes.add(a.add(A));
                case 19 -> wholes.set(random.nextInt(wholes.size()), X.add(i)).close();
                case 20 -> rows.set(random.nextInt(rows.size()), A.get(i)).close();
                default -> {
                    try (NDScope scope = new NDScope()) {
                        scope.suppressNotUsedWarning();
                        a.add(A.get(i)).sum();
                    }
                }
            }
        }
        rows.addAll(wholes);
        return rows;
    }

    static IntStream seeds() {
        return IntStream.range(0, TestSize.LONG ? 1000 : 30);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aRandomProgramGivesTheEnginesNumbers(int seed) {
        Parallel.alone("PyTorch", 0, () -> {
            List<NDArray> expected = program(state, seed), made = program(lazy, seed);
            for (int k = 0; k < made.size(); k++) {
                assertEquals(expected.get(k).getShape(), made.get(k).getShape());
                assertTrue(
                        expected.get(k).contentEquals(k % 2 == 0 ? Fusion.read(made.get(k)) : made.get(k)),
                        "array " + k);
            }
        });
    }

    @Test
    void aSumOfCopiedRowsIsNotComputedBeforeItIsNeeded() {
        NDArray Y = lazy.add(1), sum = Y.get(0).reshape(1, -1);
        for (int j = 1; j < N; j++) sum = sum.add(Fusion.duplicate(Y.get(j)));
        assertEquals(N - 1, ((LazyArray) sum).node().depth());
        assertTrue(Fusion.isLazy(Y));
    }

    @Test
    void rowsThatAreClosedLeaveNoMoreMemoryBehindThanTheModelsTake() {
        NDArray a = lazy.get(0).duplicate();
        int before = manager.getManagedArrays().size();
        for (int k = 0; k < 10 * N; k++)
            try (NDScope scope = new NDScope()) {
                scope.suppressNotUsedWarning();
                NDArray shifted = a.add(k);
                shifted.mul(shifted).dot(shifted);
            }
        assertEquals(before + N, manager.getManagedArrays().size());
    }

    @Test
    void aRowSeesALaterChangeOfItsArray() {
        NDArray Y = lazy.add(1), row = Y.get(2);
        Y.muli(2);
        assertArrayEquals(state.get(2).add(1).mul(2).toFloatArray(), row.mul(1).toFloatArray());
    }

    @Test
    void aRowFromALoopOutlivesItsArray() {
        int mark = fusion.mark();
        NDArray row = lazy.add(1).get(2);
        fusion.freeSince(mark, lazy);
        fusion.endLoop();
        assertArrayEquals(state.get(2).add(1).toFloatArray(), row.mul(1).toFloatArray());
    }

    @Test
    void threadsMayShareTheRowsOfAnArray() {
        NDArray Y = lazy.add(1);
        List<NDArray> rows = IntStream.range(0, N).mapToObj(i -> Y.get(i)).toList();
        Parallel.each("PyTorch", N, i -> rows.get(i).addi(rows.get(i).mul(2)));
        assertArrayEquals(state.add(1).mul(3).toFloatArray(), Y.toFloatArray());
    }
}
