package grapevine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.nn.Activation;
import ai.djl.nn.Block;
import ai.djl.nn.SequentialBlock;
import ai.djl.nn.core.Linear;
import grapevine.base.NoiseSecret;
import grapevine.core.Schedule;
import grapevine.data.Csv;
import grapevine.data.Dataset;
import grapevine.data.Digits;
import grapevine.data.Samples;
import grapevine.data.WrongLabels;
import grapevine.fixtures.NotebookCells;
import grapevine.privacy.DpFedAvg;
import grapevine.privacy.DpSgd;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.correlation.PearsonsCorrelation;
import org.apache.commons.math3.stat.descriptive.moment.StandardDeviation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The noise is so strong here that a round's change of a model is nothing else. */
class SecretNoiseTest {
    private static final int FEATURES = 1000, ROWS = 60, SITES = 6;

    /** The correlation of 2,000 independent pairs has the deviation 0.022, and that of shared noise is near 1. */
    private static final double INDEPENDENT = 0.15;

    @TempDir
    private Path folder;

    private static Dataset data(float firstFeature) {
        Random random = new Random(0);
        float[] features = new float[ROWS * FEATURES];
        for (int k = 0; k < features.length; k++) features[k] = random.nextFloat();
        int[] labels = IntStream.range(0, ROWS).map(k -> k / SITES % 2).toArray();
        Samples test = new Samples(features.clone(), labels);
        features[0] = firstFeature;
        Samples train = new Samples(features, labels)
                .of(IntStream.range(0, ROWS).map(k -> k % SITES).toArray());
        return new Dataset("patients", List.of(FEATURES), List.of("well", "ill"), train, test)
                .clients(List.of("a", "b", "c", "d", "e", "f"));
    }

    private static Experiment experiment(boolean server) {
        Experiment own = (server ? Experiment.federated(SITES, 3) : Experiment.complete(SITES))
                .data(data(0))
                .model("softmax")
                .batch(4);
        return server ? own.algorithm(new DpFedAvg(0.1, 0.01, 100)) : own.trainWith(new DpSgd(0.01, 100));
    }

    private static double[] noiseOfNextRound(Run run) {
        double[] before = run.models()[0], after = run.run(1).models()[0];
        return IntStream.range(0, before.length)
                .mapToDouble(k -> after[k] - before[k])
                .toArray();
    }

    private static void assertIndependent(Run one, Run other) {
        double correlation = new PearsonsCorrelation().correlation(noiseOfNextRound(one), noiseOfNextRound(other));
        assertEquals(0, correlation, INDEPENDENT);
    }

    private <T> T asAnotherUser(Supplier<T> work) {
        return OtherSecret.in(folder.resolve("secret"), work);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPrivateRunHasTheSameNumbersHoweverItIsRunOrMeasured(boolean server) {
        Experiment experiment = experiment(server);
        double[][] whole = experiment.run(6).models();
        Path file = folder.resolve("half.run");
        experiment.run(3).save(file);

        assertArrayEquals(whole, experiment(server).run(3).run(3).models());
        assertArrayEquals(whole, experiment.resume(file).run(3).models());
        assertArrayEquals(
                whole,
                experiment
                        .evaluateEvery(3)
                        .checkpointEvery(2, folder.resolve("c.run"))
                        .run(6)
                        .models());
        assertArrayEquals(
                whole, experiment.run(3).fork(e -> e.evaluateEvery(1)).run(3).models());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aForkGoesOnFromItsFileAndCanBeReplayed(boolean server) {
        Run fork = experiment(server).run(2).fork(e -> e.batch(5)).run(1);
        fork.save(folder.resolve("fork.run"));
        Run resumed = fork.experiment().resume(folder.resolve("fork.run"));
        assertEquals(fork.inspect(0).toString(), resumed.inspect(0).toString());
        assertArrayEquals(fork.run(2).models(), resumed.run(2).models());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anotherUserDrawsOtherNoise(boolean server) {
        assertIndependent(experiment(server).run(0), asAnotherUser(() -> experiment(server)
                .run(0)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void runsThatDifferInAnythingHaveIndependentNoise(boolean server) {
        Experiment experiment = experiment(server);
        List<UnaryOperator<Experiment>> changes =
                List.of(e -> e.data(data(0.001f)), e -> e.learningRate(0.11), e -> e.batch(5), e -> e.localSteps(2));
        for (UnaryOperator<Experiment> change : changes) {
            assertIndependent(experiment.run(0), change.apply(experiment).run(0));
        }
        Experiment faster = experiment.learningRate(0.2);
        assertIndependent(experiment.run(1), experiment.run(1).fork(e -> faster));
        assertIndependent(faster.run(1), experiment.run(1).fork(e -> faster));
        assertIndependent(
                experiment.run(2).fork(e -> faster),
                experiment.run(1).fork(e -> faster).run(1));
    }

    private static Block network(Block activation) {
        return new SequentialBlock()
                .add(activation)
                .add(Linear.builder().setUnits(2).build());
    }

    @Test
    void twoLambdasOfAProgramHaveIndependentNoiseAndEachKeepsItsOwn() {
        Experiment relu = experiment(false).model(() -> network(Activation.reluBlock()));
        Experiment tanh = experiment(false).model(() -> network(Activation.tanhBlock()));
        assertIndependent(relu.run(0), tanh.run(0));
        assertArrayEquals(relu.run(1).models(), relu.run(1).models());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRunThatAnotherUserResumesSharesNoNoiseWithTheirOwn(boolean server) {
        Experiment experiment = experiment(server);
        Path file = folder.resolve("half.run"), later = folder.resolve("later.run");
        experiment.run(2).save(file);
        assertIndependent(experiment.resume(file), asAnotherUser(() -> experiment.resume(file)));
        asAnotherUser(() -> {
            assertIndependent(experiment.run(2), experiment.resume(file));
            experiment.resume(file).run(1).save(later);
            assertArrayEquals(
                    experiment.resume(file).run(2).models(),
                    experiment.resume(later).run(1).models());
            return null;
        });
    }

    @Test
    void theServersSecretNoiseHasThePromisedSize() { // sigma C / m = 100 * 0.01 / 3
        assertEquals(
                1.0 / 3,
                new StandardDeviation()
                        .evaluate(noiseOfNextRound(experiment(true).run(0))),
                0.035);
    }

    @Test
    void theServerDrawsItsParticipantsInSecret() {
        Supplier<String> drawn = () -> {
            Run run = experiment(true).run(0);
            return IntStream.range(0, 8)
                    .mapToObj(t ->
                            Arrays.toString(Insides.of(run.run(1)).simulation().participated()))
                    .toList()
                    .toString();
        };
        assertNotEquals(drawn.get(), asAnotherUser(drawn));
    }

    @Test
    void theFolderOfAFileDoesNotChangeTheNoise() throws IOException {
        StringBuilder rows = new StringBuilder("x,y\n");
        new Random(0).doubles(100).forEach(x -> rows.append(x + (x > 0.5 ? ",yes\n" : ",no\n")));
        List<double[][]> models = new ArrayList<>();
        for (String place : List.of("here", "there")) {
            Path file = Files.writeString(
                    Files.createDirectory(folder.resolve(place)).resolve("rows.csv"), rows);
            models.add(Experiment.complete(2)
                    .data(new Csv(file, "y"))
                    .trainWith(new DpSgd(1, 1))
                    .run(2)
                    .models());
        }
        assertArrayEquals(models.get(0), models.get(1));
    }

    @Test
    void publicDataKeepTheirSeededNoiseAndNeedNoSecret() {
        Experiment digits = Experiment.complete(2)
                .data(new WrongLabels(new Digits(100, 20, 0), 0.1, 0))
                .model("softmax")
                .trainWith(new DpSgd(1, 1));
        assertArrayEquals(
                digits.run(2).models(), asAnotherUser(() -> digits.run(2).models()));
        assertFalse(Files.exists(folder.resolve("secret")));
    }

    @Test
    void checkpointsAndSavedSweepsOfAnotherSecretAreNotReused() {
        Experiment saving = experiment(false).checkpointEvery(1, folder.resolve("c.run"));
        saving.run(2);
        assertArrayEquals(asAnotherUser(() -> experiment(false).run(2).models()), asAnotherUser(() -> saving.run(2)
                .models()));

        Supplier<String> saved = () -> losses(sweep().saveTo(folder.resolve("sweep.json")));
        assertEquals(losses(sweep()), saved.get());
        assertEquals(asAnotherUser(() -> losses(sweep())), asAnotherUser(saved));
        assertNotEquals(saved.get(), asAnotherUser(saved));
    }

    private static Sweep sweep() {
        return Sweep.of(experiment(false)).seeds(1, 2);
    }

    private static String losses(Sweep sweep) {
        return sweep.run(2).table("loss").printAll();
    }

    /** Does each job in this process, as the user that it is told. */
    private record Workers(UnaryOperator<Supplier<String>> as) implements Cluster {
        @Override
        public void run(Supplier<List<byte[]>> ready, BiConsumer<Integer, String> answered) {
            for (List<byte[]> jobs = ready.get(); !jobs.isEmpty(); jobs = ready.get())
                for (int k = 0; k < jobs.size(); k++) {
                    byte[] job = jobs.get(k);
                    answered.accept(k, as.apply(() -> Cluster.answer(job)).get());
                }
        }
    }

    @Test
    void aClusterGivesTheLocalNumbersOrAsksForTheSecret() {
        assertEquals(losses(sweep()), losses(sweep().on(new Workers(work -> work))));

        List<String> answers = new ArrayList<>();
        Cluster strangers = new Workers(work -> {
            answers.add(asAnotherUser(work));
            return work;
        });
        losses(sweep().on(strangers));
        assertTrue(
                answers.get(0).contains("on(cluster) needs the secret of your noise on all machines"), answers.get(0));
    }

    @Test
    @Tag("slow")
    void theCodeOfACellKeepsItsNoiseUntilItIsEditedAlsoOnACluster() throws IOException {
        List<Experiment> typed = new ArrayList<>();
        try (NotebookCells cells = new NotebookCells()) {
            for (String factor : List.of("0.5", "0.5", "0.6")) {
                cells.run(
                        "record Slow() implements Schedule { public double factor(int t) { return " + factor + "; } }");
                Experiment own = experiment(false).schedule(cells.value(Schedule.class, "new Slow()"));
                Sweep sweep = Sweep.of(own).seeds(1, 2);
                assertEquals(losses(sweep), losses(sweep.on(new Workers(work -> work))));
                typed.add(own);
            }
            assertArrayEquals(typed.get(0).run(2).models(), typed.get(1).run(2).models());
            assertIndependent(typed.get(1).run(0), typed.get(2).run(0));
        }
    }

    @Test
    void aClaimOnAClusterHasTheLocalNumbers() {
        Contender[] sides = IntStream.rangeClosed(1, 4)
                .mapToObj(t -> Contender.of(t + " rounds", experiment(false), t))
                .toArray(Contender[]::new);
        Claim claim = Claim.that("it learns")
                .lowest("loss")
                .system(sides[0])
                .rival(sides[1])
                .control(sides[2])
                .floor(sides[3])
                .seeds(1, 2)
                .untuned();
        assertArrayEquals(
                claim.run().values(Judgement.Role.RIVAL),
                claim.on(new Workers(work -> work)).run().values(Judgement.Role.RIVAL));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void theSecretIsCreatedOnceAndOnlyItsOwnerCanReadIt() throws IOException {
        Path file = folder.resolve("new").resolve("secret");
        long different = OtherSecret.in(file, () -> IntStream.range(0, 64)
                .parallel()
                .mapToLong(k -> NoiseSecret.generator("a").nextLong())
                .distinct()
                .count());
        assertEquals(1, different);
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    }

    @Test
    void aSecretThatIsTooShortIsRefused() throws IOException {
        Files.writeString(folder.resolve("secret"), "1234");
        String message = assertThrows(
                        UncheckedIOException.class,
                        () -> asAnotherUser(() -> experiment(false).run(1)))
                .getMessage();
        assertTrue(message.startsWith("a private run needs a file of 32 secret bytes for its noise"), message);
    }
}
