package grapevine.data;

import grapevine.core.Records;
import grapevine.data.internal.sampling.HoldOut;
import java.util.List;

/**
 * Holds out a share of another source's training examples and tests on them, for choices that must not depend on its
 * test examples. Copies of an example stay together.
 *
 * @param source the examples
 * @param share the share of the training examples that is held out, in (0, 1)
 * @param seed of the draw
 */
public record HeldOut(Source source, double share, long seed) implements Derived {

    public HeldOut {
        Records.require(source != null, "HeldOut(source, share, seed) needs a source, got null");
        Records.require(share > 0 && share < 1, "HeldOut(source, share, seed) needs 0 < share < 1, got " + share);
    }

    @Override
    public Dataset change(Dataset all) {
        List<int[]> parts = positions(all.train());
        return all.with(all.train().at(parts.get(1)), all.train().at(parts.get(0)));
    }

    /** The positions that are held out, and those that remain. */
    List<int[]> positions(Samples from) {
        int size = from.size(), held = (int) Math.ceil(share * size);
        Records.require(
                held != size,
                "HeldOut(source, share, seed) needs examples that are left for training, got " + size + " in all");
        List<int[]> parts = HoldOut.positions(from.features(), from.width(), size, held, seed);
        Records.require(
                parts.get(0).length != 0,
                "HeldOut(source, share, seed) needs different examples, got " + size + " copies of one");
        return parts;
    }
}
