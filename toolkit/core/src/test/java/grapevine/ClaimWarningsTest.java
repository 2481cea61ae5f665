package grapevine;

import static grapevine.fixtures.StandardError.warningsOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.algorithms.LocalOnly;
import grapevine.data.Digits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A claim names a contender whose training has failed. */
class ClaimWarningsTest {
    private static final Experiment RING =
            Experiment.ring(3).data(new Digits(150, 200, 0)).model("mlp(8)");

    @TempDir
    Path folder;

    private static Claim against(double rate) {
        Contender rival = Contender.of("rival", RING.gossipSgd(rate), 20);
        return Claim.that("mine is better")
                .system(Contender.of("mine", RING.gossipSgd(0.3), 20))
                .rival(rival)
                .control(rival)
                .floor(Contender.of("alone", RING.algorithm(new LocalOnly(0.3)), 20))
                .untuned()
                .seeds(1, 2);
    }

    @Test
    @Tag("slow")
    void aCollapsedRivalGetsTheWarningOfASweepAlsoFromFiles() throws IOException {
        List<String> expected = warningsOf(() -> Sweep.of(RING)
                .algorithm("rival", e -> e.gossipSgd(20))
                .seeds(1, 2)
                .run(20));
        assertTrue(
                expected.get(0).startsWith("rival, seed 1 (and 1 more): The run is at chance level after 20"),
                expected::toString);
        Path json = folder.resolve("runs.json"), csv = folder.resolve("runs.csv");
        Claim saved = against(20).saveTo(json);
        assertEquals(expected, warningsOf(() -> saved.run().publish(csv)));
        assertEquals(expected, warningsOf(saved::run));
        assertEquals(expected, warningsOf(against(20).lowest("loss")::run));

        Files.writeString(json, Files.readString(json).replaceAll(",\"warning\":\"[^\"]*\"", "")); // as 0.4.0 wrote it
        for (Claim scoresAlone : List.of(saved, against(20).reuse(csv))) {
            List<String> warnings = warningsOf(scoresAlone::run);
            assertEquals(1, warnings.size());
            assertTrue(
                    warnings.get(0).startsWith("rival, seed 1 (and 1 more): The run is at chance level: its accuracy"));
        }
        assertEquals(List.of(), warningsOf(against(0.2)::run));
    }
}
