package grapevine;

import static grapevine.fixtures.StoredFiles.NINTH_RELEASE;
import static grapevine.fixtures.StoredFiles.file;
import static grapevine.fixtures.StoredFiles.notes;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.channel.Quantized;
import grapevine.core.Subject;
import grapevine.fixtures.ForgedRuns;
import grapevine.fixtures.Phased;
import grapevine.fixtures.StoredCells;
import grapevine.fixtures.StoredFiles;
import grapevine.lab.migration.Migrations;
import grapevine.tasks.Architectures;
import grapevine.training.Muon;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A run that was saved under a rule that has since been corrected goes on under today's, and says so once. */
class CorrectedRulesTest {
    @TempDir
    private Path folder;

    private static List<String> told(Path file, Path again) {
        return notes(() -> {
                    try (Run run = Run.resume(file)) {
                        run.run(1).save(again);
                    }
                })
                .lines()
                .filter(line -> line.contains("today's rules"))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "0.5.0/fedprox, momentum.run, bypassed the momentum",
        "0.6.0/clients, draw.run, drew offline clients",
        "0.8.0, legacy.run, half the time of their bytes",
        "0.8.0, upgraded-d2.run, repeated the whole correction",
        "0217b933/corrected, fed-amd.run, of an anchor and of a miner",
        "0217b933/corrected, sybil-wall.run, could change the histories",
        "0217b933/corrected, monna.run, waited for all messages",
        "0217b933/corrected, ocfl.run, without the clients whose messages were dropped",
        "0217b933/corrected, spes.run, looked for experts only at a model's end"
    })
    void theNoteNamesTheRuleAndIsNotRepeatedByTheNextFile(String release, String name, String rule) {
        Path again = folder.resolve("again.run");
        List<String> first = told(file(release, name), again);
        assertEquals(1, first.size(), first.toString());
        assertTrue(first.get(0).contains(rule), first.get(0));
        assertEquals(List.of(), told(again, again));
        try (Run run = Run.resume(again)) {
            assertEquals(
                    new Subject.Change(run.rounds() - 2, "corrected rules"),
                    run.history().subject().changes().getLast());
        }
    }

    @Test
    void theNoteOnAnOwnOperatorIsNotRepeatedByTheNextFile() throws IOException {
        Path stored = file("0217b933/corrected", "own-operator.run"), again = folder.resolve("again.run");
        try (StoredCells cells = new StoredCells("0217b933-rules-cell")) {
            List<String> first = cells.call(() -> told(stored, again));
            assertTrue(first.toString().contains("another client's row first"), first.toString());
            assertEquals(List.of(), cells.call(() -> told(again, again)));
        }
    }

    @Test
    void aRunThatWasSavedAfterACorrectionKeepsItsMarkAndGetsNoNote() {
        Path stored = file(NINTH_RELEASE, "upgraded-fed-amd.run");
        assertFalse(told(stored, folder.resolve("again.run")).toString().contains("of an anchor and of a miner"));
        try (Run run = Run.resume(stored)) {
            assertEquals(
                    new Subject.Change(3, "corrected rules"),
                    run.history().subject().changes().getFirst());
        }
    }

    @ParameterizedTest
    @CsvSource({"0.8.0, corrected-d2.run", "0.8.0, corrected-bandwidth.run", "0c45b72, digits.run"})
    void aRunThatNoCorrectionConcernsGetsNoSuchNote(String release, String name) {
        assertEquals(List.of(), told(file(release, name), folder.resolve("again.run")));
    }

    @Test
    void aRunWhoseMessagesHadNoKindsIsNotToldToNameThem() {
        String told =
                notes(() -> Run.resume(file("0.7.0", "legacy-choco.run")).run(2).close());
        assertTrue(told.contains("as if it were a model"), told);
        assertFalse(told.contains("sends other messages"), told);
    }

    @Test
    void aFurtherRoundTakesAsLongAsOneOfANewRun() {
        try (Run old = Run.resume(file("0.8.0", "legacy.run"));
                Run fresh = old.experiment().run(1)) {
            double before = old.history().last().time(),
                    round = fresh.history().last().time();
            assertEquals(round / 2, before / old.rounds(), 1e-9);
            assertEquals(round, old.run(1).history().last().time() - before, 1e-9);
            assertFalse(old.experiment().toString().contains("legacy"));
        }
    }

    @Test
    void aCellDoesNotTakeTheCheckpointOfAnEarlierRuleForItsOwn() throws IOException {
        Path checkpoint = Files.copy(file("0.8.0", "upgraded-d2.run"), folder.resolve("d2.run"));
        Experiment same;
        try (Run old = Run.resume(checkpoint)) {
            same = old.experiment();
            old.run(1).save(checkpoint);
        }
        try (Run fresh = same.run(12);
                Run cell = same.checkpointEvery(3, checkpoint).run(12)) {
            assertArrayEquals(fresh.models(), cell.models());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"trace", "graph"})
    void aRunWhoseNamesContradictEachOtherKeepsItsJoinByPosition(String name) {
        Path again = folder.resolve("again.run");
        assertEquals(List.of(), told(file("0.6.0/clients", name + ".run"), again));
        try (Run run = Run.resume(again);
                Run later = Run.resume(file("0.6.0/clients", name + "-later.run"))) {
            StoredFiles.assertNear(
                    later.models(), run.run(later.rounds() - run.rounds()).models(), name);
        }
    }

    @Test
    void aRunWhoseNamesAgreeIsNowJoinedByThem() throws IOException {
        Path copy = Files.copy(file("0.6.0/clients", "trace.run"), folder.resolve("trace.run"));
        List<String> notes = told(ForgedRuns.replaced(copy, "west", "east"), folder.resolve("again.run"));
        assertTrue(notes.toString().contains("joined by position"), notes.toString());
    }

    @Test
    void aRunWithMuonOnFiltersGoesOnWithBuffersOfZero() {
        String notes = notes(() -> {
            try (Run run = Run.resume(file("0217b933", "muon-filters.run"));
                    Run fresh = run.experiment().run(0)) {
                assertArrayEquals(fresh.state("optimizerBuffers"), run.state("optimizerBuffers"));
                assertEquals(3, run.run(1).rounds());
            }
        });
        assertTrue(notes.contains("Muon trained the first convolution"), notes);
    }

    @Test
    void aRunOfSpesWithAnotherCutGoesOnWithMomentsOfZeroAlsoIfItIsSavedAtOnce() {
        Path again = folder.resolve("again.run");
        try (Run run = Run.resume(file("0217b933/corrected", "spes.run")).save(again);
                Run reopened = Run.resume(again);
                Run fresh = run.experiment().run(0)) {
            for (String name : List.of("moments", "steps")) assertArrayEquals(fresh.state(name), run.state(name), name);
            assertArrayEquals(run.run(1).models(), reopened.run(1).models());
        }
    }

    @Test
    void onlyTheResultsOfMuonOnFiltersAreComputedAgain() {
        Experiment digits = Experiment.ring(3).gossipSgd(0.01), muon = digits.trainWith(new Muon());
        for (String model : List.of("leNet", "resNet8", "convVae")) assertTrue(hadOtherMuon(muon.model(model)), model);
        for (String model : List.of("mlp(8, 8)", "vae")) assertFalse(hadOtherMuon(muon.model(model)), model);
        assertTrue(hadOtherMuon(muon.model(new Architectures("mlp(4)", "leNet"))));
        assertFalse(hadOtherMuon(muon));
        assertFalse(hadOtherMuon(digits.model("leNet")));
    }

    @Test
    void onMxnetTheResultsOfRoundingAndOfOwnCodeAreComputedAgain() {
        Experiment plain = Experiment.ring(3).gossipSgd(0.01).engine("MXNet");
        Experiment own = plain.algorithm(Phased.each(me -> me.model().weights()));
        Predicate<Experiment> again = experiment -> Migrations.correctedSince(
                        6, Insides.of(experiment).setup())
                .filter(rules -> rules.contains("MXNet"))
                .isPresent();
        assertTrue(again.test(plain.channel(c -> c.compress(new Quantized(4)))));
        assertTrue(again.test(own));
        assertFalse(again.test(plain));
        assertFalse(again.test(own.engine("PyTorch")));
    }

    private static boolean hadOtherMuon(Experiment experiment) {
        return Migrations.correctedSince(6, Insides.of(experiment).setup())
                .filter(rules -> rules.contains("Muon"))
                .isPresent();
    }
}
