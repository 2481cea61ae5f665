package grapevine.schedules;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import grapevine.base.ArrayMath;
import grapevine.core.Batch;
import grapevine.core.RandomStreams;
import grapevine.core.Schedule;
import grapevine.core.Task;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Clients start with their easy examples, and add harder ones round by round.
 *
 * <pre>
 *   loss_i(k) = the loss of client i's example k, for a teacher that learned from its own data         (1)
 *   g(t)      = min(1, start + (1 - start) t / rounds)                                                 (2)
 *   in round t client i draws its mini-batches from its g(t) N_i examples with the least loss          (3)
 * </pre>
 *
 * <p>It can help if some labels are wrong, since these examples appear hard. That needs enough examples at each client
 * to train a good teacher; a few hundred may be too few. With clean labels, clients only miss useful examples.
 *
 * <p>Before the first round, each client trains its teacher for {@code teaching} steps.
 *
 * <p>Vahidian and others, <a href="https://arxiv.org/abs/2212.12712">When Do Curricula Work in Federated Learning?</a>,
 * ICCV 2023. The paper also lets easy clients take part first: {@link grapevine.graph.EasyClientsFirst}. Differs: the
 * share grows from round to round, and a teacher scores once. In {@link grapevine.algorithms.CurriculumFedAvg}, as in the
 * authors' code, it grows within each round and the clients' own models score.
 *
 * @param order which examples come first; {@link Order#RANDOM} isolates the effect of the number of examples
 * @param start share of its examples that a client uses in round 0, in (0, 1]
 * @param rounds number of rounds until clients use all examples, >= 1
 * @param teaching number of training steps of the teacher, >= 1
 * @param learningRate schedule for the learning rate
 */
public record Curriculum(Order order, double start, int rounds, int teaching, Schedule learningRate)
        implements Schedule {
    private static final double LEARNING_RATE = 0.2; // the teacher's
    private static final int BATCH = 32;

    /** Which examples come first. */
    public enum Order {
        EASY_FIRST,
        HARD_FIRST,
        RANDOM
    }

    public Curriculum {
        require(order != null, "Curriculum(order, start, rounds) needs an order, got null");
        require(start > 0 && start <= 1, "Curriculum(start, rounds) needs 0 < start <= 1, got " + start);
        require(rounds >= 1, "Curriculum(start, rounds) needs rounds >= 1, got " + rounds);
        require(teaching >= 1, "Curriculum(order, start, rounds, teaching) needs teaching >= 1, got " + teaching);
        require(learningRate != null, "Curriculum(...).learningRate(schedule) needs a schedule, got null");
        require("Curriculum(...).learningRate(schedule)", learningRate, "Schedule");
    }

    /** Starts with the easy examples, and trains the teacher for 100 steps. */
    public Curriculum(double start, int rounds) {
        this(Order.EASY_FIRST, start, rounds);
    }

    /** Uses this order, and trains the teacher for 100 steps. */
    public Curriculum(Order order, double start, int rounds) {
        this(order, start, rounds, 100, new ConstantRate());
    }

    /** A copy with this schedule for the learning rate. */
    public Curriculum learningRate(Schedule other) {
        return new Curriculum(order, start, rounds, teaching, other);
    }

    @Override
    public double factor(int t) {
        return learningRate.factor(t);
    }

    @Override
    public double share(int t) {
        return Math.min(1, start + (1 - start) * t / rounds); // (2)
    }

    @Override
    public int[][] order(Task task, NDManager manager, RandomStreams streams) {
        double[][] difficulty = order == Order.RANDOM ? random(task, streams) : losses(task, manager, streams); // (1)
        int sign = order == Order.HARD_FIRST ? -1 : 1;
        return Arrays.stream(difficulty)
                .map(own -> ArrayMath.sortedBy(IntStream.range(0, own.length), k -> sign * own[k]))
                .toArray(int[][]::new);
    }

    private static double[][] random(Task task, RandomStreams streams) {
        return IntStream.range(0, task.clients())
                .mapToObj(i ->
                        streams.of("curriculum", i).doubles(task.samples(i)).toArray())
                .toArray(double[][]::new);
    }

    /** The teacher's loss on each example of each client, (1). */
    private double[][] losses(Task task, NDManager manager, RandomStreams streams) {
        int n = task.clients();
        double[][] losses =
                IntStream.range(0, n).mapToObj(i -> new double[task.samples(i)]).toArray(double[][]::new);
        int most = Arrays.stream(losses).mapToInt(own -> own.length).max().orElseThrow();
        NDArray teacher = teacher(task, manager, streams);
        for (int k = 0; k < most; k++) {
            int[][] one = new int[n][];
            for (int i = 0; i < n; i++) one[i] = new int[] {Math.min(k, losses[i].length - 1)};
            try (NDManager scratch = manager.newSubManager()) {
                NDArray loss = task.losses(teacher, new Batch(one, 0));
                loss.attach(scratch);
                double[] numbers = loss.toType(DataType.FLOAT64, false).toDoubleArray();
                for (int i = 0; i < n; i++) losses[i][one[i][0]] = numbers[i];
            }
        }
        return losses;
    }

    /** A model for each client, trained on its own examples. */
    private NDArray teacher(Task task, NDManager manager, RandomStreams streams) {
        NDArray X = task.start(manager, streams.of("teacher"));
        for (int t = 0; t < teaching; t++) {
            int[][] drawn = new int[task.clients()][];
            for (int i = 0; i < drawn.length; i++)
                drawn[i] = streams.of("teaching", i, t)
                        .ints(BATCH, 0, task.samples(i))
                        .toArray();
            try (NDManager step = manager.newSubManager()) {
                X.attach(step);
                X = X.sub(task.gradients(X, new Batch(drawn, t)).mul(LEARNING_RATE));
                X.attach(manager);
            }
        }
        return X;
    }
}
