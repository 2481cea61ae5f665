package grapevine.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a student reads after the usual mistakes in a method or record. */
@Tag("slow")
class CorrectionsTest {
    private static final TestNotebook notebook = new TestNotebook();
    private static final String RECORD =
            """
            record Mine(double rate) implements Rule<Mine.State> {
                record State(Tensor models) {}
                public State step(State state) {
                    Tensor X = state.models();
                    return new State(X.mul(rate));
                }
            }
            new Mine(1).step(new Mine.State(new Tensor(1)))""";

    @BeforeAll
    static void start() {
        notebook.value(
                """
                interface Rule<S> { S step(S state); }
                record Tensor(double value) {
                    Tensor add(double a) { return new Tensor(value + a); }
                    Tensor sub(Tensor other) { return add(-other.value); }
                    Tensor mul(double a) { return new Tensor(value * a); }
                    Tensor mul(Tensor other) { return mul(other.value); }
                    Tensor matMul(Tensor other) { return mul(other); }
                    Tensor neg() { return mul(-1); }
                    Tensor gte(double a) { return this; }
                    Tensor sum(int[] axes, boolean keep) { return this; }
                    static Tensor of(double value) { return new Tensor(value); }
                }
                record Pair(Tensor models, Tensor M) {}
                Tensor A = new Tensor(5), B = new Tensor(2);
                double[] x = {1, 2, 3}; List<Integer> fixed = List.of(1, 2, 3); int i = 0;""",
                RECORD);
    }

    private static List<String> failure(String code) {
        return notebook.failure(code).plain().lines().toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            X.mul(rate)            | X.mul(rat)         | 5 | rat         | did you mean rate?
            new State(X.mul(rate)) | State(X.mul(rate)) | 5 | State       | a constructor needs new: new State(X.mul(rate))
            new State(X.mul(rate)) | State(X, X)        | 5 | State       | a constructor needs new: new State(...)
            new State(X.mul(rate)) | X.mul(rate)        | 5 | X.mul(rate) | the method has to return a new State: return new State(X.mul(rate));
            X.mul(rate)            | X.mul(eta)         | 5 | eta         | eta is not declared here or in a cell that has run; the variables here are rate, state, X
            state.models()         | state              | 4 | state;      | one of its components fits here: state.models()
            public State step      | State step         | 3 | State step  | this method has to be public: public State step(State state)
            """)
    void aMistakeInARecordHasItsLineItsCaretAndItsRemedy(
            String right, String wrong, int line, String marked, String remedy) {
        List<String> error = failure(RECORD.replace(right, wrong));
        String all = String.join("\n", error);
        assertTrue(error.get(0).matches(".* in cell \\d+, line " + line + "\\b.*"), all);
        assertTrue(error.get(1).startsWith(marked, error.get(2).indexOf('^')), all);
        assertEquals(remedy, error.getLast());
    }

    @Test
    void aMissingBraceIsFoundByTheIndentation() {
        List<String> error = failure(
                """
                int f(int a,
                        int b) {
                    if (a > 0) {
                        a--;
                    }
                    while (b > 0) {
                        b--;
                    return a;
                }
                int g() { return 1; }""");
        assertEquals(
                List.of("        while (b > 0) {", "                      ^", "this { is never closed; add its }"),
                error.subList(1, error.size()));
        assertTrue(failure("int f() { return 1; }}").getLast().startsWith("this } closes nothing"));
    }

    @Test
    void aNameInAMethodIsComparedWithTheVariablesAroundIt() {
        notebook.value("double total() {\n  double sum = 0;\n  for (double v : x) summ += v;\n  return sum;\n}");
        List<String> error = failure("total()");
        assertTrue(error.get(0).endsWith(", line 3: total cannot be used yet: it needs variable summ"), error.get(0));
        assertEquals("did you mean sum?", error.getLast());
        assertEquals(
                "k exists only inside the block or method that declares it",
                failure("int last() { for (int k = 0; k < 3; k++) {} return k; }\nlast()")
                        .getLast());
    }

    @Test
    void noImportIsProposedForATypeOfTheCellsOrForAValue() {
        notebook.value(RECORD);
        assertEquals("did you mean Mine.State?", failure("new State(A)").getLast());
        for (String code : List.of("2 * Point", "new NimbusStyle()"))
            assertFalse(failure(code).getLast().contains("import"), code);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            A -= 0.1 * B                           | objects have methods instead of operators: A = A.sub(B.mul(0.1))
            A *= 1 + 2                             | objects have methods instead of operators: A = A.mul(1 + 2)
            A * B                                  | an NDArray has matMul for the matrix product, and mul for that entry by entry: A.mul(B)
            """)
    void theWholeOfAMistakeIsCorrected(String wrong, String advice) {
        assertEquals(1, failure(wrong).stream().filter(advice::equals).count(), String.join("\n", failure(wrong)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            double d = A - B;               | objects have methods instead of operators
            A ** 2                          | Java has no operator for powers; numbers have Math.pow, and an NDArray has pow
            A ^ 2                           | Java has no operator for powers; numbers have Math.pow, and an NDArray has pow
            if (A > 0) {}                   | an NDArray is compared entry by entry, with gt, gte, lt and lte
            A.sum(axis=1, keepdims=true)    | Java has no keyword arguments; pass the values by position
            Pair f() { return A; }          | the method has to return a new Pair, with the components models, M
            Arrays.asList(1, 2).add(3)      | this list has a fixed size; change a copy: new ArrayList<>(...)
            """)
    void aRuleStandsAloneWhereNoCorrectionCompiles(String wrong, String rule) {
        assertTrue(failure(wrong).contains(rule), String.join("\n", failure(wrong)));
    }

    /** The advice ends with an expression that has the value which Python would give. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            A - 0.5 * B       | Tensor[value=4.0]
            (A - B) * (1 + 2) | Tensor[value=9.0]
            1 - A             | Tensor[value=-4.0]
            -A - B            | Tensor[value=-7.0]
            -(A - B) * 2      | Tensor[value=-6.0]
            new Tensor.of(3)  | Tensor[value=3.0]
            fixed.size        | 3
            x[-1]             | 3.0
            x[i - 2]          | 2.0
            fixed.get(-1)     | 3
            fixed.add(4)      | [1, 2, 3]
            """)
    void theCorrectedCodeRuns(String wrong, String value) {
        String corrected = failure(wrong).getLast().replaceFirst(".*: ", "");
        assertEquals(value, String.valueOf(notebook.value(corrected)), corrected);
    }
}
