package grapevine.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;

import grapevine.kernel.internal.jshell.Failure;
import grapevine.kernel.internal.jshell.Imports;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ImportsTest {

    private final Evaluator evaluator = new Evaluator(Settings.of(Map.of()));

    private Object value(String code) {
        AtomicReference<Object> shown = new AtomicReference<>();
        evaluator.run("cell", code, shown::set).ifPresent(f -> {
            throw new AssertionError(f.plain());
        });
        return shown.get();
    }

    /** The length of the source that JShell compiles for a cell. */
    private int compiled(String code) {
        value(code);
        Imports all = evaluator.imports();
        return evaluator.analysis().wrapper(all.get(all.size() - 1)).wrapped().length();
    }

    @Test
    @Tag("slow")
    void whatIsCompiledForACellDoesNotGrowWithTheNumberOfVariables() {
        value("int sum = 0;");
        int declaration = compiled("int first = 1000;");
        int use = compiled("sum += first;");
        for (int i = 100; i < 400; i++) value("int v" + i + " = sum;");
        assertEquals(declaration, compiled("int other = 1000;"), 10);
        assertEquals(use, compiled("sum += other;"), 10);
        assertEquals(use, compiled("sum += first;"), 10);
    }

    @Test
    void aMethodFindsAVariableThatIsDeclaredBeforeItOrAfterIt() {
        value("int before = 1;");
        value("int sum() { return before + after + end(); }");
        value("int after = 2;");
        value("int end() { return 3; }");
        assertEquals(6, value("sum()"));
    }

    @Test
    void aMethodFollowsAVariableThatIsDeclaredAgainWithAnotherType() {
        value("int factor = 2; int size = 3;");
        value("Object area() { return factor * size; }");
        value("double size = 1.5;");
        assertEquals(3.0, value("area()"));
    }

    @Test
    void aMethodIsCompiledAgainWithItsOwnVariables() {
        value("int old = 5;");
        value("int twice() { int local = old; return 2 * local; }");
        value("String local = \"the method above has a variable of this name\";");
        assertEquals(10, value("twice()"));
    }

    @Test
    void methodsOfOneNameFindTheirVariablesWhenOneCallsAnother() {
        value("int one = 1; int two = 2;");
        value("int add(int x) { return x + one; }");
        value("int add(int x, int y) { return add(x) + add(y) + two; }");
        assertEquals(7, value("add(1, 2)"));
    }

    @Test
    @Tag("slow")
    void whatUsesATypeFindsItsVariablesWhenTheTypeIsDeclaredAgain() {
        value("int start = 4;");
        value("record Point(int x) {}");
        value("Point point = new Point(start);");
        value("int x() { return new Point(start).x(); }");
        value("record Point(int x) { public Point { x = 10 * x; } }");
        assertEquals(40, value("x()"));
        assertEquals(40, value("point = new Point(start);\npoint.x()"));
    }

    @Test
    void aVariableIsFoundInALambdaAndBehindOneOfItsName() {
        value("int seen = 3; int hidden = 4;");
        assertEquals(3, value("java.util.function.IntSupplier get = () -> seen;\nget.getAsInt()"));
        assertEquals(5, value("{ int hidden = 5; seen = hidden; }\nseen"));
        assertEquals(4, value("hidden"));
    }

    @Test
    void aVariableCanHaveTheNameOfAClass() {
        value("class Twin { static int size = 2; }");
        value("int Twin = 1;");
        assertEquals(1, value("Twin"));
        assertEquals(2, value("new Twin().size"));
    }

    @Test
    void aVariableKeepsATypeWithoutAName() {
        value("var a = new Object() { int x = 7; };");
        value("var b = a;");
        value("var c = b;");
        assertEquals(7, value("c.x"));
    }

    @Test
    void aNameIsFoundHoweverItIsWritten() {
        value("int size = 7;");
        assertEquals(7, value("\\u0073ize"));
        assertEquals(7, value("si\u200bze"));
        assertEquals(7, value("size\u200b"));
    }

    @Test
    void aPieceWithAnErrorRunsOnlyOnce() {
        value("int count = 0;");
        Optional<Failure> failure = evaluator.run("cell", "int x = ++count, y = \"text\";", value -> {});
        assertEquals("CompileError", failure.orElseThrow().name());
        assertEquals(1, value("count"));
    }
}
