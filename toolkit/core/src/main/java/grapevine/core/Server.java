package grapevine.core;

import ai.djl.ndarray.NDArray;
import java.util.List;

/**
 * The server in a phase of a {@link ClientAlgorithm}. All that it sends to a client in one phase travels as one message,
 * which is never dropped, and is compressed only by {@code compressAnswers}. This is a round of FedAvg:
 *
 * <pre>{@code
 * all.server(server -> server.shareModel());
 * all.clients(me -> {
 *     me.model().train(learningRate);
 *     me.sendToServer("model", me.model().weights());
 * });
 * all.server(server -> server.model().set(server.inbox("model").weightedMean()));
 * }</pre>
 */
public interface Server extends Party {

    /**
     * Sends its model to the participants, whose models take these weights. The weights are thereby declared global: when
     * the round ends, all clients have the server's latest ones instead of their own, and are tested with them.
     *
     * <p>The server begins with the model that all clients hold. If they hold different ones, it has none until it sets one, and
     * this call waits for the end of that round.
     *
     * @param parts only these {@linkplain Learner#part parts}, such as {@code "body"}; by default all but local layers
     */
    void shareModel(String... parts);

    /** Sends the same message to all participants. */
    void sendToClients(String name, NDArray... parts);

    /** Sends a message to one client, or nothing if it sits out this round. */
    void sendTo(int client, String name, NDArray... parts);

    /**
     * The message that it has last sent under this name in this phase, to declare how {@code compressAnswers} treats it. A {@code
     * MODEL} is compressed as its difference from the clients' copy, {@code SHARES} such as an update as they are, and a {@code
     * COUNTER} not at all.
     *
     * <pre>{@code
     * server.sendToClients("update", update);
     * server.sent("update").as(MessageKind.SHARES);
     * }</pre>
     *
     * @throws UnsupportedOperationException by default; the rounds of an experiment support it
     */
    default SentMessage sent(String name) {
        throw new UnsupportedOperationException("sent(name) needs the round of an experiment, got " + this);
    }

    /**
     * The clients that it has drawn for this round, in ascending order. Under churn, some leave after their download. Once
     * clients have uploaded, it leaves out those that have missed a deadline.
     */
    List<Integer> participants();

    /**
     * The weight, among all clients, of the participants whose uploads arrive: by default their share of the data.
     * Multiplied by their weighted mean, it gives their part of the mean over all clients.
     */
    double participantsShare();
}
