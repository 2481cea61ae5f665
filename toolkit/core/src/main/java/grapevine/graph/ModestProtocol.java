package grapevine.graph;

import static grapevine.base.Records.require;

import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * MoDeST with its whole protocol: clients take turns at the server's job, and use pings and timeouts to cope with
 * failures. Each round has its own trainers and aggregators, which clients find by a common hash order, their own view
 * of who is active, and pings.
 *
 * <pre>
 *   view_i[j] = the last round in which i knows j to have been active; merged by max              (1)
 *   candidates_i(t) = clients j with t - view_i[j] &lt; inactivityRounds, sorted by hash(j, t)       (2)
 *   sample_i(t, m) = the first m candidates that answer a ping within pingTimeout                (3)
 *   each trainer of round t sends its model and view to sample_i(t + 1, aggregators)             (4)
 *   each of these averages the first ceil(successFraction s) models that arrive, or what it has
 *   aggregationTimeout after the first, and sends the mean and its view to sample_i(t + 1, s)    (5)
 * </pre>
 *
 * <pre>{@code
 *   Experiment.federated(100, 10).graphs(new ModestProtocol().aggregators(3)).availability(a -> a.churn(0.05))
 * }</pre>
 *
 * <p>Here s is 10. A client that returns, or has heard nothing for {@code inactivityRounds}, announces itself to s random
 * clients. One that leaves does so at the worst moment: it answers the pings for its next roles, and then fails in them.
 * If all trainers or all aggregators of a round fail, training stops for good, and the run says so. Crashed clients
 * cost timeouts until (2) leaves them out. {@link SamplingProtocol} lists what a run measures; {@link Modest} is the
 * ideal in which all clients know who is there.
 *
 * <p>Per round without failures: about 2 s aggregators messages with a model and a view of 8 n bytes, and a ping and an
 * answer of 8 bytes for each. {@code drop(q)} and {@code timing} apply to all of them. What an algorithm keeps at the
 * server, such as its momentum, travels with each model.
 *
 * <p>de Vos, Dhasade, Kermarrec, Lavoie, Pouwelse, <a href="https://arxiv.org/abs/2302.13837">MoDeST: Bridging the Gap
 * between Federated and Decentralized Learning with Decentralized Sampling</a>, 2023. Differs: all trainers go on from the
 * mean of the aggregator that finished first, and ignore the means of other models. Clients never announce that they
 * leave, and dropped models are not sent again. Models are weighted by the size of the data, unless {@code mixing(new
 * ServerWeights(false))} is chosen. Gradients of models that come too late are not counted.
 *
 * @param aggregators how many clients average in each round, >= 1; one of them has to survive it
 * @param successFraction the share of the s trainers that an aggregator waits for, in (0, 1]
 * @param pingTimeout in virtual time, > 0; it has to exceed the time of a message there and back
 * @param aggregationTimeout in virtual time, > 0
 * @param inactivityRounds in (2), >= 2; a client is sampled about once in n / s rounds
 */
public record ModestProtocol(
        int aggregators, double successFraction, double pingTimeout, double aggregationTimeout, int inactivityRounds)
        implements SamplingProtocol {

    public ModestProtocol {
        require(aggregators >= 1, "aggregators(count) needs count >= 1, got " + aggregators);
        require(
                successFraction > 0 && successFraction <= 1,
                "successFraction(share) needs 0 < share <= 1, got " + successFraction);
        require(
                pingTimeout > 0 && Double.isFinite(pingTimeout),
                "pingTimeout(time) needs a finite time > 0, got " + pingTimeout);
        require(
                aggregationTimeout > 0 && Double.isFinite(aggregationTimeout),
                "aggregationTimeout(time) needs a finite time > 0, got " + aggregationTimeout);
        require(inactivityRounds >= 2, "inactivityRounds(rounds) needs rounds >= 2, got " + inactivityRounds);
    }

    /** Uses 2 aggregators that wait for 0.8 of the trainers, timeouts of 5 and 300, and 50 rounds of inactivity. */
    public ModestProtocol() {
        this(2, 0.8, 5, 300, 50);
    }

    /** A copy with this many aggregators per round. */
    public ModestProtocol aggregators(int count) {
        return new ModestProtocol(count, successFraction, pingTimeout, aggregationTimeout, inactivityRounds);
    }

    /** A copy whose aggregators wait for this share of the trainers. */
    public ModestProtocol successFraction(double share) {
        return new ModestProtocol(aggregators, share, pingTimeout, aggregationTimeout, inactivityRounds);
    }

    /** A copy whose clients wait this long for the answer to a ping. */
    public ModestProtocol pingTimeout(double time) {
        return new ModestProtocol(aggregators, successFraction, time, aggregationTimeout, inactivityRounds);
    }

    /** A copy whose aggregators wait at most this long after the first model. */
    public ModestProtocol aggregationTimeout(double time) {
        return new ModestProtocol(aggregators, successFraction, pingTimeout, time, inactivityRounds);
    }

    /** A copy whose clients no longer ping one of which they have heard nothing for this many rounds. */
    public ModestProtocol inactivityRounds(int rounds) {
        return new ModestProtocol(aggregators, successFraction, pingTimeout, aggregationTimeout, rounds);
    }

    @Override
    public void check(Topology whole) {
        require(
                whole.participants() > 0,
                "ModestProtocol needs a number of trainers per round, got " + whole
                        + "; Experiment.federated(100, 10) has 10");
        require(
                aggregators <= whole.clients(),
                "aggregators(count) needs at most the " + whole.clients() + " clients, got " + aggregators);
    }

    @Override
    public Topology at(int t, Topology whole, RandomGenerator random) {
        return new Modest().at(t, whole, random);
    }

    @Override
    public Supplier<Outcome> start(Network network) {
        return new ModestRounds(this, network);
    }
}
