package grapevine.core;

import java.util.function.Consumer;

/**
 * The clients and the server in one round of a {@link ClientAlgorithm}. A round has any number of phases. Messages are
 * delivered when their phase ends, and stay in the inboxes until the round ends.
 */
public interface Federation {

    /**
     * A phase that each participant runs. They run side by side, so the code must not change variables outside itself.
     * Its arrays are freed when it ends.
     */
    void clients(Consumer<Client> phase);

    /**
     * A phase that the server runs. It takes no virtual time.
     *
     * @throws IllegalArgumentException if the experiment has a graph instead of a server
     */
    void server(Consumer<Server> phase);

    /** n, the number of all clients, with those that sit out this round. */
    int size();

    /** The number of rounds before this one, t = 0, 1, 2, ...; if a fork chose the algorithm, since that fork. */
    int t();

    /** A learning rate times the schedule's factor, for steps by hand. {@link Learner#train} applies it by itself. */
    double scheduled(double learningRate);
}
