package grapevine.channel;

import grapevine.base.Change;
import grapevine.base.Records;
import grapevine.base.stored.Added;
import grapevine.core.RandomStreams;
import java.util.random.RandomGenerator;

/**
 * When clients compute and exchange, and how long that takes in virtual time: {@code new
 * Timing().clocks(Clocks.edges(0.5)).compute(new ExponentialTime(1))}. A synchronous round takes as long as its slowest
 * client and link; a pairwise exchange as long as the slower of the two.
 *
 * <p>A round counts at least as many gradients as local steps. If crashes leave nothing that takes time, it counts one
 * unit. Messages that a client sends in one phase, without a step between them, take the link's time once. A client
 * waits for a message only at {@code inbox(name)}, after {@code shareModel}, or at the end of {@code whileSending}.
 *
 * <p>In an asynchronous run with durations, your {@code step} is computed when its exchange begins, and takes effect
 * when it ends. Its {@code t()} and {@code time()} are those of the beginning.
 *
 * @param clocks what starts pairwise exchanges; null: synchronous rounds
 * @param compute how long a client takes for one gradient; null: no time
 * @param link how long one exchange over a link takes; null: no time
 * @param trigger >= 0: two clients exchange only if one of them has moved further than this, in Euclidean distance,
 *     since its last exchange; 0: always
 * @param deadline the longest time that a server waits in a round; 0: it has none
 * @param waitFor after how many uploads a server ends a round and discards the others; 0: it waits for all
 * @param buffer after how many uploads a server ends a round while the others work on; 0: nobody works on
 */
public record Timing(
        Clocks clocks,
        Times compute,
        Times link,
        double trigger,
        @Added("0") double deadline,
        @Added("0") int waitFor,
        @Added("0") int buffer) {
    /** Synchronous rounds that take a unit of time each. */
    public Timing() {
        this(null, null, null, 0, 0, 0, 0);
    }

    /** Rejects numbers out of range, and durations that cannot be saved. */
    public Timing {
        Records.require("compute(times)", compute, "Times");
        Records.require("link(times)", link, "Times");
        if (!(trigger >= 0 && trigger < Double.POSITIVE_INFINITY))
            throw new IllegalArgumentException("trigger(distance) needs a finite distance >= 0, got " + trigger);
        Records.require(
                deadline >= 0 && Double.isFinite(deadline),
                "deadline(time) needs a finite time > 0, or 0 for none, got " + deadline);
        Records.require(waitFor >= 0, "waitFor(uploads) needs uploads >= 1, or 0 for all, got " + waitFor);
        Records.require(buffer >= 0, "buffer(uploads) needs uploads >= 1, or 0 for none, got " + buffer);
        Records.require(
                waitFor == 0 || buffer == 0,
                "a server needs one rule for stragglers, got waitFor(" + waitFor + ") and buffer(" + buffer
                        + "); set one of them to 0 first");
    }

    /** Clients exchange in pairs whenever a clock rings; {@code null}: synchronous rounds. */
    public Timing clocks(Clocks other) {
        return Change.of(this, Timing::clocks).to(other);
    }

    /** How long a client takes for one gradient, such as {@code new ExponentialTime(1)}. */
    public Timing compute(Times law) {
        return Change.of(this, Timing::compute).to(law);
    }

    /** How long one exchange over a link takes. */
    public Timing link(Times law) {
        return Change.of(this, Timing::link).to(law);
    }

    /** Two clients exchange only if one of them has moved further than this since its last exchange. */
    public Timing trigger(double distance) {
        return Change.of(this, Timing::trigger).to(distance);
    }

    /**
     * A server ends each round after this virtual time at the latest, without the clients that have not finished.
     *
     * <p>Under this, {@code waitFor} or {@code buffer}, each client takes the sum of its own downloads, gradients and
     * uploads, and ties are broken at random. One that goes offline loses its work, which the server notices at once. A
     * discarded client keeps its earlier state and sends nothing, but its download counts. An upload that the channel
     * drops still takes one of the places.
     *
     * <p>Who is late depends on what is really sent. So a round may call {@code step} with the clients that were drawn,
     * take that back, and call it again with those that arrive, which doubles the computing. FedAvg and gossip SGD
     * without compression need this only once.
     *
     * <p>The time counts from the start of the round. A deadline can be combined with
     * {@code waitFor} or {@code buffer}.
     */
    public Timing deadline(double time) {
        return Change.of(this, Timing::deadline).to(time);
    }

    /** A server takes the first so many uploads of a round: {@code federated(100, 13).timing(t -> t.waitFor(10))}. */
    public Timing waitFor(int uploads) {
        return Change.of(this, Timing::waitFor).to(uploads);
    }

    /**
     * A server takes a step after every so many uploads, while the other participants work on from the models that they
     * were sent. It replaces each that finishes or leaves at once, by a client that has no update in the buffer.
     *
     * <p>With {@code FedAvg}, this is Algorithm 1 of FedBuff: Nguyen et al., <a
     * href="https://arxiv.org/abs/2106.06639">Federated Learning with Buffered Asynchronous Aggregation</a>, AISTATS 2022.
     *
     * <p>{@code FedProx}, {@code FedFix} and {@code DpFedAvg} work too, and an outer optimizer sets the server's rate.
     * Your own step starts from {@code round.messages().staleModels(X)}. In a {@code ClientAlgorithm}, the participants
     * are the clients that finish in this round. Each gets what the server sent before the clients' first phase in the
     * round in which that client began. So begin each round with the same messages to all, such as {@code
     * shareModel()}, and upload updates.
     */
    public Timing buffer(int uploads) {
        return Change.of(this, Timing::buffer).to(uploads);
    }

    /** Rejects durations for clients that the graph does not have. */
    public void check(int clients) {
        if (compute != null) compute.check(clients);
        if (link != null) link.check(clients);
    }

    /** How long a client takes for this many gradients, from its {@code first}-th on. The last may be a fraction. */
    public double computing(RandomStreams streams, int client, long first, double gradients) {
        double time = 0;
        if (compute != null)
            for (int g = 0; g < gradients; g++)
                time += Math.min(1, gradients - g)
                        * checked(compute.draw(streams.of("compute", client, first + g), client), compute);
        return time;
    }

    /** How long an exchange takes; {@code number} tells apart the exchanges of the same two clients. */
    public double exchanging(RandomStreams streams, int one, int other, long number) {
        return link == null ? 0 : sending(streams.of("link", one, other, number), one, other);
    }

    /** How long a link takes in one direction, with these random numbers. */
    public double sending(RandomGenerator random, int sender, int receiver) {
        return link == null ? 0 : checked(link.draw(random, sender, receiver), link);
    }

    private static double checked(double time, Times law) {
        if (time > 0 && Double.isFinite(time)) return time;
        throw new IllegalArgumentException("a duration needs to be finite and > 0, got " + time + " from " + law);
    }
}
