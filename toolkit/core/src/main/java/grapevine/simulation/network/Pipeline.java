package grapevine.simulation.network;

import java.util.function.BiFunction;

/**
 * The way of every message: encode, forge, count, deliver, merge. There are two payloads. {@link DenseRows} go to all
 * neighbours and stay one array, so that mixing is one product; {@link Envelopes} each have one receiver.
 */
final class Pipeline {
    private Pipeline() {}

    /**
     * The messages of one call.
     *
     * @param <E> the messages as their senders have encoded them
     * @param <F> what is on its way to the receivers
     * @param <A> what arrives
     */
    interface Payload<E, F, A> {
        /** Compresses the messages, with the {@link MessageEncoder}. */
        E encode();

        /** Replaces those of attackers, with the {@link Forgery}. */
        F forge(E encoded);

        /** Adds what was sent to the exchange's traffic, whether it arrives or not. */
        void count(E encoded);

        /** Drops, delays and damages them as the links do, or hands them to the {@link Transport} of a real peer. */
        A deliver(F forged);
    }

    /** Sends the messages, and returns what their receivers make of them. */
    static <E, F, A, R> R pass(Payload<E, F, A> payload, BiFunction<E, A, R> merge) {
        E encoded = payload.encode();
        F forged = payload.forge(encoded);
        payload.count(encoded);
        return merge.apply(encoded, payload.deliver(forged));
    }
}
