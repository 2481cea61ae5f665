package grapevine;

import static grapevine.RecordedSite.SIZES;
import static grapevine.RecordedSite.earlierPlanOf;
import static grapevine.RecordedSite.patients;
import static grapevine.RecordedSite.planOf;
import static grapevine.RecordedSite.study;
import static grapevine.RecordedSite.table;
import static grapevine.RecordedSite.with;
import static grapevine.RecordedSite.write;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.data.Csv;
import grapevine.data.Source;
import grapevine.data.Standardised;
import grapevine.data.Window;
import grapevine.data.tables.loading.ReaderRules;
import grapevine.inference.TrainedModel;
import grapevine.lab.peers.PeerSetup;
import grapevine.lab.peers.PeerSetups;
import grapevine.simulation.PeerSimulation;
import grapevine.tasks.Experts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a plan tells about its sample, and a site's model about its privacy. */
class PlanContentsTest {
    @TempDir
    Path folder;

    private Csv sample(int rows, IntFunction<String> word) {
        return new Csv(
                write(
                        folder,
                        table(
                                "word,dose,outcome",
                                rows,
                                k -> word.apply(k) + "," + k * 7 % 97 + "," + (k % 7 < 3 ? "ill" : "well"))),
                "outcome");
    }

    private static List<String> rareWords(Source sample) {
        return PeerSetups.ofSample(study(sample), 1).rareWords();
    }

    @Test
    void authorAndSiteSeeTheSameWordsExtremesAndStatistics() {
        Path file = write(
                folder,
                List.of(
                        "dose,seen,ward,outcome",
                        "1 mg,2024-01-01,east,ill",
                        "5 mg,2024-01-05,east,ill",
                        "1 mg,2024-01-05,Ost,well",
                        "5 mg,2024-01-01,we\033st,well"));
        Experiment study = study(new Csv(file, "outcome")
                .test(file)
                .keep("seen")
                .replace("ward", "Ost", "east")
                .missing("-9"));
        List<String> expected = List.of(
                "dose: smallest 1, largest 5, mean 3, standard deviation 2, in mg",
                "seen: smallest 2024-01-01, largest 2024-01-05, mean 2024-01-03, standard deviation 2 days",
                "ward: 2 words, \"east\", \"we st\"; the most frequent is \"east\"",
                "outcome: 2 classes, \"ill\", \"well\"",
                "marks for a missing value: \"-9\"",
                "corrections in ward: \"Ost\", \"east\"");
        assertEquals(expected, PeerSetups.ofSample(study, 1).carried());
        assertEquals(expected, planOf(study, folder).carried());
    }

    private Csv wards() {
        return sample(60, k -> List.of("west", "east", "west", "north").get(k % 4));
    }

    @Test
    void aPlanListsItsWordsSorted() {
        for (PeerSetup setup : List.of(planOf(study(wards()), folder), PeerSetups.ofSample(study(wards()), 1)))
            assertEquals(
                    "word: 3 words, \"east\", \"north\", \"west\"; the most frequent is \"west\"",
                    setup.carried().get(0));
    }

    @Test
    void aPlanOfAnOwnBlockOrOfRelease040KeepsTheOrderOfTheWordsAndSaysSo() {
        Experiment own = study(wards()).model(new Experts(2, 4, 2));
        for (PeerSetup setup :
                List.of(planOf(own, folder), PeerSetups.ofSample(own, 1), earlierPlanOf(study(wards()), folder)))
            assertEquals(
                    "word: 3 words, \"west\", \"east\", \"north\"; the most frequent is \"west\"; their order can give"
                            + " away the sample's first rows",
                    setup.carried().get(0));
    }

    @Test
    void trainedWeightsFollowTheirWordsIntoAPlanAndBack() {
        Csv wards = wards();
        for (Source sample : List.of(wards, new Standardised(wards), wards.window(new Window(2)))) {
            Experiment study = Experiment.complete(2).data(sample).model("mlp(4)");
            try (Run earlier = study.run(2)) {
                Experiment warm = study.startFrom(earlier.model().save(folder.resolve("earlier.safetensors")));
                assertTrue(planOf(warm, folder).carried().get(0).startsWith("word: 3 words, \"east\""));
                Path sorted = folder.resolve("start.safetensors");
                float[][] expected = earlier.model().predict(wards.file()).outputs();
                try (Run back = study.startFrom(sorted).run(0)) {
                    for (TrainedModel model : List.of(TrainedModel.load(sorted), back.model())) {
                        float[][] outputs = model.predict(wards.file()).outputs();
                        for (int k = 0; k < expected.length; k++) assertArrayEquals(expected[k], outputs[k], 1e-6f);
                    }
                }
            }
        }
    }

    @Test
    void tasksAndPublicDataCarryNothing() {
        for (Experiment open :
                List.of(Experiment.complete(2), Experiment.complete(2).consensusOnly())) {
            assertEquals(List.of(), PeerSetups.ofSample(open, 1).carried());
            assertEquals(List.of(), PeerSetups.ofSample(open, 1).rareWords());
        }
    }

    @Test
    void namesAreCountedAndWarnedOf() {
        for (int visits : new int[] {3, 10}) {
            Csv sample = sample(40 * visits, k -> "Patient " + k % 40).words("word");
            assertTrue(rareWords(sample).get(0).contains("40 of them occur in at most " + visits + " of"));
            assertTrue(PeerSetups.ofSample(study(sample), 1)
                    .carried()
                    .get(0)
                    .matches("word: 40 words, (\"Patient \\d+\"[,;] ){40}the most .*"));
        }
    }

    @Test
    void aUniqueWordIsWarnedOfAlsoAsAClassOrAmongGaps() {
        Csv unique = sample(120, k -> k == 7 ? "Huntington" : k % 2 == 0 ? "flu" : "cold");
        List<String> expected = List.of(
                "The plan holds the words of the column word, and 1 of them occurs in at most 1 of the"
                        + " sample's examples: \"Huntington\". Anyone with the plan or a site's model can read them. If they could"
                        + " point to a person, call leaveOut(\"word\"), change them in the sample's file, or use a made-up sample.");
        assertEquals(expected, rareWords(unique));
        assertEquals(expected, rareWords(new Standardised(unique)));
        assertEquals(List.of(), rareWords(unique.leaveOut("word")));
        Csv gaps = sample(120, k -> k < 3 ? "Huntington" : k < 6 ? "Fabry" : "").fillMissing(true);
        assertTrue(rareWords(gaps).get(0).contains("2 of them occur in at most 3"));
        Path classes = write(folder, with(patients(60, 1), 5, "44,1.5,east,Huntington"));
        assertTrue(rareWords(new Csv(classes, "outcome")).get(0).matches("The plan holds the classes.*Huntington.*"));
        assertEquals(List.of(), rareWords(sample(120, k -> "ward " + k % 12)));
    }

    @Test
    void aSitesModelKeepsItsEpsilon() throws IOException {
        Path rows = write(folder, patients(60, 1)), file = folder.resolve("model.safetensors");
        Experts block = new Experts(2, 4, 2);
        Experiment study = study(new Csv(rows, "outcome")).model(block);
        PeerSetup site = planOf(study, folder).atSite(0, SIZES, rows, null, null, false, ReaderRules.USUAL);
        try (PeerSimulation peer = PeerSimulation.of(site.plan(), site.start(), null)) {
            for (double epsilon : new double[] {Double.POSITIVE_INFINITY, 1.2301}) {
                site.model(
                                peer.simulation().task(),
                                site.start(),
                                OptionalInt.of(0),
                                epsilon,
                                1e-5,
                                List.of("Not\033this."))
                        .orElseThrow()
                        .save(file);
                TrainedModel.load(file, block).save(file);
                assertEquals(
                        OptionalDouble.of(epsilon),
                        TrainedModel.load(file, block).epsilon());
            }
        }
        assertTrue(TrainedModel.load(file, block)
                .toString()
                .endsWith("; epsilon 1.24 at delta 1.0E-5 for the examples of its own site\nNot this."));
        assertTrue(PeerSetups.ofSample(study.startFrom(file), 1)
                .carried()
                .toString()
                .contains("start weights"));
        try (Run simulated = Experiment.complete(2)
                .data(new Csv(rows, "outcome"))
                .model(block)
                .startFrom(file)
                .run(1)) {
            assertEquals(OptionalDouble.empty(), simulated.model().epsilon());
            assertFalse(Files.readString(simulated.model().save(folder.resolve("other.safetensors")), ISO_8859_1)
                    .contains("privacy"));
        }
        Files.writeString(file, Files.readString(file, ISO_8859_1).replace("1.2301", "0.2301"), ISO_8859_1);
        assertThrows(IllegalArgumentException.class, () -> TrainedModel.load(file, block));
    }
}
