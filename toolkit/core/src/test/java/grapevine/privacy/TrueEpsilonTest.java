package grapevine.privacy;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import grapevine.Experiment;
import grapevine.Results;
import grapevine.Run;
import grapevine.SiteGains;
import grapevine.Sweep;
import grapevine.base.NoiseSecret;
import grapevine.core.Client;
import grapevine.core.ClientAlgorithm;
import grapevine.core.Federation;
import grapevine.core.text.NumberText;
import grapevine.data.Csv;
import grapevine.data.Dataset;
import grapevine.data.Derived;
import grapevine.data.Digits;
import grapevine.data.Few;
import grapevine.data.HeldOut;
import grapevine.data.IndexPartition;
import grapevine.data.Source;
import grapevine.data.Window;
import grapevine.data.WrongLabels;
import grapevine.inference.TrainedModel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Epsilon describes the model beside which it stands, or is infinite and says why. */
class TrueEpsilonTest {
    private static final Experiment DIGITS =
            Experiment.ring(4).data(new Digits(200, 50, 0)).model("softmax").batch(8);
    private static final DpSgd NOISY = new DpSgd(1, 2);

    @TempDir
    Path folder;

    /** A further network learns without noise, and may be the one that is tested. */
    record Personal(String tested) implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.clients(me -> {
                me.model("personal").without(DpSgd.class).train(0.5, 2);
                me.model().train(0.1);
            });
        }

        @Override
        public NDArray predict(Client me, NDArray inputs) {
            if (tested.equals("tuned")) me.model().train(0.1);
            return (tested.equals("personal") ? me.model("personal") : me.model()).apply(inputs);
        }
    }

    record Doubled(Source source) implements Derived {
        @Override
        public Dataset change(Dataset all) {
            return all.with(
                    all.train()
                            .at(IntStream.range(0, 2 * all.train().size())
                                    .map(k -> k / 2)
                                    .toArray()),
                    all.test());
        }
    }

    /** Row 8 has the salary 987654 and the only job "astronaut". The label says whether the salary is above 34,500. */
    private Csv salaries(String... more) throws IOException {
        SplittableRandom random = new SplittableRandom(0);
        List<String> lines = new ArrayList<>(List.of("site,salary,job,label"));
        for (int row = 0; row < 1500; row++) {
            int salary = row == 8 ? 987_654 : 30_000 + random.nextInt(9000);
            lines.add("s" + row % 3 + "," + salary + ","
                    + (row == 8 ? "astronaut" : random.nextBoolean() ? "baker" : "clerk") + ","
                    + (salary > 34_500 ? "high" : "low"));
        }
        lines.addAll(List.of(more));
        return new Csv(Files.write(folder.resolve("salaries.csv"), lines), "label").clients("site");
    }

    private static Experiment on(Source source) {
        return Experiment.complete(3)
                .data(source)
                .model("softmax")
                .batch(50)
                .gossipSgd(1)
                .trainWith(NOISY);
    }

    private static double epsilon(Experiment experiment, int rounds) {
        try (Run run = experiment.run(rounds)) {
            return run.value("epsilon");
        }
    }

    private static void assertInfinite(String cause, Experiment experiment) {
        try (Run run = experiment.run(1)) {
            assertEquals(Double.POSITIVE_INFINITY, run.value("epsilon"));
            assertTrue(run.table().name().contains(cause), run.table().name());
            assertTrue(run.clients().name().contains(cause), run.clients().name());
        }
    }

    @Test
    void epsilonIsThatOfTheSmallestClient() {
        Experiment unequal = DIGITS.imbalance(0.1).trainWith(new DpSgd(1, 1));
        int fewest = unequal.partition().stream()
                .mapToInt(share -> share.length)
                .min()
                .orElseThrow();
        try (Run run = unequal.run(10)) {
            double worst = new DpSgd(1, 1).epsilon(Math.min(1, 8.0 / fewest), 10);
            assertEquals(worst, run.value("epsilon"));
            assertEquals(worst, run.value("maxEpsilon"));
            assertEquals(worst, run.table().doubleColumn("epsilon").max());
            assertEquals(run.clients().doubleColumn("epsilon").min(), run.value("epsilon_min"));
            assertTrue(run.value("epsilon_min") < worst / 2);
            assertEquals(worst, Sweep.of(unequal).seeds(0).run(10).mean("Gossip SGD", "epsilon"));
        }
    }

    @Test
    void anOrdinaryTableLearnsAndItsModelHoldsNoRow() throws IOException {
        Path file = folder.resolve("model.safetensors");
        Experiment experiment = on(salaries());
        double smallest = experiment.partition().stream()
                .mapToInt(share -> share.length)
                .min()
                .orElseThrow();
        try (Run run = experiment.run(60)) {
            assertTrue(run.accuracy() > 0.9, "" + run.accuracy());
            double gradients = NOISY.epsilon(50 / smallest, 60), all = run.value("epsilon");
            assertTrue(all > gradients && all < 1.2 * gradients, all + " against " + gradients);
            run.model().save(file);
            assertEquals(all, TrainedModel.load(file).epsilon().orElseThrow());
        }
        String saved = Files.readString(file, StandardCharsets.ISO_8859_1);
        assertTrue(saved.contains("baker"));
        for (String raw : List.of("astronaut", "987654", "ranges")) assertFalse(saved.contains(raw), raw);
        assertEquals(
                "high",
                TrainedModel.load(file)
                        .predict(Map.of("salary", 987_654, "job", "astronaut"))
                        .labels()
                        .get(0));
    }

    @Test
    void manyRareCategoriesAreLearnedAndPredictedWithoutTheirNames() throws IOException {
        StringBuilder rows = new StringBuilder("state,noise,label\n");
        for (int k = 0; k < 2000; k++)
            rows.append("S" + k % 100 + "x," + k * 37 % 101 + (k % 100 < 50 ? ",a\n" : ",b\n"));
        Path file = Files.writeString(folder.resolve("states.csv"), rows);

        try (Run run = Experiment.complete(2)
                .data(new Csv(file, "label").holdOutRandom(true))
                .model("softmax")
                .batch(128)
                .gossipSgd(4)
                .trainWith(new DpSgd(1, 2))
                .run(150)) {
            assertTrue(run.accuracy() > 0.8, "" + run.accuracy());
            List<String> predicted = run.model().predict(file).labels();
            assertTrue(IntStream.range(0, 100)
                            .filter(k -> predicted.get(k).equals(k < 50 ? "a" : "b"))
                            .count()
                    > 80);
        }
    }

    @Test
    void aCorrectionOfManyCellsStaysInThePrivateModel() throws IOException {
        StringBuilder rows = new StringBuilder("sex,noise,label\n");
        for (int k = 0; k < 900; k++)
            rows.append(List.of("male,", "female,", "2,").get(k % 3) + k * 37 % 101 + (k % 3 == 0 ? ",a\n" : ",b\n"));
        Csv table =
                new Csv(Files.writeString(folder.resolve("coded.csv"), rows), "label").replace("sex", "2", "female");

        try (Run run =
                Experiment.complete(2).data(table).trainWith(new DpSgd(1, 1)).run(2)) {
            float[][] outputs = run.model()
                    .predict(Files.writeString(folder.resolve("new.csv"), "sex,noise\n2,5\nfemale,5\n"))
                    .outputs();
            assertArrayEquals(outputs[1], outputs[0]);
        }
    }

    @Test
    void publicStartHoldsOnlyForItsOwnWeights() {
        Experiment plain = Experiment.complete(2).model("softmax");
        try (Run untrained = plain.run(0);
                Run trained = plain.run(1)) {
            Experiment declared = plain.trainWith(new DpSgd(1, 1))
                    .startFrom(untrained.model().save(folder.resolve("a")))
                    .publicStart();
            assertInfinite("publicStart()", declared.startFrom(trained.model().save(folder.resolve("b"))));
        }
    }

    @Test
    void aForkKeepsItsDelta() {
        try (Run run = Experiment.complete(2)
                .model("softmax")
                .trainWith(new DpSgd(1, 1))
                .run(1)) {
            assertThrows(IllegalArgumentException.class, () -> run.fork(e -> e.trainWith(new DpSgd(1, 1).delta(0.01))));
        }
    }

    @Test
    void aClassOfOneRowIsRefusedUnlessItIsDeclared() throws IOException {
        Csv rare = salaries("s0,31000,baker,unheard");
        String refusal = assertThrows(IllegalArgumentException.class, () -> on(rare).run(0))
                .getMessage();
        assertTrue(refusal.contains("got unheard in a single example"), refusal);
        assertTrue(Double.isFinite(epsilon(on(rare.asWritten("label")), 1)));
    }

    @Test
    void startingWeightsHaveNoFiniteEpsilonUnlessTheyArePublic() {
        Path weights = folder.resolve("plain.safetensors");
        try (Run plain = DIGITS.run(1)) {
            plain.model().save(weights);
        }
        assertInfinite("publicStart()", DIGITS.startFrom(weights).trainWith(NOISY));
        assertEquals(
                NOISY.epsilon(8.0 / 50, 1),
                epsilon(DIGITS.publicStart().startFrom(weights).trainWith(NOISY), 1));
    }

    @Test
    void aNetworkThatIsTestedWithoutNoiseHasNoFiniteEpsilon() {
        Experiment noisy = DIGITS.trainWith(NOISY);
        assertInfinite("reads \"personal\"", noisy.algorithm(new Personal("personal")));
        assertInfinite("trains without noise", noisy.algorithm(new Personal("tuned")));
        assertEquals(NOISY.epsilon(8.0 / 50, 1), epsilon(noisy.algorithm(new Personal("shared")), 1));
    }

    @Test
    @Tag("slow")
    void stepsInWhichRowsMeetHaveNoFiniteEpsilon() throws IOException {
        Csv table = salaries();
        assertInfinite("pass its source", on(table).data(table.load()));
        assertInfinite("Few may let", on(new Few(table, 500, 0)));
        assertInfinite("WrongLabels may let", on(new WrongLabels(table, 0.1, 0)));
        assertInfinite("Doubled may let", on(new Doubled(table)));
        assertInfinite("publicExamples", on(table).publicExamples(0.1));
        assertInfinite("the latest rows", on(table.holdOutLastRows(true)).validation(0.2));
        try (Run run = on(new Few(table, 500, 0)).run(1)) {
            assertTrue(
                    run.model().toString().contains("Few may let"), run.model().toString());
        }
        String title = Sweep.of(on(new Few(table, 500, 0)))
                .seeds(0)
                .run(1)
                .table("epsilon")
                .name();
        assertTrue(title.contains("Few may let"), title);
    }

    /** With q = 1, a row in k examples is one Gaussian mechanism with the noise divided by k. */
    @Test
    void aRowAtSeveralClientsOrInSeveralWindowsIsCounted() throws IOException {
        Path lists = Files.writeString(folder.resolve("split.json"), "[[0, 1], [0, 2], [0, 3], [4, 5]]");
        assertEquals(
                NOISY.epsilon(1, 3 * 5),
                epsilon(DIGITS.partition(new IndexPartition(lists)).trainWith(NOISY), 5),
                1e-9);
        Files.writeString(lists, "[[0, 0, 0], [1], [2], [4, 5]]");
        assertEquals(
                new DpSgd(1, 2.0 / 3).epsilon(1, 5),
                epsilon(DIGITS.partition(new IndexPartition(lists)).trainWith(NOISY), 5),
                1e-9);
        Experiment windows = on(salaries().window(new Window(4))).batch(1000);
        double gradients = new DpSgd(1, 2.0 / 10).epsilon(1, 5),
                all = epsilon(windows, 5); // 5 windows leave, and 5 come
        assertTrue(all > gradients && all < 1.2 * gradients, all + " against " + gradients);
    }

    @Test
    @Tag("slow")
    void aTunedResultSaysWhatTheTuningCost() {
        Results tuned =
                Sweep.of(DIGITS.trainWith(NOISY)).rates(0.1, 1, 10).seeds(0).run(5);
        Experiment held =
                DIGITS.data(new HeldOut(new Digits(200, 50, 0), 0.2, 0)).trainWith(NOISY);
        int runs = tuned.done() - 1;
        String cost = "With its " + runs + " runs for tuning, a run costs up to epsilon "
                + NumberText.of(runs * epsilon(held, 5) + NOISY.epsilon(8.0 / 50, 5)) + " at " + (runs + 1)
                + " times delta";
        for (String text : List.of(tuned.table().name(), tuned.checklist(), tuned.latex("accuracy")))
            assertTrue(text.contains(cost), text);
    }

    @Test
    @Tag("slow")
    void theEstimatesStayAndArePaidOnceThroughForksAndFiles() throws IOException {
        Experiment experiment = on(salaries()).validation(0.2);
        Path file = folder.resolve("private.run");
        double whole;
        try (Run run = experiment.run(3);
                Run fork = run.fork(same -> same.trainWith(new DpSgd(1, 400)).batch(20))) {
            assertEquals(run.value("epsilon"), fork.run(1).save(file).value("epsilon"), 1e-3);
            assertEquals(
                    run.experiment().partition().get(0).length,
                    fork.experiment().partition().get(0).length);
            try (Run resumed = Run.resume(file)) {
                assertArrayEquals(fork.run(2).models(), resumed.run(2).models());
                assertEquals(fork.value("epsilon"), resumed.value("epsilon"));
            }
            whole = run.save(file).run(2).value("epsilon");
        }
        String mine = System.setProperty(
                NoiseSecret.PROPERTY, folder.resolve("another secret").toString());
        try (Run elsewhere = Run.resume(file)) {
            assertEquals(whole, elsewhere.run(2).value("epsilon"));
        } finally {
            if (mine == null) System.clearProperty(NoiseSecret.PROPERTY);
            else System.setProperty(NoiseSecret.PROPERTY, mine);
        }
    }

    @Test
    @Tag("slow")
    void sitesAreComparedWithTrainingAloneOnTheSameExamples() throws IOException {
        try (Run run = on(salaries()).run(20)) {
            assertEquals(
                    3,
                    SiteGains.of(run).table().stream()
                            .filter(row -> row.getString(0).matches("s\\d"))
                            .count());
        }
    }

    @Test
    void wholeClientsPayForTheEstimatesToo() throws IOException {
        Experiment server = Experiment.federated(3, 3).model("softmax").algorithm(new DpFedAvg(0.1, 1, 4));
        double gradients = epsilon(server.data(new Digits(30, 10, 0)), 20), all = epsilon(server.data(salaries()), 20);
        assertTrue(all > gradients && all < 2 * gradients, all + " against " + gradients);
    }
}
