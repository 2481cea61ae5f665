package grapevine.data;

import grapevine.base.Records;
import grapevine.base.Shares;
import grapevine.base.stored.Transient;
import grapevine.data.privacy.RowWise;
import grapevine.data.tables.Metadata;
import grapevine.data.tables.SourceInputs;
import grapevine.data.tables.loading.ReaderRules;
import java.util.List;

/**
 * Holds out a share of another source's training examples and tests on them, for choices that must not depend on its
 * test examples. A record that was entered twice stays on one side. If a table tests on its latest rows or on whole groups, so does this.
 *
 * @param source the examples
 * @param share the share of the training examples that is held out, in (0, 1)
 * @param seed of the draw
 * @param rules set by Grapevine when it opens a stored run whose data it would now read otherwise
 */
public record HeldOut(Source source, double share, long seed, @Transient ReaderRules rules)
        implements Derived, RowWise {

    public HeldOut {
        rules = ReaderRules.orUsual(rules);
        Records.require(source != null, "HeldOut(source, share, seed) needs a source, got null");
        Records.require(share > 0 && share < 1, "HeldOut(source, share, seed) needs 0 < share < 1, got " + share);
    }

    /** Holds out this share with this seed. */
    public HeldOut(Source source, double share, long seed) {
        this(source, share, seed, null);
    }

    @Override
    public Dataset change(Dataset all) {
        List<int[]> parts = positions(all);
        return (rules.privacy() == null ? all : all.knowing(Metadata::hashes).to(all.hashes()))
                .keeping(parts.get(1), all.train().at(parts.get(0)))
                .splitBy(SourceInputs.byPosition("HeldOut", all.train().size(), seed, parts, null));
    }

    /** The positions that are held out, and those that remain. */
    List<int[]> positions(Dataset data) {
        Samples from = data.train();
        int size = from.size(), held = Shares.ceil(share, size);
        Records.require(
                held != size,
                "HeldOut(source, share, seed) needs examples that are left for training, got " + size + " in all");
        boolean hashed = rules.privacy() != null && data.metadata().drawsByHash();
        List<Integer> cuts = hashed ? List.of() : data.metadata().cuts();
        if (rules.lenient() ? cuts.indexOf(size) > 0 : !cuts.isEmpty())
            return (rules.lenient() ? data.metadata().with(Metadata::origins).to(List.of()) : data.metadata())
                    .cutOff(data.name(), size, held);
        List<int[]> parts = rules.positions(
                size,
                seed,
                () -> hashed
                        ? data.metadata().draw(data.hashes(), share, "HeldOut", seed)
                        : from.holdOut(rules).positions(held, seed));
        Records.require(
                parts.get(0).length != 0 && parts.get(1).length != 0,
                "HeldOut(source, share, seed) needs different examples, got " + size
                        + (hashed ? " that were all drawn for one side" : " copies of one"));
        return parts;
    }
}
