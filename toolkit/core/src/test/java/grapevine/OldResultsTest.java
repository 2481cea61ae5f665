package grapevine;

import static grapevine.fixtures.StandardError.warningsOf;
import static grapevine.fixtures.StoredFiles.FOURTH_RELEASE;
import static grapevine.fixtures.StoredFiles.file;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import grapevine.algorithms.ParallelSgd;
import grapevine.algorithms.Scaffold;
import grapevine.data.Digits;
import grapevine.graph.Topology;
import grapevine.lab.claims.Evidence;
import grapevine.lab.formats.Corrections;
import grapevine.lab.formats.VerifiedResults;
import grapevine.lab.store.PublishedRuns;
import grapevine.lab.store.RunIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** Results of an earlier revision say so once, unless a list beside them says that they were verified. */
class OldResultsTest {
    private static final Path NOTEBOOKS = Path.of("../../notebooks");

    @TempDir
    Path folder;

    private static void assertNoted(Path place, String remedy, Runnable action) {
        assertEquals(
                List.of(place
                        + " holds results of an earlier Grapevine, which may have been corrected since. To compute them again, "
                        + remedy + "."),
                notes(action));
    }

    private static List<String> notes(Runnable action) {
        return warningsOf(action).stream()
                .filter(line -> line.contains("earlier"))
                .toList();
    }

    @Test
    @Tag("slow")
    void correctedRunsOfASavedSweepGetANoteWhoseRemedyWorks() throws IOException {
        assertCorrected(
                "scaffold-0.4.0.json",
                Experiment.federated(5, 2).availability(a -> a.churn(0.6)).algorithm(new Scaffold()));
        assertCorrected(
                "parallel-0.4.0.json",
                Experiment.on(Topology.directedExponential(5))
                        .availability(a -> a.churn(0.3))
                        .algorithm(new ParallelSgd()));
    }

    private void assertCorrected(String name, Experiment graph) throws IOException {
        Path saved = Files.copy(Path.of("src/test/resources/grapevine/stale", name), folder.resolve(name));
        Sweep sweep = Sweep.of(graph.data(new Digits(100, 20, 0))
                        .model("softmax")
                        .batch(4)
                        .evaluateEvery(8))
                .algorithm("a", e -> e)
                .seeds(0)
                .saveTo(saved);
        assertNoted(saved, "delete that file", () -> sweep.run(8));
        double old = sweep.run(8).mean("a", "loss");
        Files.delete(saved);
        assertNotEquals(old, sweep.run(8).mean("a", "loss"));
        assertEquals(List.of(), notes(() -> sweep.run(8)));
    }

    @Test
    void publishedRunsAreQuietOnlyWhileTheListHasTheirOldRunsAndThisRevision() throws IOException {
        Path file = folder.resolve("a.runs.csv"), list = folder.resolve(VerifiedResults.LIST);
        Sweep sweep = Sweep.of(Experiment.ring(3).consensusOnly())
                .algorithm("a", e -> e)
                .seeds(0, 1);
        sweep.run(2).publish(file);
        age(file);
        Runnable reuse = () -> sweep.reuse(file).run(2);
        assertNoted(file, "leave out reuse(path)", reuse);
        assertNoted(file, "delete that file", () -> new Reproduction(folder, Scale.NOTEBOOK).run("a", sweep, 2));
        String line = lines(folder).get(0);
        Files.writeString(list, line.replaceFirst("\\d+", "2"));
        assertNoted(file, "leave out reuse(path)", reuse);
        Files.writeString(list, line + "\r\n");
        sweep.seeds(2, 1, 0).reuse(file).run(2).publish(file);
        assertEquals(List.of(), notes(reuse));
        age(file);
        assertNoted(file, "leave out reuse(path)", reuse);
    }

    private static void age(Path published) throws IOException {
        Files.writeString(published, Files.readString(published).replace(",," + Corrections.REVISION + ",,", ",,2,,"));
    }

    @Test
    void aPapersNumbersKnowTheirRevision() throws IOException {
        Reproduction paper = new Reproduction(folder, Scale.NOTEBOOK);
        Path old = Files.writeString(folder.resolve("old.json"), "[\n[1.0,NaN]\n]\n");
        assertNoted(old, "delete that file", () -> assertEquals(1, paper.numbers("old", () -> null)[0][0]));
        paper.numbers("new", () -> new double[][] {{2, Double.NaN}});
        assertEquals(List.of(), notes(() -> assertEquals(2, paper.numbers("new", () -> null)[0][0])));
    }

    @Test
    void aJudgementStaysOldWhenItIsSavedAgain() {
        Path copy = folder.resolve("copy.json");
        Judgement old = Judgement.from(file(FOURTH_RELEASE, "judgement.json")).save(copy);
        assertNoted(copy, "run the claim", () -> Judgement.from(copy));
        var run = new PublishedRuns.Entry("", "", "", Corrections.REVISION, 0, List.of(), null, null, "");
        new Judgement(new Evidence(Insides.of(old).data, List.of(run))).save(copy);
        assertEquals(List.of(), notes(() -> Judgement.from(copy)));
    }

    @Test
    @Tag("slow")
    @DisabledIfEnvironmentVariable(
            named = "GRAPEVINE_BEFORE_VERIFY",
            matches = "yes",
            disabledReason = "a release runs it after its step verify")
    void shippedResultsAreVerifiedForThisRevision() throws IOException {
        try (Stream<Path> all = Files.walk(NOTEBOOKS)) {
            for (Path place : all.filter(Files::isDirectory)
                    .filter(it -> it.toString().contains("results"))
                    .toList()) {
                Path list = place.resolve(VerifiedResults.LIST);
                List<String> needed = lines(place);
                if (Boolean.getBoolean("grapevine.verified") && (!needed.isEmpty() || Files.exists(list)))
                    Files.write(list, needed);
                if (Files.exists(list)) needed.removeAll(Files.readAllLines(list));
                assertEquals(List.of(), needed, list + " lacks these; see \"Correcting results\" in RELEASING.md");
            }
        }
        assertEquals(List.of(), notes(() -> Judgement.from(NOTEBOOKS.resolve("systems/results/claims/cbo.json"))));
    }

    /** A line for each file that has results of an earlier revision. */
    private static List<String> lines(Path place) throws IOException {
        List<String> lines = new ArrayList<>();
        try (Stream<Path> files = Files.list(place)) {
            for (Path file : files.filter(it -> it.toString().matches(".*\\.(csv|json)"))
                    .sorted()
                    .toList()) {
                String results = earlierResults(file);
                if (!results.isEmpty()) lines.add(VerifiedResults.line(file, results));
            }
        }
        return lines;
    }

    private static String earlierResults(Path file) throws IOException {
        String text = Files.readString(file);
        if (file.toString().endsWith(".csv"))
            return text.startsWith("run,key,") ? new PublishedRuns(List.of(file)).earlierRuns(file) : "";
        return JsonParser.parseString(text) instanceof JsonObject json
                        && RunIdentity.revision(json) >= Corrections.REVISION
                ? ""
                : text;
    }
}
