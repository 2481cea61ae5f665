package grapevine.data.internal.sampling;

import grapevine.data.Dataset;
import grapevine.data.Samples;
import grapevine.data.internal.io.Memory;
import grapevine.data.internal.privacy.RowHashes;
import java.util.List;

/** Chooses among the training examples of a private run, each by its own {@link RowHashes hash}. */
public final class HashedExamples {
    private HashedExamples() {}

    /** The hash of each training example. */
    public static List<Long> hashes(Dataset data) {
        Samples train = data.train();
        List<Long> known = data.metadata().hashes();
        return known.size() == train.size()
                ? known
                : Memory.recall(
                        train.labels(), List.of(RowHashes.class, train.features(), train.subjects()), () -> new HoldOut(
                                        train.features(), train.labels(), train.targets(), train.subjects(), null)
                                .hashes());
    }

    /** The positions of about this share of the examples, in whole groups if the test rows are, and those of the others. */
    public static List<int[]> draw(Dataset data, double share, String purpose, long seed) {
        List<Long> groups = data.metadata().groupHashes();
        return RowHashes.draw(groups.size() == data.train().size() ? groups : hashes(data), share, purpose, seed);
    }

    /** Whether examples can be held out so, which they cannot if they have to be the latest. */
    public static boolean canDraw(Dataset data) {
        return data.metadata().cuts().isEmpty()
                || !data.metadata().groupHashes().isEmpty();
    }
}
