package grapevine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.data.DataFolder;
import grapevine.fixtures.PageExamples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The guide is one path, and the examples of the guide and the reference give the results that they show. */
class GuideTest {
    private static final Path DOCS = Path.of("../../docs");
    private static final Pattern FRACTION = Pattern.compile("[-+]?\\d+\\.\\d+");

    /** The guide has three decimals, and another processor's rounding may move a few test examples to another class. */
    private static final double TOLERANCE = 0.005;

    /** A shell command, and what it prints. */
    private static final Pattern COMMAND = Pattern.compile("```sh\n[^`]*```\\s*```text\n");

    /** In the order of the index. */
    private static List<String> pagesIn(String folder) throws IOException {
        return Pattern.compile("\\((" + folder + "/[\\w-]+\\.md)\\)")
                .matcher(Files.readString(DOCS.resolve("README.md")))
                .results()
                .map(link -> link.group(1))
                .toList();
    }

    static List<String> pages() throws IOException {
        return pagesIn("guide");
    }

    /** Without the catalogue, which is generated. */
    static List<String> referencePages() throws IOException {
        return pagesIn("reference").stream()
                .filter(page -> !page.endsWith("what-there-is.md"))
                .toList();
    }

    static List<String> pagesWithExamples() throws IOException {
        return Stream.concat(pages().stream(), referencePages().stream()).toList();
    }

    @Test
    void eachPageEndsWithALinkToTheNext() throws IOException {
        List<String> pages = pages();
        for (int k = 1; k < pages.size(); k++)
            assertTrue(
                    text(pages.get(k - 1)).endsWith("(" + Path.of(pages.get(k)).getFileName() + ").\n"),
                    pages.get(k - 1));
    }

    @ParameterizedTest
    @MethodSource("pages")
    void eachSectionHasAnExampleWithItsResult(String page) throws IOException {
        Pattern.compile("(?m)^##+ ")
                .splitAsStream(text(page))
                .skip(1)
                .forEach(section -> assertTrue(PageExamples.hasResults(section), section));
    }

    @ParameterizedTest
    @MethodSource("referencePages")
    void aPageOfTheReferenceOpensWithAnExampleAndItsResult(String page) throws IOException {
        String opening = text(page).split("(?m)^## ", 2)[0];
        assertTrue(PageExamples.hasResults(opening) || COMMAND.matcher(opening).find(), page);
    }

    /** The guide also prints only the warnings that it teaches. The example on MNIST runs only where that needs no download. */
    @Tag("long")
    @ParameterizedTest
    @MethodSource("pagesWithExamples")
    void theExamplesGiveTheValuesBelowThem(String page, @TempDir Path folder) throws IOException {
        Files.copy(DOCS.resolveSibling("notebooks/my.csv"), folder.resolve("my.csv"));
        String text = DataFolder.has("mnist") ? text(page) : text(page).replaceAll("```java[^`]*\"mnist\"[^`]*```", "");
        PageExamples examples = new PageExamples(text, folder);
        for (PageExamples.Result result : examples.results())
            if (!agree(result.shown(), result.computed())) assertEquals(result.shown(), result.computed(), page);
        if (page.startsWith("guide/")) assertEquals(List.of(), examples.untaughtWarnings(), page);
    }

    @Test
    void valuesMayDifferOnlyInSpacingAndRounding() {
        assertTrue(agree("loss 0.696\n", " loss  0.6961875"));
        assertFalse(agree("0.696", "0.706"));
        assertFalse(agree("0.696", "-0.696"));
        assertFalse(agree("0.696", "NaN"));
        assertFalse(agree("200", "201"));
        assertFalse(agree("[ripe]", "[unripe]"));
    }

    private static boolean agree(String shown, String computed) {
        double[] a = fractions(shown), b = fractions(computed);
        return words(shown).equals(words(computed))
                && IntStream.range(0, a.length).allMatch(k -> Math.abs(a[k] - b[k]) <= TOLERANCE);
    }

    private static String words(String value) {
        return FRACTION.matcher(value).replaceAll("0.0").replaceAll("\\s+", " ").strip();
    }

    private static double[] fractions(String value) {
        return FRACTION.matcher(value)
                .results()
                .mapToDouble(number -> Double.parseDouble(number.group()))
                .toArray();
    }

    private static String text(String page) throws IOException {
        return Files.readString(DOCS.resolve(page));
    }
}
