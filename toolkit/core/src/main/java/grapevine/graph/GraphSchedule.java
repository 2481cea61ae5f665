package grapevine.graph;

import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * A graph that changes from round to round, or the participants of a server's rounds. Schedules are records, so they can
 * be saved with a run.
 *
 * <pre>{@code
 *   record EveryOtherRound() implements GraphSchedule {
 *       public Topology at(int t, Topology whole, RandomGenerator random) {
 *           return t % 2 == 0 ? whole : Topology.of(whole.clients());   // all links, then none
 *       }
 *   }
 *   Experiment.ring(8).graphs(new EveryOtherRound())
 * }</pre>
 */
public interface GraphSchedule {

    /**
     * The graph of a round, such as {@code Topology.of(clients, edges)}, which need not be connected or have any link.
     * With a server, it is {@code Topology.served(clients, participants)}. Equal arguments must give equal graphs.
     *
     * <p>One-way links need {@code UniformWeights}, or {@code ColumnStochasticWeights} with
     * {@code PushSum}.
     *
     * @param t the round, from 0; if a round has several exchanges, they are numbered on from it
     * @param whole the experiment's graph, of the same clients
     * @param random random numbers for this round, the same in every call
     */
    Topology at(int t, Topology whole, RandomGenerator random);

    /**
     * The same for schedules that depend on which clients are available; by default they do not.
     *
     * @param there whether a client is available
     */
    default Topology at(int t, Topology whole, IntPredicate there, RandomGenerator random) {
        return at(t, whole, random);
    }

    /**
     * The same for schedules that depend on the sizes of the clients; by default they do not.
     *
     * @param samples N_i, the number of training samples of each client; not to be changed
     */
    default Topology at(int t, Topology whole, IntPredicate there, Supplier<double[]> samples, RandomGenerator random) {
        return at(t, whole, there, random);
    }

    /** The weights on its graphs unless {@code mixing(weights)} chooses others; by default the experiment's usual ones. */
    default Optional<Weights> weights() {
        return Optional.empty();
    }

    /** How long clients compute in round t, in virtual time, >= 0; by default the experiment's timing decides. */
    default OptionalDouble duration(int t, Topology whole) {
        return OptionalDouble.empty();
    }

    /**
     * Whether the schedule chooses the participants of a server's rounds instead of links; by default false. A server
     * also accepts any schedule that gives it participants within the first ten rounds.
     */
    default boolean served() {
        return false;
    }

    /** Rejects graphs that do not fit; by default, those without a server if the schedule is {@link #served}. */
    default void check(Topology whole) {
        if (served() && whole.participants() == 0)
            throw new IllegalArgumentException(getClass().getSimpleName() + " needs a server, got " + whole
                    + "; Experiment.federated(20, 20) has one");
    }
}
