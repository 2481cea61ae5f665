package grapevine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import jdk.jshell.ImportSnippet;
import jdk.jshell.JShell;
import jdk.jshell.Snippet;
import jdk.jshell.SourceCodeAnalysis.CompletionInfo;
import jdk.jshell.execution.DirectExecutionControl;
import jdk.jshell.spi.ExecutionControl;
import jdk.jshell.spi.ExecutionControlProvider;
import jdk.jshell.spi.ExecutionEnv;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The Java of every page compiles as notebook cells, and its links lead somewhere. */
class ManualTest {
    private static final Path ROOT = Path.of("../..");
    private static JShell shell; // one for all pages, since each import takes as long to compile as a line of a page
    private static List<String> imported;

    @BeforeAll
    static void importWhatCellsImport() throws IOException {
        shell = JShell.builder().executionEngine(new CompileOnly(), Map.of()).build();
        List<String> errors = new ArrayList<>();
        compile("import java.io.*; import java.util.*;", errors);
        for (String module : List.of("core", "pretrained", "studies", "peers"))
            compile(
                    Files.readString(Path.of("..", module, "src/main/resources/META-INF/grapevine/imports.jsh")),
                    errors);
        assertEquals(List.of(), errors);
        imported = shell.imports().map(ImportSnippet::fullname).toList();
    }

    @AfterAll
    static void closeTheShell() {
        shell.close();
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

    /** Most pages also compile as one block, which is quicker than statement by statement. */
    @ParameterizedTest
    @MethodSource("pages")
    @Tag("slow")
    void theJavaOfAPageCompiles(Path page) throws IOException {
        List<String> cells = cells(page);
        if (!errors(List.of("{" + String.join("\n", cells) + "}")).isEmpty()) assertEquals(List.of(), errors(cells));
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("pages")
    void theJavaOfAPageCompilesCellByCell(Path page) throws IOException {
        assertEquals(List.of(), errors(cells(page)));
    }

    @Test
    void aPageSeesNothingOfAnEarlierPage() {
        String declarations = "import java.time.*; import java.util.*; int n = 1; record A() {} void f() {}";
        assertEquals(List.of(), errors(List.of(declarations)));
        assertEquals(
                4, errors(List.of("Year.of(1);", "n++;", "new A();", "f();")).size());
        assertEquals(List.of(), errors(List.of("List.of();")));
    }

    @Test
    void unknownNamesAndUnfinishedCodeAreErrors() {
        assertEquals(
                3,
                errors(List.of(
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

    /** A setting with data of its own is no earlier form, since {@code vary} would load all the data at once. */
    @Test
    @Tag("slow")
    void onlyThePageOnUpgradingHasTheEarlierFormsOfSweeps() throws IOException {
        String earlier = "(\\.setting\\([^,\n]+, (?:e ->|\\w+\\))|\\.along\\(|\\.grid\\([^()\n]*::new"
                + "|\\bresults\\.(?:chart|heatMap|history)\\()";
        for (Path page : pagesAndNotebooks())
            if (!page.endsWith("upgrading.md")) assertEquals(List.of(), matches(earlier, page), page.toString());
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

    private static List<String> cells(Path page) throws IOException {
        return matches("(?s)```java\n(.*?)```", page).stream()
                .filter(block -> !block.contains("interact(")) // they need the kernel: controls.py runs them
                .toList();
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

    /** Compiles the cells, and then drops what they declared and imported. */
    private static List<String> errors(List<String> cells) {
        List<String> errors = new ArrayList<>();
        long before = shell.snippets().count();
        for (String cell : cells) compile(cell.replaceAll("(?m)^%.*", ""), errors);
        List<Snippet> added = new ArrayList<>(shell.snippets().skip(before).toList());
        Collections.reverse(added);
        for (Snippet snippet : added) // an import that is repeated has replaced the first one
        if (!(snippet instanceof ImportSnippet again && imported.contains(again.fullname()))) shell.drop(snippet);
        return errors;
    }

    private static void compile(String cell, List<String> errors) {
        for (String rest = cell; !rest.isBlank(); ) {
            CompletionInfo next = shell.sourceCodeAnalysis().analyzeCompletion(rest);
            if (next.source() == null) {
                errors.add("unfinished: " + rest);
                return;
            }
            shell.eval(next.source()).stream()
                    .filter(event -> event.causeSnippet() == null && event.status() != Snippet.Status.VALID)
                    .forEach(event -> errors.add(next.source()
                            + shell.diagnostics(event.snippet())
                                    .map(problem -> problem.getMessage(Locale.ROOT))
                                    .toList()));
            rest = next.remaining();
        }
    }

    /** Runs nothing, so a page may name files, downloads and clusters that are not there. */
    private static final class CompileOnly implements ExecutionControlProvider {
        @Override
        public String name() {
            return "compileOnly";
        }

        @Override
        public ExecutionControl generate(ExecutionEnv environment, Map<String, String> parameters) {
            return new DirectExecutionControl() {
                @Override
                protected String invoke(Method snippet) {
                    return "";
                }
            };
        }
    }
}
