package grapevine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.fixtures.PageExamples;
import grapevine.fixtures.PlaygroundAnimation;
import grapevine.fixtures.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the pages for users say is so. */
class ReadmeTest {
    private static final Path ROOT = Path.of("").toAbsolutePath().getParent().getParent();
    private static final int LARGEST_PICTURE = 100_000, LARGEST_ANIMATION = 1_000_000; // bytes

    /** {@code ManualTest} compiles all pages, so only the long run runs more than the README. The guide and the reference have {@link GuideTest}. */
    static List<String> pages() {
        if (!TestSize.LONG) return List.of("README.md");
        return List.of(
                "README.md",
                "CONTRIBUTING.md",
                "docs/how-to/privacy.md",
                "docs/how-to/leakage.md",
                "docs/how-to/exploring.md",
                "docs/how-to/playground.md",
                "docs/how-to/training.md",
                "docs/how-to/trained-models.md",
                "docs/how-to/tables-from-sites.md",
                "docs/how-to/teaching.md",
                "docs/how-to/drift.md",
                "docs/how-to/time-series.md",
                "docs/how-to/special-models.md",
                "docs/how-to/measured-networks.md",
                "docs/how-to/paper-figures.md");
    }

    /** Two rounds show as much as fifty. */
    @ParameterizedTest
    @MethodSource("pages")
    @Tag("slow")
    void theJavaOfAPageRunsAsItStands(String page, @TempDir Path folder) throws IOException {
        Files.copy(ROOT.resolve("notebooks/my.csv"), folder.resolve("my.csv"));
        String text = Files.readString(ROOT.resolve(page)).replaceAll("run\\(\\d+\\)", "run(2)");
        PageExamples examples = new PageExamples(text, folder);
        examples.run();
        if (page.equals("README.md")) assertEquals(List.of(), examples.untaughtWarnings());
    }

    @Test
    @Tag("slow")
    void aWarningCountsAsTaughtOnlyIfTheTextBelowItsBlockSpeaksOfIt(@TempDir Path folder) throws IOException {
        String block = "```java\ngrapevine.base.Notice.%s.print(\"%s\");\n```\n";
        PageExamples page = new PageExamples(
                block.formatted("LOW_MEMORY", "untaught") + block.formatted("STOPPED", "a note")
                        + block.formatted("LOW_MEMORY", "taught") + "It prints a warning.",
                folder);
        page.run();
        assertEquals(List.of("untaught"), page.untaughtWarnings());
    }

    /** Those that {@code GRAPEVINE_PAGES} names, or all. */
    static List<Path> pagesWithPictures() throws IOException {
        List<Path> pages = new ArrayList<>();
        try (Stream<Path> files = Files.walk(ROOT.resolve("docs"))) {
            for (Path file : files.sorted().toList())
                if (file.toString().endsWith(".md") && PageExamples.hasPictures(Files.readString(file)))
                    pages.add(file);
        }
        String chosen = System.getenv().getOrDefault("GRAPEVINE_PAGES", "");
        if (chosen.isBlank()) return pages;
        List<String> names = List.of(chosen.strip().split(" +")),
                known = pages.stream().map(ReadmeTest::name).toList();
        assertTrue(known.containsAll(names), "pictures needs some of " + known + ", got " + chosen);
        return pages.stream().filter(page -> names.contains(name(page))).toList();
    }

    /** Such as sweeps, or reference/sweeps for a page of the reference. */
    private static String name(Path page) {
        String folder = page.getParent().endsWith("reference") ? "reference/" : "";
        return folder + page.getFileName().toString().replace(".md", "");
    }

    /** With {@code grapevine.record}, as in {@code ./lab pictures}, they replace those in docs/images. */
    @Tag("long")
    @ParameterizedTest
    @MethodSource("pagesWithPictures")
    void theExamplesOfAPageMakeItsPictures(Path page, @TempDir Path folder) throws IOException {
        String name = name(page);
        Files.copy(ROOT.resolve("notebooks/my.csv"), folder.resolve("my.csv"));
        Path docs = ROOT.resolve("docs");
        for (String image : new PageExamples(Files.readString(page), folder).draw()) {
            byte[] drawn = Files.readAllBytes(folder.resolve(image));
            assertTrue(
                    drawn.length <= LARGEST_PICTURE, image + " has " + drawn.length + " bytes; try the other format");
            if (Boolean.getBoolean("grapevine.record")) Files.write(docs.resolve(image), drawn);
            assertTrue(Files.exists(docs.resolve(image)), image + " is missing; run ./lab pictures " + name);
        }
        if (!name.equals("playground")) return;
        byte[] animation = PlaygroundAnimation.gif(folder); // the README opens with it
        assertTrue(animation.length < LARGEST_ANIMATION, "the animation has " + animation.length + " bytes");
        if (Boolean.getBoolean("grapevine.record")) Files.write(docs.resolve("images/playground.gif"), animation);
    }

    @Tag("long")
    @Test
    void aPictureIsTheLastValueOfTheBlockBeforeIt(@TempDir Path folder) throws IOException {
        String page =
                """
                ```java
                var run = Experiment.ring(4).consensusOnly().run(3);
                ```
                Text.

                ![not drawn](../images/photo.png)
                ```java
                run.chart().title("first");
                run.chart().title("alpha = " + "0.1");   // a comment
                ```

                ![a title](../images/a.svg)
                ```java
                run
                ```
                ![a run](../images/b.png)
                ```java
                missing();
                ```
                """;
        assertEquals(List.of("images/a.svg", "images/b.png"), new PageExamples(page, folder).draw());
        assertTrue(Files.readString(folder.resolve("images/a.svg")).contains(">alpha = 0.1<"));
        String png = Base64.getEncoder().encodeToString(Files.readAllBytes(folder.resolve("images/b.png")));
        try (Run run = Experiment.ring(4).consensusOnly().run(3)) {
            assertTrue(run.chart().html().contains("data:image/png;base64," + png + '"'));
        }
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"1 + 1", "Thread.yield();", "Experiment.ring(-1).run(1)"})
    void aBlockThatGivesNoChartMakesNoPicture(String block, @TempDir Path folder) throws IOException {
        PageExamples page = new PageExamples("```java\n" + block + "\n```\n![](../images/a.png)", folder);
        assertThrows(AssertionError.class, page::draw);
        assertFalse(Files.exists(folder.resolve("images/a.png")));
    }

    @Test
    void everyPromiseIsHeldByTestsThatExist() throws IOException {
        List<String> tests;
        try (Stream<Path> files = Files.walk(ROOT.resolve("toolkit/core/src/test"))) {
            tests = files.map(file -> file.getFileName().toString()).toList();
        }
        List<String> rows = Files.readString(ROOT.resolve("docs/reference/what-can-go-wrong.md"))
                .lines()
                .filter(line -> line.startsWith("| ") && !line.startsWith("| what goes wrong |"))
                .toList();
        for (String row : rows) {
            List<String> held = Pattern.compile("`(\\w+Test)`")
                    .matcher(row.substring(row.lastIndexOf("| ", row.length() - 3)))
                    .results()
                    .map(found -> found.group(1) + ".java")
                    .toList();
            assertTrue(!held.isEmpty() && tests.containsAll(held), row);
        }
        assertTrue(rows.size() >= 11);
    }

    @Test
    void everyDataSetIsDescribed() {
        for (String name : grapevine.data.Sources.names())
            assertTrue(Files.exists(ROOT.resolve("datasets/" + name + "/README.md")), name);
    }
}
