package grapevine.teaching;

import grapevine.core.Engines;
import grapevine.core.Task;
import grapevine.data.Dataset;
import grapevine.data.Digits;
import grapevine.tasks.Classification;
import grapevine.tasks.Models;
import grapevine.tasks.NormalisedMlp;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/** A small task for algorithms that need examples or layers: ten classes of synthetic digits, and an MLP. */
final class DigitsTask {
    private static final int EXAMPLES = 400, PER_CLIENT = 40, CLASSES = 10, HIDDEN = 8;
    static final int BATCH = 8;
    private static final Dataset DIGITS = new Digits(EXAMPLES, 100, 0).load();

    private DigitsTask() {}

    /** Clients with equal centres get equal examples, and others get different ones. */
    static Task insteadOf(Bowls bowls) {
        return of(bowls.center(), i -> PER_CLIENT, false);
    }

    /** Each centre chooses the examples of a client, and clients with higher numbers get more. */
    static Task of(double[][] centers, boolean batchNorm) {
        return of(centers, i -> PER_CLIENT / 2 + 3 * i, batchNorm);
    }

    private static Task of(double[][] centers, IntUnaryOperator sizes, boolean batchNorm) {
        List<int[]> shares = IntStream.range(0, centers.length)
                .mapToObj(i -> new SplittableRandom(Arrays.hashCode(centers[i]))
                        .ints(0, EXAMPLES)
                        .distinct()
                        .limit(sizes.applyAsInt(i))
                        .toArray())
                .toList();
        Classification task = new Classification(
                DIGITS,
                shares,
                batchNorm
                        ? new NormalisedMlp(CLASSES, HIDDEN, HIDDEN, NormalisedMlp.Norm.BATCH).get()
                        : Models.mlp(CLASSES, HIDDEN),
                Engines.standard(),
                0);
        task.prepareFurtherNetworks(IntStream.range(0, EXAMPLES).toArray(), false, false);
        return task;
    }
}
