package grapevine.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.kernel.internal.jshell.Failure;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class WarningsTest {
    /** A cell, and what its one warning says to write. */
    private static final String TRAPS =
            """
            plan.steps(5); n++                                    => plan = plan.steps(5);
            for (int i = 0; i < 2; i++) plan.steps(i).steps(1);   => plan = plan.steps(i).steps(1);
            if (n > 0) { plans[0].steps(5); }                     => plans[0] = plans[0].steps(5);
            void tune(Plan p) { p.steps(5); }                     => p = p.steps(5);
            UnaryOperator<Plan> f = p -> { p.steps(5); return p; }; => p = p.steps(5);
            void later(Plan p) { Runnable r = () -> { p.steps(5); }; } => var result = p.steps(5);
            List.of(plan).forEach(p -> p.steps(5))                => p = p.steps(5);
            List.of(plan).get(0).steps(5); n++                    => var result = List.of(plan).get(0).steps(5);
            record Job(Plan p) { void f() { p.steps(5); } }       => var result = p.steps(5);
            { var price = new Price(1); price.twice(); }          => price = price.twice();
            { var own = new Own(1); own.rate(2); }                => own = own.rate(2);
            { String text = " a"; text.strip(); }                 => text = text.strip();
            double s = 1/3                                        => 1.0/3, or (int) (1/3)
            float t = 1 - n / 2;                                  => (float) n / 2, or (int) (n / 2)
            plan.drop(3/2)                                        => 3.0/2,
            plan.scale(n / 2)                                     => (double) n / 2,
            new Price(n / 2L)                                     => (double) n / 2L, or (long) (n / 2L)
            w[0] = 1 / (1 + Math.max(n, 2));                      => 1.0 / (1 + Math.max(n, 2)),
            1/2 * x                                               => 1.0/2,
            x += n > 0 ? n / 2 : 0                                => (double) n / 2,
            x < n / 2                                             => (double) n / 2,
            (double) (n / 2)                                      => (double) n / 2,
            new double[] {-3/2}                                   => -3.0/2,
            DoubleStream.of(1, n / 2)                             => (double) n / 2,
            double half(int k) { return k / 2; }                  => (double) k / 2,
            IntStream.of(1).mapToDouble(i -> i / 2)               => (double) i / 2,
            x = switch (n) { default -> n / 2; }                  => (double) n / 2,
            var rate = 1/10;                                      => 1.0/10,
            var weight = 1 / n;                                   => 1.0 / n,
            10^2                                                  => Math.pow(10, 2), or 10 ^ 0x2
            x = 3 * 10^-3                                         => Math.pow(10, -3), or 10 ^ -0x3
            int size = 2 ^ n;                                     => (int) Math.pow(2, n), or 0x2 ^ n
            n^2 + 1                                               => Math.pow(n, 2),
            """;

    private static final String HARMLESS =
            """
            plan.steps(5);
            { plan = plan.steps(5); plan.save(); plan.steps(5).save(); plan.toString(); }
            new Plan().steps(5); n++
            { new StringBuilder().append(1); new ArrayList<Plan>().add(plan); new Counter().next(); }
            try { plan.steps(-1); } catch (IllegalArgumentException e) {}
            { UnaryOperator<Plan> g = p -> p.steps(5); plan = switch (n) { default -> plan.steps(1); }; }
            { x = 4/2; x = 1.0/2; x = n / x; x = (double) n / 2; x = n * (n - 1) / 2; x = 4 * n / 2; x = x * 1/2; }
            { x = (int) (n / 2); x = (int) (1/2); x = Math.floorDiv(n, 2); x = Math.floor(n / 2); }
            { int k = 1/2; var h = n / 2; x = w[n / 99]; var v = new double[n / 2]; plan = plan.steps(n / 2); }
            { x = n / 2 % 2; String s = "1/2, 10^2" + n / 2; /* x = 1/2; */ }
            { int k = n^1; k = n ^ k; k = n ^ 2; k = 5 ^ 3; k = 10 ^ 0x2; k = 0x2 ^ n; k = (n^2) & 3; k ^= 2; }
            { int k = n ^ (1 << 2); k = 0b10^2; x = 10 ^ -0x3; boolean b = true ^ false; }
            """;

    private static Evaluator evaluator;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        TestJar.write(
                folder.resolve("shop.jar"),
                "shop/Plan",
                """
                package shop;
                public class Plan {
                    public Plan steps(int steps) { return new Plan(); }
                    public Plan drop(double q) { return new Plan(); }
                    public Plan scale(Number factor) { return new Plan(); }
                    public Plan save() { return this; }
                }""",
                "shop/Price",
                "package shop; public record Price(double value) { public Price twice() { return new Price(2 * value); } }",
                "shop/Rule",
                "package shop; public interface Rule {}");
        Path list =
                Files.createDirectories(folder.resolve("META-INF/grapevine")).resolve("immutable.txt");
        Files.writeString(list, "shop.Plan\n!shop.Plan#save\nrecords shop\nshop.Rule");
        evaluator = new Evaluator(Settings.of(Map.of()));
        assertEquals("", warnings("int n = 6 / 2;")); // the compiler starts before the library is added
        evaluator.addToClasspath(folder.resolve("shop.jar").toString());
        evaluator.addToClasspath(folder.toString());
        assertEquals(
                "",
                warnings(
                        """
                import shop.*; import java.util.*; import java.util.function.*; import java.util.stream.*
                """));
        assertEquals(
                "",
                warnings(
                        """
                var plan = new Plan(); Plan[] plans = {plan}; double x = 1; double[] w = {0};
                record Own(double rate) implements Rule { Own rate(double r) { return new Own(r); } }
                class Counter implements Rule { int count; Counter next() { count++; return this; } }
                """));
    }

    private static String warnings(String cell) {
        PrintStream before = System.err;
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        System.setErr(new PrintStream(written, true, StandardCharsets.UTF_8));
        try {
            assertEquals(
                    Optional.empty(), evaluator.run("cell 1", cell, value -> {}).map(Failure::plain));
        } finally {
            System.setErr(before);
        }
        return written.toString(StandardCharsets.UTF_8);
    }

    static Stream<String[]> traps() {
        return TRAPS.lines().map(row -> row.split(" +=> "));
    }

    static Stream<String> harmless() {
        return HARMLESS.lines();
    }

    @ParameterizedTest
    @MethodSource("traps")
    @Tag("slow")
    void aTrapGetsOneWarningWithItsRemedy(String cell, String remedy) {
        String warnings = warnings(cell);
        assertEquals(
                1,
                warnings.lines().filter(line -> line.startsWith("Warning in")).count(),
                warnings);
        assertTrue(warnings.contains("write " + remedy), warnings);
    }

    @ParameterizedTest
    @MethodSource("harmless")
    void codeThatMeansWhatItSaysGetsNone(String cell) {
        assertEquals("", warnings(cell));
    }

    @Test
    void aWarningShowsItsLineBeforeTheCodeRuns() {
        assertEquals(
                """
                Warning in cell 1, line 3
                      plan.steps(5);
                      ^^^^^^^^^^^^^
                steps returns a new Plan, which is discarded here; plan does not change
                to keep it, write plan = plan.steps(5);
                ran
                """,
                warnings("n++;\nif (n > 0) {\n  plan.steps(5);\n  System.err.println(\"ran\");\n}"));
    }

    @Test
    void aVariableIsJudgedByItsLatestType() {
        assertEquals("", warnings("double count = 3; x = count / 2;"));
        assertTrue(warnings("int count = 3; x = count / 2;").contains("count / 2 divides integers"));
    }

    @Test
    @Tag("slow")
    void aScriptGetsItsWarningsAndSucceedsInAJavaWithoutOpenedModules(@TempDir Path folder)
            throws IOException, InterruptedException {
        Path script = Files.writeString(folder.resolve("a.jsh"), "int n = 3;\ndouble share = 1 / n;\nshare");
        ScriptRunner.Ended ended = new ScriptRunner(folder).runAlone(script, folder);
        assertEquals(0, ended.status());
        assertEquals("0.0\n", ended.out());
        assertTrue(ended.err().startsWith("Warning in " + script + ", line 2\n"), ended.err());
    }
}
