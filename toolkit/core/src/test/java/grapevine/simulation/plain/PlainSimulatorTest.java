package grapevine.simulation.plain;

import static grapevine.base.Records.with;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.Unchecked;
import grapevine.attacks.SignFlip;
import grapevine.channel.Channel;
import grapevine.channel.Clocks;
import grapevine.channel.Quantized;
import grapevine.channel.Times;
import grapevine.channel.Timing;
import grapevine.channel.TopK;
import grapevine.core.Attack;
import grapevine.core.Measurement;
import grapevine.fixtures.StandardError;
import grapevine.graph.Topology;
import grapevine.graph.UniformWeights;
import grapevine.metrics.ClientTraffic;
import grapevine.simulation.plain.PlainSimulator.Outcome;
import grapevine.simulation.plain.Script.Call;
import grapevine.simulation.plain.Script.Trait;
import grapevine.simulation.plain.Script.Way;
import grapevine.tasks.Quadratic;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs generated algorithms under generated options on the product and on {@link PlainSimulator}. The system property
 * {@code grapevine.firstSeed} chooses other cases.
 */
class PlainSimulatorTest {
    private static final long FIRST = Long.getLong("grapevine.firstSeed", 0);
    private static final int ROUNDS = 12;
    private static final double ROUNDING = 1e-9;

    @TempDir
    Path folder;

    public record UnevenTimes(double scale) implements Times {
        @Override
        public double draw(RandomGenerator random, int... who) {
            return Scenario.duration(scale, who);
        }
    }

    @Test
    void runsAgreeWithThePlainSimulator() {
        checkSeeds(0, 15, "Java");
    }

    @Test
    @Tag("long")
    void runsAgreeOnMoreSeedsAndOnPyTorch() {
        checkSeeds(15, 200, "Java");
        checkSeeds(200, 230, "PyTorch");
    }

    @Test
    @Tag("long")
    void runsAgreeOnThousandsOfSeeds() {
        checkSeeds(230, 4000, "Java");
        checkSeeds(4000, 4400, "PyTorch");
    }

    @Test
    void anOccasionalMixGetsTheNewestMessageThatIsOldEnough() {
        check(with(onFour(new Call("a", Way.MIX, List.of(Trait.OCCASIONAL))), "staleness", 3), "Java");
    }

    @Test
    void anOvertakenMessageReplacesTheNextOfItsNameAfterSilentRounds() {
        check(with(onFour(new Call("a", Way.MIX, List.of(Trait.OCCASIONAL))), "reorder", 0.4), "Java");
    }

    @Test
    void aDroppedUploadUndoesNothing() {
        Scenario silent =
                onFour(new Call("a", Way.FROM_SERVER, List.of()), new Call("a", Way.TO_SERVER, List.of(Trait.SILENT)));
        check(with(with(silent, "participants", 4), "drop", 0.4), "Java");
    }

    @Test
    void theFirstExchangeThatLeavesOutANamedMessageTakesItsTrueTime() {
        for (String name : List.of("a", "b", "c")) {
            Scenario occasional = onFour(new Call(name, Way.MIX, List.of(Trait.OCCASIONAL)));
            check(with(with(occasional, "asynchronous", true), "link", 0.2), "Java");
        }
    }

    /** A ring of four clients without any option. */
    private static Scenario onFour(Call... calls) {
        Script script = new Script(List.of(calls), 1, false, false, false, false);
        return new Scenario(
                0, script, false, Topology.ring(4).neighbors(), 0, false, 1, 0, 0, 0, 0, 0, 0, 0, false, 0, 0, 0, 0, 0);
    }

    private void checkSeeds(int from, int to, String engine) {
        for (long seed = FIRST + from; seed < FIRST + to; seed++) {
            Scenario scenario = new ScenarioGenerator(seed).scenario();
            try {
                StandardError.linesOf(() -> check(scenario, engine)); // many cases rightly warn
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(e.getMessage() + "\non " + engine + " in " + scenario, e);
            }
        }
    }

    @SuppressWarnings("try") // a fork has to outlive its parent
    void check(Scenario scenario, String engine) {
        PlainSimulator plain = new PlainSimulator(scenario);
        List<Outcome> expected = plain.run(ROUNDS);
        Experiment experiment = experiment(scenario).engine(engine);
        int middle = new SplittableRandom(~scenario.seed()).nextInt(1, ROUNDS - 2);
        Path file = folder.resolve("middle.run");
        ScriptedAlgorithm.STEPS.set(0);
        try (Run run = Unchecked.run(experiment, 0)) {
            follow("straight", expected, run, middle);
            try (Run fork = run.save(file).fork(e -> e)) {
                follow("straight", expected, run, ROUNDS);
                assertEquals(plain.steps(), ScriptedAlgorithm.STEPS.get(), "calls of step");
                run.close(); // the fork must own its arrays
                follow("forked", expected, fork, ROUNDS);
            }
        }
        try (Run resumed = experiment.resume(file)) {
            follow("resumed", expected, resumed, middle + 1);
            interrupt(resumed, scenario.localSteps());
            follow("resumed and interrupted", expected, resumed, ROUNDS);
        }
        try (Run run = Unchecked.run(experiment, 0)) {
            for (int t = 0; t < ROUNDS; t++) {
                long before = expected.get(t).bytes(),
                        after = expected.get(t + 1).bytes();
                if (before == after) continue;
                run.untilBytes((double) (t % 2 == 0 ? after - 1 : (before + after) / 2));
                assertEquals(t, run.rounds(), "rounds within the budget");
                compare("stopped", expected.get(t), run);
            }
            follow("stopped", expected, run, ROUNDS);
        }
    }

    private static void interrupt(Run run, int steps) {
        ScriptedAlgorithm.STEPS_LEFT.set(steps);
        try {
            run.run(ROUNDS - run.rounds()); // exchanges that have begun end without a step
            assertTrue(ScriptedAlgorithm.STEPS_LEFT.get() == 0 || run.rounds() == ROUNDS);
        } finally {
            ScriptedAlgorithm.STEPS_LEFT.remove();
            Thread.interrupted();
        }
    }

    private static void follow(String how, List<Outcome> expected, Run run, int until) {
        for (int t = run.rounds() + 1; t <= until; t++) compare(how, expected.get(t), run.run(1));
    }

    private static void compare(String how, Outcome expected, Run run) {
        String where = " of the " + how + " run after " + run.rounds() + " rounds";
        Measurement last = run.history().last();
        assertEquals(expected.messages(), last.messages(), "messages" + where);
        assertEquals(expected.bytes(), last.bytes(), "bytes" + where);
        assertEquals(expected.time(), last.time(), ROUNDING, "time" + where);
        double[][] models = run.models(), memory = run.state("memory");
        for (int i = 0, honest = 0; i < models.length; i++) {
            assertArrayEquals(
                    expected.models()[i], Arrays.copyOf(models[i], Script.WIDTH), ROUNDING, "model " + i + where);
            assertArrayEquals(expected.memory()[i], memory[i], ROUNDING, "memory " + i + where);
            if (expected.attackers().contains(i)) continue; // metrics leave them out
            int client = honest++;
            double[] loads = PlainSimulator.LOADS.stream()
                    .mapToDouble(name -> last.values().get(name)[client])
                    .toArray();
            assertArrayEquals(expected.loads()[i], loads, ROUNDING, "loads " + i + where);
        }
    }

    static Experiment experiment(Scenario s) {
        int width = s.separable() ? 1024 : Script.WIDTH; // from this width on, absent clients have no rows
        double[][] curvatures = new double[s.clients()][width], centres = PlainSimulator.copy(curvatures);
        for (int i = 0; i < s.clients(); i++) {
            Arrays.fill(curvatures[i], 1);
            for (int k = 0; k < Script.WIDTH; k++) centres[i][k] = Scenario.centre(i, k);
        }
        Channel channel = new Channel().drop(s.drop()).staleness(s.staleness()).reorder(s.reorder());
        if (s.bits() > 0) channel = channel.compress(new Quantized(s.bits()));
        if (s.topK() > 0) channel = channel.compress(new TopK(s.topK()));
        if (s.answerBits() > 0) channel = channel.compressAnswers(new Quantized(s.answerBits()));
        if (s.answerTopK() > 0) channel = channel.compressAnswers(new TopK(s.answerTopK()));
        if (s.bandwidth() > 0) channel = channel.bandwidth(s.bandwidth());
        Experiment experiment = s.served()
                ? Experiment.federated(s.clients(), s.participants())
                : Experiment.on(new Topology("generated", s.senders()));
        if (s.directed()) experiment = experiment.mixing(new UniformWeights());
        Attack flip = new SignFlip(Scenario.FLIP);
        if (s.attackers() > 0) experiment = experiment.attack(s.attackers(), s.onUpdates() ? flip.onUpdates() : flip);
        return experiment
                .task(Quadratic.of(curvatures, centres))
                .algorithm(new ScriptedAlgorithm(s.script(), s.asynchronous(), s.separable()))
                .localSteps(s.localSteps())
                .channel(channel)
                .availability(a -> a.churn(s.churn()))
                .timing(new Timing()
                        .clocks(s.asynchronous() ? Clocks.clients(1) : null)
                        .compute(times(s.compute()))
                        .link(times(s.link())))
                .metric(new ClientTraffic())
                .evaluateEvery(1)
                .seed(s.seed());
    }

    private static Times times(double scale) {
        return scale > 0 ? new UnevenTimes(scale) : null;
    }
}
