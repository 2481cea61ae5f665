package grapevine.privacy.leakage;

import grapevine.core.traits.ReceivedMessage;
import grapevine.graph.MixingMatrix;
import java.util.Arrays;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Reconstructs the initial values of gossip averaging from one client's messages and the public weights.
 *
 * <pre>
 *   the message of j in round t = (row j of W_{t-1} ... W_1) X_0                 (1)
 * </pre>
 *
 * <p>So each message is a linear equation for X_0. {@link ExactEquations} decides which values they determine, and {@link
 * RidgeEstimate} computes them. Neither sees the true values.
 */
public final class GossipReconstruction {
    /** Stands for the receiver if that is the server. */
    public static final int SERVER = -1;

    private static final double DRIFT = 30; // rounds that add one more rounding error to a message

    private final int receiver;
    private final ExactEquations exact;
    private final RidgeEstimate numeric;
    private final int[] determinedAfter;
    private final List<SortedSet<Integer>> links; // from whom each client has received
    private double[][] product; // of the weights in (1)
    private int round;

    /** For a client, who knows its own value. */
    public GossipReconstruction(int clients, int client, double[] own) {
        this(clients, own.length, client);
        observe(client, own);
        noteDetermined();
    }

    /** For the server. */
    public GossipReconstruction(int clients, int dimensions) {
        this(clients, dimensions, SERVER);
    }

    private GossipReconstruction(int clients, int dimensions, int receiver) {
        this.receiver = receiver;
        exact = new ExactEquations(clients);
        numeric = new RidgeEstimate(clients, dimensions);
        determinedAfter = new int[clients];
        Arrays.fill(determinedAfter, ReconstructedValues.NEVER);
        links = Stream.<SortedSet<Integer>>generate(TreeSet::new).limit(clients).toList();
        product = new double[clients][clients];
        for (int i = 0; i < clients; i++) product[i][i] = 1;
    }

    /** A round: these messages arrive, and then all clients average with these weights. */
    public void round(List<ReceivedMessage> messages, MixingMatrix W) {
        round++;
        int known = exact.rank();
        for (ReceivedMessage message : messages)
            observe(message.sender(), message.parts().get(0));
        if (exact.rank() > known) noteDetermined();
        int[][] senders = W.senders();
        double[][] weights = W.nearWeights();
        exact.average(senders, weights);
        double[][] next = new double[product.length][product.length];
        for (int i = 0; i < next.length; i++) {
            if (receiver != SERVER) links.get(i).addAll(W.topology().neighbors(i));
            for (int k = 0; k < senders[i].length; k++)
                for (int j = 0; j < next.length; j++) next[i][j] += weights[i][k] * product[senders[i][k]][j];
        }
        product = next;
    }

    private void observe(int client, double[] value) {
        exact.observe(client);
        numeric.add(product[client], value, 1 + round / DRIFT); // (1)
    }

    private void noteDetermined() {
        for (int i = 0; i < determinedAfter.length; i++)
            if (determinedAfter[i] == ReconstructedValues.NEVER && exact.determines(i)) determinedAfter[i] = round;
    }

    /** The estimates so far, with the true initial values to show beside them. */
    public ReconstructedValues beside(double[][] truth) {
        List<List<Integer>> graph =
                links.stream().<List<Integer>>map(List::copyOf).toList();
        return new ReconstructedValues(
                receiver, round, graph, determinedAfter.clone(), numeric.solve(exact.rank()), truth);
    }
}
