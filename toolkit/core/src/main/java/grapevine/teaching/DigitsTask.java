package grapevine.teaching;

import grapevine.core.Engines;
import grapevine.core.Task;
import grapevine.data.Digits;
import grapevine.tasks.Classification;
import grapevine.tasks.Models;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** A small task for algorithms that need examples or layers: ten classes of synthetic digits, and an MLP. */
final class DigitsTask {
    private static final int EXAMPLES = 400, PER_CLIENT = 40, CLASSES = 10, HIDDEN = 8;
    static final int BATCH = 8;

    private DigitsTask() {}

    /** Clients with equal centres get equal examples, and others get different ones. */
    static Task insteadOf(Bowls bowls) {
        List<int[]> shares = Arrays.stream(bowls.center())
                .map(center -> new SplittableRandom(Arrays.hashCode(center))
                        .ints(0, EXAMPLES)
                        .distinct()
                        .limit(PER_CLIENT)
                        .toArray())
                .toList();
        Classification task = new Classification(
                new Digits(EXAMPLES, 100, 0).load(), shares, Models.mlp(CLASSES, HIDDEN), Engines.standard(), 0);
        task.prepareFurtherNetworks(IntStream.range(0, EXAMPLES).toArray(), false);
        return task;
    }
}
