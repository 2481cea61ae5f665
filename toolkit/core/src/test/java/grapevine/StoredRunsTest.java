package grapevine;

import static grapevine.fixtures.Refusals.refusal;
import static grapevine.fixtures.StoredFiles.FORMAT_3;
import static grapevine.fixtures.StoredFiles.FORMAT_4;
import static grapevine.fixtures.StoredFiles.FOURTH_RELEASE;
import static grapevine.fixtures.StoredFiles.SINCE_FIFTH;
import static grapevine.fixtures.StoredFiles.SIXTH_RELEASE;
import static grapevine.fixtures.StoredFiles.THIRD_RELEASE;
import static grapevine.fixtures.StoredFiles.assertNear;
import static grapevine.fixtures.StoredFiles.file;
import static grapevine.fixtures.StoredFiles.noted;
import static grapevine.fixtures.StoredFiles.notes;
import static grapevine.fixtures.StoredFiles.since;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.algorithms.AdomPlus;
import grapevine.algorithms.D2;
import grapevine.algorithms.Dadao;
import grapevine.algorithms.Extra;
import grapevine.algorithms.FedProx;
import grapevine.algorithms.QuasiGlobalMomentum;
import grapevine.algorithms.Scaffold;
import grapevine.attacks.ALittleIsEnough;
import grapevine.channel.Clocks;
import grapevine.data.Csv;
import grapevine.data.LibSvm;
import grapevine.data.Source;
import grapevine.fixtures.ForgedRuns;
import grapevine.fixtures.Refusals;
import grapevine.fixtures.SavedRunFile;
import grapevine.fixtures.StoredFiles;
import grapevine.graph.Topology;
import grapevine.metrics.ClientTraffic;
import grapevine.tasks.Quadratic;
import grapevine.training.GradientClipping;
import grapevine.training.Momentum;
import grapevine.training.WeightDecay;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Stored runs are resumed by the lines that made them, and refuse others. {@link StoredFilesTest} opens them all. */
class StoredRunsTest {
    static final Csv PLAIN = new Csv(file("data", "plain.csv"), "label");
    static final Experiment RING =
            Experiment.ring(4).data(PLAIN).model("softmax").batch(4).engine("PyTorch");

    static final Experiment WITH_OPTIONS =
            RING.trainWith(new Momentum(0.9).nesterov(true), new WeightDecay(0.01), new GradientClipping(1));

    @TempDir
    private Path folder;

    private Path save(Run run) {
        Path saved = folder.resolve("again.run");
        run.save(saved);
        return saved;
    }

    /** The lines that made some runs, by the runs' files. */
    static Stream<Arguments> typedLines() {
        Map<String, Experiment> lines = new TreeMap<>();
        for (String release : since(FORMAT_3))
            lines.put(release + "/kl-adam", RING.dirichlet(0.1).klAdam());
        for (String release : since(THIRD_RELEASE))
            lines.put(release + "/start-from", RING.model("mlp(3)").startFrom(file(release, "plain.safetensors")));
        for (String release : List.of(FORMAT_3, FORMAT_4)) {
            lines.put(release + "/csv-indexed", RING.data(new Csv(file("data", "indexed.csv"), "label", 3)));
            lines.put(release + "/libsvm", RING.data(new LibSvm(file("data", "copies.svm"))));
            lines.put(
                    release + "/sizes",
                    RING.dirichlet(0.5).imbalance(0.5).euclideanAdam().seed(1L << 60));
            lines.put(
                    release + "/default-model",
                    Experiment.complete(2).data(PLAIN).engine("PyTorch"));
        }
        for (String release : since(SIXTH_RELEASE)) lines.put(release + "/own-code/mix-stale", withNamedMessages());
        lines.putAll(onTablesThatAreReadDifferently());
        lines.putAll(underCorrectedRules());
        return lines.entrySet().stream().map(line -> Arguments.of(line.getKey(), line.getValue()));
    }

    private static Experiment withNamedMessages() {
        return Experiment.ring(4)
                .task(Quadratic.of(
                        new double[][] {{1, 1, 2}, {1, 2, 1}, {2, 1, 1}, {1, 3, 1}},
                        new double[][] {{1, 0.3, 2}, {3, 2.2, 1}, {-2, 1, 5}, {1, 7, 1.9}}))
                .metric(new ClientTraffic())
                .algorithm(StoredFiles.namedMix())
                .channel(c -> c.staleness(2).reorder(0.3));
    }

    private static Map<String, Experiment> onTablesThatAreReadDifferently() {
        Map<String, Source> tables = new TreeMap<>(Map.of(
                "0.5.0/tables/average",
                new Csv(file("0.5.0", "tables/average.csv"), "label"),
                "0.7.0/splits/table",
                new Csv(file("0.7.0", "splits/people.csv"), "label").clients("site")));
        for (String name : List.of("case.arff", "dur.xlsx", "folders", "reviews.jsonl", "shards")) {
            Csv table = new Csv(file(FOURTH_RELEASE, "tables/data/" + name), "label").fillMissing(true);
            tables.put(FOURTH_RELEASE + "/tables/" + name, name.startsWith("reviews") ? table.texts("text") : table);
        }
        Map<String, Experiment> lines = new TreeMap<>();
        tables.forEach((name, table) -> lines.put(
                name,
                Experiment.complete(name.endsWith("shards") ? 3 : 2).data(table).model("softmax")));
        return lines;
    }

    private static Map<String, Experiment> underCorrectedRules() {
        Experiment server = Experiment.federated(5, 5)
                .task(Quadratic.of(
                        new double[][] {{1}, {2}, {1}, {3}, {1}}, new double[][] {{10}, {11}, {2}, {13}, {5}}));
        Experiment ring = server.topology(Topology.ring(5)), local = ring.localSteps(3);
        return Map.of(
                "0.7.0/rules/bandwidth", server.channel(c -> c.bandwidth(8)),
                "0.7.0/rules/momentum", local.algorithm(new QuasiGlobalMomentum(0.1)),
                "0.7.0/rules/d2", local.algorithm(new D2(0.1)),
                "0.7.0/rules/extra", local.algorithm(new Extra(0.1)),
                "0.7.0/rules/adom", local.algorithm(new AdomPlus(3, 1, 0.4)),
                "0.7.0/rules/dadao",
                        ring.algorithm(new Dadao(3, 1, Topology.ring(5)))
                                .timing(t -> t.clocks(Clocks.edges(0.1).computing(9)))
                                .availability(a -> a.crash(1, 0, 1))
                                .seed(1),
                "0.7.0/rules/attack",
                        server.algorithm(new Scaffold(0.1))
                                .channel(c -> c.drop(0.3))
                                .attack(1, new ALittleIsEnough(1)),
                "0.5.0/fedprox/momentum",
                        Experiment.federated(2, 2)
                                .task(Quadratic.of(new double[][] {{1}, {2}}, new double[][] {{1}, {3}}))
                                .algorithm(new FedProx(0.01, 1))
                                .localSteps(10)
                                .trainWith(new Momentum(0.9)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("typedLines")
    void theLineThatMadeARunResumesItWithItsDataAlsoAfterItIsSavedAgain(String name, Experiment typed)
            throws IOException {
        Path saved = StoredFiles.FOLDER.resolve(name + ".run");
        Experiment ownCode = name.contains("own-code") ? typed : null;
        try (Run read = ownCode == null ? Run.resume(saved) : ownCode.resume(saved);
                Run resumed = typed.resume(saved);
                Run again = typed.resume(save(resumed.run(1)))) {
            assertArrayEquals(read.run(3).models(), again.run(2).models());
            assertNear(read.history().last(), again.history().last());
            assertEquals(
                    SavedRunFile.read(save(read)).checksum(),
                    SavedRunFile.read(save(again)).checksum());
        }
    }

    @Test
    void aNewRunOnSuchATableGetsTheCorrectedData() throws IOException {
        for (String name : List.of("0.5.0/tables/average", "0.7.0/splits/table", "7711a0ec/tables/case.arff"))
            try (Run run = onTablesThatAreReadDifferently().get(name).run(0)) {
                SavedRunFile stored = SavedRunFile.read(StoredFiles.FOLDER.resolve(name + ".run"));
                assertNotEquals(stored.checksum(), SavedRunFile.read(save(run)).checksum(), name);
            }
    }

    @Test
    void aRunOfAReleaseRefusesAnotherLine() {
        for (String release : since(FORMAT_3))
            assertTrue(refusal(() -> RING.dirichlet(0.2).klAdam().resume(file(release, "kl-adam.run")))
                    .startsWith("resume(path) needs the experiment that was saved"));
    }

    @Test
    void aRunOfFormat3RefusesOtherPartsOfTheUser() {
        Path saved = file(FORMAT_3, "own-schedule.run");
        Refusals.assertOnlyOpens("got Halved as its schedule", saved);
        for (Experiment other : List.of(RING, RING.schedule(StoredFiles.halvedAfter(9))))
            assertTrue(
                    refusal(() -> other.resume(saved)).startsWith("resume(path) needs the experiment that was saved"));
    }

    @Test
    void aRunOfFormat3ThatLacksASettingIsRefused() throws IOException {
        Path saved = Files.copy(file(FORMAT_3, "faults.run"), folder.resolve("faults.run"));
        for (String setting : List.of("choices", "call", "loss", "delay", "engine", "lazy", "saving")) {
            Path damaged = ForgedRuns.replaced(saved, '"' + setting + "\":", "\"other\":");
            assertTrue(refusal(() -> Run.resume(damaged)).endsWith("damaged or something else"), setting);
        }
    }

    @Test
    void aSnapshotOfFormat3IsNeverOverwritten() throws IOException {
        Path snapshot = Files.copy(file(FORMAT_3, "checkpoint.run"), folder.resolve("round-6.run"));
        Run.resume(snapshot).run(4).close();
        assertEquals(-1, Files.mismatch(snapshot, file(FORMAT_3, "checkpoint.run")));
    }

    @Test
    void changedOrMissingDataAreReported() throws IOException {
        Path table = Files.copy(PLAIN.file(), folder.resolve("table.csv"));
        try (Run run = RING.data(new Csv(table, "label")).run(1)) {
            Path saved = save(run);
            assertEquals("", notes(() -> Run.resume(saved).close()));
            Files.writeString(table, Files.readString(table) + "1,2,3,a\n");
            assertTrue(assertThrows(
                            IllegalStateException.class, () -> Run.resume(saved).run(1))
                    .getMessage()
                    .contains("needs the data with which " + saved));
            Files.delete(table);
            Refusals.assertOnlyOpens("table.csv", saved);
        }
    }

    @Test
    void aCheckpointOfAReleaseGoesOnSavingItselfWhereItIsNow() throws IOException {
        for (String release : since(FORMAT_3)) {
            Path moved = Files.createDirectory(folder.resolve(release)).resolve("checkpoint.run");
            Run.resume(Files.copy(file(release, "checkpoint.run"), moved))
                    .run(4)
                    .close();
            try (Run run = Run.resume(moved)) {
                assertEquals(9, run.rounds());
            }
        }
    }

    @ParameterizedTest
    @MethodSource(SINCE_FIFTH)
    void aStoredHistoryLeavesCrashedClientsOutOfItsMeans(String release) throws IOException {
        try (Run run = Run.resume(file(release, "crash-sgd.run"))) {
            assertEquals(List.of(1), run.history().last().crashed().clients());
            assertArrayEquals(
                    noted(release, "crash-sgd.losses", double[].class),
                    run.history().rows().stream()
                            .mapToDouble(row -> row.mean("loss"))
                            .toArray());
        }
    }
}
