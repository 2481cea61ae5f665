package grapevine;

import static grapevine.fixtures.Refusals.refused;
import static grapevine.fixtures.StandardError.warningsOf;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import grapevine.algorithms.GradientTracking;
import grapevine.algorithms.KlAdam;
import grapevine.algorithms.PushSum;
import grapevine.attacks.LabelFlip;
import grapevine.attacks.SignFlip;
import grapevine.channel.Channel;
import grapevine.channel.Clocks;
import grapevine.channel.ExponentialTime;
import grapevine.channel.Quantized;
import grapevine.channel.TopK;
import grapevine.charts.Chart;
import grapevine.consensus.TrimmedMean;
import grapevine.core.Algorithm;
import grapevine.core.Measurement;
import grapevine.core.Metric;
import grapevine.core.Round;
import grapevine.data.Digits;
import grapevine.fixtures.NotebookCells;
import grapevine.fixtures.Refusals;
import grapevine.graph.ModestProtocol;
import grapevine.graph.RandomEdges;
import grapevine.graph.Topology;
import grapevine.lab.code.Text;
import grapevine.lab.live.LiveRun;
import grapevine.metrics.TrainingLoss;
import grapevine.schedules.CosineDecay;
import grapevine.tasks.Agreement;
import grapevine.tasks.Quadratic;
import grapevine.training.Momentum;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A fork goes on from a run under a changed experiment. */
class ForkTest {
    private static final Experiment BOWLS = Experiment.ring(4)
            .task(Quadratic.of(
                    new double[][] {{1, 2}, {2, 1}, {1, 1}, {3, 1}}, new double[][] {{0, 1}, {4, 0}, {8, 3}, {-2, 5}}))
            .evaluateEvery(1);
    private static final Experiment DIGITS =
            Experiment.ring(4).data(new Digits(200, 50, 0)).model("softmax").batch(4);
    private static final Experiment PAIR = Experiment.complete(2).task(Agreement.from(0, 8));

    private static final List<UnaryOperator<Experiment>> CHANGES = List.of(
            e -> e.learningRate(0.03),
            e -> e.channel(c -> c.delay(2)),
            e -> e.channel(c -> c.delay(1).reorder(0.4)),
            e -> e.channel(c -> c.drop(0.3)),
            e -> e.channel(c -> c.compress(new TopK(0.5))),
            e -> e.channel(new Channel()),
            e -> e.topology(Topology.complete(4)),
            e -> e.topology(Topology.star(4)),
            e -> e.graphs(new RandomEdges(0.6)),
            e -> e.availability(a -> a.churn(0.3)),
            e -> e.availability(a -> a.split(2, 19, 0, 1)),
            e -> e.attack(1, new SignFlip()),
            e -> e.algorithm(new GradientTracking(0.05)),
            e -> e.algorithm(new KlAdam().momentumConsensus(true)),
            e -> e.klAdam(),
            e -> e.localSteps(2),
            e -> e.schedule(new CosineDecay(30)),
            e -> e.draws(0, 1, 3));

    @TempDir
    Path folder;

    private static void assertSameRun(Run expected, Run actual) {
        String run = actual.toString();
        assertArrayEquals(expected.models(), actual.models(), run);
        assertArrayEquals(expected.draws(), actual.draws(), run);
        assertEquals(
                expected.table().removeColumns("seconds").printAll(),
                actual.table().removeColumns("seconds").printAll(),
                run);
    }

    static Stream<Experiment> experiments() {
        return Stream.of(
                BOWLS.klAdam().channel(c -> c.delay(2).reorder(0.3).drop(0.1)).draws(1, 2, 3),
                BOWLS.algorithm(new PushSum()).channel(c -> c.delay(3).duplicate(0.2)),
                BOWLS.channel(c -> c.compress(new TopK(0.5)).delay(1)).attack(1, new SignFlip()),
                BOWLS.asynchronous()
                        .timing(t -> t.link(new ExponentialTime(1)).trigger(0.01))
                        .channel(c -> c.reorder(0.5).compress(new TopK(0.5))),
                DIGITS.trainWith(new Momentum(0.9)).availability(a -> a.churn(0.3)),
                DIGITS.topology(Topology.federated(4, 2)).localSteps(2),
                DIGITS.topology(Topology.federated(8, 3)).graphs(new ModestProtocol()),
                DIGITS.klAdam().centralized().validation(0.2));
    }

    @ParameterizedTest
    @MethodSource("experiments")
    @Tag("slow")
    void aForkWithoutAChangeEqualsGoingOn(Experiment experiment) {
        try (Run first = Unchecked.run(experiment, 7);
                Run whole = Unchecked.run(experiment, 16)) {
            Run fork = first.fork(e -> e);
            assertSameRun(whole, fork.run(9));
            assertEquals(whole.toString(), fork.toString());
            fork.close();
            assertSameRun(whole, first.run(9));
        }
    }

    @Test
    void aNewRateAppliesFromTheForkOn() {
        // from 0, x <- x - eta (x - 8) gives 4, then 4 + 0.25 * 4 = 5 or 6
        Run run = Experiment.complete(2)
                .task(Quadratic.of(new double[][] {{1}, {1}}, new double[][] {{8}, {8}}))
                .gossipSgd(0.5)
                .run(1);
        Run slower = run.fork(e -> e.learningRate(0.25)).run(1);
        assertEquals(5, slower.models()[0][0]);
        assertEquals(4, run.models()[0][0]);
        assertEquals(6, run.run(1).models()[0][0]);
        assertEquals(4, slower.history().last().messages());
    }

    @Test
    void messagesInTransitArriveOverTheLinksOfTheirRound() {
        Experiment late = PAIR.channel(c -> c.delay(1));
        // sent in round 1, it arrives in round 2 although the network is cut by then: x + (4 - x) = 4
        Run cut = late.run(1).fork(e -> e.availability(a -> a.split(0, 99, 0)));
        assertArrayEquals(new double[][] {{4}, {4}}, cut.run(1).models());
        // and one that had no link does not arrive when the link is back
        Run joined = late.availability(a -> a.split(0, 99, 0)).run(1).fork(e -> late);
        assertArrayEquals(new double[][] {{0}, {8}}, joined.run(1).models());
        assertArrayEquals(new double[][] {{4}, {4}}, joined.run(1).models());
    }

    @Test
    void pushSumLosesNoMassWhenGraphAndDelayChange() {
        Experiment shares = Experiment.on(Topology.directedRing(4))
                .task(Agreement.from(0, 4, 8, 20))
                .algorithm(new PushSum())
                .channel(c -> c.delay(2));
        Run run = shares.run(5)
                .fork(e -> e.topology(Topology.directedExponential(4)).channel(c -> c.delay(4)))
                .run(600);
        for (double[] model : run.models()) assertEquals(8, model[0], 1e-9);
    }

    @Test
    void aForkSaysWhatItCannotCarryOver() {
        Run run = BOWLS.klAdam().channel(c -> c.staleness(3)).run(5);
        assertEquals(List.of(), warningsOf(() -> run.fork(e -> e.learningRate(0.5))));
        assertEquals(
                List.of("The fork goes on without the messages of 2 rounds in transit."),
                warningsOf(() -> run.fork(e -> e.channel(c -> c.staleness(1)))));
        Run[] other = new Run[1];
        assertEquals(
                List.of(
                        "The models are kept; GradientTracking starts anew with the rest of its state: tracker,"
                                + " gradients.",
                        "The fork goes on without the messages of 3 rounds in transit."),
                warningsOf(() -> other[0] = run.fork(e -> e.algorithm(new GradientTracking()))));
        assertArrayEquals(run.models(), other[0].models());
        assertArrayEquals(new double[4][2], other[0].state("tracker"));
        assertArrayEquals(run.state("root"), run.fork(e -> e.klAdam(0.5)).state("root"));
    }

    /** Sets every weight to the round that it is told. */
    record Clock(double learningRate) implements Algorithm<Clock.State> {
        record State(NDArray models) implements Algorithm.State {}

        @Override
        public State init(NDArray X0) {
            return new State(X0);
        }

        @Override
        public State step(State state, Round round) {
            return new State(state.models().zerosLike().add(round.local().t()));
        }
    }

    @Test
    void aNewAlgorithmCountsItsRoundsFromTheFork() {
        Run run = PAIR.run(5).fork(e -> e.algorithm(new Clock(1))).run(2);
        assertEquals(1, run.models()[0][0]);
        Run again = run.fork(e -> e.learningRate(2)).save(folder.resolve("clock.run"));
        Run resumed = again.experiment().resume(folder.resolve("clock.run"));
        assertEquals(2, resumed.run(1).models()[0][0]);
    }

    @Test
    void asynchronousRunsGoOnWithAnotherGraphAndOtherClocks() {
        Run run = Experiment.ring(6).consensusOnly().asynchronous().run(10);
        double mean =
                Arrays.stream(run.models()).mapToDouble(x -> x[0]).average().orElseThrow();
        double time = run.history().last().time();
        Run star = run.fork(e -> e.topology(Topology.star(6)).timing(t -> t.clocks(Clocks.edges(2))));
        assertTrue(star.run(1).history().last().time() > time);
        assertEquals(1, star.received(0).rowCount());
        for (double[] model : star.run(400).models()) assertEquals(mean, model[0], 1e-9);
    }

    @Test
    void whatCannotChangeIsRefusedInASentence() {
        Run run = DIGITS.checkpointEvery(1, folder.resolve("own.run")).run(1);
        String anew = ", got a change of that; to change that, start a new run";
        refused(
                "fork(change) needs the same 4 clients, got 5; to change that, start a new run",
                () -> run.fork(e -> e.topology(Topology.ring(5))));
        refused("fork(change) needs the same model" + anew, () -> run.fork(e -> e.model("mlp(8)")));
        refused("fork(change) needs the same split of the data" + anew, () -> run.fork(e -> e.dirichlet(1)));
        refused("fork(change) needs the same validation examples" + anew, () -> run.fork(e -> e.validation(0.1)));
        refused(
                "fork(change) needs the same task" + anew,
                () -> run.fork(e -> Unchecked.withoutData(e).consensusOnly()));
        refused(
                "fork(change) needs rounds that stay synchronous or asynchronous" + anew,
                () -> run.fork(Experiment::asynchronous));
        refused(
                "fork(change) needs the same seed, which has drawn the clients' data and first models" + anew,
                () -> run.fork(e -> e.seed(1)));
        run.fork(e -> e).run(3);
        assertEquals(1, Run.resume(folder.resolve("own.run")).rounds());
    }

    @Test
    void aNewMetricIsMeasuredFromTheForkOn() {
        Run run = DIGITS.run(3),
                fork = run.fork(e -> e.metric(new TrainingLoss()).attack(1, new LabelFlip()));
        assertTrue(fork.value("trainingLoss") > 0);
        List<Measurement> rows = fork.run(7).history().rows();
        assertEquals(
                List.of(0, 1, 2, 3, 5, 10),
                rows.stream().map(Measurement::round).toList());
        assertEquals(run.accuracy(), rows.get(3).mean("accuracy"));
        assertEquals(3, rows.get(4).values().get("accuracy").length);
        assertFalse(rows.get(2).values().containsKey("trainingLoss"));
        assertEquals(1, curves(run.compare(fork).chart("trainingLoss")).size());
    }

    /** Up to three random changes, after up to three rounds each. */
    private static Run randomForks(Random random) {
        Run run = BOWLS.channel(c -> c.delay(random.nextInt(4))).run(random.nextInt(5));
        for (int forks = 1 + random.nextInt(3); forks > 0; forks--)
            run = run.fork(CHANGES.get(random.nextInt(CHANGES.size()))).run(random.nextInt(3));
        return run;
    }

    @Test
    @Tag("slow")
    void randomForksResumeAndRepeatBitForBit() {
        Random random = new Random(0);
        for (int k = 0; k < 60; k++) {
            Run run = randomForks(random).save(folder.resolve("fork.run"));
            Run resumed = Run.resume(folder.resolve("fork.run")), copy = run.fork(e -> e);
            assertEquals(run.toString(), resumed.toString());
            Run repeated = Run.of(LiveRun.atLastFork(Insides.of(resumed).part("")));
            repeated.run(run.rounds() - repeated.rounds());
            run.run(6);
            for (Run other : List.of(resumed, copy, repeated)) assertSameRun(run, other.run(6));
        }
    }

    @Test
    void aForkedRunPrintsAsItsCode() {
        Run run = Experiment.ring(8).model("softmax").channel(c -> c.drop(0.1)).run(3);
        Run fork = run.fork(e -> e.gossipSgd(0.03).channel(c -> c.delay(1)))
                .run(2)
                .fork(e -> e.topology(Topology.complete(8)).consensus(new TrimmedMean(1)));
        assertEquals(
                "Experiment.ring(8).channel(c -> c.drop(0.1)).model(\"softmax\").gossipSgd().run(3)"
                        + ".fork(e -> e.channel(c -> c.delay(1)).learningRate(0.03)).run(2)"
                        + ".fork(e -> e.topology(Topology.complete(8)).consensus(new TrimmedMean()))",
                fork.toString());
    }

    @Test
    @Tag("slow")
    void theCodeOfRandomForksMakesThemAgain() throws IOException {
        Random random = new Random(1);
        List<Run> runs = new ArrayList<>();
        runs.add(BOWLS.availability(a -> a.crash(1, 0))
                .channel(c -> c.compress(new Quantized(8)))
                .run(2)
                .fork(e -> e.availability(a -> a.crash(3, 1))
                        .channel(c -> c.compress(null).drop(0.1)))
                .run(3));
        while (runs.size() < 12) runs.add(randomForks(random));
        runs.removeIf(run -> Insides.of(run).runner.lineage.isEmpty());
        StringBuilder cell = new StringBuilder("{");
        for (int k = 0; k < runs.size(); k++)
            cell.append(runs.get(k) + ".save(Path.of(" + Text.of(folder + "/" + k) + "));");
        try (NotebookCells notebook = new NotebookCells()) {
            notebook.run(cell + "}");
        }
        for (int k = 0; k < runs.size(); k++)
            assertSameRun(runs.get(k).run(3), Run.resume(folder.resolve("" + k)).run(3));
    }

    @Test
    void aRunResumesWithoutTheCodeThatItLeftBehind() {
        Experiment own = PAIR.metric(Metric.of("one", now -> 1));
        Run run = own.algorithm(new Clock(1)).run(2).fork(e -> e.gossipSgd()).run(1);
        run.save(folder.resolve("a.run"));
        Run resumed = own.resume(folder.resolve("a.run"));
        assertEquals(run.toString(), resumed.toString());
        assertSameRun(run.run(2), resumed.run(2));
    }

    @Test
    void anEarlierExperimentSharesTheOwnPartsOfTheLast() {
        Experiment own = PAIR.metric(Metric.of("one", now -> 1)).algorithm(new Clock(1));
        Run run = own.run(2).fork(e -> e.learningRate(2).metric(new TrainingLoss()));
        run.save(folder.resolve("a.run"));
        Run resumed = run.experiment().resume(folder.resolve("a.run"));
        assertEquals(
                own.setup(),
                Insides.of(resumed).runner.lineage.forks().get(0).before().get());
    }

    private static List<JsonObject> traces(Chart chart) {
        return JsonParser.parseString(chart.json()).getAsJsonObject().getAsJsonArray("data").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .toList();
    }

    private static List<JsonObject> curves(Chart chart) {
        return traces(chart).stream()
                .filter(trace -> !trace.get("name").getAsString().isEmpty())
                .toList();
    }

    @Test
    void aChartShowsTheCommonPastOnceAndMarksTheChanges() {
        Run run = BOWLS.run(3), slow = run.fork(e -> e.learningRate(0.01)).run(2);
        Run lossy = slow.fork(e -> e.channel(c -> c.drop(0.5)));
        Chart chart = run.run(2).compare(slow, lossy).run(2).chart("error");
        assertEquals(
                List.of("unchanged: 0 to 7", "learningRate(0.01): 3 to 7", "drop(0.5): 5 to 7"),
                curves(chart).stream()
                        .map(trace -> {
                            List<JsonElement> x = trace.getAsJsonArray("x").asList();
                            return trace.get("name").getAsString() + ": "
                                    + x.get(0).getAsInt() + " to "
                                    + x.get(x.size() - 1).getAsInt();
                        })
                        .toList());
        List<JsonObject> all = traces(chart);
        assertEquals(
                "[3.0,3.0,null,5.0,5.0,null]", all.get(all.size() - 1).get("x").toString());
        Chart strangers = BOWLS.learningRate(0.2).run(5).compare(slow).chart("error");
        assertEquals(0, curves(strangers).get(1).getAsJsonArray("x").get(0).getAsInt());
    }

    @Test
    void branchesAreLabelledByWhatTellsThemApartAndBeginOnTheirTrunk() {
        Run run = BOWLS.evaluateEvery(10).run(3), early = run.fork(e -> e.localSteps(2));
        Run both = early.fork(e -> e.learningRate(0.5)), late = run.run(2).fork(e -> e.localSteps(2));
        assertEquals(
                List.of("localSteps(2)", "localSteps(2), learningRate(0.5)"),
                List.copyOf(early.compare(both).runs().keySet()));
        assertEquals(
                List.of("localSteps(2) from round 3", "localSteps(2) from round 5"),
                List.copyOf(early.compare(late).runs().keySet()));
        List<JsonObject> curves = curves(run.compare(both).run(10).chart("error"));
        assertEquals("[0.0,3.0,10.0,15.0]", curves.get(0).get("x").toString());
        assertEquals(
                curves.get(0).getAsJsonArray("y").get(1),
                curves.get(1).getAsJsonArray("y").get(0));
        assertEquals(
                "fork(change) needs a schedule that has not ended, got new CosineDecay(15) in round 15; it counts from the start of the first run",
                Refusals.refusal(() -> run.fork(e -> e.schedule(new CosineDecay(15)))));
    }

    @Test
    @Tag("slow")
    void aForkOfPushSumFindsTheMeanOrIsRefused() {
        Experiment sums = Experiment.on(Topology.directedRing(4))
                .task(Agreement.from(0, 4, 8, 20))
                .algorithm(new PushSum());
        Experiment late = sums.channel(c -> c.delay(3));
        List<Experiment> all = List.of(
                sums,
                sums.channel(c -> c.delay(1)),
                sums.channel(c -> c.staleness(2)),
                late,
                late.graphs(new RandomEdges(0.7)));
        int refused = 0;
        for (Experiment before : all)
            for (Experiment after : all)
                try (Run run = before.evaluateEvery(1000).run(5);
                        Run fork = run.fork(e -> after.evaluateEvery(1000))) {
                    assertEquals(8, fork.run(1500).models()[0][0], 1e-6, before + " to " + after);
                } catch (IllegalArgumentException loses) {
                    assertTrue(loses.getMessage().endsWith("use staleness(rounds) before and after the fork"));
                    refused++;
                }
        assertEquals(8 + 3 + 1, refused); // a shorter delay, one after staleness, and one whose links become steady
    }

    @Test
    void forksRepeatFromTheirPictures() {
        Run run = BOWLS.channel(c -> c.delay(1)).run(3);
        Run fork = run.fork(e -> e.klAdam())
                .run(2)
                .fork(e -> e.attack(1, new SignFlip()))
                .run(2);
        Run again = Run.from(fork.chart().save(folder.resolve("fork.svg")));
        assertSameRun(fork, again);
        assertEquals(fork.toString(), again.toString());
        Comparison both = run.compare(fork).names("plain", "forked");
        Comparison repeated = Comparison.from(both.chart().save(folder.resolve("both.svg")));
        assertSameRun(fork, repeated.runs().get("forked"));
        assertSameRun(run, repeated.runs().get("plain"));
    }
}
