package grapevine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The Java of every page compiles as notebook cells, and its links lead somewhere. */
class ManualTest {
    private static final Path ROOT = Path.of("../..");
    private static CellCompiler compiler;

    @BeforeAll
    static void startTheCompiler() throws IOException {
        compiler = new CellCompiler();
    }

    @AfterAll
    static void closeTheCompiler() {
        compiler.close();
    }

    static List<Path> pages() throws IOException {
        List<Path> pages = new ArrayList<>();
        for (String folder : List.of("", "toolkit", "toolkit/kernel"))
            try (Stream<Path> files = Files.list(ROOT.resolve(folder))) {
                files.filter(file -> file.toString().endsWith(".md")).sorted().forEach(pages::add);
            }
        pages.addAll(files(".*\\.md", "docs", "notebooks"));
        return pages;
    }

    static List<Path> pagesAndNotebooks() throws IOException {
        List<Path> all = pages();
        all.addAll(files(".*\\.ipynb", "docs", "notebooks"));
        all.addAll(files("README\\.md", "datasets"));
        return all;
    }

    /** Those with such a name, outside hidden folders and what builds write. */
    private static List<Path> files(String name, String... folders) throws IOException {
        List<Path> found = new ArrayList<>();
        for (String folder : folders)
            try (Stream<Path> entries = Files.list(ROOT.resolve(folder))) {
                for (Path entry : entries.sorted().toList()) {
                    String last = entry.getFileName().toString();
                    if (last.matches("\\..*|build|target")) continue;
                    if (Files.isDirectory(entry)) found.addAll(files(name, folder + "/" + last));
                    else if (last.matches(name)) found.add(entry);
                }
            }
        return found;
    }

    @ParameterizedTest
    @MethodSource("pages")
    @Tag("slow")
    void theJavaOfAPageCompiles(Path page) throws IOException {
        assertEquals(List.of(), compiler.errors(CellCompiler.cellsOf(Files.readString(page))));
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("pages")
    void theJavaOfAPageCompilesCellByCell(Path page) throws IOException {
        assertEquals(List.of(), compiler.errorsCellByCell(CellCompiler.cellsOf(Files.readString(page))));
    }

    @Test
    void aPageSeesNothingOfAnEarlierPage() {
        String declarations = "import java.time.*; import java.util.*; int n = 1; record A() {} void f() {}";
        assertEquals(List.of(), compiler.errorsCellByCell(List.of(declarations)));
        assertEquals(
                4,
                compiler.errorsCellByCell(List.of("Year.of(1);", "n++;", "new A();", "f();"))
                        .size());
        assertEquals(List.of(), compiler.errorsCellByCell(List.of("List.of();")));
    }

    @Test
    void unknownNamesAndUnfinishedCodeAreErrors() {
        assertEquals(
                3,
                compiler.errorsCellByCell(List.of(
                                "Experiment.ring(8);",
                                "Experiment.rung(8);",
                                "record A(Missing m) {}",
                                "Experiment.ring("))
                        .size());
    }

    @ParameterizedTest
    @MethodSource("pagesAndNotebooks")
    @Tag("slow")
    void linksLeadToFilesAndHeadings(Path page) throws IOException {
        for (String link : matches("\\]\\((?!https?:|attachment:)([^)\\s]+)\\)", page)) {
            String[] parts = link.split("#", 2);
            if (parts[0].isEmpty() && page.toString().endsWith(".ipynb")) continue; // Jupyter has other anchors
            Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
            assertTrue(Files.exists(target), page + " links to the missing " + link);
            if (parts.length == 2)
                assertTrue(anchors(target).contains(parts[1]), page + " links to the missing heading " + link);
        }
    }

    @Test
    @Tag("slow")
    void pagesThatMessagesAndCommentsNameExist() throws IOException {
        List<Path> sources = pagesAndNotebooks();
        sources.add(ROOT.resolve("lab"));
        sources.addAll(files(
                "(?!test_site).*\\.(java|py|sh)|pom\\.xml|everyday\\.txt", "toolkit")); // test_site makes pages up
        List<String> missing = new ArrayList<>();
        for (Path source : sources)
            for (String page : matches("((?:docs|notebooks)/[\\w/-]+\\.md)", source))
                if (!Files.exists(ROOT.resolve(page))) missing.add(source + " names " + page);
        assertEquals(List.of(), missing);
    }

    @Test
    void theIndexListsEveryPage() throws IOException {
        Path docs = ROOT.resolve("docs");
        String index = Files.readString(docs.resolve("README.md"));
        for (Path page : pages())
            if ((page.startsWith(docs) || page.startsWith(ROOT.resolve("notebooks"))) && !page.endsWith("README.md")) {
                String link = docs.relativize(page).toString().replace('\\', '/');
                assertTrue(index.contains("(" + link + ")"), link);
            }
    }

    private static List<String> anchors(Path page) throws IOException {
        return matches("(?m)^#+ (.*)", page).stream()
                .map(title -> title.toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\w -]", "")
                        .replace(' ', '-'))
                .toList();
    }

    private static List<String> matches(String pattern, Path page) throws IOException {
        return Pattern.compile(pattern)
                .matcher(Files.readString(page))
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
