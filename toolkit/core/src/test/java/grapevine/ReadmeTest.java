package grapevine;

import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.fixtures.NotebookCells;
import grapevine.fixtures.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What the pages for users say is so. */
@Tag("slow")
class ReadmeTest {
    private static final Path ROOT = Path.of("").toAbsolutePath().getParent().getParent();
    private static final Pattern JAVA = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);

    /** {@code ManualTest} compiles all pages, so only the long run runs more than the README. */
    static List<String> pages() {
        if (!TestSize.LONG) return List.of("README.md");
        return List.of(
                "README.md",
                "CONTRIBUTING.md",
                "docs/experiments.md",
                "docs/exploring.md",
                "docs/models.md",
                "docs/sweeps.md",
                "docs/figures.md");
    }

    /** Files are written to a folder of the test, and two rounds show as much as fifty. */
    @ParameterizedTest
    @MethodSource("pages")
    void theJavaOfAPageRunsAsItStands(String page, @TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("my.csv"), "x,y,label\n" + "1,2,a\n3,4,b\n".repeat(20));
        for (String name : List.of("chestmnist.npz", "scans.npz", "characters.npz")) // made-up numbers
        Files.copy(Path.of("src/test/resources/formats/manual", name), folder.resolve(name));
        String text = Files.readString(ROOT.resolve(page))
                .replaceAll("\"(\\w+\\.\\w+)\"", "\"" + folder + "/$1\"")
                .replaceAll("run\\(\\d+\\)", "run(2)");
        try (NotebookCells cells = new NotebookCells()) {
            int blocks = 0;
            for (Matcher block = JAVA.matcher(text); block.find(); blocks++) cells.run(block.group(1));
            assertTrue(blocks > 0);
        }
    }

    @Test
    void everyPromiseIsHeldByTestsThatExist() throws IOException {
        List<String> tests;
        try (Stream<Path> files = Files.walk(ROOT.resolve("toolkit/core/src/test"))) {
            tests = files.map(file -> file.getFileName().toString()).toList();
        }
        List<String> rows = Files.readString(ROOT.resolve("docs/what-can-go-wrong.md"))
                .lines()
                .filter(line -> line.startsWith("| "))
                .skip(1)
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
