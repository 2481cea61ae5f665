package grapevine.data;

import grapevine.base.ArrayMath;
import grapevine.base.Records;
import grapevine.data.privacy.RowWise;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The split that the data come with: client i gets the examples of {@code dataset.clients().get(i)}. It is the default
 * for all data that name their clients. {@link BySubject} divides these examples among fewer clients.
 *
 * <pre>{@code
 *   Experiment.ring(3).data(new Csv(Path.of("patients.csv"), "outcome").clients("hospital"))
 * }</pre>
 */
public record ByClient() implements Partition, RowWise {

    /**
     * The client of each training example.
     *
     * @throws IllegalArgumentException if the data name no clients, or one of them has no training example
     */
    @Override
    public int[] groups(Dataset dataset) {
        List<String> names = dataset.clients();
        Records.require(
                !names.isEmpty(),
                "ByClient() needs data that name their clients, got " + dataset.name()
                        + "; use new Csv(file, label).clients(column), new ImageFolder(folder).clients(true), or"
                        + " partition(new Iid())");
        int[] counts = ArrayMath.counts(dataset.train().subjects(), names.size());
        for (int i = 0; i < counts.length; i++)
            if (counts[i] == 0)
                throw new IllegalArgumentException("ByClient() needs a training example for every client, got none for "
                        + names.get(i) + "; use partition(new BySubject()) with fewer clients");
        return dataset.train().subjects();
    }

    /**
     * The examples of each client, in their order.
     *
     * @throws IllegalArgumentException if the experiment has another number of clients, or an imbalance
     */
    @Override
    public List<int[]> split(int[] labels, int[] sizes, RandomGenerator random) {
        int clients = Arrays.stream(labels).max().orElse(-1) + 1;
        Records.require(
                sizes.length == clients,
                "ByClient() needs the " + clients + " clients that the data name, got " + sizes.length
                        + "; use a graph of " + clients + " clients, or partition(new "
                        + (sizes.length < clients ? "BySubject" : "Iid") + "())");
        Records.require(
                Arrays.stream(sizes).allMatch(size -> Math.abs(size - sizes[0]) <= 1),
                "ByClient() needs the client sizes of the data, got others; leave imbalance(beta) out");
        List<int[]> shares = Arrays.stream(ArrayMath.counts(labels, clients))
                .mapToObj(int[]::new)
                .toList();
        int[] filled = new int[clients];
        for (int k = 0; k < labels.length; k++) shares.get(labels[k])[filled[labels[k]]++] = k;
        return shares;
    }
}
