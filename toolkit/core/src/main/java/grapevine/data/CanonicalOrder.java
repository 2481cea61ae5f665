package grapevine.data;

import grapevine.base.Records;
import grapevine.data.privacy.RowWise;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.IntStream;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * Sorts another source's examples by their hashes, so that copies of a data set give the same results even if they
 * store the examples in different orders. The new order looks random, and the copies get the same splits and batches.
 *
 * <pre>{@code
 *   Experiment.ring(10).data(new Standardised(new CanonicalOrder(new Cifar10())))
 * }</pre>
 *
 * <p>Training and test examples are each sorted by their SHA-256. Apply it before other sources that select or change
 * examples, since those depend on the order.
 *
 * @param source the examples
 */
public record CanonicalOrder(Source source) implements Derived, RowWise {

    public CanonicalOrder {
        Records.require(source != null, "CanonicalOrder(source) needs a source, got null");
    }

    @Override
    public Dataset change(Dataset all) {
        return all.with(sorted(all.train()), sorted(all.test()));
    }

    private static Samples sorted(Samples examples) {
        byte[][] hashes = new byte[examples.size()][];
        Arrays.setAll(hashes, k -> hash(examples.at(k)));
        return examples.at(IntStream.range(0, hashes.length)
                .boxed()
                .sorted(Comparator.comparing(k -> hashes[k], Arrays::compareUnsigned))
                .mapToInt(k -> k)
                .toArray());
    }

    /** Stored results depend on these bytes, which are big-endian. */
    private static byte[] hash(Samples one) {
        int numbers = one.width() + one.targetWidth() + 1 + one.subjects().length;
        ByteBuffer bytes = ByteBuffer.allocate(Float.BYTES * numbers + one.maskWidth());
        for (float feature : one.features()) bytes.putFloat(feature);
        for (float target : one.targets()) bytes.putFloat(target);
        bytes.putInt(one.labels()[0]);
        for (int subject : one.subjects()) bytes.putInt(subject);
        return DigestUtils.sha256(bytes.put(one.masks()).array());
    }
}
