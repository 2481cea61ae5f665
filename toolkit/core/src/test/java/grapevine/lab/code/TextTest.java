package grapevine.lab.code;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import grapevine.algorithms.GossipLangevin;
import grapevine.algorithms.GossipSgd;
import grapevine.algorithms.GradientTracking;
import grapevine.algorithms.KlAdam;
import grapevine.algorithms.KlAdamLiteral;
import grapevine.algorithms.NonlinearGossip;
import grapevine.algorithms.PushSum;
import grapevine.channel.Clocks;
import grapevine.channel.ConstantTime;
import grapevine.channel.LogNormalTime;
import grapevine.channel.Quantized;
import grapevine.channel.Stragglers;
import grapevine.channel.TopK;
import grapevine.consensus.Geometry;
import grapevine.data.BySubject;
import grapevine.data.ClassesPerClient;
import grapevine.data.Digits;
import grapevine.data.Few;
import grapevine.data.JpegNoise;
import grapevine.fixtures.NotebookCells;
import grapevine.graph.GraphSequence;
import grapevine.graph.LazyWeights;
import grapevine.graph.MixingMatrix;
import grapevine.graph.RandomEdges;
import grapevine.graph.Topology;
import grapevine.graph.UniformWeights;
import grapevine.metrics.PosteriorPredictive;
import grapevine.schedules.CosineDecay;
import grapevine.schedules.StepDecay;
import grapevine.schedules.Warmup;
import grapevine.tasks.Agreement;
import grapevine.tasks.GaussianMean;
import grapevine.tasks.Quadratic;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Public, so that what is typed can be handed back. */
public class TextTest {

    /** What was typed. */
    public static final List<Experiment> TYPED = new ArrayList<>();

    private static final double[][] FOUR = {{1}, {2}, {3}, {0.5}};

    /** Several values for each axis, of which one is chosen now and then. */
    private static final List<List<UnaryOperator<Experiment>>> AXES = List.of(
            List.of(
                    e -> e.topology(Topology.hypercube(2)),
                    e -> e.topology(Topology.directedRing(4)),
                    e -> e.topology(Topology.of(new int[][] {{0, 1}, {1, 2}, {2, 3}}))),
            List.of(
                    e -> e.mixing(new UniformWeights()),
                    e -> e.mixing(new LazyWeights(new UniformWeights())),
                    e -> e.mixing(MixingMatrix.metropolis(Topology.ring(4)))),
            List.of(
                    e -> e.graphs(new RandomEdges(0.3)),
                    e -> e.graphs(new GraphSequence(Topology.ring(4), Topology.star(4)))),
            List.of(
                    e -> e.channel(c -> c.drop(0.1).delay(3)),
                    e -> e.channel(c -> c.corrupt(0.1).checksums(true).compress(new TopK(0.1, 0.05))),
                    e -> e.channel(
                            c -> c.duplicate(0.1).reorder(0.2).flipBits(0.3).bandwidth(1e3)),
                    e -> e.channel(c -> c.compress(new Quantized(8)))),
            List.of(
                    e -> e.availability(a -> a.churn(0.1).away(3)),
                    e -> e.availability(a -> a.crash(3, 1, 2).crash(5, 0).split(1, 9, 3))),
            List.of(
                    Experiment::asynchronous,
                    e -> e.timing(t -> t.clocks(Clocks.edges(0.5)).trigger(0.1)),
                    e -> e.timing(t -> t.compute(new Stragglers(new LogNormalTime(1, 2), 10, 1, 2))
                            .link(new ConstantTime(1)))),
            List.of(
                    Experiment::consensusOnly,
                    e -> e.task(Agreement.from(1, 2, 3, 4.5)),
                    e -> e.task(Agreement.from(FOUR)),
                    e -> e.task(Quadratic.of(FOUR, FOUR)),
                    e -> e.task(GaussianMean.random(4, 5, 2, 0.5, 7).replicas(3)),
                    e -> e.task(GaussianMean.of(FOUR, 1).startVariance(0)),
                    e -> e.data(new Digits(100, 20, 5)),
                    e -> e.data(new Few(new Digits(), 40, 2)).imbalance(0.3)),
            List.of(
                    e -> e.dirichlet(0.1),
                    e -> e.shards(2),
                    e -> e.partition(new ClassesPerClient(2)),
                    e -> e.partition(new BySubject())),
            List.of(e -> e.corruption(new JpegNoise(2, 0.1)), e -> e.model("mlp(8)"), e -> e.model("leNet")),
            List.of(
                    Experiment::klAdam,
                    e -> e.euclideanAdam(1e-3),
                    e -> e.algorithm(new GossipSgd(0.2).order(GossipSgd.Order.SIMULTANEOUS)),
                    e -> e.algorithm(new NonlinearGossip(0.5, 0.3).learningRate(0.05)),
                    e -> e.algorithm(new GossipLangevin().steps(1, 2, 3, 4).priorVariance(1 / 0.0)),
                    e -> e.algorithm(new GossipLangevin(0.1, 0.2, 0.3, 4).temperature(0)),
                    e -> e.algorithm(new KlAdam(
                            0.1, 0.8, 0.9, 1e-7, 2, Geometry.REVERSE_KL, true, GossipSgd.Order.SIMULTANEOUS, true)),
                    e -> e.algorithm(new KlAdamLiteral()),
                    e -> e.algorithm(new PushSum(0.3)),
                    e -> e.algorithm(new GradientTracking())),
            List.of(e -> e.batch(7), e -> e.localSteps(3), e -> e.gossipUntil(1e-3)),
            List.of(e -> e.schedule(new CosineDecay(100)), e -> e.schedule(new Warmup(3, new StepDecay(10, 0.5)))),
            List.of(e -> e.evaluateEvery(3), e -> e.metric(new PosteriorPredictive(3, 0)), e -> e.draws(1, 2, 3)),
            List.of(e -> e.seed(5), e -> e.seed(-7_000_000_000L)),
            List.of(Experiment::centralized, e -> e.engine("PyTorch")),
            List.of(e -> e.checkpointEvery(10, Path.of("a \"strange\"\\name\n.run"))));

    private static Experiment random(Random random) {
        Experiment experiment = Experiment.ring(4);
        for (List<UnaryOperator<Experiment>> axis : AXES)
            if (random.nextInt(3) == 0)
                try {
                    experiment = axis.get(random.nextInt(axis.size())).apply(experiment);
                } catch (IllegalArgumentException besideTask) {
                    assertTrue(besideTask.getMessage().contains("train a model on data"), besideTask::getMessage);
                }
        return experiment;
    }

    @Test
    @Tag("slow")
    void anExperimentThatIsTypedInAsItIsPrintedIsEqual() throws IOException {
        Random random = new Random(5);
        List<Experiment> made = new ArrayList<>();
        for (List<UnaryOperator<Experiment>> axis : AXES)
            axis.forEach(choice -> made.add(choice.apply(Experiment.ring(4))));
        for (int k = 0; k < 100; k++) made.add(random(random));
        StringBuilder typed = new StringBuilder("void type() {\n");
        made.forEach(experiment -> typed.append("grapevine.lab.code.TextTest.TYPED.add(")
                .append(experiment)
                .append(");\n"));
        TYPED.clear();
        try (NotebookCells cells = new NotebookCells()) {
            cells.run(typed.append("}").toString());
            cells.run("type();");
        }
        assertEquals(made.size(), TYPED.size());
        for (int k = 0; k < made.size(); k++) {
            assertEquals(made.get(k), TYPED.get(k));
            assertEquals(made.get(k).hashCode(), TYPED.get(k).hashCode());
            assertEquals(made.get(k).toString(), TYPED.get(k).toString());
        }
        assertTrue(made.stream().distinct().count() > 100);
    }
}
