package grapevine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.data.Source;
import grapevine.fixtures.NotebookCells;
import grapevine.fixtures.StoredCells;
import grapevine.fixtures.StoredFiles;
import grapevine.fixtures.TestSize;
import grapevine.lab.code.CodeHash;
import grapevine.lab.formats.Corrections;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The hash of code from cells follows what was typed, and not the JDK that compiled it. */
class StoredCodeHashTest {
    /** Two versions of a notebook: the first has what is left of each bar, and the second what is right of it. */
    private static final String VERSIONS =
            """
            import static java.lang.«Math|StrictMath».*;
            import java.«util|sql».Date;
            «|import java.text.*; record State() {} double unused = 1; var other = new Object() {};»
            Map<String, Object> edits = new TreeMap<>(), same = new TreeMap<>();
            class Rates { static final double BASE = «0.1|0.2»; }
            class Derived { static final double TWICE = 2 * Rates.BASE; }
            enum Kind { A, B }
            class Fields { double a = 1, b = 2; }
            interface Halving extends Schedule { default double share(int round) { return «1|0.5»; } }
            Schedule halving(Halving given) { return given; }
            «int|long» count = 2;
            double twice(double x) { return 2 * x; }
            «|double twice(int x) { return 3 * x; }»
            record Constant() { double f() { return Derived.TWICE; } }
            record Shadowed() { double f(int Rates) { return Rates * ((Rates) null).BASE; } }
            record Imported() { double f() { return sin(1); } }
            record ImportedClass() { Object f() { return new Date(0); } }
            record Typed() { double f() { return count << 40; } }
            record Overloaded() { double f() { return twice(1); } }
            record Swapped() { double f(double a, double b) { return «a - b|b - a»; } }
            record Spaced() { int f(int a, int b) { return a«++ +| + ++»b; } }
            record Quoted() { String f() { return "// «a|b»"; } }
            record Escaped() { int f() { int n = 1; /* \\u002a/ n = «2|3»; /* */ return n; } }
            record Labelled() { int f(Kind kind, int «A|B») { return switch (kind) { case «A|B» -> 1; default -> 2; }; } }
            record Inherited() { Object f(double «a|b») { return new Fields() { double c = «a|b»; }; } }
            class Scoped extends Fields { double f() { for (double «a|b» : List.of(«a|b»)) return «a|b»; return 0; } }
            edits.putAll(Map.of("constant", new Constant(), "shadowed class", new Shadowed(), "static import", new Imported(),
                    "import", new ImportedClass(), "type of a variable", new Typed(), "overload", new Overloaded()));
            edits.putAll(Map.of("locals", new Swapped(), "operators", new Spaced(), "string", new Quoted(), "escape", new Escaped(),
                    "label", new Labelled(), "inherited field", new Inherited(), "scope", new Scoped()));
            edits.put("interface of a lambda", halving(round -> 1));
            Object either(boolean first) { if (first) return new Fields() {}; return new Fields() { int c() { return 1; } }; }
            edits.put("anonymous class", either(«true|false»));
            int pick = «0|1»;
            var chosen = List.of(new Fields() { int c() { return 1; } }, new Fields() { int c() { return 2; } }).get(pick);
            edits.put("anonymous class of a var", chosen);
            record Tidied(double rate) {«| // why
                /** How. */
                »record State() {}
                double f(double «rate|eta») { for (int «i|k» = 0; «i|k» < 2; «i|k»++) «rate|eta» *=« |»2; return «rate|eta» + this.rate; }
                Object g() { IntUnaryOperator «f|next» = «i|n» -> «i|n» + 1; return List.of(«f|next», new State()); }
            }
            same.put("record", new Tidied(1));
            var «one|another» = new Fields() { int c() { return 1; } };
            same.put("anonymous class of a var", «one|another»);
            """;

    private static Map<String, String> hashes(NotebookCells cells, String map) {
        return hashes(cells, map, CodeHash.Basis.SOURCE);
    }

    private static Map<String, String> hashes(NotebookCells cells, String map, CodeHash.Basis basis) {
        Map<String, String> hashes = new TreeMap<>();
        Map<?, ?> values = cells.value(Map.class, map);
        values.forEach((name, value) -> {
            CodeHash.Fingerprint found = CodeHash.ofValues(List.of(value), true, basis);
            assertNotNull(found.hash(), name + ": " + found.obstacle());
            assertNotEquals(CodeHash.ofValues(List.of(value), true, CodeHash.Basis.BYTECODE), found, "" + name);
            hashes.put((String) name, found.hash());
        });
        return hashes;
    }

    /** Stored files hold such hashes. If one changes, their runs are no longer found. */
    @Test
    void hashesAreTheSameOnEveryJdkAndInEveryRelease() throws IOException {
        try (NotebookCells cells = new NotebookCells()) {
            cells.run(Files.readString(StoredFiles.file("scripts", "any-jdk.jsh")));
            assertEquals(
                    Map.of(
                            "anonymous class", "7d59dd9ad1a6f5e8a2d6186e",
                            "captured values", "4d42f183467befedcc3a5c50",
                            "lambda", "dac8582a0218658e0b2bba34",
                            "method reference", "8a5a09e48a1ea747434bb4c8",
                            "nested lambdas", "1b628ecf6f9a2307725ded7a",
                            "switch", "684e7733668db341b7dd350e",
                            "var", "c885af534052a90002c20588"),
                    hashes(cells, "samples", CodeHash.Basis.STATEMENTS));
            assertEquals("1b6a11aee306437fd4f399f2", hashes(cells, "samples").get("lambda"));
        }
    }

    @Test
    @Tag("slow")
    void theHashFollowsTheMeaningOfNamesAndNotTheLayout() throws IOException {
        try (NotebookCells first = new NotebookCells();
                NotebookCells second = new NotebookCells()) {
            first.run(VERSIONS.replaceAll("«([^|]*)\\|([^»]*)»", "$1"));
            second.run(VERSIONS.replaceAll("«([^|]*)\\|([^»]*)»", "$2"));
            Map<String, String> edited = hashes(second, "edits");
            hashes(first, "edits").forEach((name, hash) -> assertNotEquals(hash, edited.get(name), name));
            assertEquals(hashes(first, "same"), hashes(second, "same"));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            cell       | both                 | 0 | 7711a0ec/cell 0.5.0/cell 0.6.0/cell 0.7.0/cell
            0.6.0-cell | sweepOf(withOwnCode) | 2 | 0.6.0/own-code 0.7.0/own-code
            0.6.0-cell 0.7.0-cell | sweepOf(byClient) | 0 | 0.7.0/by-client
            """)
    @Tag("slow")
    void runsUnderAnOldHashAreReusedAndStoredUnderTodays(
            String scripts, String typed, int corrected, String folders, @TempDir Path folder) throws IOException {
        try (StoredCells cells = new StoredCells(scripts.split(" "))) {
            Sweep sweep = cells.value(Sweep.class, typed);
            Path today = folder.resolve("today.json"), published = folder.resolve("today.csv");
            sweep.saveTo(today).run(2).publish(published);
            for (String release :
                    TestSize.inTurn(Stream.of(folders.split(" ", -1)), 0, 2).toList()) {
                Path saved = Files.createTempDirectory(folder, "").resolve("sweep.json"),
                        again = folder.resolve("again.csv");
                Files.copy(StoredFiles.file(release, "sweep.json"), saved);
                Files.copy(StoredFiles.file(release, "published.csv"), saved.resolveSibling("published.csv"));
                StoredFiles.withRevision(Corrections.REVISION, saved.getParent());
                // Those with requests or acknowledgements now count more bytes, and are computed again.
                assertEquals(corrected, sweep.saveTo(saved).run(2).computed(), release);
                assertTrue(keys(saved).containsAll(keys(today)), release);
                assertEquals(
                        corrected,
                        sweep.reuse(saved.resolveSibling("published.csv"))
                                .run(2)
                                .publish(again)
                                .computed(),
                        release);
                assertEquals(keys(published), keys(again), release);
            }
        }
    }

    private static Set<String> keys(Path file) throws IOException {
        return Pattern.compile("(?<=\"run\":\"|,)[0-9a-f]{8}[-_][-0-9a-f]{4,}")
                .matcher(Files.readString(file))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toSet());
    }

    @Test
    @Tag("slow")
    void allPublishedRunsOfOwnCodeAreTakenByTheirHashWithoutTheirData(@TempDir Path folder) throws IOException {
        Path published = folder.resolve("runs.csv");
        try (NotebookCells cells = new NotebookCells()) {
            cells.run(
                    """
                    record Remote() implements Source {
                        public Dataset load() {
                            if (Boolean.getBoolean("remote.missing")) throw new IllegalArgumentException("not here");
                            return new Digits(60, 20, 0).load();
                        }
                    }""");
            Sweep sweep = Sweep.of(Experiment.ring(3).model("softmax")).data(cells.value(Source.class, "new Remote()"));
            sweep.run(2).publish(published);
            System.setProperty("remote.missing", "true");
            Results again = sweep.reuse(published).run(2);
            assertEquals(3, again.done());
            assertEquals(0, again.computed());
        } finally {
            System.clearProperty("remote.missing");
        }
    }
}
