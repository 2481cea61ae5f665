package grapevine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A program that follows the last release's README, manual and notebooks keeps working: their Java compiles with today's
 * code, and the names in their inline code still exist.
 */
class ReleasedManualTest {
    private static final Path ROOT = Path.of("../..");
    private static final String BREAKS = "toolkit/checks/intended-breaks.txt";

    private static final boolean LONG = "yes".equals(System.getenv("LAB_LONG"));
    private static final String ONLY_IN_LONG_RUN = "(notebooks/(papers|systems)|docs/homework)/.*ipynb";

    /** The manual shows DJL's calls too, and some of ours have the same names. */
    private static final List<String> OF_ARRAYS =
            Stream.of(NDArray.class.getMethods()).map(Method::getName).toList();

    /** A text of the release that no longer works on purpose, and what users write instead. */
    private record IntendedBreak(String old, String replacement) {}

    /** Finds what worked in the release, and does not work today. */
    private record Checker(CellCompiler compiler, PublicNames released, PublicNames present) {
        Stream<String> faults(UserDocument original, List<IntendedBreak> breaks) {
            UserDocument document = upgraded(original, breaks);
            Stream<String> gone = Mention.in(document.markdown()).stream()
                    .distinct()
                    .filter(name -> !(name.type().isEmpty() && OF_ARRAYS.contains(name.member())))
                    .filter(name -> !present.has(name) && released.has(name))
                    .map(name -> name + " is gone");
            return Stream.concat(compiler.errors(document.cells()).stream(), gone)
                    .map(fault -> document.name() + ": " + fault.strip());
        }

        /** Whether some document fails if only the other breaks are applied. */
        boolean needs(IntendedBreak one, List<IntendedBreak> all, List<UserDocument> documents) {
            List<IntendedBreak> others = new ArrayList<>(all);
            others.remove(one);
            return documents.stream()
                    .filter(document -> !upgraded(document, others).equals(upgraded(document, all)))
                    .flatMap(document -> faults(document, others))
                    .findAny()
                    .isPresent();
        }
    }

    @Test
    @Tag("slow")
    void whatTheLastReleaseShowsWorksExceptForTheIntendedBreaks(@TempDir Path folder) throws Exception {
        List<IntendedBreak> breaks = intendedBreaks();
        try (FileSystem release = LastRelease.files(folder);
                CellCompiler compiler = new CellCompiler()) {
            List<UserDocument> documents = UserDocument.all(release.getPath("/")).stream()
                    .filter(document -> LONG || !document.name().matches(ONLY_IN_LONG_RUN))
                    .toList();
            for (String kind : List.of(".md", ".ipynb", ".java"))
                assertTrue(
                        documents.stream()
                                .anyMatch(one -> one.name().endsWith(kind)
                                        && !one.cells().isEmpty()),
                        kind);
            Checker checker = new Checker(compiler, new PublicNames(release.getPath("/")), new PublicNames(ROOT));
            List<String> faults = documents.stream()
                    .flatMap(document -> checker.faults(document, breaks))
                    .toList();
            assertTrue(
                    faults.isEmpty(),
                    "Keep these working, or list them in " + BREAKS + ":\n" + String.join("\n", faults));
            if (LONG)
                assertEquals(
                        List.of(),
                        breaks.stream()
                                .filter(one -> !checker.needs(one, breaks, documents))
                                .toList(),
                        "These break nothing; remove them from " + BREAKS);
        }
    }

    @Test
    void inlineCodeNamesTypesConstructorsAndMethodsWithTheirArguments() {
        List<Mention> found = Mention.in(
                """
                Call `new Csv("a, b", "c").words(f(1, 2))`, `run.chart(...)` or `Band.ERROR`, but not Size.dpi(3).
                | more | `experiment` | `batch`, `engine` |
                """);
        for (Mention expected : List.of(
                new Mention("Csv", "", Mention.ANY),
                new Mention("Csv", Mention.CONSTRUCTOR, 2),
                new Mention("", "words", 1),
                new Mention("Run", "chart", Mention.ANY),
                new Mention("Band", "ERROR", Mention.ANY),
                new Mention("Experiment", "engine", Mention.ANY)))
            assertTrue(found.contains(expected), expected.toString());
        assertFalse(found.toString().contains("dpi"));
    }

    @Test
    void publicNamesIncludeInheritedAndImplicitMembersButNoHiddenOnes(@TempDir Path root) throws IOException {
        Path sources = Files.createDirectories(root.resolve("toolkit/core/src/main/java/grapevine/lab"))
                .getParent();
        Files.writeString(sources.resolve("lab/Lock.java"), "public class Lock {}");
        Files.writeString(
                sources.resolve("Cart.java"),
                """
                interface Base { default void add(int first, int... more) {} }
                record Axle(int wheel) {}
                public record Cart(int size) implements Base { void empty() {} }
                """);
        PublicNames names = new PublicNames(root);
        assertTrue(names.has(new Mention("Cart", Mention.CONSTRUCTOR, 1)));
        assertTrue(names.has(new Mention("", "size", 0)));
        assertTrue(names.has(new Mention("Cart", "add", 3)));
        assertFalse(names.has(new Mention("Cart", "add", 0)));
        assertFalse(names.has(new Mention("Cart", "empty", Mention.ANY)));
        assertFalse(names.has(new Mention("Base", "", Mention.ANY)));
        assertFalse(names.has(new Mention("", "wheel", 0)));
        assertFalse(names.has(new Mention("Lock", "", Mention.ANY)));
    }

    private static UserDocument upgraded(UserDocument document, List<IntendedBreak> breaks) {
        for (IntendedBreak one : breaks) document = document.replace(one.old(), one.replacement());
        return document;
    }

    private static List<IntendedBreak> intendedBreaks() throws IOException {
        String text = Files.readString(ROOT.resolve(BREAKS)).replaceAll("(?m)^#.*", "");
        Pattern entry = Pattern.compile("old: (.+)\\Rnew: ?(.*)\\Rwhy: .+");
        assertEquals("", entry.matcher(text).replaceAll("").strip(), BREAKS + " needs the lines old, new and why");
        return entry.matcher(text)
                .results()
                .map(match -> new IntendedBreak(match.group(1), match.group(2)))
                .toList();
    }
}
