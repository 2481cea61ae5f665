package grapevine.simulation;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.types.DataType;
import grapevine.channel.Channel;
import grapevine.core.Compression;
import grapevine.core.Consensus;
import grapevine.core.MessageKind;
import grapevine.core.Promise;
import grapevine.core.Records;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Decides what late delivery, compression, faults and attackers do to one message, from the declared kinds of its
 * parts. The table in docs/reference/network.md states these rules.
 *
 * @param kinds one for each part; none if the algorithm declares nothing, which makes them models
 * @param how merges the message; null: the weighted mean, or the algorithm itself
 */
record MessageRules(Plan plan, List<MessageKind> kinds, Consensus how) {
    private static final double LEAST_POSITIVE = 1e-20; // stands for 0, which has no logarithm

    /** How the weights of missing, overtaken and duplicated messages are treated; see {@link Delivery}. */
    enum Route {
        MODELS,
        SHARES,
        COUNTED_SHARES
    }

    /** Rejects kinds that cannot be sent together. */
    static MessageRules of(Plan plan, Consensus how, MessageKind... kinds) {
        Records.require(
                kinds != null && Arrays.stream(kinds).allMatch(Objects::nonNull),
                "a message needs the kinds of its parts, got null; MessageKind.MODEL is one");
        List<MessageKind> all = List.of(kinds);
        if (all.contains(MessageKind.SHARES) && (all.contains(MessageKind.MODEL) || all.contains(MessageKind.POSITIVE)))
            throw new IllegalArgumentException(
                    "a message of shares needs only shares and counters, got " + all + "; send two messages");
        return new MessageRules(plan, all, how);
    }

    /** Rejects a counter that would be mixed under other rules than what it counts. */
    MessageRules mixed() {
        if (!kinds.isEmpty() && kinds.stream().allMatch(MessageKind.COUNTER::equals))
            throw new IllegalArgumentException(
                    "mix needs a counter in one message with what it counts, got it alone; call"
                            + " mix(new NDList(sums, counter), new WeightedMean(), MessageKind.SHARES, MessageKind.COUNTER)");
        return this;
    }

    void checkCount(NDList parts) {
        if (!kinds.isEmpty() && kinds.size() != parts.size())
            throw new IllegalArgumentException(
                    "a message needs one kind for each of its " + parts.size() + " parts, got " + kinds);
    }

    /** Rejects parts that do not fit the kinds. */
    void check(NDList parts) {
        checkCount(parts);
        if (route() == Route.COUNTED_SHARES
                && counter(parts).size() != counter(parts).size(0))
            throw new IllegalArgumentException(
                    "a message of shares needs a counter of one number per client, got the shape "
                            + counter(parts).getShape());
    }

    private Channel channel() {
        return plan.channel();
    }

    MessageKind kind(int part) {
        return kinds.isEmpty() || channel().legacy() ? MessageKind.MODEL : kinds.get(part);
    }

    NDArray counter(NDList parts) {
        return parts.get(kinds.indexOf(MessageKind.COUNTER));
    }

    /** Whether these may be sums of models with their number, as in push-sum. */
    boolean countsShares() {
        return kinds.contains(MessageKind.SHARES) && kinds.contains(MessageKind.COUNTER);
    }

    /** Whether its kind and type allow a part to hold models; {@link ModelParts} says whether it does. */
    boolean mayHoldModels(int part, NDArray A) {
        return A.getDataType().isFloating()
                && !A.isEmpty()
                && (kind(part) == MessageKind.MODEL || (kind(part) == MessageKind.SHARES && countsShares()));
    }

    /** Whether the receivers compute weighted sums. */
    boolean linear() {
        return how == null || how.averages();
    }

    /** Whether all clients of a server get the same result. */
    boolean treatsOwnRowLikeOthers() {
        return linear() || how.promises().contains(Promise.OWN_LIKE_OTHERS);
    }

    /** Only a weighted sum can add up shares. A server answers at once, so nothing is in transit there. */
    Route route() {
        if (!kinds.contains(MessageKind.SHARES)
                || !linear()
                || plan.served()
                || channel().legacy()) return Route.MODELS;
        Route route = kinds.contains(MessageKind.COUNTER) ? Route.COUNTED_SHARES : Route.SHARES;
        return channel().delay() > 0 ? EarlierRules.routeUnderDelay(plan, route) : route;
    }

    /** Whether late messages are compared with the receiver's own row of their round, instead of its current one. */
    boolean comparesSameAge() {
        return channel().delay() > 0 && route() == Route.MODELS && EarlierRules.comparesSameAge(how, channel());
    }

    /** Whether the operator needs a centre that a server has to give, since it has no row of its own. */
    boolean centredByServer() {
        if (!needsCentre()) return false;
        boolean serverHasModel = plan.algorithm().promises().contains(Promise.ENDS_WITH_EXCHANGE);
        return kinds.contains(MessageKind.SHARES) || (kinds.contains(MessageKind.MODEL) && serverHasModel);
    }

    /** Whether a server that has no centre of its own takes each client's upload for it. */
    boolean centredOnUploads() {
        return needsCentre() && !channel().legacy();
    }

    boolean needsCentre() {
        return plan.served() && plan.consensus() != null && !how.promises().contains(Promise.OWN_LIKE_OTHERS);
    }

    /** The consensus step size gamma. */
    double step() {
        double gamma = channel().compress() == null ? 1 : channel().compress().step();
        // or a counter would drain before the first shares arrive, and dividing by it would blow up the steps
        return route() == Route.COUNTED_SHARES ? gamma / (channel().staleness() + 1.0) : gamma;
    }

    /** Whether a merge takes CHOCO's step. A server merges what arrives, and has no model of its own to correct. */
    boolean correctsCompression() {
        return channel().compress() != null && !channel().legacy() && !plan.served();
    }

    /** Whether an algorithm that reads each message gets this part with CHOCO's step in it. */
    boolean correctsReceived(int part) {
        return correctsCompression() && !kinds.isEmpty() && kind(part) == MessageKind.MODEL;
    }

    /**
     * The rows with which receivers enter the merge: their neighbours' copies of them, so that errors of compression
     * cancel. A difference of copies could make a positive part negative, so that enters as it is.
     */
    NDList own(NDList parts, NDList copies) {
        if (!keepsPositiveParts()) return copies;
        NDList own = new NDList();
        for (int part = 0; part < parts.size(); part++)
            own.add((kind(part) == MessageKind.POSITIVE ? parts : copies).get(part));
        return own;
    }

    /** Whether {@link #own} takes some parts as they are now, whatever the age of the copies. */
    boolean keepsPositiveParts() {
        return correctsCompression() && kinds.contains(MessageKind.POSITIVE);
    }

    /** Whether a part is compressed. Copies of a positive part cannot start at 0, so its first message is complete. */
    boolean compresses(int part, NDArray A, boolean first) {
        if (channel().compress() == null || !A.getDataType().isFloating() || A.isEmpty()) return false;
        return kind(part) != MessageKind.COUNTER
                && !(kind(part) == MessageKind.POSITIVE && first && channel().remembers());
    }

    /**
     * Whether the neighbours scale their copy of shares by the change of the counter. Faults keep both moving while
     * their ratio settles, so an unscaled copy would never catch up.
     */
    boolean scalesCopies() {
        return route() == Route.COUNTED_SHARES;
    }

    /** The bytes of one client's row of a part. */
    long bytes(int part, NDArray A, boolean first) {
        boolean compressed =
                compresses(part, A, first) || (channel().legacy() && channel().compress() != null);
        return compressed ? channel().compress().bytes(A.size(1), A.getDataType(), first) : Traffic.bytes(A);
    }

    /** The neighbours' copy of a part after its message; {@code known} is that before it, or null. */
    NDArray compressed(int part, NDArray A, NDArray known, IntFunction<RandomGenerator> random) {
        if (!compresses(part, A, known == null)) return A;
        if (kind(part) != MessageKind.POSITIVE) return compressed(A, known, random);
        return compressed(log(A), known == null ? null : log(known), random).exp();
    }

    private static NDArray log(NDArray A) {
        return A.maximum(LEAST_POSITIVE).log();
    }

    private NDArray compressed(NDArray A, NDArray known, IntFunction<RandomGenerator> random) {
        Compression chosen = channel().compress();
        NDArray sent = (channel().legacy() ? EarlierRules.withTies(chosen) : chosen).sent(A, known, random);
        if (sent == null || !sent.getShape().equals(A.getShape()))
            throw new IllegalArgumentException("compress(compression) needs to send numbers of shape " + A.getShape()
                    + ", got " + (sent == null ? null : sent.getShape()));
        return sent;
    }

    /** What arrives of a part if attackers forge its rows. They cannot send what receivers know to be impossible. */
    NDArray forged(int part, NDArray rows, UnaryOperator<NDArray> attack) {
        if (kind(part) == MessageKind.COUNTER) return rows;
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
        return kind(part) == MessageKind.POSITIVE ? NDArrays.where(forged.gt(0), forged, rows) : forged;
    }
}
