package grapevine.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.kernel.internal.docs.Spelling;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class SuggestionsTest {

    private static Evaluator evaluator;

    @BeforeAll
    static void start() {
        evaluator = new Evaluator(Settings.of(Map.of()));
        evaluator.run("cell", "String text = \"a\"; int counter = 1; double[] X = {}; class Experiment {}", v -> {});
    }

    private static String failure(String code) {
        return evaluator.run("cell", code, v -> {}).orElseThrow().plain();
    }

    @Test
    void theMissingImportIsSuggested() {
        assertEquals(
                """
                Compile error in cell, line 1
                    new ReentrantLock()
                        ^^^^^^^^^^^^^
                cannot find symbol
                  symbol:   class ReentrantLock
                perhaps: import java.util.concurrent.locks.ReentrantLock;""",
                failure("new ReentrantLock()"));
        assertTrue(failure("Collectors.toList()").endsWith("\nperhaps: import java.util.stream.Collectors;"));
        assertTrue(failure("List.of(1)").contains("\nperhaps: import java.util.List;\n"));
    }

    @Test
    void aKeywordArgumentGetsThePositionalForm() {
        assertEquals(
                """
                Compile error in cell, line 1
                    text.repeat(n=3).length()
                                ^
                cannot find symbol
                  symbol:   variable n
                Java has no keyword arguments; pass the values by position: text.repeat(3)
                the parameters are repeat(int count)""",
                failure("text.repeat(n=3).length()"));
    }

    @Test
    void severalKeywordsAreExplainedOnceAndNotPutInAGuessedOrder() {
        evaluator.run("cell", "record Span(String from, int to) {}", v -> {});
        assertEquals(
                List.of("Java has no keyword arguments; pass the values by position"),
                failure("new Span(to = Math.max(1, 2), from = \"a=(,\")")
                        .lines()
                        .filter(line -> line.contains("keyword") || line.contains("not there yet"))
                        .toList());
    }

    @Test
    void anAssignmentOrComparisonIsNoKeywordArgument() {
        for (String code :
                List.of("for (zzz = 0; ; ) {}", "String.valueOf(zzz == 1)", "zzz += 1", "if (zzz = true) {}"))
            assertTrue(failure(code).endsWith("zzz is not there yet: run the cell that makes it first"), code);
    }

    @Test
    void aDeclarationThatWaitsForATypeSuggestsItsImport() {
        assertEquals(
                """
                Unresolved in cell, line 1: held cannot be used yet: it needs class ReentrantLock
                    boolean held() { return new ReentrantLock().isLocked(); }
                                                ^^^^^^^^^^^^^
                cannot find symbol
                  symbol:   class ReentrantLock
                perhaps: import java.util.concurrent.locks.ReentrantLock;""",
                failure("boolean held() { return new ReentrantLock().isLocked(); }\nheld()"));
    }

    @Test
    void aRecordThatWaitsForATypeNamesItAndItsImport() {
        assertEquals(
                """
                Compile error in cell, line 2
                    new Dice(null)
                        ^^^^
                cannot find symbol
                  symbol:   class Dice
                Unresolved in cell, line 1: Dice cannot be used yet: it needs class RandomGenerator
                    record Dice(RandomGenerator random) {}
                                ^^^^^^^^^^^^^^^
                cannot find symbol
                  symbol:   class RandomGenerator
                  location: class Dice
                perhaps: import java.util.random.RandomGenerator;""",
                failure("record Dice(RandomGenerator random) {}\nnew Dice(null)"));
    }

    @Test
    void whatWaitsIsFollowedToWhatIsMissing() {
        String chain = failure(
                "record Inner(Phaser p, Outer o) {}\nrecord Outer(Inner i) {}\nint use(Outer o) { return 1; }\nuse(null)");
        assertTrue(chain.contains(": use cannot be used yet: it needs class Outer\n"), chain);
        assertTrue(chain.contains("\nperhaps: import java.util.concurrent.Phaser;"), chain);
        String variable = failure("Qwxyz thing;\nthing.toString()");
        assertTrue(variable.contains(": thing cannot be used yet: it needs class Qwxyz\n    Qwxyz thing;\n"), variable);
    }

    @Test
    void aTypeWhoseStaticMethodIsCalledGetsItsImportToo() {
        String failure = failure("void park() { LockSupport.parkNanos(1); }\npark()");
        assertTrue(failure.endsWith("\nperhaps: import java.util.concurrent.locks.LockSupport;"), failure);
    }

    /** There, JShell completes to nothing at all. */
    @Test
    void aNameThatIsMissingInAnAnonymousClassIsReported() {
        String code = "new Object() { public String toString() { return \"\" + size; } }";
        assertTrue(failure(code).contains("symbol: variable size"), failure(code));
    }

    @Test
    void theNearestNameIsSuggested() {
        assertTrue(failure("text.lenght()").endsWith("did you mean length?"), failure("text.lenght()"));
        assertTrue(failure("conter + 1").endsWith("did you mean counter?"), failure("conter + 1"));
        assertTrue(failure("Strng s = null;").endsWith("did you mean String?"), failure("Strng s = null;"));
    }

    /** JShell makes records of cells public, and their constructors not. */
    @Test
    void theWordThatAConstructorOfARecordLacksIsSuggested() {
        String record = "record Rate(double eta) { Rate { if (eta <= 0) throw new IllegalArgumentException(); } }";
        assertTrue(
                failure(record).endsWith("\nrecords of cells are public: write public before the constructor"),
                failure(record));
        evaluator
                .run("cell", record.replace("{ Rate", "{ public Rate"), v -> {})
                .ifPresent(f -> {
                    throw new AssertionError(f.plain());
                });
    }

    @Test
    void whatNoCellHasMadeYetIsToBeMadeFirst() {
        assertEquals(
                """
                Compile error in cell, line 1
                    experiment.run(10)
                    ^^^^^^^^^^
                cannot find symbol
                  symbol:   variable experiment
                experiment is not there yet: run the cell that makes it first""",
                failure("experiment.run(10)"));
        for (String code : List.of("experiment + 1", "chart.save()", "helper(3)", "new Zzyzx()", "z + 1"))
            assertTrue(failure(code).endsWith(" is not there yet: run the cell that makes it first"), failure(code));
        assertTrue(failure("text.zzyzx()").endsWith("location: variable text of type String"), failure("text.zzyzx()"));
    }

    @Test
    void aNameWithACapitalIsSuggestedForAVariableWhereItFits() {
        assertTrue(failure("x.length").endsWith("did you mean X?"), failure("x.length"));
        assertTrue(failure("x == null").endsWith("did you mean X?"), failure("x == null"));
        assertTrue(failure("math.abs(1)").endsWith("did you mean Math?"), failure("math.abs(1)"));
        assertTrue(failure("string s = text;").contains("did you mean String?"), failure("string s = text;"));
    }

    @Test
    void aSwapOfNeighboursIsOneChange() {
        assertEquals(1, Spelling.distance("lenght", "length"));
        assertEquals(0, Spelling.distance("Length", "length"));
        assertEquals(3, Spelling.distance("kitten", "sitting"));
        assertEquals(3, Spelling.distance("", "abc"));
    }

    @Test
    void shortNamesAreNotMistakenForAnything() {
        assertEquals(Optional.empty(), Spelling.nearest("ab", List.of("xy"), 3));
        assertEquals(Optional.of("ac"), Spelling.nearest("ab", List.of("xy", "ac"), 3));
        assertEquals(Optional.empty(), Spelling.nearest("a", List.of("b"), 3));
    }
}
