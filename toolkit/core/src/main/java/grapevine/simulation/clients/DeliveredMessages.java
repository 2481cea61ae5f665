package grapevine.simulation.clients;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import grapevine.core.MessageKind;
import grapevine.core.Messages.Message;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * The messages with one name after their phase. Receivers and senders are given by their numbers, and no array changes.
 *
 * @param sent what each client has sent under the name, by its receiver
 * @param inbox gives the messages of a receiver
 * @param mixed present if all have sent to all neighbours alike
 * @param defence empty if none applies
 */
record DeliveredMessages(
        List<MessageKind> kinds,
        Map<Integer, Map<Integer, OutgoingMessage>> sent,
        IntFunction<List<Message>> inbox,
        Optional<Mix> mixed,
        Optional<Defence> defence) {
    static final DeliveredMessages NONE = plain(receiver -> List.of());

    /** Each part before and after it was averaged, with a row for each client. */
    record Mix(NDList own, NDList means) {}

    /** Merges one part of some messages. */
    interface Defence {
        /**
         * One row from k rows, of which a client's own is the first.
         *
         * @param senders the client of each row
         */
        NDArray merge(int part, NDArray rows, double[] weights, int[] senders);
    }

    /** Messages of which nothing is known but what has arrived. */
    static DeliveredMessages plain(IntFunction<List<Message>> inbox) {
        return new DeliveredMessages(List.of(), Map.of(), inbox, Optional.empty(), Optional.empty());
    }

    Collection<OutgoingMessage> sentBy(int client) {
        return sent.getOrDefault(client, Map.of()).values();
    }

    boolean isCounter(int part) {
        return part < kinds.size() && kinds.get(part) == MessageKind.COUNTER;
    }

    boolean areShares() {
        return kinds.contains(MessageKind.SHARES);
    }
}
