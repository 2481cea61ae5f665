package grapevine.core;

import grapevine.core.text.NumberText;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The mini-batches of one step, one for each active client. Do not change the arrays: clients and steps may share them.
 *
 * @param clients {@code clients[r]} is the client whose model is row r of X
 * @param samples {@code samples[r]} lists what that client drew: positions in its own training samples, from 0
 * @param seeds {@code seeds[r]} seeds everything else that is random in its step, such as dropout
 * @param augmentations what is done to each of these examples, in this order
 * @param classWeights by what the loss of an example of each class is multiplied; empty: by 1. If clients have different
 *     weights, it lists those of all the experiment's clients in turn; {@link #classWeights(int, int)} picks a row's
 */
public record Batch(
        int[] clients, int[][] samples, long[] seeds, List<Augmentation> augmentations, List<Double> classWeights) {

    /** Mini-batches of the examples as they are. */
    public Batch(int[] clients, int[][] samples, long[] seeds) {
        this(clients, samples, seeds, List.of(), List.of());
    }

    /** The mini-batches of all clients in order, with the seeds {@code seed}, {@code seed + 1}, ... */
    public Batch(int[][] samples, long seed) {
        this(
                IntStream.range(0, samples.length).toArray(),
                samples,
                LongStream.range(0, samples.length).map(i -> seed + i).toArray());
    }

    /** The class weights of one row's client, for a task with this many classes; empty if it has none. */
    public List<Double> classWeights(int row, int classes) {
        if (classWeights.size() <= classes) return classWeights;
        return classWeights.subList(clients[row] * classes, (clients[row] + 1) * classes);
    }

    /** The numbers of samples and clients. */
    @Override
    public String toString() {
        long all = Arrays.stream(samples).mapToLong(drawn -> drawn.length).sum();
        return "Batch of " + NumberText.count(all, "sample") + " for " + NumberText.count(clients.length, "client")
                + (augmentations.isEmpty() ? "" : ", with " + augmentations);
    }
}
