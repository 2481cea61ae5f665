package grapevine.core;

import ai.djl.ndarray.NDArray;
import grapevine.graph.MixingMatrix;
import grapevine.graph.RoundContext;
import java.util.EnumSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * A decentralized algorithm: how the n clients start, and what they do in one round.
 *
 * <p>An algorithm is a record that holds only its hyperparameters. Everything that the next round needs is in the
 * record {@code S}, so a run can be stopped, saved and continued. Records defined in a notebook work like those in
 * {@code grapevine.algorithms}.
 *
 * <p>With {@code asynchronous()}, a step is one exchange between two clients, and the state has only their two rows.
 *
 * <p>There are two ways to take the H local steps of an experiment with {@code localSteps(H)}:
 *
 * <ol>
 *   <li>By default, {@link #step} is one step, and is called H times per round. All but the last call are local:
 *       {@link Round#mix} then returns its argument (W = I). Choose this if every step follows the same equations.
 *   <li>An algorithm that {@linkplain #stepsItself steps itself} is called once per round, and loops with {@link
 *       Local#iterate}. Choose this if something happens once per round, or the steps need the round's first model.
 * </ol>
 *
 * @param <S> the state carried from round to round
 */
public interface Algorithm<S extends Record & Algorithm.State> {

    /**
     * What the next round needs. The components are numbers ({@code int, long, double, boolean}) and NDArrays with a
     * row for each client. Clients that do not take part in a round keep their rows. An array with a single row belongs
     * to the server.
     *
     * <p>With a server, a client that sits out still takes its new row of {@code models}, so keep personal models in
     * another array. A server keeps k models in the shape (1, k, d). Arrays must keep their shapes from round to round,
     * or a saved run cannot be resumed.
     */
    interface State {
        /** The models X, shape (n, d): row i is the model x_i of client i. */
        NDArray models();

        /** The models that clients use themselves, shape (n, d), if they send and average others. */
        default NDArray personal() {
            return models();
        }
    }

    /**
     * Rejects a mixing matrix that the algorithm cannot use, before the first round. By default, rows of W must sum to
     * 1, so that {@link Round#mix} computes averages.
     */
    default void check(MixingMatrix W) {
        if (!W.rowsSumToOne())
            throw new IllegalArgumentException(getClass().getSimpleName() + " needs weights whose rows sum to 1, got "
                    + W + "; new UniformWeights() gives those, and PushSum runs without");
    }

    /** Rejects a model of a form that it is not made for, before a new experiment starts. It gets only tasks with layers. */
    default void checkModel(Task task) {}

    /**
     * Whether a training option makes sense for the algorithm; by default all do. One with momentum of its own declines
     * a {@link LocalOptimizer}. Options that do not fit the way it calls {@link Local} are rejected without this.
     */
    default boolean accepts(TrainingOption option) {
        return true;
    }

    /** The local steps H of an experiment that chooses neither {@code localSteps(H)} nor local epochs; by default 1. */
    default int defaultLocalSteps() {
        return 1;
    }

    /** The promises that the algorithm keeps; by default all. */
    default Set<Promise> promises() {
        return EnumSet.allOf(Promise.class);
    }

    /** As {@link Consensus#toleratedAttackers}, for an algorithm with a defence of its own; by default no limit. */
    default int toleratedAttackers(int rows) {
        return rows;
    }

    /** Whether a step draws random numbers, so that clients move even at an optimum; by default false. */
    default boolean draws() {
        return false;
    }

    /**
     * The number of gradients for which a client takes time in one step, >= 1. Runs count the gradients that {@link #step}
     * asks for, so this is needed only if it computes rows that some clients would skip, or does other costly work.
     */
    default int gradients(int client) {
        return 1;
    }

    /**
     * Whether one call of {@link #step} does all {@link Local#steps} local steps of a round, with {@link Local#iterate}.
     * By default, each call does one step, and {@code localSteps(H)} makes H calls.
     */
    default boolean stepsItself() {
        return false;
    }

    /**
     * Whether the algorithm needs {@code Clocks.computing(rate)}, by which clients compute and exchange at different
     * times; {@link Messages#participating} is 0 when they only exchange. By default false, but algorithms whose state
     * is only the models run with such clocks, too.
     */
    default boolean computesApart() {
        return false;
    }

    /**
     * Whether {@link #step} may be called with the rows of only those clients that take part in a round, which are
     * {@link Messages#active}. It may if a client's new row depends on the others only through messages, and, with a
     * server, if the round leaves all clients with the same model. The other clients then cost no time. By default
     * false.
     *
     * <p>A separable algorithm is refused in a round that leaves a server's clients with different models. With several
     * local steps, a server's learning rate therefore needs {@code stepsItself()}.
     *
     * <p>With a server, the state then takes memory only for the clients that have taken part. For that, {@code init}
     * has to make its large arrays from X0 with {@code zerosLike}, {@code onesLike}, {@code duplicate}, {@code square},
     * {@code concat} along the columns, or {@code add}, {@code mul} and {@code div} by a number. Other operations give
     * all clients their rows at once.
     *
     * <p>A round still computes all clients in these cases:
     *
     * <ul>
     *   <li>The model has fewer than 1,024 weights. With a server, this applies only below 50 clients.
     *   <li>The experiment uses {@code gossipUntil}.
     *   <li>Messages are delayed, duplicated, reordered, corrupted, or compressed with a memory on a graph.
     *   <li>The clients start at different models, and the server has not answered yet.
     * </ul>
     *
     * <p>All shipped algorithms are separable except AdomPlus, Bristle, Dadao, FoolsGold, Fzoos, JustOneByte,
     * JustOneByteWithLog, Ocfl, RelaySum, Spes, SpesAdamW and SybilWall.
     */
    default boolean separable() {
        return false;
    }

    /**
     * The state after several local calls of {@link #step}, if there is a faster way to the same numbers; by default
     * empty. This is only a shortcut: to take local steps, let {@link #step} be repeated, or see {@link #stepsItself}.
     */
    default Optional<S> localSteps(S state, Round round, int steps) {
        return Optional.empty();
    }

    /**
     * The names in any {@link Memory}, and of networks, that a {@link ClientAlgorithm} takes over when a fork switches to it;
     * by default none. A {@code *} at the end stands for any characters, as in {@code "norm *"}. The server's model comes
     * along; to get nothing else, name {@code "server.network"}. The fork is refused if the old run lacks a name.
     */
    default Set<String> inherits() {
        return Set.of();
    }

    /**
     * The earlier round whose random draws this one repeats; by default none.
     *
     * <p>Under the present settings, the round then has the participants, churn, mini-batches, dropout, faults of messages
     * and random durations of that round, the same random numbers for clients, server, compression and attacks, and the same
     * factor of the schedule. Whoever was offline then or is offline now misses it. Its bytes and time count as usual.
     * Shifts of the data, and the rounds in which attackers act, are not turned back.
     *
     * <p>Under {@code DpSgd}, it draws new batches and new noise, which epsilon counts. Asynchronous rounds, a buffer, a
     * trace by virtual time and a sampling protocol are refused.
     *
     * <p>Keep {@code batch} and {@code localSteps} to get the same mini-batches; a client that has
     * lost rows gets other ones. Under {@code deadline} or {@code waitFor}, clients that compute
     * less may now finish in time. Secure aggregation has new masks, and real peers refuse a
     * replay.
     *
     * @param t as the algorithm counts its rounds: from 0 at the fork that has started it
     * @return a round counted from 0 at the start of the first run
     */
    default OptionalInt replays(int t) {
        return OptionalInt.empty();
    }

    /** The state before the first round, when the models are {@code X0}, shape (n, d). */
    S init(NDArray X0);

    /** The same for a state whose size depends on the parts of the model. By default {@code init(X0)}. */
    default S init(NDArray X0, Layout layout) {
        return init(X0);
    }

    /**
     * The same with the clients and random numbers; the round is 0, or that of a fork. Runs call only this.
     *
     * <p>Use it for a random start, such as a mask for each client, and let the short form return null. {@code
     * at.random(row)} has the seeded random numbers of one client, and {@code at.random()} those that all share.
     */
    default S init(NDArray X0, Layout layout, RoundContext at) {
        return init(X0, layout);
    }

    /**
     * The state after one more step. Must not change {@code state} or its arrays.
     *
     * <p>It should have no side effects, since a round that was interrupted is repeated, and so are the first rounds of
     * a stored run before it is reused. If an option does not fit what the step does, the run refuses it in the first
     * round that shows this, and takes that round back.
     */
    S step(S state, Round round);
}
