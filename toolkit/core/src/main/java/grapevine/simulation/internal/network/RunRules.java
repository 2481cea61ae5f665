package grapevine.simulation.internal.network;

import ai.djl.ndarray.NDArray;
import grapevine.checkpoint.internal.SavedNetwork.Kept;
import grapevine.core.internal.messages.MessageShape;
import grapevine.simulation.internal.links.Post;
import grapevine.simulation.internal.local.StepRules;
import java.util.List;
import java.util.Optional;

/** The rules in which a new run differs from one that an earlier release has begun. The defaults are today's. */
public interface RunRules extends StepRules {
    /** What an undeclared part of a message is taken for. */
    enum Assumption {
        /** Something that is relative to 0, such as an update. */
        NO_MODEL,
        MODEL,
        /** A multiple of the model, such as one that is weighted by the client's data. */
        SCALED_MODEL
    }

    /** An assumption, and whether it matters: it does not while the models are about 0. */
    record Guess(Assumption assumption, boolean matters) {}

    /** Judges the rows A of an undeclared part, whose senders had the models X. */
    Guess guess(MessageId id, int part, NDArray A, NDArray X);

    /** Whether a server's defence takes the first undeclared array of {@code mix(A)} for a model, whatever it holds. */
    default boolean centresFirstArrayOnModel() {
        return false;
    }

    /** What arrives now of relayed messages that a saved run keeps in another form than the queue's. */
    default List<Kept> savedRelays(RelayedEnvelopes relay, Post arriving) {
        return List.of();
    }

    /** The messages of every pairwise exchange, if the algorithm does not declare them and they are known all the same. */
    default Optional<List<MessageShape>> messageShapes() {
        return Optional.empty();
    }

    /** Whether the direction of a step's local work helps to judge its undeclared messages. */
    default boolean readsMoves() {
        return true;
    }

    /** Whether a separable algorithm is held to leaving a server's cohort with one model. */
    default boolean requiresOneModel() {
        return true;
    }

    /** Whether an algorithm that does not declare it is known to send nothing. */
    default boolean foundSilent() {
        return false;
    }
}
