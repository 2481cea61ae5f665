package grapevine.simulation.network;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import grapevine.core.Messages.Message;
import grapevine.simulation.cost.Overlap;
import grapevine.simulation.cost.Traffic;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.IntFunction;

/** What a step sends through: an {@link Exchange}, or a {@link SilentNetwork} in local steps. Clients are given by their rows. */
public interface Network {
    /** What the clients have after a merge. */
    interface Mixed {
        NDList rows();

        /** The rows of each part after compression; empty if nothing was sent. */
        default Optional<NDList> sent() {
            return Optional.empty();
        }

        /** The single messages behind the merge, as {@link Network#received} gives them. */
        default List<List<Message>> inboxes() {
            return Envelopes.emptyInboxes((int) rows().head().size(0));
        }

        /** See {@link grapevine.core.Messages#balanced}; empty if the average has kept the sum. */
        default Optional<NDArray> balanced() {
            return Optional.empty();
        }

        /** See {@link grapevine.core.traits.UploadEffects#compressionError}. */
        default Optional<NDArray> compressionError(int part) {
            return Optional.empty();
        }
    }

    /** Each client merges its own rows with those of its neighbours. */
    Mixed mix(NDList parts, MessageRules rules);

    /** W A, possibly written over A. */
    default NDArray mixInPlace(NDArray A, MessageRules rules) {
        return mix(new NDList(A), rules).rows().head();
    }

    /** Each client sends its rows to all neighbours; the result has the inbox of each. */
    List<List<Message>> received(NDList parts, MessageRules rules);

    /** Each client sends each neighbour a message without a name; the scope owns the copies. */
    List<List<Message>> relay(BiFunction<Integer, Integer, NDList> message, MessageRules rules, NDManager scope);

    /** Clients send named messages over the links that they choose. */
    List<List<Message>> send(ChosenLinks links, MessageRules rules, NDManager scope);

    /** The server's inbox, after each participant was asked for an upload. */
    List<Message> toServer(IntFunction<NDList> upload, MessageRules rules, NDManager scope);

    /** The inbox of each client, after the server was asked for a message to each participant. */
    List<List<Message>> fromServer(IntFunction<NDList> answer, MessageRules rules, NDManager scope);

    /** Those to which a client can send, or from which it can receive. */
    List<Integer> neighbors(int row, boolean outgoing);

    /** What it has sent; empty if its messages take no virtual time. */
    default Optional<Traffic> traffic() {
        return Optional.empty();
    }

    /** When its messages travel; empty if they take no virtual time. */
    default Optional<Overlap> overlap() {
        return traffic().map(sent -> sent.overlap);
    }

    /** Whether anything is really sent. */
    boolean connected();

    /** Whether any of the last uploads has reached a server; before the first, whether any can. */
    boolean reachesServer();

    /** Clients are about to send again. What they send from now on has faults of its own. */
    default void beginPhase() {}

    /** Where the step notes what it uses. */
    UsageRecorder usage();
}
