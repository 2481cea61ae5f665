package grapevine.simulation.local;

import ai.djl.ndarray.NDManager;
import grapevine.base.Shares;
import grapevine.core.Augmentation;
import grapevine.core.Batch;
import grapevine.core.RandomStreams;
import grapevine.core.Task;
import grapevine.simulation.plan.TrainingSettings;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * The samples that each client draws at each step. Every client goes through its samples in a new random order in each
 * epoch, and a batch that reaches the end of an epoch continues in the next one. So all batches have the same size,
 * even if a client has fewer samples. If a schedule starts with some of the samples, the epoch is spread over those.
 *
 * <p>With a {@link grapevine.core.LocalWork}, a batch ends with its epoch instead, and may be shorter.
 *
 * <p>A batch depends only on the seed, the client and the step, so a resumed run draws the same as an uninterrupted
 * one.
 */
public final class Batches {
    private final Task task;
    private final TrainingSettings training;
    private final RandomStreams streams;
    private final List<Augmentation> augmentations;
    private final List<Double> classWeights;
    private final boolean wholeEpochs;
    private final int[][] order;
    private final long[] epoch;
    private final int[] passes;
    private final int[][] known; // the schedule's order; null: clients use all their samples from the start
    private final int[][] single; // the samples of every step if each client has only one; else null

    /** @param manager owns what the schedule computes to order the samples */
    public Batches(Task task, TrainingSettings training, RandomStreams streams, NDManager manager) {
        this.task = task;
        this.training = training;
        this.streams = streams;
        augmentations = training.options(Augmentation.class);
        classWeights = training.classWeights(task);
        wholeEpochs = training.work() != null;
        known = training.schedule().share(0) < 1 ? training.schedule().order(task, manager, streams) : null;
        this.order = new int[task.clients()][];
        this.epoch = new long[task.clients()];
        passes = new int[task.clients()];
        boolean one = known == null
                && !wholeEpochs
                && IntStream.range(0, task.clients()).allMatch(i -> task.samples(i) == 1);
        single = one ? new int[task.clients()][] : null;
        if (one) Arrays.fill(single, new int[training.batch()]);
    }

    /**
     * The mini-batches of these clients.
     *
     * @param steps how many steps each of them did before
     * @param pass 0 for the steps of a round; each further pass of a longer loop has an order of its own
     */
    public Batch at(int[] clients, long[] steps, int pass) {
        int size = training.batch();
        boolean same = single != null && clients.length == single.length;
        int[][] samples = same ? single : new int[clients.length][];
        long[] seeds = new long[clients.length];
        int[] first = new int[size]; // shared by all clients with a single sample
        long drawn = 0;
        for (int r = 0; r < clients.length; r++) {
            if (wholeEpochs) samples[r] = withinEpoch(clients[r], steps[r], pass);
            else if (!same)
                samples[r] = task.samples(clients[r]) == 1 ? first : samples(clients[r], steps[r] * size, size, pass);
            if (known != null) samples[r] = known(clients[r], steps[r], samples[r]);
            if (r == 0 || steps[r] != steps[r - 1])
                drawn = (pass == 0 ? streams.of("layers", steps[r]) : streams.of("further layers", steps[r], pass))
                        .nextLong();
            seeds[r] = drawn + clients[r];
        }
        return of(clients, samples, seeds);
    }

    /** Mini-batches of these samples, with the experiment's augmentations and class weights. */
    Batch of(int[] clients, int[][] samples, long[] seeds) {
        return new Batch(clients, samples, seeds, augmentations, classWeights);
    }

    /** The weight of each class in the loss; empty if none are chosen. */
    public List<Double> classWeights() {
        return classWeights;
    }

    /** The same mini-batches, with short ones repeated up to the full size. */
    Batch filled(Batch drawn) {
        if (!wholeEpochs) return drawn;
        int[][] samples = Arrays.stream(drawn.samples())
                .map(some -> IntStream.range(0, training.batch())
                        .map(k -> some[k % some.length])
                        .toArray())
                .toArray(int[][]::new);
        return of(drawn.clients(), samples, drawn.seeds());
    }

    /** The same mini-batches, with each client's epoch spread over the samples of its pool. */
    Batch among(List<int[]> pools, Batch drawn) {
        int[][] samples = new int[pools.size()][];
        for (int r = 0; r < samples.length; r++) {
            int[] pool = pools.get(r);
            int client = drawn.clients()[r], n = task.samples(client);
            samples[r] = pool.length == 0 ? pool : spread(drawn.samples()[r], n, pool, pool.length);
            if (pool.length == 0 || Arrays.stream(samples[r]).anyMatch(k -> k < 0 || k >= n))
                throw new IllegalArgumentException("drawing from pools needs some of the positions 0 .. " + (n - 1)
                        + " for client " + client + ", got " + (pool.length == 0 ? "none" : "others"));
        }
        return of(drawn.clients(), samples, drawn.seeds());
    }

    private int[] withinEpoch(int client, long step, int pass) {
        int n = task.samples(client), batches = training.batches(n);
        long own = Math.max(0, step); // a client that starts late has not begun its first round
        int first = (int) (own % batches) * training.batch();
        int[] batch = samples(client, own / batches * n + first, Math.min(training.batch(), n - first), pass);
        boolean normalises = task.statistics().local() || task.statistics().sent() > 0;
        // Batch normalisation needs two examples; the mean loss of an example and its copy is that of the example.
        return batch.length == 1 && training.batch() > 1 && normalises ? new int[] {batch[0], batch[0]} : batch;
    }

    /** Maps these places to the samples that the client already uses. */
    private int[] known(int client, long step, int... places) {
        int n = task.samples(client);
        double share = training.schedule().share((int) (Math.max(0, step) / training.steps(client, n)));
        int count = Math.min(n, Shares.ceil(share, n));
        return spread(places, n, known[client], count);
    }

    /** Maps places among n to the first {@code count} samples of the pool. */
    private static int[] spread(int[] places, int n, int[] pool, int count) {
        return Arrays.stream(places)
                .map(place -> pool[(int) ((long) place * count / n)])
                .toArray();
    }

    private int[] samples(int client, long position, int size, int pass) {
        int[] samples = new int[size];
        int n = task.samples(client);
        for (int done = 0, count; done < size; done += count) {
            long now = (position + done) / n;
            int at = (int) ((position + done) % n);
            if (order[client] == null || epoch[client] != now || passes[client] != pass) shuffle(client, now, n, pass);
            count = Math.min(size - done, n - at);
            System.arraycopy(order[client], at, samples, done, count);
        }
        return samples;
    }

    /** Fisher-Yates. */
    private void shuffle(int client, long newEpoch, int n, int pass) {
        RandomGenerator random = pass == 0
                ? streams.of("batches", client, newEpoch)
                : streams.of("further batches", client, newEpoch, pass);
        int[] fresh = new int[n];
        for (int k = 0; k < n; k++) {
            int at = random.nextInt(k + 1);
            fresh[k] = fresh[at];
            fresh[at] = k;
        }
        order[client] = fresh;
        epoch[client] = newEpoch;
        passes[client] = pass;
    }
}
