package grapevine.machine.fusion;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.index.NDIndex;
import ai.djl.ndarray.types.Shape;
import grapevine.core.Engines;
import grapevine.machine.Windows;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sparse rows behave as the ordinary array with the same numbers. */
class SparseRowsTest {
    private static final int N = 9, D = 5;

    private static NDArray random(Random random, int rows, NDManager manager) {
        float[] numbers = new float[rows * D];
        for (int k = 0; k < numbers.length; k++) numbers[k] = random.nextFloat();
        return manager.create(numbers, new Shape(rows, D));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7})
    void writesAndReadsAgreeWithAnOrdinaryArray(int seed) {
        Random random = new Random(seed * 7919L);
        try (NDManager manager = Engines.manager("PyTorch")) {
            NDArray row = random(random, 1, manager), plain = row.repeat(0, N);
            SparseRows sparse = (SparseRows) SparseRows.repeating(row, N);
            NDArray before = SparseRows.copy(sparse, manager);
            for (int step = 0; step < seed; step++) {
                int[] places = random.ints(0, N).distinct().limit(3).sorted().toArray();
                NDArray rows = random(random, 3, manager);
                sparse.write(rows, places, place -> place != 1);
                for (int r = 0; r < 3; r++) if (places[r] != 1) plain.set(new NDIndex("{}", places[r]), rows.get(r));
                assertEquals(plain.get(new NDIndex("{}", manager.create(places))), sparse.read(places, manager));
            }
            for (String index : List.of("3", "3:4", "2:7", ":4", ":"))
                assertEquals(plain.get(index), sparse.get(index), index);
            assertEquals(plain.get(4), sparse.get(4));
            assertEquals(plain, sparse.duplicate());
            assertEquals(plain.sum(), sparse.readable(manager).sum());
            assertEquals(seed == 0, Windows.equalRows(sparse));
            assertEquals(
                    4L * D * (1 + sparse.writtenRows().length),
                    SparseRows.of(sparse).orElseThrow().bytes());
            assertEquals(row.repeat(0, N), before);

            assertEquals(plain.get("-2:, 1"), sparse.get("-2:, 1"));
            assertTrue(SparseRows.of(sparse).isEmpty());
            assertEquals(plain.addi(1), sparse.addi(1));
        }
    }

    @Test
    void recordedResultsWithEqualRowsAreKeptAsOne() {
        try (NDManager manager = Engines.manager("PyTorch")) {
            NDArray row = manager.arange(20_000f).reshape(1, -1), X = SparseRows.repeating(row, 4);
            NDArray column = manager.arange(4f).reshape(4, 1);
            try (Fusion fusion = new Fusion(X)) {
                NDArray equal = fusion.constant(X).mul(2).add(row), different = equal.mul(column);
                fusion.compute(List.of(equal, different));
                assertTrue(SparseRows.isOneRow(Fusion.read(equal)) && SparseRows.isOneRow(X));
                assertEquals(row.mul(3).mul(column), Fusion.read(different));
                equal.get("1, 0:1").addi(1);
                assertArrayEquals(new float[] {0, 1, 0, 0}, equal.get(":, 0").toFloatArray());
            }
        }
    }
}
