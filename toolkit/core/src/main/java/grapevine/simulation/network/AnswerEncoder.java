package grapevine.simulation.network;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import grapevine.channel.Choco;
import grapevine.checkpoint.parts.SavedNetwork.StoreKey;
import grapevine.checkpoint.parts.SavedNetwork.Use;
import grapevine.core.Compression;
import grapevine.core.Layout;
import grapevine.core.MessageKind;
import grapevine.simulation.state.Rows;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntToLongFunction;

/**
 * Compresses one array a, shape (1, p), that a server sends again and again.
 *
 * <pre>
 *   a model:      w &lt;- w + Q(a - w),     clients get w                            (1)
 *   an update:    u = a - x + e,         clients get x + Q(u),    e &lt;- u - Q(u)    (2)
 * </pre>
 *
 * <p>The residual e is kept only for a compression that remembers, as it is for uploads. The mean of models is an update of
 * the clients' copy, whose residual is always kept; that is (1) again.
 *
 * @param name tells it apart from the server's other arrays
 * @param receiver a client, or {@link MessageId#ALL}
 * @param layout its tensors, if the sender knows them
 */
public record AnswerEncoder(Exchange exchange, String name, int receiver, MessageKind kind, Optional<Layout> layout) {
    /** What clients get, and the bytes for each of them. Asking for these counts as sending. */
    public record Answer(NDArray row, IntToLongFunction bytes) {}

    /** Sends a model by (1). Without a copy from an earlier message or from the start, it is sent in full. */
    public Answer model(NDArray A, Optional<NDArray> start) {
        return model(A, start, false);
    }

    /** The same, but if the model is {@code unchanged} since its message was {@linkplain #prepared prepared}, that one is sent. */
    public Answer model(NDArray A, Optional<NDArray> start, boolean unchanged) {
        if (!compresses(A)) return new Answer(A, client -> full(A));
        Optional<NDArray> copy = kept("copy", A);
        int waiting = exchange.store.count(key("prepared", receiver), 0);
        if (waiting > 0) exchange.store.setCount(key("prepared", receiver), 0);
        if (waiting > 0 && unchanged && copy.isPresent()) return new Answer(copy.get(), withMissed(A, false));
        if (waiting > 0) withMissed(A, false);
        return new Answer(built(A, start), withMissed(A, copy.isEmpty() && start.isEmpty()));
    }

    /**
     * The copy that clients will have after the next message with a model, which is counted when it is sent.
     *
     * @param changed false if that message is to tell them nothing new
     */
    public NDArray prepared(NDArray A, Optional<NDArray> start, boolean changed) {
        Optional<NDArray> copy = kept("copy", A).or(() -> start);
        if (!compresses(A) || copy.isEmpty()) return A;
        exchange.store.setCount(key("prepared", receiver), 1);
        if (changed) return built(A, start);
        keep("copy", copy.get());
        return copy.get();
    }

    private NDArray built(NDArray A, Optional<NDArray> start) {
        NDArray sent = kept("copy", A)
                .or(() -> start)
                .map(w -> A.contentEquals(w) ? w : w.add(ofModel(A.sub(w))))
                .orElse(A);
        keep("copy", sent);
        return sent;
    }

    /** What clients get of a mean of models that they have computed from their copy x. */
    NDArray mean(NDArray A, NDArray x) {
        if (!compresses(A)) return A;
        NDArray change = A.sub(x), U = kept("residual", A).map(change::add).orElse(change), Q = ofModel(U);
        keep("residual", U.sub(Q));
        return x.add(Q);
    }

    /** Q(a - w) in (1). Its random numbers depend on how many came before it, and not on when or how it is sent. */
    private NDArray ofModel(NDArray change) {
        int number = exchange.store.count(key("built", receiver), 0);
        exchange.store.setCount(key("built", receiver), number + 1);
        return rules(new Choco(compression(), 1))
                .compressed(0, change, Optional.of(change.zerosLike()), row -> exchange.plan
                        .streams()
                        .of("model answer", number, change.size()));
    }

    /** What clients get of an update, by (2); x is 0 if it is empty. */
    public NDArray update(NDArray A, Optional<NDArray> x) {
        if (!compresses(A)) return A;
        boolean feedsBack = rules(compression()).remembers(0);
        NDArray change = x.map(A::sub).orElse(A),
                U = feedsBack ? kept("residual", A).map(change::add).orElse(change) : change;
        NDArray Q =
                compressed(compression(), U, compression().remembers() ? Optional.of(U.zerosLike()) : Optional.empty());
        if (feedsBack) keep("residual", U.sub(Q));
        return x.map(Q::add).orElse(Q);
    }

    /** The size of one message. */
    public long bytes(NDArray A) {
        return compresses(A) ? rules(compression()).bytes(0, A.size(1), A.getDataType(), false) : full(A);
    }

    /**
     * Counts a message on which later ones build. A client also needs those that it has missed, or else all numbers.
     *
     * @param inFull whether this one has all numbers
     */
    IntToLongFunction withMissed(NDArray A, boolean inFull) {
        long each = bytes(A), most = Math.max(each, full(A));
        int number = exchange.store.count(key("sent", receiver), 0) + 1;
        exchange.store.setCount(key("sent", receiver), number);
        if (receiver != MessageId.ALL) return client -> inFull ? most : each;
        if (inFull) exchange.store.setCount(key("last in full", receiver), number);
        int complete = exchange.store.count(key("last in full", receiver), 0);
        return client -> {
            int has = exchange.store.count(key("received", client), 0);
            exchange.store.setCount(key("received", client), number);
            return has < complete ? most : Math.min(most, (number - has) * each);
        };
    }

    /** Keeps what all clients have before the first message: one row, or none. */
    public void keepStart(NDList common) {
        exchange.store.put(key("start", receiver), common);
    }

    /** Whether {@link #keepStart} has been called in this run. */
    public boolean hasStart() {
        return exchange.store.latest(key("start", receiver)).isPresent();
    }

    /** A copy of the row that is kept under a word, such as "start". */
    public Optional<NDArray> kept(String what, NDManager owner) {
        return exchange.store.latest(key(what, receiver)).flatMap(one -> Rows.shared(one.parts(), owner).stream()
                .findFirst());
    }

    private Compression compression() {
        return exchange.plan.channel().compressAnswers();
    }

    private MessageRules rules(Compression how) {
        return MessageRules.ofInbox(
                exchange.plan.compressing(how),
                MessageSpec.UNDECLARED
                        .of(kind)
                        .laidOut(layout.map(tensors -> Map.of(0, tensors)).orElseGet(Map::of)));
    }

    private boolean compresses(NDArray A) {
        return rules(compression()).compresses(0, A, true);
    }

    /** All receivers get the same random numbers, so that equal answers stay equal. */
    private NDArray compressed(Compression how, NDArray A, Optional<NDArray> known) {
        long[] path = exchange.now.path(
                new MessageId(name, 0).number() + exchange.store.count(key("sent", MessageId.ALL), 0));
        return rules(how).compressed(0, A, known, row -> exchange.plan.streams().of("answer", path));
    }

    private static long full(NDArray A) {
        return A.size() * A.getDataType().getNumOfBytes();
    }

    private StoreKey key(String what, int client) {
        return new StoreKey(Use.DOWNLINK, what + " of " + name, 0, client, MessageId.ALL);
    }

    private Optional<NDArray> kept(String what, NDArray like) {
        return exchange.store
                .latest(key(what, receiver))
                .filter(one -> Rows.alike(one.parts().head(), like))
                .map(one -> Rows.copies(one.parts(), like.getManager()).head());
    }

    public void keep(String what, NDArray row) {
        exchange.store.put(key(what, receiver), new NDList(row));
    }
}
