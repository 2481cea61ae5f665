package grapevine.core;

/**
 * What an array in a message is. This decides what staleness, compression, drops, absent clients and attackers do to it;
 * docs/reference/network.md has the table. {@link Round#mix} sends a {@link #MODEL}.
 *
 * <pre>{@code NDArray Y = round.messages().mix(state.tracker(), MessageKind.SHARES);}</pre>
 *
 * <p>Let A be what a client has, S its neighbours' compressed copy of that, and gamma the compression's consensus step
 * size. A model becomes A + gamma (merge(S) - S), and shares become A + gamma (W S - S). A positive quantity becomes A
 * + gamma (merge(A, the neighbours' S) - A); {@code Choco} sends its first message in full, and it is forged only where
 * the forgery is positive.
 *
 * <p>Faults treat a positive quantity as they treat a model, and a counter as they treat the rest of its message. Shares
 * that arrive twice are added twice only if they have a counter. Integers are never compressed.
 *
 * <p>A defence merges shares as it does models, and so does not keep their sum. At a server, it centres models and
 * shares on their reference, and other kinds on each client's own. Shares that are in transit wait for an absent
 * receiver.
 *
 * <p>Push-sum divides by its counter, so two rules keep that from draining. With {@code staleness(k)}, a client sends only
 * 1 / (k + 1) of the usual amount of shares that have a counter. If such a share is dropped, it arrives with the next message
 * over its link, as in push-sum with running sums. Compressed copies of such shares are scaled by the change of their counter.
 */
public enum MessageKind {
    /** An estimate that receivers merge with their own, such as a model or its momentum. */
    MODEL,
    /**
     * Amounts whose sum over the clients matters, such as a gradient tracker or an update. The sender gives them up at
     * once, and the receiver adds them when they arrive. Only counters can be sent in the same message.
     *
     * <p>Send gradients and updates to a server as shares. With local steps, such an algorithm needs a loop of its own,
     * so that it sends the update of the whole round.
     */
    SHARES,
    /** An estimate that must stay positive, such as a variance. Its logarithm is compressed. */
    POSITIVE,
    /**
     * A few numbers that are neither compressed nor forged, such as a number of steps. With shares, it is one number
     * that says how many models they add up, and it is divided as they are.
     */
    COUNTER,

    /** Numbers that are neither a model nor an update, such as predictions. Each message is compressed by itself. */
    VALUES
}
