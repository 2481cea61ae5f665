package grapevine.simulation.internal.legacy;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.types.DataType;
import grapevine.base.internal.Shares;
import grapevine.channel.Channel;
import grapevine.channel.Choco;
import grapevine.channel.TopK;
import grapevine.core.Compression;
import grapevine.simulation.internal.plan.ChannelRules;

/**
 * The rules of {@code legacy(true)} and {@code legacyUploads(true)}, under which the runs of earlier releases go on.
 *
 * @param withoutKinds whether messages have no kinds, as up to release 0.4.0; otherwise only uploads differ from today
 */
public record EarlierChannelRules(boolean withoutKinds) implements ChannelRules {
    private static final ChannelRules TODAY = new ChannelRules() {};

    public static ChannelRules of(Channel channel) {
        return channel.legacy() || channel.legacyUploads() ? new EarlierChannelRules(channel.legacy()) : TODAY;
    }

    @Override
    public boolean readsKinds() {
        return !withoutKinds;
    }

    @Override
    public boolean correctsMerges() {
        return !withoutKinds;
    }

    @Override
    public boolean compressesUpdates() {
        return false;
    }

    @Override
    public boolean countsAllAsCompressed() {
        return withoutKinds;
    }

    @Override
    public boolean keepsUnsentCopies() {
        return !withoutKinds;
    }

    @Override
    public Compression compressor(Compression chosen) {
        return withoutKinds ? withTies(chosen) : chosen;
    }

    /** The compression with a {@link TopK} that also sends all changes as large as the k-th. */
    private static Compression withTies(Compression compression) {
        if (compression instanceof Choco choco) return new Choco(withTies(choco.compressor()), choco.gamma());
        return compression instanceof TopK top ? new TopKWithTies(top) : compression;
    }

    private static final class TopKWithTies implements Compression {
        private final TopK top;

        TopKWithTies(TopK top) {
            this.top = top;
        }

        @Override
        public NDArray sent(NDArray A, NDArray known) {
            if (known == null) return A.duplicate();
            NDArray change = A.sub(known).abs();
            long at = A.size(1) - Math.max(1, Shares.ceil(top.fraction(), A.size(1)));
            return NDArrays.where(change.gte(change.sort(1).get(":, " + at + ":" + (at + 1))), A, known);
        }

        @Override
        public long bytes(long width, DataType type, boolean first) {
            return top.bytes(width, type, first);
        }
    }
}
