package grapevine.machine.vector;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.machine.Workers;
import grapevine.machine.vector.LoopBody.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A loop computes the same bits, whether it is interpreted or compiled. */
class LoopTest {
    private static final int OPERANDS = 4, ROWS = 3, STRIDE = 2200;
    private static final float[] SPECIAL = {0, -0f, Float.NaN, Float.NEGATIVE_INFINITY, -Float.MIN_VALUE, 1e-39f, 3e38f
    };
    private static final float[][] SCALARS = {{9, 0.5f, -2, 1}, {9, 0, 3, -0.1f}};

    private static Matrix matrix(int rows, float... numbers) {
        return Matrix.allocate(numbers.length).set(numbers).reshape(rows);
    }

    @Test
    void aSingleRowStandsForAllAndCollectsSums() {
        Loop loop = Loop.of(body -> {
            Value scaled = body.load(0).sub(body.load(1)).mul(Scalar.argument(0));
            scaled.relu().store(0);
            body.load(2).add(scaled).store(2);
        });
        Matrix x = matrix(2, 1, 2, 3, 4), sums = matrix(1, 0, 0);
        loop.run(new float[][] {{9, 2, -1}}, 1, x, matrix(1, 0, 5), sums); // 2 (1, -3) and -(3, -1)
        assertArrayEquals(new float[] {2, 0, 0, 1}, x.toArray());
        assertArrayEquals(new float[] {-1, -5}, sums.toArray());
    }

    @Test
    void aViewIsZeroIfItsOwnNumbersAreZeroOfEitherSign() {
        Matrix row = matrix(1, 1, 0, -0f, Float.NaN, 0, Float.MIN_VALUE);
        assertTrue(row.columnRange(1, 2).isZero());
        assertFalse(row.columnRange(1, 3).isZero());
        assertFalse(row.columnRange(4, 2).isZero());
    }

    @Test
    void equalBodiesShareALoop() {
        assertSame(
                Loop.of(body -> body.load(0).relu().store(1)),
                Loop.of(body -> body.load(0).relu().store(1)));
    }

    @Test
    void nothingOutsideAMatrixIsTouched() {
        Matrix row = Matrix.allocate(16);
        assertThrows(IllegalStateException.class, () -> row.view(0, 100, 16));
        assertThrows(IllegalStateException.class, () -> row.view(-1, 1, 1));
        assertThrows(
                IllegalStateException.class,
                () -> Loop.of(body -> body.load(0).store(1)).run(row, row.columnRange(0, 8)));
    }

    /** Loads of all operands, operations that begin with this one, and two stores. */
    private static List<Instruction> body(int first, int operations, Random random) {
        LoopBody body = new LoopBody();
        List<Value> values = new ArrayList<>(
                IntStream.range(0, OPERANDS).mapToObj(body::load).toList());
        List<Scalar> scalars = List.of(Scalar.ONE, Scalar.ONE, Scalar.of(-1), Scalar.argument(0), Scalar.argument(1));
        for (int k = 0; k < operations; k++) {
            Operation operation = List.of(Operation.values()).get((first + k) % Operation.values().length);
            Value a = operation == Operation.FILL ? null : values.get(values.size() - 1 - random.nextInt(2));
            Value b = operation.compareTo(Operation.ADD) < 0 ? null : values.get(random.nextInt(values.size()));
            Scalar u = scalars.get(random.nextInt(5)), v = scalars.get(random.nextInt(5));
            if (operation == Operation.GREATER || operation == Operation.LESSER) {
                a = body.compute(Operation.ORDERED, u, a, Scalar.ONE, null);
                b = body.compute(Operation.ORDERED, v, b, Scalar.ONE, null);
                values.add(body.compute(operation, Scalar.ONE, a, Scalar.ONE, b));
            } else values.add(body.compute(operation, u, a, v, b));
        }
        values.get(values.size() - 1).store(0);
        values.get(OPERANDS + operations / 2).store(OPERANDS - 1);
        return body.instructions;
    }

    /** All memory after a run on a worker, where denormal numbers count as zero. The last operand has one row. */
    private static float[] after(VectorLoop loop, int columns) {
        Random random = new Random(columns);
        float[] numbers = new float[OPERANDS * ROWS * STRIDE];
        for (int k = 0; k < numbers.length; k++)
            numbers[k] = random.nextInt(8) == 0 ? SPECIAL[random.nextInt(SPECIAL.length)] : random.nextFloat(-1, 3);
        Matrix all = matrix(1, numbers);
        Matrix[] operands = IntStream.range(0, OPERANDS)
                .mapToObj(k -> all.view(k * ROWS * STRIDE + k, k == OPERANDS - 1 ? 1 : ROWS, columns, STRIDE))
                .toArray(Matrix[]::new);
        Workers.each(1, 1, job -> loop.run(ROWS, operands, SCALARS, 1));
        return all.toArray();
    }

    @Test
    void generatedCodeHasTheBitsOfTheInterpreter() throws ReflectiveOperationException {
        assertTrue(VectorApi.available());
        Random random = new Random(0);
        for (int k = 0; k < 3 * Operation.values().length; k++) {
            List<Instruction> body = body(k, k < Operation.values().length ? 1 : 2 + random.nextInt(12), random);
            int columns = k % 13 == 12 ? 2100 : 17 + random.nextInt(60);
            assertArrayEquals(
                    after(new LoopInterpreter(body)::run, columns),
                    after(VectorLoopWriter.generate(body), columns),
                    body.toString());
        }
    }

    @Test
    void theQuickMaximumKeepsANaNInAnyPlace() throws ReflectiveOperationException {
        assertTrue(VectorApi.available());
        LoopBody body = new LoopBody();
        body.load(0)
                .quickMax(List.of(body.load(1), body.load(2), body.load(3)), Scalar.of(0.5f))
                .quickRelu()
                .store(4);
        float[] choices = {-2, -0.25f, 3, Float.NaN};
        int columns = 256; // every combination
        float[] numbers = new float[5 * columns], expected = new float[columns];
        for (int x = 0; x < columns; x++) {
            float largest = Float.NEGATIVE_INFINITY;
            for (int k = 0; k < 4; k++) {
                numbers[k * columns + x] = choices[(x >> (2 * k)) % 4];
                largest = Math.max(largest, numbers[k * columns + x]);
            }
            expected[x] = Math.max(0, largest + 0.5f);
        }
        for (VectorLoop loop : List.<VectorLoop>of(
                new LoopInterpreter(body.instructions)::run, VectorLoopWriter.generate(body.instructions))) {
            Matrix all = matrix(5, numbers);
            Matrix[] operands =
                    IntStream.range(0, 5).mapToObj(k -> all.rowRange(k, 1)).toArray(Matrix[]::new);
            loop.run(1, operands, SCALARS, 0);
            assertArrayEquals(expected, operands[4].toArray());
        }
    }

    /** The default run has only Java's first compiler. */
    @Test
    @Tag("long")
    void loopsAreHandedOverOnceTheyAreOptimisedAndKeepTheirBits() throws Exception {
        Random random = new Random(1);
        for (int k = 0, single = Operation.values().length; k < single + 3; k++) {
            List<Instruction> body = body(k, k < single ? 1 : 40 * (k - single + 1), random);
            CompletableFuture<VectorLoop> compiled = new CompletableFuture<>();
            LoopCompiler.compileLater(body, compiled::complete);
            VectorLoop loop = compiled.get();

            for (int columns : new int[] {1, 77, 2100})
                assertArrayEquals(
                        after(new LoopInterpreter(body)::run, columns), after(loop, columns), body.toString());
        }
    }
}
