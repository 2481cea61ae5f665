package grapevine.simulation.network;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.types.DataType;
import grapevine.channel.Channel;
import grapevine.core.Compression;
import grapevine.core.Consensus;
import grapevine.core.Layout;
import grapevine.core.MessageKind;
import grapevine.core.Promise;
import grapevine.simulation.plan.Route;
import grapevine.simulation.plan.RunPlan;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Decides what late delivery, compression, faults and attackers do to one message, from the declared kinds of its
 * parts. The table in docs/reference/network.md states these rules.
 *
 * @param how merges the message; empty for the weighted mean, and if the algorithm reads it itself
 */
public record MessageRules(RunPlan plan, MessageSpec spec, Merge merge, Optional<Consensus> how) {
    private static final double LEAST_POSITIVE = 1e-20; // stands for 0, which has no logarithm

    /** Who merges what arrives. */
    public enum Merge {
        /** The weighted mean of one array, or the experiment's defence. */
        AVERAGE,
        /** An operator that the algorithm names, or the experiment's defence. */
        OPERATOR,
        /** The algorithm, which reads each message. */
        INBOX
    }

    /** The rules for messages that the algorithm reads itself. */
    public static MessageRules ofInbox(RunPlan plan, MessageSpec spec) {
        return new MessageRules(plan, spec, Merge.INBOX, Optional.empty());
    }

    /** Rejects parts with a row for each of so many clients that do not fit the declaration. */
    public void check(NDList parts, int rows) {
        if (merge != Merge.INBOX
                && !kinds().isEmpty()
                && !kinds().contains(MessageKind.MODEL)
                && kinds().stream().allMatch(MessageKind.COUNTER::equals))
            throw new IllegalArgumentException(
                    "mix needs a counter in one message with what it counts, got it alone; call"
                            + " mix(new NDList(sums, counter), new WeightedMean(), MessageKind.SHARES, MessageKind.COUNTER)");
        spec.check(parts, rows, true);
        if (route() == Route.COUNTED_SHARES
                && counter(parts).size() != counter(parts).size(0))
            throw new IllegalArgumentException(
                    "a message of shares needs a counter of one number per client, got the shape "
                            + counter(parts).getShape());
    }

    List<MessageKind> kinds() {
        return spec.kinds();
    }

    /** Whether the receivers compute weighted sums. */
    boolean linear() {
        return how.isEmpty() || how.get().averages();
    }

    /** Whether clients could add up the messages on their way, as an all-reduce does. */
    boolean addsUp() {
        return merge != Merge.INBOX && linear() && channel().compress() == null;
    }

    /**
     * Whether all clients merge the same compressed messages, their own too, as in an all-gather. Models under a compression with
     * a memory do not, since CHOCO's step is their error feedback.
     */
    boolean gathered() {
        return channel().allReduce()
                && plan.compressesBetweenClients()
                && (kinds().contains(MessageKind.SHARES) || !channel().remembers());
    }

    /** Whether the operator gives differences instead of models, as a coupling does. */
    boolean relative() {
        return how.isPresent() && how.get().relative();
    }

    /** Whether all clients of a server get the same result. */
    boolean treatsOwnRowLikeOthers() {
        return linear() || how.orElseThrow().promises().contains(Promise.OWN_LIKE_OTHERS);
    }

    /** Whether a defence needs a centre from the server, which has no row of its own. */
    boolean needsCentre() {
        return plan.defendsAtServer() && !how.orElseThrow().promises().contains(Promise.OWN_LIKE_OTHERS);
    }

    /**
     * Only a weighted sum can add up shares. A server answers at once, so nothing is in transit there. {@code delay(k)}
     * ignores the kinds, except where reordering, compression or changing links would make push-sum lose its shares.
     */
    Route route() {
        if (!kinds().contains(MessageKind.SHARES) || !linear() || plan.served()) return Route.MODELS;
        boolean counted = kinds().contains(MessageKind.COUNTER);
        if (channel().delay() == 0) return counted ? Route.COUNTED_SHARES : Route.SHARES;
        return counted && !plan.network().steady() ? Route.COUNTED_SHARES : Route.MODELS;
    }

    /** Whether the merge is A(t) + (W - I) A(t - k), the rule of {@code delay(k)}. Others take the current A(t). */
    boolean comparesSameAge() {
        if (channel().delay() == 0 || route() != Route.MODELS) return false;
        return how.isEmpty() || relative() || (linear() && channel().compress() != null);
    }

    /** Whether a part is compressed. Copies of a positive part cannot start at 0, so its first message is complete. */
    boolean compresses(int part, long width, DataType type, boolean first) {
        if (channel().compress() == null || !type.isFloating() || width == 0) return false;
        return spec.kind(part) != MessageKind.COUNTER
                && !(spec.kind(part) == MessageKind.POSITIVE
                        && first
                        && channel().remembers());
    }

    boolean compresses(int part, NDArray A, boolean first) {
        return compresses(part, A.size(), A.getDataType(), first);
    }

    /** The bytes of one client's row of a part. */
    long bytes(int part, long width, DataType type, boolean first) {
        if (!compresses(part, width, type, first)) return width * type.getNumOfBytes();
        return layout(part, width)
                .map(layout -> channel().compress().bytes(layout, type, first))
                .orElseGet(() -> channel().compress().bytes(width, type, first));
    }

    /** The tensors of a part, if the compression asks for them. */
    private Optional<Layout> layout(int part, long width) {
        return MessageLayouts.areRead(channel().compress())
                ? Optional.of(MessageLayouts.of(plan, spec, part, width))
                : Optional.empty();
    }

    private Channel channel() {
        return plan.channel();
    }

    NDArray counter(NDList parts) {
        return parts.get(kinds().indexOf(MessageKind.COUNTER));
    }

    /** The consensus step size gamma. */
    double step() {
        double gamma = channel().compress() == null || gathered()
                ? 1
                : channel().compress().step();
        // or a counter would drain before the first shares arrive, and dividing by it would blow up the steps
        return route() == Route.COUNTED_SHARES ? gamma / (channel().staleness() + 1.0) : gamma;
    }

    /** Whether an algorithm that reads each message gets this part with CHOCO's step in it. */
    boolean correctsReceived(int part) {
        return plan.compressesBetweenClients() && !kinds().isEmpty() && spec.kind(part) == MessageKind.MODEL;
    }

    /** Whether a part builds on the earlier messages of its name. */
    boolean remembers(int part) {
        return channel().remembers() && spec.kind(part) != MessageKind.VALUES;
    }

    /** Whether a receiver needs the messages that it has missed, and these cannot be added to the next for free. */
    boolean resends(NDList parts) {
        return IntStream.range(0, parts.size())
                .anyMatch(part -> compresses(part, parts.get(part), false)
                        && (remembers(part) || (merge != Merge.INBOX && route() == Route.COUNTED_SHARES)));
    }

    /**
     * The rows with which receivers enter the merge: their neighbours' copies of them, so that errors of compression
     * cancel. A difference of copies could make a positive part negative, so that enters as it is.
     */
    NDList own(NDList parts, NDList copies) {
        if (!keepsPositiveParts()) return copies;
        NDList own = new NDList();
        for (int part = 0; part < parts.size(); part++)
            own.add((spec.kind(part) == MessageKind.POSITIVE ? parts : copies).get(part));
        return own;
    }

    /** Whether {@link #own} takes some parts as they are now, whatever the age of the copies. */
    boolean keepsPositiveParts() {
        return plan.compressesBetweenClients() && kinds().contains(MessageKind.POSITIVE);
    }

    /**
     * Whether the neighbours scale their copy of shares by the change of the counter. Faults keep both moving while
     * their ratio settles, so an unscaled copy would never catch up.
     */
    boolean scalesCopies() {
        return route() == Route.COUNTED_SHARES;
    }

    /** The neighbours' copy of a part after its message; {@code known} is that before it. */
    NDArray compressed(int part, NDArray A, Optional<NDArray> known, IntFunction<RandomGenerator> random) {
        if (!compresses(part, A, known.isEmpty())) return A;
        if (spec.kind(part) != MessageKind.POSITIVE) return byCompressor(part, A, known, random);
        return byCompressor(part, log(A), known.map(MessageRules::log), random).exp();
    }

    private static NDArray log(NDArray A) {
        return A.maximum(LEAST_POSITIVE).log();
    }

    private NDArray byCompressor(int part, NDArray A, Optional<NDArray> known, IntFunction<RandomGenerator> random) {
        Compression how = channel().compress();
        Optional<Layout> layout = layout(part, A.size(1));
        NDArray sent = layout.isPresent()
                ? how.sent(A, known.orElse(null), layout.get(), random)
                : how.sent(A, known.orElse(null), random);
        if (sent == null || !sent.getShape().equals(A.getShape()))
            throw new IllegalArgumentException("compress(compression) needs to send numbers of shape " + A.getShape()
                    + ", got " + (sent == null ? null : sent.getShape()));
        return sent;
    }

    /** What arrives of a part if attackers forge its rows. They cannot send what receivers know to be impossible. */
    NDArray forged(int part, NDArray rows, UnaryOperator<NDArray> attack) {
        if (spec.kind(part) == MessageKind.COUNTER) return rows;
        DataType type = rows.getDataType();
        if (type == DataType.BOOLEAN)
            return attack.apply(rows.toType(DataType.FLOAT64, true)).neq(0);
        if (!type.isFloating()) {
            double half = Math.scalb(1.0, Byte.SIZE * type.getNumOfBytes() - 1);
            double least = type == DataType.UINT8 ? 0 : -half;
            return attack.apply(rows.toType(DataType.FLOAT64, true))
                    .clip(least, least + 2 * half - 1)
                    .toType(type, false);
        }
        NDArray forged = attack.apply(rows);
        return spec.kind(part) == MessageKind.POSITIVE ? NDArrays.where(forged.gt(0), forged, rows) : forged;
    }
}
