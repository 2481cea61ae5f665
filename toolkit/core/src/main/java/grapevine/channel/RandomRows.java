package grapevine.channel;

import ai.djl.ndarray.NDArray;
import grapevine.core.arrays.RowBuffers;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Compresses each row with its own generator, so that a client's message does not depend on who else sends. */
final class RandomRows {
    private RandomRows() {}

    /** A copy of A, each of whose rows {@code compress} has changed in place. */
    static NDArray compressed(
            NDArray A, IntFunction<RandomGenerator> random, BiConsumer<double[], RandomGenerator> compress) {
        List<RandomGenerator> each =
                IntStream.range(0, (int) A.size(0)).mapToObj(random).toList();
        return RowBuffers.changed(
                A,
                (row, i) -> compress.accept(row, each.get(i)),
                Set.copyOf(each).size() == each.size());
    }

    static IllegalArgumentException noGenerator(String compression) {
        return new IllegalArgumentException(
                compression + " needs random numbers, got sent(A, known); call sent(A, known, random)");
    }
}
