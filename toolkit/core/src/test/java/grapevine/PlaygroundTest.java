package grapevine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import grapevine.attacks.GaussianNoise;
import grapevine.attacks.SignFlip;
import grapevine.charts.play.NetworkState;
import grapevine.charts.play.NetworkState.Client;
import grapevine.charts.play.NetworkState.Link;
import grapevine.charts.play.NetworkState.Use;
import grapevine.charts.play.PlayFrame;
import grapevine.charts.play.Playable.Setting;
import grapevine.charts.play.PlayedCurve.Mark;
import grapevine.consensus.CoordinateMedian;
import grapevine.core.Algorithm;
import grapevine.core.Round;
import grapevine.data.Dataset;
import grapevine.data.Points2d;
import grapevine.data.Shift;
import grapevine.fixtures.NotebookCells;
import grapevine.fixtures.TestSize;
import grapevine.graph.Topology;
import grapevine.lab.live.LiveRun;
import grapevine.lab.playground.PlaySession;
import grapevine.tasks.Agreement;
import grapevine.tasks.Quadratic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A playground is a chain of forks, whatever is clicked. */
public class PlaygroundTest {
    private static final Points2d BLOBS = new Points2d("blobs", 4, 0.45, 320, 80, 0);
    private static final Experiment POINTS = Experiment.ring(8).data(BLOBS).model("mlp(8)");
    private static final Experiment NUMBERS = Experiment.ring(4).task(Agreement.from(12, 0, 0, 0));

    /** x_i' = x_i - eta (x_i - 1) at every client, from 0. */
    private static final Experiment PARABOLA = Experiment.ring(3)
            .task(Quadratic.of(new double[][] {{1}, {1}, {1}}, new double[][] {{1}, {1}, {1}}))
            .gossipSgd(0.1);

    private static PlayFrame frame(Playground playground) {
        return playground.session().frame();
    }

    private static double[] values(Playground playground) {
        return frame(playground).network().clients().stream()
                .mapToDouble(Client::value)
                .toArray();
    }

    @Test
    void clientsShowTheValuesThatOneGetsByHand() {
        try (Playground playground = NUMBERS.play()) {
            assertArrayEquals(new double[] {4, 4, 0, 4}, values(playground.step(1)), 1e-12); // thirds of 12
            playground.choose("network partition", "two halves").step(1); // 0 and 1 agree; 2 and 3 exchange a third
            assertArrayEquals(new double[] {4, 4, 4 / 3.0, 8 / 3.0}, values(playground), 1e-12);
            playground.choose("network partition", "none").choose("graph", "complete");
            assertArrayEquals(new double[] {3, 3, 3, 3}, values(playground.step(1)), 1e-12);
            assertEquals(
                    List.of(
                            new Mark(1, "network partition: two halves"),
                            new Mark(2, "graph: complete, network partition: none")),
                    frame(playground).curves().get(0).measured().marks());
        }
    }

    @Test
    void theGraphShowsCutLinksAttackersAndDirections() {
        try (Playground playground = NUMBERS.play()) {
            NetworkState parted =
                    frame(playground.choose("network partition", "one client")).network();
            assertEquals(
                    List.of(new Link(0, 1, false, Use.CUT), new Link(0, 3, false, Use.CUT)),
                    parted.links().stream()
                            .filter(link -> link.use() != Use.ACTIVE)
                            .toList());
            assertEquals(
                    List.of(true, false, false, false),
                    parted.clients().stream().map(Client::cutOff).toList());
            playground.choose("network partition", "none").choose("graph", "directedRing");
            double[] after = values(playground.step(1));
            Link fromFirst = frame(playground).network().links().stream()
                    .filter(link -> link.from() == 0)
                    .findFirst()
                    .orElseThrow();
            assertTrue(fromFirst.oneWay());
            assertEquals(6, after[fromFirst.to()], 1e-12, "the arrow points to the client that got half of the 12");
            playground.choose("attack", "SignFlip");
            assertEquals(
                    playground.run().clients().booleanColumn("attacker").asList(),
                    frame(playground).network().clients().stream()
                            .map(Client::attacks)
                            .toList());
        }
    }

    @Test
    void whatWasPlayedIsTheChainOfForksThatItsCodeSays() {
        try (Playground playground = POINTS.play();
                Run typed = POINTS.run(7)
                        .fork(e -> e.attack(1, new GaussianNoise()))
                        .run(4)
                        .fork(e -> e.learningRate(0.3).consensus(new CoordinateMedian()))
                        .run(3)) {
            playground.step(7).choose("attack", "SignFlip").choose("attack", "GaussianNoise");
            playground.step(4).choose("defence", "CoordinateMedian").choose("learning rate", 0.3);
            playground.step(1).choose("graph", "complete");
            playground.choose("graph", "ring").step(2);
            assertArrayEquals(typed.models(), playground.run().models());
            assertEquals(
                    "var played = " + POINTS + ".run(7)\n    .fork(e -> e.attack(1, new GaussianNoise())).run(4)\n"
                            + "    .fork(e -> e.learningRate(0.3).consensus(new CoordinateMedian())).run(3);",
                    playground.code());
        }
    }

    @Test
    void theRunThatIsHandedOverAndThePlaygroundGoOnApart() {
        Playground playground = NUMBERS.play().step(2);
        Run run = playground.run();
        playground.step(5).close();
        assertEquals(3, run.run(1).rounds());
        assertEquals("var played = " + NUMBERS + ".run(7);", playground.code());
        assertTrue(assertThrows(IllegalStateException.class, playground::run)
                .getMessage()
                .startsWith("a playground needs to be open"));
    }

    /** For the cells: the experiment that was played, and the models that its code gives. */
    public static final class Shared {
        public static final AtomicReference<Experiment> EXPERIMENT = new AtomicReference<>();
        public static final AtomicReference<double[][]> MODELS = new AtomicReference<>();

        private Shared() {}
    }

    @Test
    @Tag("slow")
    void afterRandomClicksThePrintedCodeGivesTheSameModels() throws IOException {
        List<Experiment> experiments = List.of(
                POINTS.channel(c -> c.staleness(1)),
                POINTS.data(BLOBS.load()).dirichlet(1).attack(1, new SignFlip()).consensus(new CoordinateMedian()),
                NUMBERS.asynchronous().availability(a -> a.split(1, 3, 2)),
                POINTS.topology(Topology.federated(6, 3)));
        try (NotebookCells cells = new NotebookCells()) {
            for (int seed = 0; seed < (TestSize.LONG ? 80 : 4); seed++) {
                Shared.EXPERIMENT.set(experiments.get(seed % experiments.size()));
                try (Playground playground = Shared.EXPERIMENT.get().play()) {
                    click(playground, new Random(seed));
                    String shared = Shared.class.getCanonicalName();
                    cells.run("{ var yourExperiment = " + shared + ".EXPERIMENT.get();\n" + playground.code() + "\n"
                            + shared + ".MODELS.set(played.models()); }");
                    assertArrayEquals(playground.run().models(), Shared.MODELS.get(), playground.code());
                }
            }
        }
    }

    /** As the controls do it: refusals and divergences are messages. */
    private static void click(Playground playground, Random random) {
        PlaySession session = playground.session();
        for (int click = 0; click < 14; click++) {
            Setting setting =
                    session.settings().get(random.nextInt(session.settings().size()));
            int index = random.nextInt(setting.labels().size());
            if (setting.index() < 0) continue;
            session.choose(setting.name(), index);
            Setting after = session.settings().stream()
                    .filter(other -> other.name().equals(setting.name()))
                    .findFirst()
                    .orElseThrow();
            assertEquals(session.failure().isEmpty() ? index : setting.index(), after.index(), session.message());
            session.advance(random.nextInt(3), Long.MAX_VALUE);
            assertFalse(session.frame().svg().contains("NaN\""));
        }
    }

    @Test
    void anotherAlgorithmOrLabelSkewStartsANewCurveAndResetRemovesTheOldOnes() {
        try (Playground playground = POINTS.play()) {
            playground.step(3).choose("network partition", "one client").step(1);
            playground
                    .choose("algorithm", "KlAdam")
                    .choose("label skew", "Shards(1)")
                    .step(2);
            assertEquals(
                    List.of(
                            "GossipSgd, iid; from round 3 network partition: one client",
                            "KlAdam, Shards(1), network partition: one client"),
                    frame(playground).curves().stream()
                            .map(PlayFrame.Curve::name)
                            .toList());
            Experiment second = POINTS.klAdam().shards(1).availability(a -> a.split(0, 1_000_000_000, 0));
            assertArrayEquals(second.run(2).models(), playground.run().models());
            assertTrue(playground.code().startsWith("var played1 = " + POINTS + ".run(3)"));
            assertEquals(
                    "var played = " + second + ".run(0);", playground.reset().code());
        }
    }

    @Test
    void aDefenceSaysHowManyAttackersItWithstands() {
        Experiment nine = Experiment.complete(9).task(Agreement.from(1, 2, 3, 4, 5, 6, 7, 8, 90));
        try (Playground playground = nine.play().choose("defence", "TrimmedMean(2)")) {
            assertEquals(5, values(playground.step(1))[0], 1e-12); // the mean of 3 to 7
            assertTrue(playground.choose("defence", "Krum(3)").code().contains("new Krum(3)"));
        }
    }

    @Test
    void aRefusedChoiceChangesNothing() {
        try (Playground playground = NUMBERS.play().step(1)) {
            String message = assertThrows(IllegalArgumentException.class, () -> playground.choose("defence", "Krum(1)"))
                    .getMessage();
            assertTrue(message.startsWith("defence stays none: Krum(1, 1) needs more than 4 rows"), message);
            assertArrayEquals(NUMBERS.run(3).models(), playground.step(2).run().models());
            assertEquals(
                    "choose(control, option) needs one of none, one client, two halves for network partition, got 3",
                    assertThrows(IllegalArgumentException.class, () -> playground.choose("network partition", 3))
                            .getMessage());
            assertThrows(IllegalArgumentException.class, () -> playground.choose("colour", "red"));
            assertThrows(IllegalArgumentException.class, () -> playground.choose("attackers", 2));
            assertThrows(IllegalArgumentException.class, () -> playground.step(-1));
        }
    }

    @Test
    void aChoiceThatCannotDoARoundIsRefusedWithTheControlInItsWay() {
        try (Playground playground = POINTS.play()) {
            assertEquals(
                    "defence stays none: Krum(1) does not work with graph \"ring\". It works with graph \"complete\".",
                    assertThrows(IllegalArgumentException.class, () -> playground.choose("defence", "Krum(1)"))
                            .getMessage());
            playground.step(2).choose("attack", "SignFlip").choose("defence", "CoordinateMedian");
            String played = playground.step(1).code();
            assertEquals(
                    "algorithm stays GossipSgd: KlAdam does not work with defence \"CoordinateMedian\". It works with"
                            + " defence \"none\".",
                    assertThrows(IllegalArgumentException.class, () -> playground.choose("algorithm", "KlAdam"))
                            .getMessage());
            assertEquals(played, playground.code());
            playground.choose("defence", "none").choose("algorithm", "KlAdam").step(1);
            assertEquals(
                    "defence stays none: TrimmedMean(1) does not work with algorithm \"KlAdam\". It works with"
                            + " algorithm \"GossipSgd\".",
                    assertThrows(IllegalArgumentException.class, () -> playground.choose("defence", "TrimmedMean(1)"))
                            .getMessage());
            playground.choose("dropped messages", 0.2);
            assertEquals(
                    "algorithm stays KlAdam: LocalOnly does not work with dropped messages \"0.2\" and attack \"SignFlip\"."
                            + " It works with dropped messages \"0\" and attack \"none\".",
                    assertThrows(IllegalArgumentException.class, () -> playground.choose("algorithm", "LocalOnly"))
                            .getMessage());
        }
    }

    @Test
    void failedCurvesPushOutNoCurveThatWasPlayed() {
        try (Playground playground = PARABOLA.algorithm(new Fragile()).play()) {
            playground.choose("algorithm", "GossipSgd").step(4).choose("algorithm", "PlaygroundTest.Fragile");
            for (int play = 0; play < 4; play++) assertThrows(IllegalStateException.class, () -> playground.step(5));
            assertEquals(3, frame(playground).curves().size(), "the played one, the failed one, and the new one");
            for (String graph : List.of("star", "directedRing", "ring"))
                assertThrows(
                        IllegalStateException.class,
                        () -> playground.choose("graph", graph).step(5));
            assertTrue(playground.code().startsWith("var played1 = " + PARABOLA + ".run(4);"), playground.code());
        }
    }

    @Test
    void theLegendCutsNoNameAndHasNoneTwice() {
        try (Playground playground = POINTS.play()) {
            playground.choose("graph", "complete").choose("attack", "GaussianNoise");
            playground.choose("defence", "GeometricMedian").step(1);
            playground.choose("label skew", "Shards(1)").step(1).choose("label skew", "none");
            String legend = frame(playground).svg().replaceAll("<[^>]*>", " ").replaceAll(" +", " ");
            String others = ", graph: complete, attack: GaussianNoise, defence: GeometricMedian ";
            assertTrue(
                    legend.endsWith("played1: GossipSgd, iid" + others + "GossipSgd, Shards(1)" + others
                            + "played: GossipSgd, iid" + others),
                    legend);
            assertTrue(frame(playground).svg().matches("(?s).*viewBox=\"0 0 480 4[1-9]\\d\".*"), "it grows for them");
        }
    }

    @Test
    void afterADivergenceItIsBackBeforeTheChangeAndTheFailedRunOfTheUserStays() {
        Run own = assertThrows(
                        Divergence.class, () -> PARABOLA.learningRate(1e30).run(50))
                .run();
        try (Playground playground = PARABOLA.play().step(5).choose("learning rate", 10)) { // the error grows ninefold
            String message = assertThrows(IllegalStateException.class, () -> playground.step(1000))
                    .getMessage();
            assertTrue(message.contains("back at round 5, before the change of learning rate: 10"), message);
            assertEquals(1 - Math.pow(0.9, 8), playground.step(3).run().models()[0][0], 1e-12);
            assertEquals("", playground.session().message());
            assertTrue(frame(playground).curves().get(0).diverged());
            assertSame(own, Run.failed());
        }
    }

    /** It has no learning rate, and fails in its third round. */
    record Fragile() implements Algorithm<Fragile.State> {
        record State(NDArray models) implements Algorithm.State {}

        @Override
        public State init(NDArray X) {
            return new State(X);
        }

        @Override
        public State step(State state, Round round) {
            if (round.local().t() == 2) throw new ArithmeticException("<b>no</b>");
            return new State(round.mix(state.models()));
        }
    }

    @Test
    void anOwnAlgorithmPlaysAndItsErrorLeadsBackToTheStart() {
        try (Playground playground = PARABOLA.algorithm(new Fragile()).play()) {
            assertThrows(IllegalArgumentException.class, () -> playground.choose("learning rate", 0.1));
            assertFalse(playground.session().advance(5, Long.MAX_VALUE));
            assertTrue(playground.session().message().contains("<b>no</b>\nThe playground is back at round 0."));
            playground.choose("algorithm", "GossipSgd").choose("learning rate", 0.3);
            assertEquals(0.3, playground.step(1).run().models()[0][0], 1e-12);
        }
    }

    @Test
    void eachClientShowsItsOwnExamplesAndTheirNamesStayText() {
        Dataset data = BLOBS.load();
        Dataset named = new Dataset("mine", data.shape(), List.of("<b>", "a&b", "c", "d"), data.train(), data.test());
        Experiment experiment = POINTS.data(named).shards(1);
        try (Playground playground = experiment.play()) {
            List<Client> clients = frame(playground).network().clients();
            for (int i = 0; i < clients.size(); i++) {
                int[] held = experiment.labels()[i];
                assertFalse(clients.get(i).examples().isEmpty());
                assertTrue(clients.get(i).examples().stream().allMatch(example -> held[example.label()] > 0));
                assertNotNull(clients.get(i).regions());
            }
            assertTrue(frame(playground).overlay().contains(">&lt;b&gt;</text>"));
            assertTrue(playground.code().endsWith("printed.\nvar played = yourExperiment.run(0);"), playground.code());
        }
    }

    @Test
    void manyClientsAreDotsAndVeryManyAreSampled() {
        try (Playground hundred = POINTS.topology(Topology.torus(10, 10)).play();
                Playground thousands = Experiment.ring(2500).consensusOnly().play()) {
            assertEquals(List.of(), frame(hundred).network().classes());
            assertEquals(200, frame(hundred).network().links().size());
            assertEquals(
                    hundred.run().accuracy(),
                    Arrays.stream(values(hundred)).average().orElseThrow(),
                    1e-12);
            assertTrue(frame(thousands).overlay().contains("the first 2000 clients"));
        }
    }

    @Test
    void itWritesItsPictureAndNotTheExperimentsCheckpoint(@TempDir Path folder) throws IOException {
        try (Playground playground =
                NUMBERS.checkpointEvery(1, folder.resolve("precious.run")).play()) {
            Path picture = playground.step(3).save(folder.resolve("still.png"));
            assertEquals(1960, ImageIO.read(picture.toFile()).getWidth());
            assertArrayEquals(frame(playground).png(), Files.readAllBytes(picture));
            assertFalse(Arrays.equals(frame(playground.step(1)).png(), Files.readAllBytes(picture)));
            assertFalse(Files.exists(folder.resolve("precious.run")));
            assertThrows(IllegalArgumentException.class, () -> playground.save(folder.resolve("still.pdf")));
        }
    }

    @Test
    void anInterruptEndsTheRoundsAndKeepsThem() {
        try (Playground playground = NUMBERS.play().step(2)) {
            Thread.currentThread().interrupt();
            playground.step(1_000_000);
            assertTrue(Thread.interrupted());
            assertArrayEquals(NUMBERS.run(3).models(), playground.step(1).run().models());
        }
    }

    private static int arrays(LiveRun run) {
        return run.simulation().state(parts -> ((NDArray) parts.get("models"))
                .getManager()
                .getParentManager()
                .getManagedArrays()
                .size());
    }

    @Test
    void framesLeaveNoArraysBehindAndChangesNoRuns() {
        List<Run> runs = new ArrayList<>();
        try (Playground playground = POINTS.play()) {
            int before = arrays(playground.step(1).session().run());
            for (int k = 0; k < 5; k++) frame(playground.step(1));
            assertEquals(before, arrays(playground.session().run()));
            for (String graph : List.of("star", "tree", "complete", "ring")) {
                runs.add(Run.of(
                        playground.choose("graph", "exponential").session().run()));
                runs.add(Run.of(
                        playground.choose("graph", graph).step(1).session().run()));
            }
            assertEquals(2, runs.stream().filter(PlaygroundTest::isOpen).count(), "this one, and that before it");
        }
        assertEquals(0, runs.stream().filter(PlaygroundTest::isOpen).count());
    }

    private static boolean isOpen(Run run) {
        try {
            return run.models().length > 0;
        } catch (IllegalStateException closed) {
            return false;
        }
    }

    record Mirrored() implements Shift {
        @Override
        public int label(Example example) {
            return example.round() < 2 ? example.label() : 3 - example.label();
        }
    }

    @Test
    void aShiftedExperimentPlaysAsItRuns() {
        Experiment shifted = POINTS.shift(new Mirrored());
        try (Playground playground = shifted.play()) {
            assertArrayEquals(shifted.run(4).models(), playground.step(4).run().models());
            assertTrue(frame(playground).network().clients().get(0).examples().isEmpty());
        }
    }
}
