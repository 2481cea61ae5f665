package grapevine;

import static grapevine.fixtures.StoredFiles.FOURTH_RELEASE;
import static grapevine.fixtures.StoredFiles.file;
import static grapevine.fixtures.StoredFiles.notes;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import grapevine.base.files.StoredPaths;
import grapevine.charts.render.PictureText;
import grapevine.data.Csv;
import grapevine.data.tables.loading.ReaderRules;
import grapevine.data.tables.loading.SiteFiles;
import grapevine.fixtures.NotebookCells;
import grapevine.lab.code.CodeHash;
import grapevine.lab.migration.OldKeys;
import grapevine.lab.setup.DataFiles;
import grapevine.lab.store.Parcel;
import grapevine.lab.store.RunIdentity;
import grapevine.lab.store.SettingsJson;
import grapevine.lab.trials.Job;
import grapevine.lab.trials.SentJobs;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files go from Windows to other systems and back. Jimfs gives the paths of Windows. */
class StoredOnWindowsTest {
    private static final Path STORED = file(FOURTH_RELEASE, "windows");
    private static final Experiment TABLE = on(STORED.resolve("data/t.csv"));

    private final FileSystem windows = Jimfs.newFileSystem(Configuration.windows());

    @TempDir
    private Path folder;

    @AfterEach
    void close() throws IOException {
        windows.close();
    }

    private static Experiment on(Path table) {
        return Experiment.ring(3).data(new Csv(table, "label")).model("softmax");
    }

    private Experiment onWindows(String name) throws IOException {
        Path table = windows.getPath(name);
        Files.createDirectories(table.getParent());
        return on(Files.copy(STORED.resolve("data/t.csv"), table));
    }

    private static Sweep sweep() {
        return Sweep.of(TABLE).algorithm("sgd", e -> e.gossipSgd()).seeds(0);
    }

    @Test
    void settingsKeysAndCodeAreTheSameOnBothSystems() throws IOException {
        Experiment there = onWindows(STORED + "\\data\\t.csv"), here = TABLE;
        assertTrue(there.toString().contains("/windows/data/t.csv\")"), there.toString());
        assertEquals(SettingsJson.element(here.setup()), SettingsJson.element(there.setup()));
        assertEquals(
                RunIdentity.key(here.setup(), "", "").name(),
                RunIdentity.key(there.setup(), "", "").name());
    }

    @Test
    void aPictureFromWindowsAgreesUpToRounding() {
        String said = notes(() -> Run.from(STORED.resolve("subfolder.png")).close());
        assertTrue(said.matches("(?s).*All 7 final numbers (equal|agree with) the picture's.*"), said);
    }

    @Test
    void aRunWithBackslashesGoesOn() {
        String said = notes(() -> {
            try (Run read = Run.resume(STORED.resolve("table.run"));
                    Run typed = TABLE.resume(STORED.resolve("table.run"))) {
                assertEquals(TABLE, read.experiment());
                assertArrayEquals(read.run(1).models(), typed.run(1).models());
            }
        });
        assertTrue(said.lines().allMatch(line -> line.contains("results of an earlier Grapevine")), said);
    }

    @Test
    void aSavedSweepWithBackslashesIsReused() throws IOException {
        Path copy = Files.copy(STORED.resolve("sweep.json"), folder.resolve("sweep.json"));
        Results results = sweep().saveTo(copy).run(2);
        assertEquals(List.of(1, 0), List.of(results.done(), results.computed()));
    }

    @Test
    void aSweepWithTheDefaultModelIsAddedToSuchAFile() throws IOException {
        Path copy = Files.copy(STORED.resolve("sweep.json"), folder.resolve("sweep.json"));
        Experiment other = Experiment.ring(3).data(new Csv(STORED.resolve("data/t.csv"), "label"));
        assertTrue(Insides.of(Sweep.of(other)
                        .algorithm("sgd", e -> e)
                        .seeds(0)
                        .saveTo(copy)
                        .run(1))
                .trials
                .succeeded());
        assertTrue(Files.readString(copy).contains("/windows/data/t.csv"));
    }

    @Test
    void aPublishedSweepWithBackslashesAndCarriageReturnsIsReused() throws IOException {
        String text = Files.readString(STORED.resolve("sweep.csv")).replace("\n", "\r\n");
        Path published = Files.writeString(folder.resolve("sweep.csv"), text), computed = folder.resolve("new.json");
        assertTrue(Insides.of(sweep().reuse(published).saveTo(computed).run(2))
                .trials
                .succeeded());
        assertEquals(0, Files.size(computed));
    }

    @Test
    void answersToJobsWithBackslashesAreTaken() throws IOException {
        Job job = Insides.of(sweep().on((ready, answered) -> {}).run(2))
                .trials
                .waiting()
                .get(0);
        String path = StoredPaths.text(STORED.resolve("data/t.csv").toAbsolutePath());
        String parcel = new String(Parcel.pack(SentJobs.contents(job).values().toArray(Object[]::new)), ISO_8859_1);
        assertTrue(parcel.contains(path));
        UUID name = UUID.nameUUIDFromBytes(
                parcel.replace(path, path.replace('/', '\\')).getBytes(ISO_8859_1));
        Path answers = Files.createDirectory(folder.resolve("sweep.jobs.answers"));
        Files.writeString(answers.resolve(name + ".json"), Cluster.answer(Insides.bytes(job)));
        assertEquals(
                1, sweep().on(Cluster.file(folder.resolve("sweep.jobs"))).run(2).done());
    }

    @Test
    void aFileWhoseNameHasABackslashIsNotTakenForOneInAFolder() throws IOException {
        try (FileSystem linux = Jimfs.newFileSystem(Configuration.unix())) {
            Path odd = linux.getPath("data\\t.csv"), inFolder = linux.getPath("data/t.csv");
            Files.createDirectory(inFolder.getParent());
            Files.createFile(inFolder);
            assertEquals(inFolder, StoredPaths.onThisSystem(odd));
            Files.createFile(odd);
            assertEquals(odd, StoredPaths.onThisSystem(odd));
            assertEquals("data\\t.csv", StoredPaths.text(odd));
            Path missing = linux.getPath("/home/data\\t.csv");
            assertEquals(missing, StoredPaths.onThisSystem(missing));
        }
    }

    @Test
    void aPictureCannotLeaveItsFolderWithBackslashes() throws IOException {
        String text = PictureText.read(Files.readAllBytes(STORED.resolve("subfolder.png")));
        Path picture = TABLE.topologyChart()
                .from(() -> text.replace("data\\\\t.csv", "..\\\\t.csv"))
                .save(folder.resolve("up.svg"));
        assertEquals(
                "Run.from(path) needs data beside the picture, got " + Path.of("../t.csv"),
                assertThrows(IllegalArgumentException.class, () -> Run.from(picture))
                        .getMessage());
    }

    @Test
    void foldersThatNameTheUserAreLeftOutInBothSpellings() throws IOException {
        Experiment own = onWindows("C:\\Users\\zoe\\t.csv");
        String text = own + " " + SettingsJson.element(own.setup()) + " no file C:\\Users\\zoe\\t.csv";
        assertFalse(DataFiles.withoutFolders(text, own.setup()).contains("zoe"));
    }

    @Test
    void theHashOfOwnCodeIsTheSameWithWindowsPathsAndLineEnds() throws IOException {
        String code =
                "record Reader() {\n  String text() {\n    return file + \"\"\"\n      a\n      b\"\"\";\n  }\n}\n";
        String here = hash("Path.of(\"data/t.csv\")", code);
        String path =
                "com.google.common.jimfs.Jimfs.newFileSystem(com.google.common.jimfs.Configuration.windows()).getPath(\"data\", \"t.csv\")";
        assertEquals(here, hash(path, code.replace("\n", "\r\n")));
    }

    /** Today's hash of a record that reads a path. That of release 0.4 on Windows is recognised too. */
    private static String hash(String path, String code) throws IOException {
        try (NotebookCells cells = new NotebookCells()) {
            cells.run("import java.nio.file.Path;\nPath file = " + path + ";\n" + code);
            cells.run("System.getProperties().put(\"reader\", Reader.class);");
            Class<?> type = (Class<?>) System.getProperties().remove("reader");
            if (!code.contains("\r")) assertTrue(OldKeys.isHashOf(type, "d33826ba56febc2652fe0539"));
            return CodeHash.of(type).orElseThrow();
        }
    }

    @Test
    void theFilesOfAFolderComeInOneOrder() throws IOException {
        for (Path sites : List.of(windows.getPath("sites"), folder.resolve("sites"))) {
            Files.createDirectory(sites);
            for (String name : List.of("east.csv", "North.csv", "West.csv"))
                Files.writeString(sites.resolve(name), "a,label\n");
            assertEquals(
                    List.of("North.csv", "West.csv", "east.csv"),
                    new SiteFiles(sites, null, List.of(), true, ReaderRules.USUAL)
                            .all().stream()
                                    .map(file -> file.getFileName().toString())
                                    .toList());
        }
    }
}
