package grapevine.simulation.state;

import ai.djl.ndarray.NDList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.random.RandomGenerator;

/** The one client that this process computes, and its way to the others. */
public interface RealPeer {

    /** Its number, from 0. */
    int client();

    /**
     * Sends a message, and waits for those of the others.
     *
     * @param call which of the round's messages it is, from 0
     * @param own the parts of the message, shape (1, p) each
     * @return by sender, the messages that have arrived; they have the shapes, the types and the manager of {@code own}
     * @throws java.util.concurrent.CancellationException if the thread is interrupted
     */
    Map<Integer, NDList> exchange(int round, int call, NDList own, List<Integer> receivers, List<Integer> senders);

    /**
     * Called once for each private gradient, before it is taken.
     *
     * @param samplingRate the probability with which each example is drawn
     * @return the source of its batch and its noise; empty if they follow from the seed
     */
    default Optional<RandomGenerator> nextPrivateGradient(double samplingRate) {
        return Optional.empty();
    }

    /** That of its own ledger, which also knows what was spent outside this run; empty if the run's count holds. */
    default OptionalDouble epsilon() {
        return OptionalDouble.empty();
    }

    /** Called when a private run is restored, with the gradients for which its checkpoint has charged this client. */
    default void restoredGradients(long gradients) {}

    /** The messages that it has sent so far. */
    default long messagesSent() {
        return 0;
    }

    /** Their bytes. */
    default long bytesSent() {
        return 0;
    }
}
