package grapevine.algorithms.internal;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.types.DataType;
import grapevine.core.arrays.RowBuffers;
import java.nio.FloatBuffer;
import java.util.Arrays;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** What one client of SybilWall knows about the others. It changes the arrays that it is given. */
public final class KnownHistories {
    private static final int CLIENT = 0, DISTANCE = 1, ROUND = 2, HEADER = 3; // of a message

    private final int self;
    private final FloatBuffer all;
    private final int d;
    private final double[] distance;
    private final double[] newest;
    private final double[] source;

    /**
     * The histories that a client holds, with one number per other client in the last three arrays.
     *
     * @param all the histories, d numbers for each client
     * @param distance the links that a history travelled; 0 if there is none
     * @param newest its round, counted from 1
     * @param source the client that sent it, counted from 1
     */
    public KnownHistories(int self, FloatBuffer all, double[] distance, double[] newest, double[] source) {
        this.self = self;
        this.all = all;
        this.d = all.limit() / distance.length;
        this.distance = distance;
        this.newest = newest;
        this.source = source;
    }

    /** Keeps the model that a neighbour sent in a round, counted from 1. */
    public void observe(int neighbour, double[] model, int round) {
        RowBuffers.put(model, all, neighbour * d);
        distance[neighbour] = 1;
        newest[neighbour] = round;
        source[neighbour] = neighbour + 1;
    }

    /** A message with a history that is neither the receiver's nor from it, more likely a close one; zeros if none is. */
    public float[] draw(int receiver, double decay, RandomGenerator random) {
        int[] news =
                known().filter(j -> j != receiver && source[j] != receiver + 1).toArray();
        float[] message = new float[HEADER + d];
        if (news.length == 0) return message;
        double nearest = IntStream.of(news).mapToDouble(j -> distance[j]).min().orElseThrow();
        double[] chance = IntStream.of(news)
                .mapToDouble(j -> Math.exp(-decay * (distance[j] - nearest)))
                .toArray();
        double rest = random.nextDouble() * Arrays.stream(chance).sum();
        int k = 0;
        while (k < news.length - 1 && rest >= chance[k]) rest -= chance[k++];
        message[CLIENT] = news[k] + 1;
        message[DISTANCE] = (float) distance[news[k]] + 1;
        message[ROUND] = (float) newest[news[k]];
        all.get(news[k] * d, message, HEADER, d);
        return message;
    }

    /** A message as two rows: the header as integers, which are not compressed, and the history. */
    public static NDList parts(float[] message, NDArray like) {
        NDArray row = RowBuffers.array(like.getManager(), message, like.getDataType());
        DataType integers = like.getDataType() == DataType.FLOAT64 ? DataType.INT64 : DataType.INT32;
        return new NDList(row.get(":, :" + HEADER).toType(integers, true), row.get(":, " + HEADER + ":"));
    }

    /** The numbers of a message. One in a saved run may have a single part. */
    public static FloatBuffer joined(NDList parts) {
        return RowBuffers.floats(NDArrays.concat(
                new NDList(parts.stream()
                        .map(part -> part.toType(DataType.FLOAT32, false))
                        .toList()),
                1));
    }

    /** Keeps the history in a message, if it is newer than the known one and not that of a neighbour. */
    public void receive(int sender, FloatBuffer message) {
        int j = Math.round(message.get(CLIENT)) - 1;
        if (j < 0 || j >= distance.length || j == self || distance[j] == 1 || message.get(ROUND) <= newest[j]) return;
        for (int c = 0; c < HEADER + d; c++) if (!Float.isFinite(message.get(c))) return;
        all.put(j * d, message, HEADER, d);
        distance[j] = Math.max(2, message.get(DISTANCE));
        newest[j] = message.get(ROUND);
        source[j] = sender + 1;
    }

    /** The weight of every client; 0 for those without a history. */
    public double[] weights() {
        int[] clients = known().toArray();
        double[] some = SimilarityWeights.of(
                IntStream.of(clients).mapToObj(j -> all.slice(j * d, d)).toList());
        double[] weights = new double[distance.length];
        for (int k = 0; k < clients.length; k++) weights[clients[k]] = some[k];
        return weights;
    }

    private IntStream known() {
        return IntStream.range(0, distance.length).filter(j -> distance[j] > 0);
    }
}
