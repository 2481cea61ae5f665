package grapevine;

import static grapevine.fixtures.StandardError.warningsOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.fixtures.NotebookCells;
import grapevine.fixtures.StoredFiles;
import grapevine.lab.formats.Corrections;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Results with a user's code that release 0.6.0 stored: its sound entries are reused, and its ambiguous ones are not. */
@Tag("slow")
class StoredIdentityTest {
    private static final String PROPERTY = "grapevine.test.hidden";
    private static NotebookCells cells;

    @TempDir
    Path folder;

    @BeforeAll
    static void begin() throws IOException {
        cells = new NotebookCells();
        cells.run(Files.readString(StoredFiles.file("scripts", "0.6.0-identity-cell.jsh")));
    }

    @AfterAll
    static void end() {
        if (cells != null) cells.close();
    }

    @AfterEach
    void reset() {
        System.clearProperty(PROPERTY);
        cells.run("Options.ALL.factor = 1;");
    }

    /** What a store says while it gives the fresh result of an experiment, with the release's files of this name. */
    private String said(RunStores store, String name, String change) throws IOException {
        Path copy = folder.resolve(name);
        if (!Files.exists(copy)) PathUtils.copyDirectory(StoredFiles.file("0.6.0", "identity/" + name), copy);
        Experiment experiment = cells.value(Experiment.class, "experiments.get(\"" + name + "\")" + change);
        double fresh = RunStores.fresh(experiment);
        List<String> lines = warningsOf(() -> assertEquals(fresh, store.score(experiment, copy), 1e-4 * fresh));
        return String.join("\n", lines);
    }

    @ParameterizedTest
    @EnumSource(names = {"SWEEP", "PUBLISHED", "CLAIM"})
    void aRunOfAModelOfTheUserIsComputedAgain(RunStores store) throws IOException {
        said(store, "model", ".model(new Net(16))");
        assertTrue(wasComputed("model", store));
    }

    @ParameterizedTest
    @EnumSource(names = {"SWEEP", "PUBLISHED", "CLAIM"})
    void aRunThatReadsAnObjectBehindAConstantIsComputedAgain(RunStores store) throws IOException {
        cells.run("Options.ALL.factor = 0;");
        said(store, "constant", "");
        assertTrue(wasComputed("constant", store));
    }

    @ParameterizedTest
    @EnumSource(names = {"SWEEP", "PUBLISHED", "CLAIM"})
    void soundRunsAreReusedUntilTheirFirstRoundDiffers(RunStores store) throws IOException {
        for (String name : List.of("shipped", "sound")) {
            said(store, name, "");
            assertFalse(wasComputed(name, store), name);
        }
        System.setProperty(PROPERTY, "0.5");
        assertTrue(said(store, "sound", "").contains("whose code now gives other numbers"));
        assertTrue(wasComputed("sound", store));
    }

    @Test
    void aCheckpointOfShippedPartsGoesOn() throws IOException {
        assertTrue(said(RunStores.CHECKPOINT, "shipped", "").contains("goes on from round 40"));
    }

    /** Its hash of the code has covered less. */
    @ParameterizedTest
    @ValueSource(strings = {"sound", "constant"})
    void aCheckpointIsComputedAgainAndItsKeptCopyStillOpens(String name) throws IOException {
        cells.run("Options.ALL.factor = 0;");
        String said = said(RunStores.CHECKPOINT, name, "");
        assertTrue(said.contains("files that it reads. It is kept"), said);
        Path kept = folder.resolve(name).resolve("long.run.kept/1-round-40.run");
        assertEquals(-1, Files.mismatch(kept, StoredFiles.file("0.6.0", "identity/" + name + "/long.run")));
        cells.run("Options.ALL.factor = 1;");
        Experiment experiment = cells.value(Experiment.class, "experiments.get(\"" + name + "\")");
        double fresh = RunStores.fresh(experiment);
        try (Run resumed = experiment.resume(kept)) {
            assertEquals(fresh, resumed.value("rmse"), 1e-4 * fresh);
        }
    }

    /** Whether the store now has a run of today's revision. */
    private boolean wasComputed(String name, RunStores store) throws IOException {
        String file =
                switch (store) {
                    case SWEEP -> "sweep.json";
                    case PUBLISHED -> "published.csv";
                    default -> "claim.json";
                };
        String revision = "(\"revision\":|,[0-9a-f+]{8,},)" + Corrections.REVISION + ",";
        return Pattern.compile(revision)
                .matcher(Files.readString(folder.resolve(name).resolve(file)))
                .find();
    }
}
