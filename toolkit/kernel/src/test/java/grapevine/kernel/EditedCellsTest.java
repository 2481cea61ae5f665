package grapevine.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What variables hold after cells are edited. The expected values are those of the same cells in Python. */
@Tag("slow")
class EditedCellsTest {
    private final TestNotebook notebook = new TestNotebook();

    private Object value(String... cells) {
        return notebook.value(cells);
    }

    private String message(String cell) {
        return notebook.failure(cell).message();
    }

    private void assertFailsWith(String part, String cell) {
        String text = notebook.failure(cell).plain();
        assertTrue(text.contains(part), text);
    }

    @Test
    void aChainOfVariablesKeepsItsValuesWhenItsFirstIsEdited() {
        value("var n = 8; var links = counted(2 * n); var bytes = 4 * links;");
        assertEquals("9 16 64", value("var n = 9;", "n + \" \" + links + \" \" + bytes"));
        assertEquals("a 16 64", value("var n = \"a\";", "n + \" \" + links + \" \" + bytes"));
        assertEquals(1, notebook.counted.get());
    }

    @Test
    void aDeclarationThatFailsLeavesTheEarlierOne() {
        value("int n = 8; record P() { int n2() { return 2 * n; } } int f(P p) { return p.n2(); } var p = new P();");
        for (String cell : List.of(
                "int n = \"a\";",
                "var n = failing(\"a\");",
                "int n = interrupted(1);",
                "record P() { int n2() { return \"a\"; } }",
                "int f(P p) { return \"a\"; }",
                "import no.such.P;")) {
            notebook.failure(cell);
            assertEquals(40, value("n + f(p) + f(new P())"), cell);
        }
    }

    @Test
    void aVariableWhoseFirstDeclarationFailedHasNoValueUntilItIsAssigned() {
        notebook.failure("int n = failing(1);");
        assertEquals("`n` has no value, since its declaration in cell 1 did not finish; run it again", message("n"));
        assertEquals(3, value("n = 3;", "n"));
    }

    @Test
    void aDeclarationOfSeveralVariablesEndsAtTheFirstThatFails() {
        value("var a = \"a\"; int b = 2, c = 3;");
        assertEquals("on purpose", message("int a = 4, b = failing(5), c = 6;"));
        assertEquals(423, value("100 * a + 10 * b + c"));
    }

    @Test
    void aDeclarationCanUseTheEarlierValueOfItsVariable() {
        assertEquals(9.5, value("int n = 8;", "int n = n + 1;", "double n = n + 0.5;", "n"));
        assertEquals("`m` has no value yet; its declaration cannot use it", message("int m = m + 1;"));
    }

    @Test
    void anOlderLambdaSharesVariablesAndMethodsWithLaterCells() {
        value("int n = 1; int step(int... all) { return 1; } Runnable add = () -> n += step(); add.run();");
        assertEquals(120, value("int n = 10; int step(int... all) { return 100; }", "n = 20; add.run(); n"));
    }

    @Test
    void anOlderLambdaStaysWithTheLastValueOfATypeThatItCanRead() {
        value("int n = 1; IntSupplier next = () -> ++n;");
        assertEquals(
                List.of("`next` was computed with the earlier `n`; to update it, run cell 1 again"),
                notebook.notes("double n = 0.5;", "next.getAsInt()"));
        assertEquals(3.5, value("next.getAsInt() + n"));
        assertEquals(16, value("int n = 7;", "next.getAsInt() + n"));
    }

    @Test
    void anUndoneEditBringsBackTheClassOfExistingObjects() {
        value("record Q(int a) {} var all = List.of(new Q(1)); int a(Q q) { return q.a(); }");
        assertEquals(1, value("record Q(int a, int b) {}", "record Q(int a) {}", "a(all.get(0))"));
        assertEquals(2, value("record Q(int a, long c) {}", "a(new Q(2, 3))"));
    }

    @Test
    void anObjectOfTheEarlierClassCanBeReadToAssignOneOfTheNew() {
        value("record Q(int a) {} Q p = new Q(1), q = new Q(2);", "record Q(int a) { void f() {} }");
        assertEquals(2, value("p = new Q(q.a());", "p.a()"));
    }

    @Test
    void aResultThatIsReturnedAfterAnInterruptIsAssignedAndNamed() {
        value("record Q(int a) {} int n = 1;");
        assertEquals(
                "n holds what was computed so far; other variables keep their values",
                message("int n = cutShort(new Q(2)).a();"));
        assertEquals(2, value("n"));
    }

    @Test
    void anObjectStaysUsableAfterAnEditOfCommentsOrOfWhatItsClassUses() {
        String record = "record P(int x) {%s int y() { return rate * x + shift(); } }";
        Object p = value("int rate = 2; int shift() { return 0; }", record.formatted(""), "var p = new P(3); p");
        assertEquals(
                List.of(),
                notebook.notes(record.formatted("\n// why\n"), "int rate = 5;", "int shift() { return 1; }", "p"));
        assertSame(p, value("P same = p; same"));
        assertEquals(16, value("p.y()"));
    }

    @Test
    void anObjectKeepsItsEarlierClassAfterAnEditOfItsMethods() {
        value("record P(int x) { int y() { return 1; } } P p = new P(3); var all = List.of(p);");
        value("record P(int x) { int z() { return 2; } }");
        assertEquals("P[x=3]", value("all.get(0)").toString());
        assertEquals(1, value("var first = all.get(0); first.y()"));
        assertEquals(
                "`p` was made with the earlier `P`, and this code needs the new one; run the cell that makes `p` again",
                message("p.z()"));
        assertFailsWith("`all` was made with the earlier `P`", "for (P each : all) each.z();");
        assertFailsWith("`p` was made with the earlier `P`", "P get() { return p; }\nget()");
        assertEquals(2, value("p.y() + all.get(0).y()"));
        assertEquals(2, value("p = new P(4);", "get().z()"));
    }

    @Test
    void aValueIsGoneWhileItsOwnClassHasOtherFields() {
        value("record P(int x) {} var p = new P(3); var all = List.of(p); P none; int x() { return p.x(); }");
        String gone =
                "The value of `p` is gone, since the fields of `P` changed in cell 2; compute it again, or undo that edit";
        assertEquals(List.of(gone), notebook.notes("record P(int x, int y) {}", "1"));
        for (String use : List.of("p", "p.y()", "x()", "var q = p;")) assertEquals(gone, message(use));
        assertEquals("[P[x=3]] null", value("all + \" \" + none"));
        assertEquals(3, value("record P(int x) {}", "x()"));
        assertEquals(List.of(), notebook.notes("record P(int x, long z) {}\nvar p = new P(4, 5);"));
        assertEquals(4, value("x()"));
    }

    @Test
    void aVariableKeepsItsTypeWhenAnotherTakesTheNameOfThatType() {
        value("Date day = new Date(5); List<Integer> list = List.of(6); record Point(int x) {} var p = new Point(7);");
        value("import java.sql.*; record List() {} import java.awt.Point;");
        assertEquals(18L, value("var sum = day.getTime() + list.get(0) + p.x(); sum"));
    }

    @Test
    void aClassCanBeEditedThatUsesAVariableOfItsOwnType() {
        String node = "class Node { int join() { all.add(this); return %d; } }",
                all = "List<Node> all = new ArrayList<>();";
        value(node.formatted(1), all, "new Node().join()");
        assertEquals(1, value(node.formatted(2), "all.size()"));
        assertEquals(2, value(all, "new Node().join()"));
    }

    @Test
    void oneOfTwoOverloadsCanBeEditedAfterAVariableThatBothUse() {
        value("int k = 1; int f(int x) { return k; } int f(String s) { return k; }", "int k = 2;");
        assertEquals(102, value("int f(int x) { return 100; }", "f(1) + f(\"\")"));
    }

    @Test
    void aVariableCanBeDeclaredBeforeItsClass() {
        assertEquals(true, value("int later = 1;", "Later later;", "class Later {}", "later == null"));
    }

    @Test
    void staticFieldsAreComputedAgainOnlyIfTheirClassIsDeclaredAgain() {
        String type = "class C { static final int TWICE = counted(2 * n); }";
        value("int n = 5;", type, "int n = 1;", "C.TWICE", type, "int n = 5;");
        assertEquals(
                List.of(
                        "The static fields of `C` were computed with the earlier `n`; to update them, declare `C` again"),
                notebook.notes("C.TWICE; C.TWICE + 1"));
        assertEquals(2, value("C.TWICE"));
        assertEquals(1, notebook.counted.get());
        assertEquals(10, value(type, "C.TWICE"));
        assertEquals(12, value("n = 6;", type, "C.TWICE"));
        String log = "class Log { static int calls = 1; static int n() { return n; } }";
        assertEquals(2, value(log, "Log.calls++;", "int n = 7;", log, "Log.calls"));
    }

    @Test
    void staticFieldsThatCannotBeKeptAreNamed() {
        value("record P() {} class Counter { static int n; static void add(P p) { n++; } }");
        assertEquals(
                List.of("The static fields of `Counter` start anew, since a type that it uses has changed"),
                notebook.notes("record P(int x) {}"));
    }

    @Test
    void anErrorNamesTheVariableThatIsNullAndTheLineThatRan() {
        value("String text; record P() { int size() { return text.length(); } } var p = new P();");
        value("record P() {\n int size() { return 0; } }");
        assertEquals("Cannot invoke \"String.length()\" because \"text\" is null", message("p.size()"));
        assertFailsWith("at cell 1, line 1 in P.size", "p.size()");
    }
}
