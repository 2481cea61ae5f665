package grapevine.algorithms;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonNull;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import grapevine.base.Records;
import grapevine.channel.Availability;
import grapevine.checkpoint.Checkpoint;
import grapevine.core.Algorithm;
import grapevine.core.Promise;
import grapevine.core.Schedule;
import grapevine.core.Task;
import grapevine.fixtures.SmallTasks;
import grapevine.fixtures.TestEngines;
import grapevine.fixtures.TestSize;
import grapevine.graph.MixingMatrix;
import grapevine.graph.Participants;
import grapevine.graph.ServerWeights;
import grapevine.graph.Topology;
import grapevine.schedules.ConstantRate;
import grapevine.schedules.CosineDecay;
import grapevine.schedules.InverseDecay;
import grapevine.simulation.Mixing;
import grapevine.simulation.Plan;
import grapevine.simulation.Simulation;
import grapevine.teaching.Bowls;
import grapevine.teaching.Law;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What every algorithm of this package obeys; the package is scanned, so a new file is tested by being there. */
class AlgorithmLawsTest {
    private static final JavaClasses PACKAGE = new ClassFileImporter().importPackages("grapevine.algorithms");
    private static final int N = 8;
    private static final MixingMatrix RING = MixingMatrix.metropolis(Topology.ring(N));

    /** Those that need no server. */
    static Stream<Algorithm<?>> algorithms() {
        return accepting(RING);
    }

    private static Stream<Algorithm<?>> all() {
        Stream<Algorithm<?>> variants = Stream.of(
                new GossipSgd().order(GossipSgd.Order.COMBINE_THEN_ADAPT),
                new GossipSgd().order(GossipSgd.Order.SIMULTANEOUS),
                new NonlinearGossip().order(GossipSgd.Order.COMBINE_THEN_ADAPT),
                new NonlinearGossip().order(GossipSgd.Order.SIMULTANEOUS),
                new GossipLangevin(1e-3, 0.3, 0.4, 2).priorVariance(5),
                new NonlinearGossip(0.5, 0.01),
                new NonlinearGossip(1, 0.7),
                new NonlinearGossip(1.5, 0.1),
                new KlAdam().momentumConsensus(true),
                new EuclideanAdam().secondMomentConsensus(true),
                new FedAvg().outer(new OuterSgd(1, 0.9)),
                new FedAvg().outer(new OuterAdam(0.01)),
                new KlAdam().meanOnly(),
                new KlAdam().geometry(grapevine.consensus.Geometry.REVERSE_KL),
                new KlAdam().geometry(grapevine.consensus.Geometry.WASSERSTEIN2),
                new KlAdam().geometry(grapevine.consensus.Geometry.EUCLIDEAN));
        Stream<Algorithm<?>> shipped = PACKAGE.stream()
                .filter(c -> c.isAssignableTo(Algorithm.class) && c.isRecord() && c.isTopLevelClass())
                .<Algorithm<?>>map(AlgorithmLawsTest::made)
                .filter(algorithm -> !(algorithm instanceof LocalOnly)) // it sends nothing, see BaselinesTest
                .filter(algorithm -> !algorithm.computesApart()); // these have clocks of their own, see DadaoTest
        return Stream.concat(shipped, variants);
    }

    /** All, without the noise of those that sample. */
    static Stream<Algorithm<?>> quiet() {
        return algorithms().filter(algorithm -> !algorithm.draws()).map(SmallTasks::quiet);
    }

    /** Those that promise so, without priors and noise. */
    static Stream<Algorithm<?>> promising(Promise... all) {
        return algorithms()
                .filter(algorithm -> algorithm.promises().containsAll(List.of(all)))
                .map(SmallTasks::flat);
    }

    /** Those that run on a ring whose clients exchange in pairs. */
    static Stream<Algorithm<?>> inPairs() {
        return algorithms().filter(algorithm -> accepts(algorithm, MixingMatrix.metropolis(Topology.complete(2))));
    }

    /** Those that run on such weights. */
    static Stream<Algorithm<?>> accepting(MixingMatrix W) {
        return all().filter(algorithm -> accepts(algorithm, W));
    }

    /** Whether an exchange without gradients brings clients nearer to each other. */
    static boolean averages(Algorithm<?> algorithm) {
        double[][] start = SmallTasks.random(N, 4);
        Plan plan = SmallTasks.plan(algorithm, RING, new SmallTasks.Field(start, X -> X.zerosLike()));
        return SmallTasks.farthest(SmallTasks.models(plan, 5), SmallTasks.mean(start))
                < SmallTasks.farthest(start, SmallTasks.mean(start));
    }

    static boolean accepts(Algorithm<?> algorithm, MixingMatrix W) {
        try {
            algorithm.check(W);
            return true;
        } catch (IllegalArgumentException refused) {
            return false;
        }
    }

    private static final MixingMatrix SERVED =
            MixingMatrix.server(Topology.served(N, 1, 4), new double[] {1, 1, 1, 1, 1, 1, 1, 1});

    static Stream<Algorithm<?>> steady() {
        return oneOfEachClass(promising(Promise.CONSENSUS_STAYS).filter(algorithm -> !algorithm.draws()));
    }

    static Stream<Algorithm<?>> exact() {
        return promising(Promise.AGREEMENT);
    }

    /** For laws that take thousands of rounds: the first of each class, and its variants only in the long run. */
    static Stream<Algorithm<?>> oneOfEachClass(Stream<Algorithm<?>> algorithms) {
        Set<Class<?>> seen = new HashSet<>();
        return algorithms.filter(algorithm -> TestSize.LONG || seen.add(algorithm.getClass()));
    }

    private static Algorithm<?> made(JavaClass type) {
        try {
            return SmallTasks.small(
                    (Algorithm<?>) type.reflect().getDeclaredConstructor().newInstance());
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(type.getName() + " needs a public constructor without arguments", e);
        }
    }

    @Test
    void theScanFindsTheShippedAlgorithms() {
        assertTrue(algorithms()
                .map(Object::getClass)
                .toList()
                .containsAll(List.of(
                        GossipSgd.class,
                        EuclideanAdam.class,
                        KlAdam.class,
                        KlAdamLiteral.class,
                        PushSum.class,
                        GradientTracking.class,
                        QuasiGlobalMomentum.class,
                        GossipLangevin.class,
                        NonlinearGossip.class)));
    }

    /** The laws to which teachers hold their students. */
    static Stream<Arguments> lawful() {
        Set<Law> withNoise = EnumSet.of(Law.STEPS, Law.REPEATS, Law.ONE_LINK, Law.SCHEDULE, Law.CLIENTS_ALIKE);
        return Arrays.stream(Law.values()).flatMap(law -> algorithms()
                .filter(law::appliesTo)
                .map(algorithm -> withNoise.contains(law) ? algorithm : SmallTasks.flat(algorithm))
                .map(algorithm -> Arguments.of(law, algorithm)));
    }

    @ParameterizedTest
    @MethodSource("lawful")
    void everyAlgorithmKeepsTheLawsThatItPromises(Law law, Algorithm<?> algorithm) {
        assertEquals(Optional.empty(), law.brokenBy(algorithm));
    }

    @ParameterizedTest
    @MethodSource("quiet")
    void aStationaryConsensusStays(Algorithm<?> algorithm) {
        Task bowl = new SmallTasks.Field(SmallTasks.zeros(N), X -> X.mul(1));
        double[][] after = SmallTasks.models(SmallTasks.plan(algorithm, RING, bowl), 10);
        assertEquals(0, SmallTasks.farthest(after, new double[SmallTasks.D]));
    }

    @ParameterizedTest
    @MethodSource("algorithms")
    void newsTravelsAtMostOneLinkPerMix(Algorithm<?> algorithm) {
        double[][] start = SmallTasks.random(N, 5), moved = SmallTasks.random(N, 5);
        moved[4][0] += 1;
        Plan plan = SmallTasks.plan(algorithm, RING, new SmallTasks.Field(start, X -> X.mul(1)));
        double[][] plain = SmallTasks.models(plan, 1);
        double[][] other =
                SmallTasks.models(SmallTasks.plan(algorithm, RING, new SmallTasks.Field(moved, X -> X.mul(1))), 1);
        long mixes = messages(plan, 1) / RING.topology().links();
        for (int i = 0; i < N; i++)
            if (RING.topology().distances(4).get(i) > mixes)
                assertArrayEquals(plain[i], other[i], "client " + i + " heard from afar");
        assertTrue(mixes <= 3);
    }

    @ParameterizedTest
    @MethodSource("quiet") // noise is a client's own
    void relabellingClientsRelabelsTheResult(Algorithm<?> algorithm) {
        int[] order = {3, 1, 4, 0, 7, 5, 2, 6};
        double[][] start = SmallTasks.random(N, 8), centers = SmallTasks.random(N, 9);
        MixingMatrix grid = MixingMatrix.metropolis(Topology.grid(2, N / 2));
        double[][] plain = SmallTasks.models(
                SmallTasks.plan(algorithm, grid, new SmallTasks.Field(start, SmallTasks.bowls(centers))), 15);
        Task renamed = new SmallTasks.Field(
                SmallTasks.permuted(start, order), SmallTasks.bowls(SmallTasks.permuted(centers, order)));
        double[][] result = SmallTasks.models(SmallTasks.plan(algorithm, relabelled(grid, order), renamed), 15);
        double[][] expected = SmallTasks.permuted(plain, order);
        for (int i = 0; i < N; i++) assertArrayEquals(expected[i], result[i], 1e-9, "client " + i);
    }

    @ParameterizedTest
    @MethodSource("algorithms")
    void messagesAreLinksTimesMixesAndLocalStepsAreSilent(Algorithm<?> algorithm) {
        Plan plan = SmallTasks.plan(algorithm, RING, differing());
        long perRound = messages(plan, 1);
        assertTrue(perRound > 0 && perRound % RING.topology().links() == 0);
        assertEquals(6 * perRound, messages(plan, 6));
        Plan local = SmallTasks.plan(algorithm, RING, differing(), 4, new ConstantRate());
        assertEquals(6 * perRound, messages(local, 6));
    }

    @ParameterizedTest
    @MethodSource("algorithms")
    void aLocalStepMixesNothing(Algorithm<?> algorithm) {
        double[][] start = SmallTasks.random(N, 2), moved = SmallTasks.random(N, 2);
        moved[4][0] += 1;
        Plan plain =
                SmallTasks.plan(algorithm, RING, new SmallTasks.Field(start, X -> X.mul(1)), 5, new ConstantRate());
        Plan other =
                SmallTasks.plan(algorithm, RING, new SmallTasks.Field(moved, X -> X.mul(1)), 5, new ConstantRate());
        assertArrayEquals(
                SmallTasks.models(plain, 1)[0], SmallTasks.models(other, 1)[0], "client 0 heard from four links away");
    }

    static Stream<Arguments> onEngines() {
        return TestSize.oneForEach(algorithms()
                .flatMap(algorithm -> TestEngines.ALL.stream().map(engine -> Arguments.of(algorithm, engine))));
    }

    @ParameterizedTest
    @MethodSource("onEngines")
    void anInterruptedAndResumedRunEqualsAnUninterruptedOne(Algorithm<?> algorithm, String engine, @TempDir Path folder)
            throws IOException {
        Plan plan = SmallTasks.on(engine, SmallTasks.plan(algorithm, RING, differing(), 2, new InverseDecay(10)));
        Path file = folder.resolve("run");
        try (Simulation<?> first = Simulation.of(plan)) {
            first.run(7, t -> {});
            first.checkpoint(JsonNull.INSTANCE).write(file);
        }
        try (Simulation<?> second = Simulation.of(plan)) {
            second.restore(Checkpoint.read(file));
            second.run(8, t -> {});
            assertArrayEquals(SmallTasks.models(plan, 15), second.models(), engine);
            assertEquals(15, second.round());
            assertEquals(messages(plan, 15), second.latest().messages());
        }
    }

    @ParameterizedTest
    @MethodSource("algorithms")
    void aForkGoesOnAsTheRunDoesAndLeavesItAlone(Algorithm<?> algorithm) {
        Plan plan = SmallTasks.plan(algorithm, RING, differing(), 2, new InverseDecay(10));
        try (Simulation<?> first = Simulation.of(plan);
                Simulation<?> fork = Simulation.of(plan)) {
            first.run(4, t -> {});
            assertEquals(List.of(), fork.continueFrom(first));
            fork.run(3, t -> {});
            first.run(3, t -> {});
            assertArrayEquals(SmallTasks.models(plan, 7), fork.models());
            assertArrayEquals(fork.models(), first.models());
        }
    }

    @ParameterizedTest
    @MethodSource("quiet")
    void anAlgorithmThatTakesOverBeginsAsItWouldAtThoseModels(Algorithm<?> algorithm) {
        var bowls = SmallTasks.bowls(SmallTasks.random(N, 2));
        Task task = new SmallTasks.Field(SmallTasks.random(N, 1), bowls);
        Algorithm<?> other = algorithm instanceof GossipSgd ? new GradientTracking() : new GossipSgd();
        try (Simulation<?> first = Simulation.of(SmallTasks.plan(other, RING, task));
                Simulation<?> fork = Simulation.of(SmallTasks.plan(algorithm, RING, task))) {
            first.run(3, t -> {});
            fork.continueFrom(first);
            fork.run(4, t -> {});
            Plan fresh = SmallTasks.plan(algorithm, RING, new SmallTasks.Field(first.models(), bowls));
            assertArrayEquals(SmallTasks.models(fresh, 4), fork.models());
        }
    }

    @ParameterizedTest
    @MethodSource("algorithms")
    void weightsThatAreNoAverageAreRefusedOrClientsAgreeOnTheMeanAllTheSame(Algorithm<?> algorithm) {
        MixingMatrix P = MixingMatrix.columnStochastic(Topology.star(N));
        double[][] start = SmallTasks.random(N, 1);
        Task still = new SmallTasks.Field(start, SmallTasks::zerosLike);
        try {
            algorithm.check(P);
        } catch (IllegalArgumentException refused) {
            assertThrows(IllegalArgumentException.class, () -> SmallTasks.plan(algorithm, P, still));
            return;
        }
        assertTrue(SmallTasks.farthest(
                        SmallTasks.models(SmallTasks.plan(algorithm, P, still), 300), SmallTasks.mean(start))
                < 1e-9);
    }

    /** What holds on one engine holds on all. */
    @ParameterizedTest
    @MethodSource("algorithms")
    void everyEngineComputesTheSame(Algorithm<?> algorithm) {
        Plan plan = SmallTasks.plan(algorithm, RING, differing(), 2, new InverseDecay(10));
        int rounds = TestSize.LONG ? 12 : 4;
        double[][] java = SmallTasks.models(plan, rounds);
        for (String engine : TestEngines.NATIVE) {
            double[][] there = SmallTasks.models(SmallTasks.on(engine, plan), rounds);
            for (int i = 0; i < N; i++) assertArrayEquals(java[i], there[i], 1e-9, engine);
        }
    }

    @ParameterizedTest
    @MethodSource("steady")
    void oneClientAloneReachesItsOptimumAndSendsNothing(Algorithm<?> algorithm) {
        MixingMatrix alone = MixingMatrix.metropolis(Topology.single());
        double[][] center = SmallTasks.random(1, 6);
        Task task = new SmallTasks.Field(SmallTasks.random(1, 7), SmallTasks.bowls(center));
        Plan plan = SmallTasks.plan(algorithm, alone, task, 1, new CosineDecay(3000));
        assertTrue(SmallTasks.farthest(SmallTasks.models(plan, 3000), center[0]) < 1e-4);
        assertEquals(0, messages(plan, 3));
    }

    static Stream<Algorithm<?>> served() {
        return accepting(SERVED);
    }

    /** The next participants start from there, and know nothing of what others did after the exchange. */
    @ParameterizedTest
    @MethodSource("served")
    void whoEndsWithTheExchangeHasTheServersModel(Algorithm<?> algorithm) {
        double[][] start = accepts(algorithm, RING) ? SmallTasks.random(N, 10) : SmallTasks.common(N, 10);
        Task bowls = new Bowls(start, SmallTasks.random(N, 11), 1);
        double[][] after = SmallTasks.models(SmallTasks.plan(algorithm, SERVED, bowls), 2);
        boolean same = Arrays.stream(after).allMatch(model -> Arrays.equals(model, after[0]));
        assertEquals(
                algorithm.promises().contains(Promise.ENDS_WITH_EXCHANGE),
                same,
                () -> algorithm + ": whether it promises ENDS_WITH_EXCHANGE, and whether it does");
    }

    /** Those that need a server are held to the laws here, with half of the clients in each round. */
    static Stream<Algorithm<?>> serversOwn() {
        return served().filter(algorithm -> !accepts(algorithm, RING));
    }

    private static Plan around(Algorithm<?> algorithm, Task task) {
        MixingMatrix all = MixingMatrix.server(Topology.federated(N, N / 2), 1, 1, 1, 1, 1, 1, 1, 1);
        Mixing some = new Mixing(
                all, new ServerWeights(false), () -> null, new Participants(), new Availability(), List.of());
        // Adam's steps do not shrink with the gradient, so at a constant rate DiLoCo circles the optimum
        Schedule schedule = algorithm instanceof DiLoCo ? new CosineDecay(2000) : new ConstantRate();
        return Records.with(SmallTasks.plan(algorithm, all, task, 2, schedule), "mixing", some);
    }

    @ParameterizedTest
    @MethodSource("serversOwn")
    void aroundAServerARunIsTheSameAgainAndGoesOn(Algorithm<?> algorithm, @TempDir Path folder) throws IOException {
        Plan plan = around(algorithm, new Bowls(SmallTasks.common(N, 10), SmallTasks.random(N, 11), 1));
        double[][] whole = SmallTasks.models(plan, 20);
        assertArrayEquals(whole, SmallTasks.models(plan, 20));
        try (Simulation<?> half = Simulation.of(plan);
                Simulation<?> rest = Simulation.of(plan)) {
            half.run(9, t -> {});
            half.checkpoint(JsonNull.INSTANCE).write(folder.resolve("run"));
            rest.restore(Checkpoint.read(folder.resolve("run")));
            rest.run(11, t -> {});
            assertArrayEquals(whole, rest.models());
        }
    }

    @ParameterizedTest
    @MethodSource("serversOwn")
    void aroundAServerAConsensusStaysAndAnOptimumIsFound(Algorithm<?> algorithm) {
        Task there = new SmallTasks.Field(SmallTasks.zeros(N), X -> X.mul(1));
        assertEquals(0, SmallTasks.farthest(SmallTasks.models(around(algorithm, there), 10), new double[SmallTasks.D]));
        double[] start = SmallTasks.random(1, 3)[0];
        double[][] away = IntStream.range(0, N).mapToObj(i -> start).toArray(double[][]::new);
        double[][] found = SmallTasks.models(around(algorithm, new SmallTasks.Field(away, X -> X.mul(1))), 2000);
        // FedSpeed's look around, of length 0.1, keeps it that near only
        assertTrue(SmallTasks.farthest(found, new double[SmallTasks.D]) < 0.01, () -> Arrays.deepToString(found));
    }

    /** What a client that never takes part would say gets to nobody. */
    @ParameterizedTest
    @MethodSource("serversOwn")
    void newsOfAClientThatIsAwayGetsToNobody(Algorithm<?> algorithm) {
        double[][] centers = SmallTasks.random(N, 11), others = SmallTasks.random(N, 11);
        others[0] = SmallTasks.random(1, 99)[0]; // client 0 takes part in no round of SERVED
        double[][] one =
                SmallTasks.models(SmallTasks.plan(algorithm, SERVED, new Bowls(SmallTasks.zeros(N), centers, 1)), 5);
        double[][] other =
                SmallTasks.models(SmallTasks.plan(algorithm, SERVED, new Bowls(SmallTasks.zeros(N), others, 1)), 5);
        assertArrayEquals(one, other);
    }

    private static Task differing() {
        return new SmallTasks.Field(SmallTasks.random(N, 10), SmallTasks.bowls(SmallTasks.random(N, 11)));
    }

    private static long messages(Plan plan, int rounds) {
        try (Simulation<?> loop = Simulation.of(plan)) {
            loop.run(rounds, t -> {});
            return loop.latest().messages();
        }
    }

    private static MixingMatrix relabelled(MixingMatrix W, int[] order) {
        int n = order.length;
        double[][] weights = new double[n][n];
        int[][] edges = new int[W.topology().links() / 2][];
        int count = 0;
        for (int i = 0; i < n; i++)
            for (int j = 0; j < n; j++) {
                weights[i][j] = W.weights()[order[i]][order[j]];
                if (i < j && weights[i][j] > 0) edges[count++] = new int[] {i, j};
            }
        return MixingMatrix.of(Topology.of(edges), weights);
    }
}
