package grapevine.data.privacy;

import grapevine.base.Records;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.apache.commons.codec.digest.MurmurHash3;

/** Draws rows by their own contents, so that adding or removing one moves no other. */
public final class RowHashes {
    private static final int COPIES_TOGETHER = 3;
    private static final double TEST_SHARE = 0.2;

    private RowHashes() {}

    /**
     * A hash for each row. The first few copies of a row share theirs. Each further one has its own, so that a table with
     * few distinct rows trains on all of them. Copies are interchangeable, so it does not matter which is removed.
     *
     * @param features a hash of those of a row
     * @param rest tells rows with equal features apart, by their labels and clients
     */
    public static List<Long> of(int rows, IntToLongFunction features, IntToLongFunction rest) {
        Map<Long, Integer> copies = new HashMap<>();
        return IntStream.range(0, rows)
                .mapToObj(row -> {
                    long hash = features.applyAsLong(row);
                    int copy = copies.merge(mix(hash, mix(0, rest.applyAsLong(row))), 1, Integer::sum);
                    return mix(hash, Math.max(copy, COPIES_TOGETHER));
                })
                .toList();
    }

    public static long of(String text) {
        return MurmurHash3.hash128x64(text.getBytes(StandardCharsets.UTF_8))[0];
    }

    /** A hash with one more number. */
    public static long mix(long hash, long more) {
        return new SplittableRandom(hash + more).nextLong();
    }

    /** The positions of the rows that are drawn, each with this probability, and those of the others. */
    public static List<int[]> draw(List<Long> hashes, double share, String purpose, long seed) {
        long salt = mix(of(purpose), seed);
        IntStream.Builder drawn = IntStream.builder(), others = IntStream.builder();
        for (int row = 0; row < hashes.size(); row++)
            (new SplittableRandom(mix(hashes.get(row), salt)).nextDouble() < share ? drawn : others).add(row);
        return List.of(drawn.build().toArray(), others.build().toArray());
    }

    /** The positions of the test rows, about a fifth, and those of the training rows. */
    public static List<int[]> split(String name, List<Long> hashes, long seed) {
        List<int[]> parts = draw(hashes, TEST_SHARE, "test", seed);
        Records.require(
                parts.get(0).length > 0 && parts.get(1).length > 0,
                name + " needs rows for training and for testing, got all on one side, since a private run draws each"
                        + " row or group by itself; give it test rows of its own, or another seed");
        return parts;
    }
}
