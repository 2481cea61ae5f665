package grapevine;

import static grapevine.fixtures.Refusals.refusal;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.data.Digits;
import grapevine.data.ImageFolder;
import grapevine.data.IndexPartition;
import grapevine.data.Leaf;
import grapevine.data.LibSvm;
import grapevine.data.Npz;
import grapevine.data.Target;
import grapevine.graph.Topology;
import grapevine.lab.code.Text;
import grapevine.lab.store.Parcel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.apache.commons.io.function.IORunnable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Experiments on files print, save, resume and sweep, and notice when a file changes. */
class FileExperimentsTest {
    private static final Path FIXTURES = Path.of("src/test/resources/formats");
    private static final Experiment PAIR = Experiment.complete(2).model("mlp(4)");
    private static final Digits DIGITS = new Digits(40, 10, 0);

    @TempDir
    Path folder;

    private static String code(Path path) {
        return Text.of(path);
    }

    private Results sweep(Experiment experiment) {
        Results results = Sweep.of(experiment)
                .algorithm("sgd", e -> e)
                .rates(0.001, 0.01)
                .seeds(1)
                .saveTo(folder.resolve("sweep.json"))
                .run(2);
        assertEquals("", results.failures().getString(0, "sgd"));
        return results;
    }

    private void check(Supplier<Experiment> typed, String printed, IORunnable change) throws IOException {
        Experiment experiment = typed.get();
        assertTrue(experiment.toString().contains(printed), experiment.toString());
        assertEquals(experiment.setup(), Parcel.unpack(Parcel.pack(experiment.setup()))[0]);
        Path saved = folder.resolve("saved.run");
        try (Run run = experiment.run(1).save(saved);
                Run resumed = Run.resume(saved)) {
            assertFalse(run.history()
                    .subject()
                    .toString()
                    .contains(folder.getFileName().toString()));
            assertEquals(experiment, resumed.experiment());
            assertArrayEquals(run.run(1).models(), resumed.run(1).models());
        }
        double loss = sweep(experiment).mean("", "sgd", "loss");
        String stored = Files.readString(folder.resolve("sweep.json"));
        assertFalse(stored.isEmpty());
        sweep(typed.get());
        assertEquals(stored, Files.readString(folder.resolve("sweep.json")));
        Run.resume(saved).run(1).close();
        change.run();
        assertNotEquals(loss, sweep(typed.get()).mean("", "sgd", "loss"));
        String message = typed.get().equals(experiment)
                ? assertThrows(IllegalStateException.class, () -> Run.resume(saved)
                                .run(1))
                        .getMessage()
                : refusal(() -> typed.get().resume(saved));
        assertTrue(message.contains("got other data") || message.contains("has changed"), message);
    }

    @Test
    void anNpzFileWorksLikeOtherSources() throws IOException {
        Path file = Npz.write(DIGITS.load(), folder.resolve("d.npz"));
        check(
                () -> PAIR.data(new Npz(file).arrays("x_train", "y_train").seed(2)),
                "new Npz(" + code(file) + ").arrays(\"x_train\", \"y_train\").seed(2)",
                () -> Npz.write(new Digits(40, 10, 1).load(), file));
    }

    @Test
    void aLibSvmFileWithTargetsWorksLikeOtherSources() throws IOException {
        Path file = Files.copy(FIXTURES.resolve("arrays/prices.svm"), folder.resolve("p.svm"));
        check(
                () -> PAIR.data(new LibSvm(file, file).target(Target.NUMBER)),
                "Optional.of(" + code(file) + "), 0).target(Target.NUMBER)",
                () -> Files.writeString(file, Files.readString(file) + "7 0:1\n"));
    }

    @Test
    void anImageFolderWorksLikeOtherSources() throws IOException {
        Path pets = folder.resolve("pets");
        for (int k = 1; k <= 8; k++)
            Files.copy(
                    FIXTURES.resolve("images/turned-" + k + ".jpg"),
                    Files.createDirectories(pets.resolve("c" + k % 2)).resolve(k + ".jpg"));
        check(
                () -> PAIR.data(new ImageFolder(pets).size(4).gray(true)),
                "new ImageFolder(" + code(pets) + ").size(4).gray(true)",
                () -> Files.move(pets.resolve("c0/2.jpg"), pets.resolve("c1/2.jpg")));
    }

    @Test
    void aLeafFileWorksLikeOtherSources() throws IOException {
        String user = "{\"x\": [1, 2, 3, 4, 5], \"y\": [0, 0, 1, 1, 1]}",
                text = "{\"user_data\": {\"a\": " + user + ", \"b\": " + user + "}}";
        Path file = Files.writeString(folder.resolve("leaf.json"), text);
        check(
                () -> PAIR.data(new Leaf(file).users(2)),
                "new Leaf(" + code(file) + ").users(2)).model",
                () -> Files.writeString(file, text.replace("3, 4", "-3, -4")));
    }

    @Test
    void anIndexPartitionWorksLikeOthersAndGivesTheirModels() throws IOException {
        Path file = folder.resolve("split.json");
        Experiment drawn = PAIR.data(DIGITS).dirichlet(0.1),
                listed = drawn.partition(IndexPartition.write(drawn.partition(), file));
        try (Run first = drawn.run(2);
                Run second = listed.run(2)) {
            assertArrayEquals(first.models(), second.models());
        }
        check(
                () -> listed,
                ".partition(new IndexPartition(" + code(file) + "))",
                () -> IndexPartition.write(drawn.seed(5).partition(), file));
    }

    @Test
    void aGraphFileWorksLikeOtherGraphsAndIsSavedWithTheRun() throws IOException {
        Path file = Files.writeString(folder.resolve("g.edges"), "0 1\n1 2\n2 0");
        check(
                () -> Experiment.on(Topology.read(file)).data(DIGITS).model("softmax"),
                "Experiment.on(Topology.read(" + code(file) + "))",
                () -> Files.writeString(file, "0 1\n1 2"));
        try (Run resumed = Run.resume(folder.resolve("saved.run"))) {
            assertEquals(
                    Topology.ring(3).neighbors(),
                    resumed.experiment().topology().neighbors());
        }
    }
}
