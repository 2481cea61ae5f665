package grapevine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import grapevine.algorithms.GossipLangevin;
import grapevine.algorithms.GossipSgd;
import grapevine.algorithms.GradientTracking;
import grapevine.algorithms.KlAdam;
import grapevine.algorithms.KlAdamLiteral;
import grapevine.algorithms.NonlinearGossip;
import grapevine.algorithms.PushSum;
import grapevine.algorithms.QuasiGlobalMomentum;
import grapevine.channel.Clocks;
import grapevine.channel.ExponentialTime;
import grapevine.channel.LogNormalTime;
import grapevine.channel.Quantized;
import grapevine.channel.TopK;
import grapevine.consensus.Geometry;
import grapevine.core.Measurement;
import grapevine.data.JpegNoise;
import grapevine.graph.DataScaledWeights;
import grapevine.graph.GraphSequence;
import grapevine.graph.LazyWeights;
import grapevine.graph.RandomEdges;
import grapevine.graph.Topology;
import grapevine.graph.UniformWeights;
import grapevine.schedules.CosineDecay;
import grapevine.tasks.GaussianMean;
import grapevine.tasks.Quadratic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Seeded runs end where they ended when {@code seeded-runs.csv} was written: every algorithm, fault and compression, in
 * rounds and in pairwise exchanges, also resumed. They learn without models, in plain Java, which has the same bits on all
 * machines; runs of models are held to five digits.
 *
 * <p>When results change on purpose, {@code -Dgrapevine.record=true} writes the file anew, and the commit says why.
 */
class SeededRunsTest {

    private static final Path FILE = Path.of("src/test/resources/grapevine/seeded-runs.csv");
    private static final boolean RECORD = Boolean.getBoolean("grapevine.record");
    private static final int ROUNDS = 30;

    @TempDir
    static Path folder;

    private final Map<String, Experiment> runs = new LinkedHashMap<>();

    private void algorithms(String suffix, Experiment all) {
        runs.put("gossipSgd" + suffix, all.gossipSgd(0.1));
        runs.put(
                "gossipSgd order" + suffix,
                all.algorithm(new GossipSgd(0.1).order(GossipSgd.Order.COMBINE_THEN_ADAPT)));
        runs.put("nonlinearGossip" + suffix, all.algorithm(new NonlinearGossip(0.5, 0.3)));
        runs.put(
                "gossipLangevin" + suffix,
                all.algorithm(new GossipLangevin(1e-3).steps(2).priorVariance(3)));
        runs.put("gradientTracking" + suffix, all.algorithm(new GradientTracking(0.1)));
        runs.put("quasiGlobalMomentum" + suffix, all.algorithm(new QuasiGlobalMomentum(0.1)));
        runs.put("euclideanAdam" + suffix, all.euclideanAdam(0.1));
        KlAdam together = new KlAdam(0.1).order(GossipSgd.Order.SIMULTANEOUS);
        runs.put("klAdam" + suffix, all.algorithm(together));
        runs.put("klAdam adapts first" + suffix, all.klAdam(0.1));
        runs.put("klAdam literal" + suffix, all.algorithm(new KlAdamLiteral(0.1)));
        runs.put("klAdam momentum" + suffix, all.algorithm(together.momentumConsensus(true)));
        runs.put("klAdam reverse" + suffix, all.algorithm(together.geometry(Geometry.REVERSE_KL)));
        runs.put("klAdam wasserstein" + suffix, all.algorithm(together.geometry(Geometry.WASSERSTEIN2)));
    }

    private void faults(String suffix, Experiment all) {
        runs.put("loss" + suffix, all.channel(c -> c.drop(0.2)));
        runs.put("duplicates reordering" + suffix, all.channel(c -> c.duplicate(0.2)
                .reorder(0.2)));
        runs.put("bitFlips checksums" + suffix, all.channel(c -> c.flipBits(0.1).checksums(true)));
        runs.put("garbled checksums" + suffix, all.channel(c -> c.corrupt(0.1).checksums(true)));
        runs.put("churn" + suffix, all.availability(a -> a.churn(0.1).away(2)));
        runs.put("crash" + suffix, all.availability(a -> a.crash(3, 1)));
        runs.put("cut" + suffix, all.availability(a -> a.split(2, 4, 2, 3)));
        runs.put("quantized" + suffix, all.channel(c -> c.compress(new Quantized(4))));
        runs.put("topK" + suffix, all.channel(c -> c.compress(new TopK(0.5))));
        runs.put(
                "topK loss" + suffix, all.channel(c -> c.compress(new TopK(0.5)).drop(0.2)));
        runs.put(
                "bandwidth times" + suffix,
                all.channel(c -> c.bandwidth(1e3)).timing(t -> t.compute(new ExponentialTime(1))));
        runs.put("links take time" + suffix, all.timing(t -> t.link(new LogNormalTime(1, 1))));
        runs.put("localSteps schedule" + suffix, all.localSteps(3).schedule(new CosineDecay(50)));
        runs.put("another seed" + suffix, all.channel(c -> c.drop(0.2)).seed(3));
    }

    private void inRoundsOnly(Experiment all) {
        runs.put("pushSum", all.topology(Topology.directedRing(6)).algorithm(new PushSum(0.1)));
        runs.put(
                "pushSum loss",
                all.topology(Topology.directedRing(6))
                        .algorithm(new PushSum(0.1))
                        .channel(c -> c.drop(0.2)));
        runs.put("delay", all.channel(c -> c.delay(2)));
        runs.put("randomEdges", all.graphs(new RandomEdges(0.7)));
        runs.put("timeVarying", all.graphs(new GraphSequence(Topology.ring(6), Topology.star(6))));
        runs.put("gossipUntil", all.gossipUntil(0.1));
        runs.put("lazy", all.mixing(new LazyWeights()));
        runs.put("consensusOnly", Experiment.torus(3, 3).consensusOnly());
        runs.put("randomGraph", Experiment.erdosRenyi(8, 0.5, 1).consensusOnly().mixing(new UniformWeights()));
        runs.put(
                "gaussianMean",
                Experiment.ring(6).task(GaussianMean.random(6, 20, 2, 0.5, 0)).algorithm(new GossipLangevin(1e-3)));
    }

    private void models() {
        Experiment small = Experiment.ring(6).dirichlet(0.1).model("mlp(8)").batch(8);
        runs.put("model", small.gossipSgd());
        runs.put("model imbalance dataScaled", small.imbalance(0.5).mixing(new DataScaledWeights()));
        runs.put("model shards jpegNoise", small.shards(2).corruption(new JpegNoise(2, 0.1)));
        runs.put("model centralized", small.euclideanAdam().centralized());
        runs.put(
                "model asynchronous", small.asynchronous().algorithm(new KlAdam().order(GossipSgd.Order.SIMULTANEOUS)));
    }

    private Map<String, Experiment> runs() {
        double[][] curvatures = new double[6][4], optima = new double[6][4];
        for (int client = 0; client < 6; client++)
            for (int k = 0; k < 4; k++) {
                curvatures[client][k] = 1 + k * 0.25;
                optima[client][k] = client - 2 * k;
            }
        Experiment quadratic =
                Experiment.ring(6).task(Quadratic.of(curvatures, optima)).evaluateEvery(4);
        algorithms("", quadratic);
        faults("", quadratic.gossipSgd(0.1));
        inRoundsOnly(quadratic.gossipSgd(0.1));
        Experiment pairs = quadratic.asynchronous();
        algorithms(" in pairs", pairs);
        faults(" in pairs", pairs.gossipSgd(0.1));
        runs.put("eventTriggered", pairs.gossipSgd(0.1).timing(t -> t.trigger(0.5)));
        runs.put("edge clocks", quadratic.gossipSgd(0.1).timing(t -> t.clocks(Clocks.edges(0.5))));
        models();
        return runs;
    }

    @TestFactory
    @Tag("slow")
    Stream<DynamicTest> aSeededRunEndsWhereItEndedBefore() throws IOException {
        Map<String, String> known = new TreeMap<>();
        if (!RECORD) for (String line : Files.readAllLines(FILE)) known.put(line.split(",")[0], line);
        assertTrue(RECORD || known.keySet().equals(runs().keySet()), "runs and " + FILE + " differ; record it anew");
        if (RECORD)
            Files.write(
                    FILE,
                    runs().entrySet().stream()
                            .map(SeededRunsTest::line)
                            .sorted()
                            .toList());
        return runs().entrySet().stream()
                .map(run -> dynamicTest(run.getKey(), () -> assertEquals(known.get(run.getKey()), line(run))));
    }

    /** The run in one line, after it was saved half way and resumed. */
    private static String line(Map.Entry<String, Experiment> named) {
        Experiment experiment = named.getValue();
        Path file = folder.resolve("half.run");
        try (Run whole = Unchecked.run(experiment, ROUNDS).save(file).run(ROUNDS);
                Run resumed = experiment.resume(file).run(ROUNDS)) {
            boolean network = named.getKey().startsWith("model");
            String line = end(whole, network);
            assertEquals(line, end(resumed, network), "resumed half way");
            return named.getKey() + "," + line;
        }
    }

    /** What was sent, and the models: all their bits, but for those of neural networks, whose last ones depend on the machine. */
    private static String end(Run run, boolean network) {
        Measurement last = run.history().last();
        double[][] models = run.models();
        double norm = Math.sqrt(Arrays.stream(models)
                .flatMapToDouble(Arrays::stream)
                .map(x -> x * x)
                .sum());
        return last.messages() + "," + last.bytes() + "," + (float) last.time() + ","
                + (network
                        ? String.format(Locale.ROOT, "%.4g", norm)
                        : Integer.toHexString(Arrays.deepHashCode(models)));
    }
}
