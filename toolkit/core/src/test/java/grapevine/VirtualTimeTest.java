package grapevine;

import static grapevine.fixtures.Refusals.refusal;
import static grapevine.fixtures.Refusals.refused;
import static grapevine.fixtures.StandardError.warningsOf;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import grapevine.algorithms.FedAvg;
import grapevine.algorithms.FedFix;
import grapevine.algorithms.FedProx;
import grapevine.algorithms.GossipSgd;
import grapevine.algorithms.Scaffold;
import grapevine.channel.AvailabilityTrace;
import grapevine.channel.ConstantTime;
import grapevine.channel.ExponentialTime;
import grapevine.channel.LinkMatrix;
import grapevine.channel.TopK;
import grapevine.core.Algorithm;
import grapevine.core.Measurement;
import grapevine.core.Promise;
import grapevine.core.Round;
import grapevine.data.Digits;
import grapevine.fixtures.PlainServer;
import grapevine.fixtures.SmallTasks;
import grapevine.fixtures.TestSize;
import grapevine.graph.Buffered;
import grapevine.graph.Topology;
import grapevine.metrics.ClientTraffic;
import grapevine.privacy.DpSgd;
import grapevine.tasks.Quadratic;
import grapevine.training.Momentum;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Servers that do not wait for all, and traces by virtual time. Client i has its optimum at i, and a weight has 8 bytes. */
class VirtualTimeTest {
    private static final Experiment THREE = server(3, 3, 1).timing(t -> t.compute(each(1, 2.5, 7)));

    @TempDir
    Path folder;

    private static Experiment server(int n, int k, int d) {
        double[][] ones = new double[n][d], centers = new double[n][d];
        for (int i = 0; i < n; i++) {
            Arrays.fill(ones[i], 1);
            Arrays.fill(centers[i], i);
        }
        return Experiment.federated(n, k)
                .task(new Quadratic(ones, centers, null))
                .algorithm(new FedAvg(0.5))
                .evaluateEvery(1);
    }

    private static LinkMatrix each(double... values) {
        return new LinkMatrix(
                "each", List.of(), Arrays.stream(values).mapToObj(List::of).toList());
    }

    private static AvailabilityTrace trace(String... clients) {
        return new AvailabilityTrace(
                "trace",
                List.of(),
                Stream.of(clients)
                        .map(own ->
                                Stream.of(own.split(" ")).map(Double::valueOf).toList())
                        .toList());
    }

    private static AvailabilityTrace randomTrace(int n, Random random) {
        return new AvailabilityTrace(
                        "trace",
                        List.of(),
                        Stream.generate(() -> random.doubles(1 + 2L * random.nextInt(5), 0, 60)
                                        .sorted()
                                        .boxed()
                                        .toList())
                                .limit(n)
                                .toList())
                .timed(true);
    }

    private static List<Double> times(Run run) {
        try (run) {
            return run.history().rows().stream().skip(1).map(Measurement::time).toList();
        }
    }

    /** FedBuff as a user writes it, whose messages are not known in advance. */
    private static Algorithm<?> ownFedAvg() {
        return new OwnFedBuff(0);
    }

    record OwnFedBuff(double power) implements Algorithm<GossipSgd.State> {
        @Override
        public GossipSgd.State init(NDArray X0) {
            return new GossipSgd.State(X0);
        }

        @Override
        public GossipSgd.State step(GossipSgd.State state, Round round) {
            NDArray X = state.models(), G = round.gradients(round.messages().staleModels(X));
            return new GossipSgd.State(round.mix(
                    X.sub(G.mul(0.5).div(round.messages().modelAges().add(1).pow(power)))));
        }

        @Override
        public Set<Promise> promises() {
            return Set.of(Promise.ENDS_WITH_EXCHANGE);
        }
    }

    @Test
    void uploadsTimesAndModelsEqualAPlainSimulation() {
        for (int seed = 0; seed < (TestSize.LONG ? 900 : 45); seed++) {
            Random random = new Random(new SplittableRandom(seed).nextLong());
            int n = 2 + random.nextInt(6),
                    d = random.nextBoolean() ? 1 : 1024,
                    rule = seed % 3,
                    wanted = rule == 0 ? n : 1 + random.nextInt(n);
            double deadline = random.nextBoolean() ? 1e9 : random.nextDouble(3, 9);
            double[] compute = random.doubles(n, 0.5, 6).toArray(),
                    ping = random.doubles(n, 0.1, 1).toArray(),
                    up = random.doubles(n, 3.0 * d, 20.0 * d).toArray(),
                    down = random.doubles(n, 10.0 * d, 90.0 * d).toArray();
            AvailabilityTrace trace = randomTrace(n, random);
            PlainServer plain = new PlainServer(
                    IntStream.range(0, n)
                            .mapToDouble(i -> 8 * d / down[i] + compute[i] + 8 * d / up[i] + ping[i])
                            .toArray(),
                    trace.changes());
            Experiment experiment = server(n, n, d)
                    .algorithm(random.nextBoolean() ? new FedAvg(0.5) : ownFedAvg())
                    .timing(t -> t.compute(each(compute))
                            .link(each(ping))
                            .deadline(deadline == 1e9 ? 0 : deadline)
                            .waitFor(rule == 1 ? wanted : 0)
                            .buffer(rule == 2 ? wanted : 0))
                    .channel(c -> c.bandwidth(each(up)).download(each(down)))
                    .availability(a -> a.trace(trace));
            try (Run run = experiment.run(0)) {
                for (int t = 0; t < 12; t++) {
                    plain.round(wanted, deadline, rule == 2);
                    Measurement last = run.run(1).history().last();
                    assertArrayEquals(
                            new double[] {
                                plain.now,
                                plain.uploads,
                                plain.missed,
                                plain.x,
                                8.0 * d * (2 * plain.uploads + plain.missed)
                            },
                            new double[] {
                                last.time(),
                                last.mean("uploads"),
                                last.mean("missedUploads"),
                                run.models()[n - 1][0],
                                (double) last.bytes()
                            },
                            1e-9,
                            "seed " + seed + ", round " + t);
                }
            }
        }
    }

    @Test
    void aResumedAForkedAndAStoppedRunEqualTheWholeOne() {
        for (int seed = 0; seed < (TestSize.LONG ? 300 : 8); seed++) {
            Random random = new Random(new SplittableRandom(seed).nextLong());
            Experiment base = server(9, 5, random.nextBoolean() ? 4 : 1024)
                    .seed(seed)
                    .metric(new ClientTraffic())
                    .timing(t -> t.compute(new ExponentialTime(2)))
                    .availability(a -> a.trace(randomTrace(9, random))
                            .churn(random.nextInt(2) * 0.2)
                            .crash(4, 1))
                    .channel(c -> c.bandwidth(9000)
                            .drop(random.nextInt(2) * 0.2)
                            .compress(random.nextBoolean() ? null : new TopK(0.5)));
            Experiment experiment = List.of(
                            base.timing(t -> t.buffer(2)),
                            base.algorithm(new FedFix()).timing(t -> t.buffer(3).deadline(2)),
                            base.algorithm(new Scaffold())
                                    .timing(t -> t.waitFor(2).deadline(3)),
                            base.topology(Topology.ring(9)).gossipSgd().channel(c -> c.compress(null)
                                    .staleness(2)))
                    .get(seed % 4);
            Path file = folder.resolve(seed + ".run");
            try (Run whole = experiment.run(20);
                    Run first = experiment.run(1 + random.nextInt(12)).save(file);
                    Run resumed = Run.resume(file);
                    Run fork = first.fork(e -> e.evaluateEvery(2))) {
                first.untilBytes((double) first.history().last().bytes()); // begins a round, and takes it back
                for (Run run : List.of(first, resumed, fork)) {
                    if (run.rounds() > whole.rounds()) whole.run(run.rounds() - whole.rounds());
                    Measurement expected = whole.history().last(),
                            last =
                                    run.run(whole.rounds() - run.rounds())
                                            .history()
                                            .last();
                    assertArrayEquals(whole.models(), run.models(), "seed " + seed);
                    assertEquals(
                            List.of(expected.time(), expected.bytes(), expected.mean("busyTime")),
                            List.of(last.time(), last.bytes(), last.mean("busyTime")),
                            "seed " + seed);
                }
            }
        }
    }

    @Test
    void aLateClientLeavesNoMoreTraceThanAnAbsentOne() {
        Experiment base = Experiment.federated(3, 3)
                .data(new Digits(60, 20, 0))
                .model("softmax")
                .localSteps(2)
                .timing(t -> t.compute(each(1, 9, 1)));
        for (Experiment experiment : List.of(
                base.algorithm(new Scaffold()),
                base.algorithm(new FedAvg()).trainWith(new Momentum(0.9)).channel(c -> c.compress(new TopK(0.1))),
                base.algorithm(new FedProx()).trainWith(new DpSgd(1, 1))))
            try (Run late = experiment.timing(t -> t.deadline(5)).run(3);
                    Run absent = experiment
                            .availability(a -> a.trace(trace("0", "99", "0").timed(false)))
                            .run(3)) {
                assertArrayEquals(absent.models(), late.models());
                assertArrayEquals(
                        absent.history().last().values().get("epsilon"),
                        late.history().last().values().get("epsilon"));
            }
    }

    @Test
    void aBufferKeepsAsManyAtWorkAsThereAreParticipants() { // four finish in each unit of time
        assertEquals(
                List.of(1.0, 1.0, 2.0, 2.0, 3.0, 3.0),
                times(server(20, 4, 1)
                        .timing(t -> t.compute(new ConstantTime(1)).buffer(2))
                        .run(6)));
    }

    @Test
    void anUpdateKnowsTheAgeOfItsModel() { // client 0 arrives twice, and then client 1 with the step 1/2 from round 0
        try (Run run =
                THREE.algorithm(new OwnFedBuff(1)).timing(t -> t.buffer(1)).run(3)) {
            assertEquals(0.5 / 3, run.models()[0][0], 1e-12);
        }
    }

    @Test
    void equallyFastClientsAreEquallyOftenAmongTheFirst() {
        try (Run run = server(4, 4, 1)
                .timing(t -> t.compute(new ConstantTime(1)).waitFor(1))
                .metric(new ClientTraffic())
                .run(400)) {
            for (double sent : run.history().last().values().get("messagesSent")) assertEquals(100, sent, 30);
        }
    }

    @Test
    void aClientThatFinishesAtTheDeadlineIsInTime() {
        try (Run run = THREE.localSteps(3)
                .timing(t -> t.compute(new ConstantTime(0.1)).deadline(0.3))
                .run(10)) {
            assertEquals(30, run.value("uploads"));
        }
    }

    @Test
    void eachDirectionHasItsBandwidth() {
        Experiment both = THREE.channel(c -> c.bandwidth(each(1, 2, 8)).download(each(2, 8, 4)));
        assertEquals(List.of(4.0 + 1 + 8), times(both.run(1)));
        assertEquals(
                List.of(7.0 + 16),
                times(both.topology(Topology.ring(3))
                        .gossipSgd()
                        .channel(c -> c.download(0.5))
                        .run(1)));
        assertTrue(both.toString().contains("c.bandwidth(each).download(each)"), both.toString());
    }

    @Test
    void aServerStandsAtItsRow() {
        LinkMatrix links = new LinkMatrix(
                "links",
                List.of("a", "b", "c"),
                List.of(List.of(0.01, 2.0, 50.0), List.of(4.0, 0.0, 1.0), List.of(50.0, 8.0, 0.01)));
        for (int n = 2; n <= 3; n++) {
            Experiment base = server(n, n, 1);
            assertEquals(List.of(), warningsOf(() -> {
                assertEquals(
                        List.of((8.0 + 1) / 2),
                        times(base.timing(t -> t.link(links.serverAt("b"))).run(1)));
                assertEquals(
                        List.of(8.0 / 8 + 8.0 / 1),
                        times(base.channel(c -> c.bandwidth(links.serverAt("b")))
                                .run(1)));
            }));
        }
        refused("serverAt(name) needs the same name in all matrices, got a, b", () -> server(3, 3, 1)
                .timing(t -> t.link(links.serverAt("a")))
                .channel(c -> c.bandwidth(links.serverAt("b"))));
        refused("serverAt(name) needs one of a, b, c, got d", () -> links.serverAt("d"));
        assertTrue(links.serverAt("b").sample(1, 0).names().contains("b"));
    }

    @Test
    void aDiagonalIsNotTakenForTheServerInSilence() {
        LinkMatrix ping = new LinkMatrix("ping", List.of(), List.of(List.of(0.02, 80.0), List.of(80.0, 0.03)));
        SmallTasks.refused(
                "federated(clients, participants) needs the links to its server, got ping, which has those between all machines; call serverAt(name) on it, or give one value per client",
                () -> server(2, 2, 1).timing(t -> t.link(ping)).run(1));
        assertEquals(
                List.of(80.0),
                times(server(2, 2, 1).timing(t -> t.link(ping.serverAt("1"))).run(1)));
    }

    @Test
    void aTimedRunIsRefusedUnlessItsTraceSaysWhatItCounts() {
        AvailabilityTrace trace = trace("0", "0", "0 14");
        SmallTasks.refused(
                "trace(trace) needs to know its unit in a run with a virtual time, got trace; call timed(true) on it to replay it by that time, or timed(false) if its numbers are rounds",
                () -> THREE.availability(a -> a.trace(trace)).run(1));
        assertEquals(List.of(), warningsOf(() -> {
            assertEquals(
                    List.of(7.0, 14.0, 21.0),
                    times(THREE.availability(a -> a.trace(trace.timed(false))).run(3)));
            assertEquals(
                    List.of(7.0, 14.0, 16.5),
                    times(THREE.availability(a -> a.trace(trace.timed(true))).run(3)));
        }));
    }

    @Test
    void roundsWaitForSomebodyAndStopWithTheTrace() {
        Experiment traced = THREE.availability(a ->
                a.trace(trace("0 2 100 101", "50 52.5", "50 57").timed(true)).crash(1, 2));
        for (Experiment experiment :
                List.of(traced, traced.topology(Topology.ring(3)).gossipSgd()))
            assertTrue(
                    warningsOf(() -> assertEquals(List.of(1.0, 2.0, 52.5, 101.0), times(experiment.until(1e9))))
                            .contains(
                                    "warning: trace.timed(true) leaves nobody to work from the time 101.0 on, so training stops."));
    }

    @Test
    void whatCannotWorkIsRefusedWithARemedy() {
        refused(
                "buffer(uploads) needs an algorithm whose clients start from older models, got Scaffold; use algorithm(new FedAvg()), or call round.messages().staleModels(X) in a step of your own",
                () -> THREE.algorithm(new Scaffold()).timing(t -> t.buffer(2)).run(1));
        refused(
                "waitFor(uploads) needs at most the 3 participants of federated(3, 3), got 4",
                () -> THREE.timing(t -> t.waitFor(4)));
        assertTrue(refusal(() -> Experiment.ring(3).consensusOnly().timing(t -> t.deadline(1)))
                .startsWith("deadline(time) needs a server"));
        assertTrue(refusal(() -> server(3, 3, 1).timing(t -> t.deadline(1)))
                .startsWith("deadline(time) needs clients that take time"));
        assertTrue(refusal(() -> THREE.graphs(new Buffered(0.2, 2).timed(true)))
                .endsWith("call timing(t -> t.buffer(2)) instead of graphs(schedule)"));
    }

    @Test
    void aForkGetsNoMoreWorkForTheTimeOfLess() {
        try (Run run = THREE.timing(t -> t.buffer(1)).run(1)) {
            assertEquals(
                    List.of(1.0, 201.0), times(run.fork(e -> e.localSteps(200)).run(1)));
        }
    }

    @Test
    void oneStepOfFedProxInABufferIsFedBuff() {
        Experiment buffered = THREE.timing(t -> t.buffer(1));
        try (Run plain = buffered.run(12);
                Run pulled = buffered.algorithm(new FedProx(0.5, 1)).run(12)) {
            assertArrayEquals(plain.models()[0], pulled.models()[0], 1e-12);
        }
    }
}
