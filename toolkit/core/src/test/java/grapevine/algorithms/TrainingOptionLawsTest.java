package grapevine.algorithms;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.base.Records;
import grapevine.core.Algorithm;
import grapevine.core.LocalWork;
import grapevine.core.Task;
import grapevine.core.TrainingOption;
import grapevine.fixtures.SmallTasks;
import grapevine.fixtures.WrappedTask;
import grapevine.graph.MixingMatrix;
import grapevine.graph.RandomEdges;
import grapevine.graph.Topology;
import grapevine.schedules.ConstantRate;
import grapevine.simulation.Plan;
import grapevine.simulation.Simulation;
import grapevine.simulation.Training;
import grapevine.teaching.Bowls;
import grapevine.training.LocalLayers;
import grapevine.training.Momentum;
import grapevine.training.WeightDecay;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every algorithm either obeys a training option or refuses it before the first round. */
class TrainingOptionLawsTest {
    private static final int N = 4;
    private static final MixingMatrix ALL = MixingMatrix.metropolis(Topology.complete(N));
    private static final MixingMatrix SERVER = MixingMatrix.server(Topology.federated(N, N), 1, 1, 1, 1);

    private static final Pattern REFUSE_LOCAL_LAYERS =
            Pattern.compile("AdomPlus|Cbo|Dimat|FedAmd|FoolsGold|Fzoos|GossipLangevin"
                    + "|JustOneByte|JustOneByteWithLog|Ocfl|RelaySum|SybilWall|VarianceCorrected");

    /** Those that keep local layers, and compute each column from its own gradient alone. */
    private static final Pattern BY_COLUMN = Pattern.compile(
            "D2|Dadao|DiLoCo|EuclideanAdam|Extra|FedAu|FedAvg|FedFix|FedNova|FedProx"
                    + "|FineTunedFedAvg|GossipSgd|GradientTracking|KlAdam|KlAdamLiteral|NonlinearGossip|ParallelSgd|PrecisionWeightedAdam|PushSum|QuasiGlobalMomentum|Scaffold");

    /** Client i takes first + i * more steps. */
    record Steps(int first, int more) implements LocalWork {
        @Override
        public int steps(int client, int batches) {
            return first + client * more;
        }
    }

    static Stream<Algorithm<?>> algorithms() {
        return Stream.concat(AlgorithmLawsTest.accepting(ALL), AlgorithmLawsTest.accepting(SERVER))
                .distinct()
                .map(SmallTasks::small);
    }

    /** Those whose clients, without links, do not depend on each other. GossipLangevin weights their steps. */
    static Stream<Algorithm<?>> decentralized() {
        return algorithms().filter(algorithm -> !(algorithm instanceof Served || algorithm instanceof GossipLangevin));
    }

    private static Plan plan(Algorithm<?> algorithm) {
        Bowls bowls = new Bowls(SmallTasks.zeros(N), SmallTasks.random(N, 1), 1);
        return SmallTasks.plan(algorithm, algorithm instanceof Served ? SERVER : ALL, bowls);
    }

    /** The models after two rounds; empty if an option is refused. */
    private static Optional<double[][]> models(Plan plan, int steps, TrainingOption... options) {
        Training training = Records.with(plan.training(), "localSteps", steps);
        Simulation<?> begun;
        try {
            begun = Simulation.of(SmallTasks.with(plan, Records.with(training, "trainWith", List.of(options))));
            begun.run(1, t -> {});
        } catch (IllegalArgumentException refused) {
            assertEquals(1, options.length, refused.getMessage());
            String start = options[0].getClass().getSimpleName() + " needs an algorithm that ";
            assertTrue(refused.getMessage().startsWith(start), refused.getMessage());
            return Optional.empty();
        }
        try (Simulation<?> run = begun) {
            run.run(1, t -> {});
            return Optional.of(run.models());
        }
    }

    @ParameterizedTest
    @MethodSource("algorithms")
    void anOptionThatIsAcceptedActsUnlessItsStrengthIsZero(Algorithm<?> algorithm) {
        Plan plan = plan(algorithm);
        double[][] plain = models(plan, 3).orElseThrow();
        for (TrainingOption neutral : List.of(new WeightDecay(0), new Momentum(0), new Steps(3, 0)))
            models(plan, neutral instanceof Steps ? 1 : 3, neutral).ifPresent(same -> assertArrayEquals(plain, same));
        for (TrainingOption option : List.of(new WeightDecay(0.5), new Momentum(0.5)))
            models(plan, 3, option).ifPresent(other -> assertFalse(Arrays.deepEquals(plain, other), "" + option));
    }

    static Stream<Algorithm<?>> refusing() {
        return algorithms().filter(one -> REFUSE_LOCAL_LAYERS
                .matcher(one.getClass().getSimpleName())
                .matches());
    }

    static Stream<Algorithm<?>> byColumn() {
        return algorithms()
                .filter(one -> BY_COLUMN.matcher(one.getClass().getSimpleName()).matches());
    }

    @ParameterizedTest
    @MethodSource("refusing")
    void localLayersAreRefusedIfMessagesAreNotMixedModels(Algorithm<?> algorithm) {
        Plan plan = withLocalColumn(algorithm, SmallTasks.random(N, 1));
        String message = assertThrows(IllegalArgumentException.class, () -> Simulation.of(plan)
                        .run(1, t -> {}))
                .getMessage();
        assertTrue(message.startsWith("LocalLayers needs an algorithm that "), message);
    }

    /** Without those that read each message, or that need classes, which bowls do not have. */
    static Stream<Algorithm<?>> accepting() {
        return algorithms()
                .filter(one -> !REFUSE_LOCAL_LAYERS
                        .matcher(one.getClass().getSimpleName())
                        .matches())
                .filter(one -> !one.getClass()
                        .getSimpleName()
                        .matches("Spes.*|Bristle|FedGela|Kafal|Curriculum.*|.*ActiveLearning"));
    }

    /** Bowls have a gradient in each column that depends on that column alone. */
    @ParameterizedTest
    @MethodSource("byColumn")
    void aLocalLayerLearnsFromItsOwnClientAlone(Algorithm<?> algorithm) {
        double[][] centers = SmallTasks.random(N, 1), others = SmallTasks.random(N, 1);
        for (int i = 0; i < N - 1; i++) others[i][2] = -others[i][2];
        double[][] X = SmallTasks.models(withLocalColumn(algorithm, centers), 2);
        double[][] changed = SmallTasks.models(withLocalColumn(algorithm, others), 2);
        assertNotEquals(X[0][2], X[N - 1][2]);
        assertArrayEquals(X[N - 1], changed[N - 1], 1e-12);
        assertEquals(-X[0][2], changed[0][2], 1e-12);
    }

    private static Plan withLocalColumn(Algorithm<?> algorithm, double[][] centers) {
        Task parts = new WrappedTask.Parts(
                new Bowls(SmallTasks.zeros(N), centers, 1),
                WrappedTask.weight("first", 0, 2),
                WrappedTask.weight("middle", 2, 1),
                WrappedTask.weight("last", 3, 2));
        Plan plan =
                SmallTasks.plan(algorithm, algorithm instanceof Served ? SERVER : ALL, parts, 3, new ConstantRate());
        return SmallTasks.with(plan, Records.with(plan.training(), "trainWith", List.of(new LocalLayers("middle"))));
    }

    @Test
    void gossipLangevinDividesTheSameLengthAmongEachClientsSteps() {
        RandomEdges none = new RandomEdges(1e-12);
        Plan alone = SmallTasks.with(plan(new GossipLangevin(0.01, 0, 0.5, 1)), none);
        double[][] unequal = models(alone, 1, new Steps(1, 1)).orElseThrow();
        for (int i = 0; i < N; i++) { // the mean client takes 2.5 steps
            Plan scaled = SmallTasks.with(plan(new GossipLangevin(0.01 * 2.5 / (1 + i), 0, 0.5, 1)), none);
            assertArrayEquals(models(scaled, 1 + i).orElseThrow()[i], unequal[i], 1e-12);
        }
    }

    @ParameterizedTest
    @MethodSource("decentralized")
    void aClientWithoutLinksEndsAsIfAllTookItsNumberOfSteps(Algorithm<?> algorithm) {
        Plan alone = SmallTasks.with(plan(algorithm), new RandomEdges(1e-12));
        models(alone, 1, new Steps(1, 1)).ifPresent(unequal -> {
            for (int i = 0; i < N; i++) assertArrayEquals(models(alone, 1 + i).orElseThrow()[i], unequal[i], 1e-12);
        });
    }
}
