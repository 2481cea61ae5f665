package grapevine.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.kernel.internal.advice.Habit;
import grapevine.kernel.internal.jshell.Failure;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** In the tables, {@code ~} stands for a line break. */
class PythonHabitsTest {
    /** What was typed, and the Java form of its first wrong line. */
    private static final String TRANSLATED =
            """
            e2 = new Rate(8)                => var e2 = new Rate(8);
            for (k = 0; k < 2; k++) {}      => for (var k = 0; k < 2; k++) {}
            Rate(0.1)                       => new Rate(0.1)
            r2 = Rate(len(array))           => var r2 = new Rate(array.length);
            ArrayList()                     => new ArrayList<>()
            p = 1~q = 2~print(p + q)        => var p = 1;
            ok = True                       => ok = true
            boolean no = False;             => boolean no = false;
            String none = None;             => String none = null;
            ok = name is not None;          => ok = name != null;
            len(list)                       => list.size()
            len(name + name)                => (name + name).length()
            len(X)                          => X.size(0)
            array.length()                  => array.length
            range(5)                        => IntStream.range(0, 5)
            print(x, n + 1)                 => System.out.println(x + " " + (n + 1))
            print(array)                    => System.out.println(Arrays.toString(array))
            print x                         => System.out.println(x);
            max(1, n)                       => Math.max(1, n)
            sum(array)                      => Arrays.stream(array).sum()
            str(x)                          => String.valueOf(x)
            int(x + 1)                      => (int) (x + 1)
            name.concat('loss')             => name.concat("loss")
            name.concat('a')                => name.concat("a")
            f"x is {x:.2f}, {n}%"           => "x is %.2f, %s%%".formatted(x, n)
            # it's a comment~int c = 1;     => // it's a comment
            int d = 1; # one                => // one
            var xs = [1, 2, 3];             => var xs = List.of(1, 2, 3);
            ys = [0.5,~  1]                 => var ys = List.of(0.5, 1.0);
            double[][] W = [[1], [2]];      => double[][] W = {{1}, {2}};
            Arrays.sort([2.5, 1.5])         => Arrays.sort(new double[] {2.5, 1.5})
            var m = {'a': 1, 'bc': 2};      => var m = Map.of("a", 1, "bc", 2);
            x ** 2                          => Math.pow(x, 2)
            -x**2**n + (x + 1)**-1          => -Math.pow(x, Math.pow(2, n)) + Math.pow(x + 1, -1)
            3 * x^2 + 1                     => 3 * Math.pow(x, 2) + 1
            ok = ok and n > 2 or not x > 1; => ok = ok && n > 2 || !(x > 1);
            not ok                          => !ok;
            for i in range(3):~  print(i)   => for (int i = 0; i < 3; i++) { ... }
            for (i in range(9, 0, -2)) {}   => for (int i = 9; i > 0; i += -2) {}
            for v in list: print(v)         => for (var v : list) { ... }
            if x > 1:~  n = 1~else:~  n = 2 => if (x > 1) { ... }
            list.replaceAll(lambda v: -v)   => list.replaceAll(v -> -v)
            new Rate(1).eta                 => new Rate(1).eta()
            name.strip.length()             => name.strip().length()
            X - 0.1 * X                     => X.sub(X.mul(0.1))
            X -= X                          => X = X.sub(X)
            1 - X                           => X.neg().add(1)
            (X + 1) ** 2                    => X.add(1).pow(2)
            array - 0.1 * array             => IntStream.range(0, array.length).mapToDouble(i -> array[i] - 0.1 * array[i]).toArray()
            list[0]                         => list.get(0)
            list[-1] = 2.0                  => list.set(list.size() - 1, 2.0)
            map['ab'] = 1.0                 => map.put("ab", 1.0)
            matrix[0, 1]                    => matrix[0][1]
            array[:1]                       => Arrays.copyOfRange(array, 0, 1)
            list.append(2.0)                => list.add(2.0)
            """;

    /** What was typed, and the habit whose example it gets. */
    private static final String EXPLAINED =
            """
            def f(v):~    return v * v  => METHOD
            f = lambda v: 2 * v         => LAMBDA
            import numpy as np          => IMPORT
            from math import sqrt       => IMPORT
            np.zeros(3)                 => NUMPY
            !ls                         => SHELL
            !pip install numpy          => PIP
            zs = []                     => EMPTY_LIST
            counts = {}                 => EMPTY_MAP
            [v * 2 for v in list]       => COMPREHENSION
            1 if ok else 2              => CONDITIONAL
            x in list                   => CONTAINS
            name == 'ab'                => EQUALS
            x ** (1/2)                  => POWER
            matrix * 2                  => ARRAY_ARITHMETIC
            round(x, 2)                 => ROUND
            zip(list, list)             => BUILT_IN
            u, w = 1, 2                 => TUPLE
            del name                    => DELETE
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
                    int size() { return 6; }
                    int size(int axis) { return 2; }
                }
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

    private static List<String> advice(String code) {
        String failure = failure(code);
        assertNotEquals("", failure);
        return failure.lines()
                .filter(line -> line.startsWith("in Java: ")
                        || Stream.of(Habit.values())
                                .anyMatch(habit ->
                                        line.startsWith(habit.explanation().replaceFirst(", for example.*", ""))))
                .toList();
    }

    static Stream<String[]> translated() {
        return TRANSLATED.lines().map(row -> row.split(" +=> "));
    }

    static Stream<String[]> explained() {
        return EXPLAINED.lines().map(row -> row.split(" +=> "));
    }

    static Stream<String> javaMistakes() {
        return JAVA_MISTAKES.lines();
    }

    @ParameterizedTest
    @MethodSource("translated")
    @Tag("slow")
    void aLineOfPythonGetsOneLineOfJavaThatRuns(String python, String java) {
        assertEquals(
                List.of(java),
                advice(python).stream().map(line -> line.split(": ", 2)[1]).toList());
        assertEquals("", failure(java.replace("...", "")));
    }

    @ParameterizedTest
    @MethodSource("explained")
    @Tag("slow")
    void whatHasNoSureTranslationGetsAnExample(String python, Habit habit) {
        assertEquals(List.of(habit.explanation()), advice(python));
    }

    @ParameterizedTest
    @MethodSource("javaMistakes")
    @Tag("slow")
    void anOrdinaryMistakeIsNotTakenForPython(String java) {
        assertEquals(List.of(), advice(java));
    }

    @Test
    void everyExampleCompiles() {
        String members = Stream.of(Habit.values())
                .filter(habit -> habit.explanation().contains("for example: ") && habit != Habit.IMPORT)
                .map(habit -> {
                    String example =
                            habit.explanation().split("for example: ", 2)[1].replace("...", "");
                    if (habit == Habit.METHOD) return example;
                    return example.matches(".*;.*|(for|if) .*")
                            ? "{" + example + "\n}"
                            : "{ Object value = " + example + "; }";
                })
                .collect(Collectors.joining("\n"));
        assertEquals("", failure("if (false) new Object() {" + members + "};"));
    }

    @Test
    void theErrorsThatFollowFromPythonsSyntaxAreLeftOut() {
        assertEquals(
                """
                Compile error in cell, line 1
                    name.concat('loss')
                                ^
                unclosed character literal
                strings take double quotes: name.concat("loss")""",
                failure("name.concat('loss')"));
    }

    @Test
    @Tag("slow")
    void eachLineOfAMethodGetsItsForm() {
        assertEquals(
                List.of(
                        "in Java: var B = A.mul(2);",
                        "objects have methods instead of operators: return A.sub(B.mul(0.1));"),
                advice("Tensor step(Tensor A) {~  B = A * 2;~  return A - 0.1 * B;~}"));
        assertEquals(
                List.of("Java writes true and false: return true;"), advice("boolean yes() {~return True;~}~yes()"));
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
        assertTrue(failure("nmae = \"b\"").endsWith("var nmae = \"b\";\nor did you mean name?"));
        assertTrue(failure("name2 = \"b\"").endsWith("var name2 = \"b\";"));
    }

    @Test
    void aTypeThatIsCalledWithWrongArgumentsIsNotSaidToBeMissing() {
        assertTrue(failure("Rate(name)").endsWith("a constructor needs new: new Rate(...)"));
        assertTrue(failure("List(1)").contains("List is a type without a public constructor"));
        assertTrue(failure("ReentrantLock()").endsWith("perhaps: import java.util.concurrent.locks.ReentrantLock;"));
    }
}
