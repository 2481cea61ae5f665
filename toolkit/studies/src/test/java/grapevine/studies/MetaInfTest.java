package grapevine.studies;

import static grapevine.studies.ReliableRagTest.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.studies.MethodSelector.Choice;
import grapevine.studies.MethodSelector.Evaluation;
import grapevine.studies.internal.metainf.Quantities;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tech.tablesaw.api.Table;

class MetaInfTest {
    private static final String HEADER = "task,model,method,hardware,seconds\n";

    @TempDir
    Path folder;

    private static Table table(String... rows) {
        return Table.read().csv(HEADER + String.join("\n", rows), "timings");
    }

    private MethodSelector read(String text) throws IOException {
        return MethodSelector.of(Files.writeString(folder.resolve("timings.csv"), text));
    }

    /** Batching takes 10 + n / 10 seconds for n requests and a loop n; the GPU is four times as fast. */
    private static Table requests(int... counts) {
        List<String> rows = new ArrayList<>();
        for (int n : counts)
            for (String hardware : List.of("CPU", "GPU")) {
                double speed = hardware.equals("GPU") ? 4 : 1;
                rows.add("serve " + n + " requests,Llama,loop," + hardware + "," + n / speed);
                rows.add("serve " + n + " requests,Llama,batching," + hardware + "," + (10 + n / 10.0) / speed);
            }
        return table(rows.toArray(String[]::new));
    }

    /** The logarithms are -ln 2 and ln 2 around ln 2; each tree goes a tenth of the rest of the way. */
    @Test
    void eachTreeTakesATenthOfTheError() {
        MethodSelector selector = MethodSelector.of(table("t,m,fast,h,1", "t,m,slow,h,4"));
        assertEquals(Math.pow(2, 0.81), selector.trees(2).choose("t", "m", "h").seconds(), 1e-12);
    }

    @Test
    void theNearestCasesChooseByTheirGeometricMean() {
        MethodSelector selector = MethodSelector.of(table(
                "2 texts,m,a,h,5",
                "2 texts,m,b,h,1",
                "8 texts,m,a,h,1",
                "8 texts,m,b,h,2.5",
                "9 texts,m,a,h,1",
                "9 texts,m,b,h,2.5"));
        assertEquals("b", selector.neighbours(1).choose("1 text", "m", "h").method());
        Choice choice = selector.neighbours(3).choose("1 text", "m", "h"); // 5 * 1 * 1 < 1 * 2.5 * 2.5
        assertEquals("a", choice.method());
        assertEquals(Math.cbrt(5), choice.seconds(), 1e-12);
    }

    /** b is twice as fast as a, though its mean time is the longer one. */
    @Test
    void aMethodIsNotBlamedForTheCasesWithWhichItWasTimed() {
        MethodSelector selector = MethodSelector.of(table("small,m,a,h,2", "large,m,a,h,200", "large,m,b,h,100"));
        Choice choice = selector.neighbours(1).choose("small", "m", "h");
        assertEquals("b", choice.method());
        assertEquals(1, choice.seconds(), 1e-4);
    }

    @Test
    void treesFindTheBreakEvenPointForUnseenSizes() {
        MethodSelector selector = MethodSelector.of(requests(1, 2, 4, 8, 16, 32, 64));
        assertEquals(new Evaluation(8, 1, 0), selector.evaluate(requests(3, 6, 20, 1000)));
        Evaluation fixed = selector.neighbours(99).evaluate(requests(3, 100)); // the loop: 100 s instead of 20
        assertEquals(0.5, fixed.accuracy());
        assertEquals(2, fixed.extraTime(), 1e-9);
    }

    /** 64 requests in a batch take 16.4 s at the price 1, or 4.1 s at the price 10. */
    @Test
    void theBudgetDecidesTheHardware() {
        MethodSelector selector = MethodSelector.of(requests(4, 64));
        Map<String, Integer> prices = Map.of("CPU", 1, "GPU", 10);
        assertEquals(
                "batching on GPU: 4.10 s, cost 41.0",
                selector.choose("serve 64 requests", "Llama", prices, 42)
                        .orElseThrow()
                        .toString());
        assertEquals(
                "batching on CPU: 16.4 s, cost 16.4",
                selector.choose("serve 64 requests", "Llama", prices, 40)
                        .orElseThrow()
                        .toString());
        assertEquals(Optional.empty(), selector.choose("serve 64 requests", "Llama", prices, 16));
    }

    @Test
    void anEmbeddingPlacesWordsThatWereNeverTimed() {
        Map<String, Double> places = Map.of(
                "chat", 0.0, "dialogue", 0.1, "summary", 1.0, "abstract", 0.9, "a", 0.0, "b", 1.0, "like b", 0.8);
        MethodSelector selector = MethodSelector.of(
                        table("chat,m,a,h,1", "chat,m,b,h,2", "summary,m,a,h,4", "summary,m,b,h,3"))
                .embedding(text -> new double[] {places.getOrDefault(text, 0.0), 7});
        assertEquals("a", selector.choose("dialogue", "m", "h").method());
        assertEquals("b", selector.choose("abstract", "m", "h").method());
        assertEquals(
                "like b",
                selector.methods("a", "like b").choose("abstract", "m", "h").method());
    }

    @Test
    void anUnseenModelGetsTheMethodsOfTheMostSimilarOne() {
        Table methods = MethodSelector.of(MethodSelector.measuredTimings())
                .neighbours(3)
                .predict("embed 6 images of 80 pixels square", "ResNet-34, a convolutional network", "a laptop");
        assertEquals(4, methods.rowCount());
        assertTrue(methods.stringColumn("method").asList().stream().allMatch(method -> method.contains("image")));
    }

    @Test
    @Tag("slow")
    void spellingsOfADescriptionAreOneAndRepeatsAreAveraged() {
        MethodSelector selector = MethodSelector.of(table("t,m,Plain loop,CPU,2", "t,m,plain  loop.,cpu,8"));
        assertEquals("MetaInf on 1 cases and 1 methods", selector.toString());
        assertEquals(4, selector.choose("t", "m", "cpu").seconds(), 1e-12);
    }

    @Test
    void aNumberUnderAWordThatNoTimingHasIsRefused() {
        var selector = MethodSelector.of(table("2 texts,BERT 1B,loop,CPU,1", "64 texts,BERT 1B,loop,CPU,30"));
        for (String task : List.of("50 texts", "1 text"))
            assertEquals("loop", selector.choose(task, "BERT 1B", "CPU").method());
        for (String task : List.of("50 queries", "1 000 texts"))
            assertEquals(
                    "a description needs its numbers by words that the timings use for one, got \"" + task
                            + "\"; write it as in \"2 texts\"",
                    assertThrows(IllegalArgumentException.class, () -> selector.choose(task, "BERT 1B", "CPU"))
                            .getMessage());
    }

    @Test
    void numbersAreNamedByTheirWords() {
        assertEquals(
                Map.of("text", 1024.0, "batch", 2000.0, "parameter", 1.5e9),
                Quantities.of("1,024 texts; batch=2k, 1.5B parameters"));
        assertEquals(
                Map.of("gb", 80.0, "layer", 6.0, "layer'", 2.0),
                Quantities.of("A100 80GB, int8, 6 layers and 2 layers"));
    }

    @Test
    void aFileGivesItsTimesHoweverItIsWritten() throws IOException {
        Random random = new Random(0);
        for (int trial = 0; trial < 12; trial++) {
            String separator = List.of(",", ";", "\t").get(trial % 3), end = random.nextBoolean() ? "\n" : "\r\n";
            double seconds = (1 + random.nextInt(9999)) / 100.0;
            String time = String.valueOf(seconds).replace('.', separator.equals(";") ? ',' : '.');
            MethodSelector selector = read((random.nextBoolean() ? "\uFEFF" : "")
                    + String.join(separator, "Hardware", "note", "Seconds", "method", "model", "task")
                    + end
                    + String.join(separator, "h", "", time, "\"a, \"\"b\"\"; é\"", "m", "t")
                    + end);
            Choice choice = selector.neighbours(1).choose("t", "m", "h");
            assertEquals("a, \"b\"; é", choice.method());
            assertEquals(seconds, choice.seconds(), 1e-9);
        }
    }

    @Test
    void theExampleLearnsFromAStartThatIsTheSameForAll() {
        var rows = new MetaInf().run(12, 0).rows();
        assertEquals(
                rows.get(0).mean("extraTime"),
                new MetaInf(9).run(1, 1).rows().get(0).mean("extraTime"));
        assertTrue(rows.get(12).mean("extraTime") < rows.get(0).mean("extraTime") / 2);
    }

    @Test
    void badTimingsAndQuestionsAreRefused() {
        refused("MetaInf(neighbours) needs neighbours >= 1, got 0", () -> new MetaInf(0));
        refused("needs the column hardware", () -> read("task,model,method,seconds\nt,m,a,1\n"));
        refused("needs at least 1 row", () -> read(HEADER));
        for (String time : List.of("0", "-1", "NaN", "", "fast"))
            refused(
                    "line 3 needs a number > 0 in seconds",
                    () -> read(HEADER + "t,m,a,h,1\nt,m,b,h," + time + "\nt,m,c,h,2\n"));
        refused("line 2 needs the unit s in seconds, got 5 ms", () -> read(HEADER + "t,m,a,h,5 ms\n"));
        refused("line 2 needs a text in model", () -> read(HEADER + "t,,a,h,5\n"));
        MethodSelector selector = MethodSelector.of(table("t,m,a,h,1"));
        refused("needs descriptions, got an empty one", () -> selector.choose(" ", "m", "h"));
        refused("needs a budget >= 0, got NaN", () -> selector.choose("t", "m", Map.of("h", 1), Double.NaN));
        refused("needs finite prices >= 0, got -1 for h", () -> selector.choose("t", "m", Map.of("h", -1), 1));
        refused("needs vectors of finite numbers, got null", () -> selector.embedding(text -> null)
                .choose("t", "m", "h"));
        refused("timed with 2 methods", () -> selector.evaluate(table("t,m,a,h,1")));
    }
}
