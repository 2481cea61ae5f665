package grapevine.core;

import ai.djl.ndarray.NDArray;
import grapevine.base.Records;
import grapevine.graph.RoundContext;
import java.util.Arrays;
import java.util.random.RandomGenerator;

/**
 * What Byzantine clients send instead of their true messages. They know all messages of the exchange, but not which will be
 * dropped; their own state is updated as if they were honest. Attacks are records. A {@link LinkAttack} sends each receiver
 * something else.
 *
 * <p>An attack has the same target in every algorithm: updates with a server, and models on a graph. One that takes the
 * {@code start} of the models gets models there too. {@link #onUpdates} and {@link #onModels} choose otherwise.
 */
public interface Attack {

    /**
     * The rows that the attackers send.
     *
     * @param own what they would send if they were honest, shape (f, p)
     * @param honest what the honest clients send, shape (n - f, p); in pairwise exchanges, the other client's row or
     *     none
     * @param random the source of all randomness
     * @return shape (f, p)
     */
    NDArray forge(NDArray own, NDArray honest, RandomGenerator random);

    /**
     * The same with the round and the clients of {@code own}. Runs call only this.
     *
     * <p>After {@code onUpdates()}, {@code own} is already the change of the model, so do not
     * subtract {@code start}.
     *
     * @param start the model with which each row of {@code own} began the round, without local layers
     */
    default NDArray forge(NDArray own, NDArray honest, NDArray start, RoundContext at) {
        return forge(own, honest, at.random());
    }

    /**
     * The same attack on the clients' updates instead of their models; see {@link OnUpdates}.
     *
     * <p>On a graph too, an update is a client's model minus the one that it had from the last exchange. A part of a
     * model is forged as it is, unless the algorithm gives its reference.
     *
     * <p>{@code ParallelSgd} sends gradients, and an update is -eta times a gradient. So between it and FedAvg, the
     * sizes of noise and of a clipping radius differ by the factor eta, and {@code ALittleIsEnough} shifts the other
     * way.
     */
    default Attack onUpdates() {
        return new OnUpdates(this);
    }

    /**
     * Lets this attack forge the models that clients send, instead of their updates. A run refuses it for an algorithm
     * that sends only updates or gradients.
     */
    default Attack onModels() {
        return ScheduledAttack.with(ScheduledAttack.of(this), ScheduledAttack::models)
                .to(true);
    }

    /** The same attack by these clients, instead of those that the seed draws. */
    default Attack by(int... clients) {
        Records.require(clients != null && clients.length > 0, "by(clients) needs a client, got none");
        return ScheduledAttack.with(this, ScheduledAttack::clients)
                .to(Arrays.stream(clients).boxed().toList());
    }

    /** The same attack from this round on, counted from 0: so many honest rounds come first. */
    default Attack fromRound(int round) {
        return ScheduledAttack.with(this, ScheduledAttack::from).to(round);
    }

    /** The same attack, which ends before this round. */
    default Attack untilRound(int round) {
        return ScheduledAttack.with(this, ScheduledAttack::until).to(round);
    }
}
