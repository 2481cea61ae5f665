package grapevine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.index.NDIndex;
import ai.djl.ndarray.types.Shape;
import grapevine.consensus.WeightedMean;
import grapevine.core.Algorithm;
import grapevine.core.Batch;
import grapevine.core.Layout;
import grapevine.core.LocalWork;
import grapevine.core.Round;
import grapevine.core.Task;
import grapevine.machine.fusion.Fusion;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random steps that change arrays in place give what plain double arithmetic gives, whether they are fused or not. */
class InPlaceStepsTest {
    private static final int PERIOD = 4; // columns repeat, so that the reference needs only so many
    private static final int OWN = 3, STEPS = 3, LINES = 10;

    private enum Operation {
        ADD,
        SCALE,
        COPY,
        ZEROS,
        ADDI,
        SUBI,
        MULI,
        NEGI,
        SET,
        SET_ROW,
        SET_ALL,
        ALIAS,
        VIEW,
        ROW_VIEW,
        GRADIENTS,
        MIX,
        MIX_PARTS,
        MIX_IN_PLACE,
        STATE,
        LOOP,
        LOOP_IN_PLACE,
        LOOP_SUM,
        LOOP_NESTED
    }

    /** Writes or changes the variable {@code to}. The two variables after the step's own are the state. */
    private record Line(Operation operation, int to, int a, int b) {}

    /** The gradient of every client is x / 2. */
    record Parabolas(int clients, int columns, String engine, boolean fused) implements Task {
        @Override
        public Layout layout() {
            return Layout.flat(columns);
        }

        @Override
        public NDArray start(NDManager manager, RandomGenerator random) {
            float[] numbers = new float[clients * columns];
            for (int k = 0; k < numbers.length; k++) numbers[k] = initial(k / columns * PERIOD + k % PERIOD);
            return manager.create(numbers, new Shape(clients, columns));
        }

        @Override
        public NDArray gradients(NDArray X, Batch batch) {
            return X.mul(0.5);
        }

        @Override
        public Map<String, double[]> evaluate(NDArray X) {
            return Map.of("loss", new double[(int) X.size(0)]);
        }
    }

    private static float initial(int k) {
        return (k * 7 % 17 - 8) / 8f;
    }

    record Work(boolean equal) implements LocalWork {
        @Override
        public int steps(int client, int batches) {
            return equal ? STEPS : 1 + client % STEPS;
        }
    }

    record Pair(NDArray models, NDArray other) implements Algorithm.State {}

    /** Runs its lines in the second round, since a change of the state in the first is refused. */
    record Script(List<Line> lines, boolean fused) implements Algorithm<Pair> {
        @Override
        public Pair init(NDArray X) {
            return new Pair(X, X.square());
        }

        @Override
        public boolean stepsItself() {
            return true;
        }

        @Override
        public Pair step(Pair state, Round round) {
            NDArray X = state.models();
            assertEquals(fused, Fusion.isLazy(X));
            NDArray[] v = {round.local().descend(X, 1, 1), X.abs(), round.gradients(state.other()), X, state.other()};
            if (round.local().t() == 0) return state;
            for (Line line : lines) v[line.to] = onArrays(line, v, round);
            return new Pair(v[0].add(v[1].mul(0.75)).sub(v[2].mul(0.25)), v[0]);
        }
    }

    private static NDArray onArrays(Line line, NDArray[] v, Round round) {
        NDArray own = v[line.to], a = v[line.a], b = v[line.b];
        var local = round.local();
        return switch (line.operation) {
            case ADD -> a.add(b);
            case SCALE -> a.mul(-0.5);
            case COPY -> a.duplicate();
            case ZEROS -> a.zerosLike();
            case ADDI -> own.addi(a);
            case SUBI -> own.subi(a);
            case MULI -> own.muli(a.clip(-1, 1));
            case NEGI -> own.negi();
            case SET -> {
                own.set(new NDIndex(":, 1::" + PERIOD), 0.25);
                yield own;
            }
            case SET_ROW -> {
                own.set(new NDIndex("0"), a.get(1));
                yield own;
            }
            case SET_ALL -> {
                own.set(new NDIndex(":"), a.duplicate());
                yield own;
            }
            case ALIAS -> v[line.a % OWN];
            case VIEW -> v[line.a % OWN].reshape(own.getShape());
            case ROW_VIEW -> {
                own.get("0:1").muli(0.5);
                yield own;
            }
            case GRADIENTS -> round.gradients(a);
            case MIX -> round.mix(a);
            case MIX_PARTS ->
                round.messages().mix(new NDList(b, a), new WeightedMean()).get(1);
            case MIX_IN_PLACE -> round.messages().mixInPlace(round.gradients(a));
            case STATE -> {
                v[OWN + line.b % 2].muli(0.5).addi(own);
                yield own;
            }
            case LOOP ->
                local.iterate(
                        a.duplicate(), STEPS, (Y, k) -> Y.sub(own.muli(0.5).addi(local.gradients(Y, k))));
            case LOOP_IN_PLACE -> {
                NDArray Z = a.duplicate();
                local.iterate(Z, STEPS, (Y, k) -> Y.subi(own.muli(0.5).addi(local.gradients(Y, k))));
                yield Z;
            }
            case LOOP_SUM -> {
                local.iterate(a.duplicate(), STEPS, (Y, k) -> {
                    own.addi(Y);
                    return Y.mul(0.5);
                });
                yield own;
            }
            case LOOP_NESTED -> {
                local.iterate(
                        a.duplicate(),
                        2,
                        (Z, h) -> local.iterate(Z, 2, (Y, k) -> {
                            own.addi(Y);
                            return Y.muli(0.5);
                        }));
                yield own;
            }
        };
    }

    private static double[] onDoubles(Line line, double[][] v, Work work, boolean views) {
        double[] own = v[line.to], a = v[line.a].clone(), b = v[line.b], made = new double[own.length];
        switch (line.operation) {
            case ADD -> Arrays.setAll(made, k -> a[k] + b[k]);
            case SCALE -> Arrays.setAll(made, k -> -a[k] / 2);
            case COPY -> made = a;
            case ZEROS -> Arrays.fill(made, 0);
            case ALIAS -> made = v[line.a % OWN];
            case VIEW -> made = views ? v[line.a % OWN] : v[line.a % OWN].clone();
            case GRADIENTS -> Arrays.setAll(made, k -> a[k] / 2);
            case MIX, MIX_PARTS -> Arrays.setAll(made, k -> ringMean(a, k));
            case MIX_IN_PLACE -> Arrays.setAll(made, k -> ringMean(a, k) / 2);
            case STATE -> {
                double[] state = v[OWN + line.b % 2];
                Arrays.setAll(state, k -> state[k] / 2 + own[k]);
                made = own;
            }
            case LOOP, LOOP_IN_PLACE -> {
                for (int k = 0; k < a.length; k++)
                    for (int step = 0; step < STEPS; step++) {
                        boolean works = step < work.steps(k / PERIOD, 1);
                        own[k] = own[k] / 2 + (works ? a[k] / 2 : 0);
                        if (works) a[k] -= own[k];
                    }
                made = a;
            }
            default -> {
                Arrays.setAll(own, k -> changed(line.operation, own[k], a, k, views));
                made = own;
            }
        }
        return made;
    }

    private static double changed(Operation operation, double own, double[] a, int k, boolean views) {
        return switch (operation) {
            case ADDI -> own + a[k];
            case SUBI -> own - a[k];
            case MULI -> own * Math.max(-1, Math.min(1, a[k]));
            case NEGI -> -own;
            case SET -> k % PERIOD == 1 ? 0.25 : own;
            case SET_ROW -> k < PERIOD ? a[k + PERIOD] : own;
            case SET_ALL -> a[k];
            case ROW_VIEW -> k < PERIOD && views ? own / 2 : own;
            case LOOP_SUM -> own + a[k] * (1 + 0.5 + 0.25);
            case LOOP_NESTED -> own + a[k] * (1 + 0.5 + 0.25 + 0.125);
            default -> throw new IllegalArgumentException(operation + " changes nothing");
        };
    }

    private static double ringMean(double[] a, int k) {
        return (a[(k + a.length - PERIOD) % a.length] + a[k] + a[(k + PERIOD) % a.length]) / 3;
    }

    private static Optional<Throwable> failure(Parabolas task, Work work, List<Line> lines) {
        double[][] v = new double[OWN + 2][task.clients * PERIOD];
        for (int k = 0; k < v[0].length; k++) {
            double x = initial(k);
            double[] first = {x / 2, Math.abs(x), x * x / 2, x, x * x};
            for (int i = 0; i < v.length; i++) v[i][k] = first[i];
        }
        for (Line line : lines) v[line.to] = onDoubles(line, v, work, task.engine.equals("PyTorch"));
        try (Run run = Experiment.ring(task.clients)
                .task(task)
                .trainWith(work)
                .algorithm(new Script(lines, task.fused))
                .run(2)) {
            double[][] models = run.models();
            for (int i = 0; i < models.length; i++)
                for (int column = 0; column < task.columns; column++) {
                    int k = i * PERIOD + column % PERIOD;
                    double expected = v[0][k] + 0.75 * v[1][k] - 0.25 * v[2][k];
                    assertEquals(expected, models[i][column], 1e-5 * (1 + Math.abs(expected)));
                }
            return Optional.empty();
        } catch (RuntimeException | AssertionError wrong) {
            return Optional.of(wrong);
        }
    }

    /** Fails with the fewest lines that go wrong. */
    private static void check(Parabolas task, int seed) {
        SplittableRandom random = new SplittableRandom(31L * seed + task.clients + task.columns);
        Operation[] all = Operation.values();
        List<Line> lines = Stream.generate(() -> new Line(
                        all[random.nextInt(all.length)],
                        random.nextInt(OWN),
                        random.nextInt(OWN + 2),
                        random.nextInt(OWN + 2)))
                .limit(LINES)
                .toList();
        Work work = new Work(seed % 2 == 0);
        if (failure(task, work, lines).isEmpty()) return;
        for (int k = LINES - 1; k >= 0; k--) {
            List<Line> fewer = new ArrayList<>(lines);
            fewer.remove(k);
            if (failure(task, work, fewer).isPresent()) lines = fewer;
        }
        fail(
                "seed " + seed + ", " + task + ", " + work + ": " + lines,
                failure(task, work, lines).orElse(null));
    }

    /** On both sides of 50,000 numbers and of 512 columns. Among 100 clients, a mix takes a pass of its own. */
    static Stream<Parabolas> sizes() {
        return Stream.of(
                new Parabolas(4, 8, "Java", false),
                new Parabolas(4, 12_496, "PyTorch", false),
                new Parabolas(4, 12_500, "PyTorch", true),
                new Parabolas(100, 508, "PyTorch", false),
                new Parabolas(100, 512, "PyTorch", true),
                new Parabolas(5, 30_000, "PyTorch", true));
    }

    @ParameterizedTest
    @MethodSource("sizes")
    @Tag("slow")
    void aRandomStepGivesWhatDoublesGive(Parabolas task) {
        IntStream.range(0, task.fused ? 12 : 4).forEach(seed -> check(task, seed));
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("sizes")
    void manyRandomStepsGiveWhatDoublesGive(Parabolas task) {
        IntStream.range(100, task.fused ? 500 : 200).forEach(seed -> check(task, seed));
    }

    record MixThenStep(boolean inPlace) implements Algorithm<Pair> {
        @Override
        public Pair init(NDArray X) {
            return new Pair(X, X.square());
        }

        @Override
        public Pair step(Pair state, Round round) {
            NDArray G = round.gradients(state.models()), mean = round.mix(G), X = round.mix(state.models());
            return new Pair(
                    inPlace
                            ? X.subi(mean.muli(0.5).addi(G))
                            : X.sub(mean.mul(0.5).add(G)),
                    G);
        }
    }

    @Test
    void aMixIsANewArrayAlsoInALocalStepThatSendsNothing() {
        sizes().limit(3).forEach(task -> {
            Experiment ring = Experiment.ring(task.clients).task(task).localSteps(2);
            try (Run changed = ring.algorithm(new MixThenStep(true)).run(1);
                    Run copied = ring.algorithm(new MixThenStep(false)).run(1)) {
                assertArrayEquals(copied.models(), changed.models());
            }
        });
    }
}
