package grapevine.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.kernel.internal.advice.Habit;
import grapevine.kernel.internal.jshell.Failure;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** In the tables, {@code ~} stands for a line break. */
class PythonHabitsTest {
    /** What was typed, and the habits whose hints it gets. */
    private static final String EXPLAINED =
            """
            e2 = new Rate(8)                => VAR
            for (k = 0; k < 2; k++) {}      => VAR
            r2 = Rate(len(array))           => VAR,LENGTH
            p = 1~q = 2~print(p + q)        => SEMICOLON
            ok = True                       => BOOLEAN
            boolean no = False;             => BOOLEAN
            String none = None;             => NULL
            ok = name is not None;          => NULL
            len(list)                       => LENGTH
            len(name + name)                => LENGTH
            len(X)                          => LENGTH
            array.length()                  => LENGTH
            range(5)                        => RANGE
            print(x, n + 1)                 => PRINT
            print(array)                    => PRINT
            print x                         => PRINT
            max(1, n)                       => MATH
            sum(array)                      => REDUCTION
            str(x)                          => TO_STRING
            int(x + 1)                      => CAST
            name.concat('loss')             => QUOTES
            name.concat('a')                => QUOTES
            f"x is {x:.2f}, {n}%"           => FORMAT
            # it's a comment~int c = 1;     => COMMENT
            int d = 1; # one                => COMMENT
            var xs = [1, 2, 3];             => LIST
            ys = [0.5,~  1]                 => LIST
            double[][] W = [[1], [2]];      => LIST
            Arrays.sort([2.5, 1.5])         => LIST
            var m = {'a': 1, 'bc': 2};      => MAP
            x ** 2                          => POWER
            -x**2**n + (x + 1)**-1          => POWER
            3 * x^2 + 1                     => POWER
            ok = ok and n > 2 or not x > 1; => LOGIC
            not ok                          => LOGIC
            for i in range(3):~  print(i)   => RANGE
            for (i in range(9, 0, -2)) {}   => RANGE
            for v in list: print(v)         => FOR
            if x > 1:~  n = 1~else:~  n = 2 => CONDITION
            list.replaceAll(lambda v: -v)   => LAMBDA
            new Rate(1).eta                 => CALL
            name.strip.length()             => CALL
            X - 0.1 * X                     => OPERATOR
            X -= X                          => OPERATOR
            1 - X                           => OPERATOR
            (X + 1) ** 2                    => POWER
            array - 0.1 * array             => ARRAY_ARITHMETIC
            list[0]                         => INDEX
            list[-1] = 2.0                  => INDEX
            map['ab'] = 1.0                 => QUOTES
            matrix[0, 1]                    => INDICES
            array[:1]                       => SLICE
            list.append(2.0)                => APPEND
            new Table().to_csv("a.csv")     => TO_CSV
            new Table().csv("a.csv")        => TO_CSV
            X.shape                         => GETTER
            Math.sqrt(X)                    => NUMBERS_ONLY
            double d = new NDArray();       => SCALAR
            X @ X                           => PRODUCT
            AbstractMap.SimpleEntry(1, 2)   => NEW
            def f(v):~    return v * v      => METHOD
            f = lambda v: 2 * v             => LAMBDA
            import numpy as np              => IMPORT
            from math import sqrt           => IMPORT
            np.zeros(3)                     => NUMPY
            !ls                             => SHELL
            !pip install numpy              => PIP
            zs = []                         => EMPTY_LIST
            counts = {}                     => EMPTY_MAP
            [v * 2 for v in list]           => COMPREHENSION
            1 if ok else 2                  => CONDITIONAL
            x in list                       => CONTAINS
            name == 'ab'                    => EQUALS
            x ** (1/2)                      => POWER
            matrix * 2                      => ARRAY_ARITHMETIC
            round(x, 2)                     => ROUND
            zip(list, list)                 => BUILT_IN
            u, w = 1, 2                     => TUPLE
            del name                        => DELETE
            """;

    private static final String JAVA_MISTAKES =
            """
            int k = "a";
            !done
            helper(3)
            Unknown(3)
            total = total + 1
            if (ok) { best = x; }
            list + list
            ok ^ 2
            x[0]
            name.length = 3
            String s = "it's # not [1] and so;
            char c = 'ab';
            int[] r = new int(3);
            int[] r = {1, 2;
            x = ok ? lambda : 2 2;
            /** a and b */ int k = 1 /** or c */ 2;
            Predicate<String> not = Predicate.not(String::isEmpty).and(s -> true) 1;
            switch (n) { case 1: if (ok) n++; default: n-- }
            for (int i = 0, i < 3, i++) {}
            for (double in : array) n = n n;
            InputStream in = System.in 1;
            x = array[ok ? 0 : 1] 1;
            if (ok) { n++;
            name.concat(a").concat("is not in it")
            for (double[ row : matrix) {}
            { n++; / sent and received~}
            This is text and not code
            """;

    private static Evaluator evaluator;

    @BeforeAll
    static void start() {
        evaluator = new Evaluator(Settings.of(Map.of()));
        assertEquals(
                "",
                failure(
                        """
                import java.nio.file.*; import java.util.*; import java.util.function.*; import java.util.stream.*;
                record Rate(double eta) {}
                class Tensor {
                    Tensor add(Number n) { return this; }
                    Tensor sub(Tensor t) { return this; }
                    Tensor mul(Number n) { return this; }
                    Tensor pow(Number n) { return this; }
                    Tensor neg() { return this; }
                    int[] getShape() { return new int[] {2, 3}; }
                }
                class NDArray {}
                class Table { void write() {} void columns() {} }
                Tensor X = new Tensor();
                double x = 2, lambda = 1; int n = 3; boolean ok = true; String name = "a";
                double[] array = {1, 2}; double[][] matrix = {{1, 2}};
                List<Double> list = new ArrayList<>(List.of(1.0)); Map<String, Double> map = new HashMap<>();
                """));
    }

    private static String failure(String code) {
        return evaluator
                .run("cell", code.replace('~', '\n'), value -> {})
                .map(Failure::plain)
                .orElse("");
    }

    private static List<Habit> advice(String code) {
        String failure = failure(code);
        assertNotEquals("", failure);
        return failure.lines()
                .flatMap(line -> Stream.of(Habit.values())
                        .filter(habit -> line.equals(habit.rule()) || line.startsWith(habit.rule() + ":")))
                .toList();
    }

    static Stream<String[]> explained() {
        return EXPLAINED.lines().map(row -> row.split(" +=> "));
    }

    static Stream<String> javaMistakes() {
        return JAVA_MISTAKES.lines();
    }

    @ParameterizedTest
    @MethodSource("explained")
    @Tag("slow")
    void aLineOfPythonGetsItsHints(String python, String habits) {
        assertEquals(Stream.of(habits.split(",")).map(Habit::valueOf).toList(), advice(python));
    }

    @ParameterizedTest
    @MethodSource("javaMistakes")
    @Tag("slow")
    void anOrdinaryMistakeIsNotTakenForPython(String java) {
        assertEquals(List.of(), advice(java));
    }

    @Test
    void theErrorsThatFollowFromPythonsSyntaxAreLeftOut() {
        assertEquals(
                """
                Compile error in cell, line 1
                    name.concat('loss')
                                ^
                unclosed character literal
                strings take double quotes""",
                failure("name.concat('loss')"));
    }

    @Test
    @Tag("slow")
    void eachLineOfAMethodGetsItsHint() {
        assertEquals(
                List.of(Habit.VAR, Habit.OPERATOR),
                advice("Tensor step(Tensor A) {~  B = A.neg();~  return B.sub(0.1 * A);~}"));
        assertEquals(List.of(Habit.BOOLEAN), advice("boolean yes() {~return True;~}~yes()"));
    }

    @Test
    void aWordOfPythonBeforeAVariableLeavesItsValue() {
        assertEquals("", failure("String kept = \"here\";"));
        for (String word : List.of("not", "print", "del"))
            assertEquals(1, advice(word + " kept").size());
        assertEquals("", failure("assert kept.equals(\"here\");"));
    }

    @Test
    void anAssignmentMayAlsoBeAMisspelling() {
        assertTrue(failure("nmae = \"b\"").endsWith(Habit.VAR.rule() + "\nor did you mean name?"));
        assertTrue(failure("name2 = \"b\"").endsWith(Habit.VAR.rule()));
    }

    @Test
    void aTypeThatIsCalledIsNotSaidToBeMissing() {
        assertTrue(failure("Rate(name)").endsWith("a constructor needs new: new Rate(...)"));
        assertTrue(failure("ArrayList()").endsWith("a constructor needs new: new ArrayList()"));
        assertTrue(failure("List(1)").contains("List is a type without a public constructor"));
        assertTrue(failure("ReentrantLock()").endsWith("perhaps: import java.util.concurrent.locks.ReentrantLock;"));
    }
}
