package grapevine.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares random sequences of declarations, edits, failing cells and interrupts with a plain map of values. */
@Tag("slow")
class EditSequencesTest {
    private static final int STEPS = 40;
    private static final List<String> NAMES = List.of("a", "b", "c", "d");
    private static final List<String> IMPORTS =
            List.of("java.awt.List", "java.util.List", "java.sql.*", "static java.lang.Math.*");

    static LongStream seeds() {
        return LongStream.range(0, TestKernels.LONG ? 30 : 2);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void variablesChangeOnlyWhenCodeAssignsToThem(long seed) {
        List<Long> steps = new Random(seed).longs(STEPS).boxed().toList();
        if (mismatch(steps).isEmpty()) return;
        for (int i = steps.size() - 1; i >= 0; i--) {
            List<Long> fewer = new ArrayList<>(steps);
            fewer.remove(i);
            if (mismatch(fewer).isPresent()) steps = fewer;
        }
        fail(mismatch(steps).orElse("the sequence failed only at times"));
    }

    /** The cells up to the first difference, to paste. Each step has a seed of its own, so any can be left out. */
    private static Optional<String> mismatch(List<Long> steps) {
        Model model = new Model();
        try {
            for (long step : steps) model.step(new Random(step));
            return Optional.empty();
        } catch (AssertionError difference) {
            return Optional.of(String.join("\n", model.cells) + "\n" + difference.getMessage());
        }
    }

    /** The types of variables, with the code that makes a value from a number and reads a number from it. */
    private enum Kind {
        INT("int", "%s", "%s"),
        DOUBLE("double", "0.5 + %s", "(int) %s"),
        TEXT("String", "\"\" + %s", "Integer.parseInt(%s)"),
        RECORD("R", "R.of(%s)", "%s.sum()"),
        LIST("java.util.List<R>", "Arrays.asList(R.of(%s))", "%s.get(0).sum()"),
        LAMBDA("IntSupplier", "((IntFunction<IntSupplier>) x -> () -> x + f()).apply(%s)", "%s.getAsInt()");

        final String type;
        final String make;
        final String read;

        Kind(String type, String make, String read) {
            this.type = type;
            this.make = make;
            this.read = read;
        }
    }

    /** A value, with the version of the record that was current when it was made. */
    private record Value(Kind kind, int number, int body, boolean wide) {}

    /** The notebook has a number {@code g}, a method {@code f} that reads it, and a record {@code R} that calls that. */
    private static final class Model {
        final TestNotebook notebook = new TestNotebook();
        final List<String> cells = new ArrayList<>();
        final Map<String, Value> values = new TreeMap<>();
        int global;
        int shift;
        int body;
        boolean wide;
        int initialisers;

        Model() {
            succeeds("int g = 0; int f() { return g + 0; } Runnable increment = () -> g++; " + record(""));
        }

        void step(Random random) {
            String name = pick(NAMES, random);
            int number = random.nextInt(3);
            switch (random.nextInt(14)) {
                case 0, 1, 2, 3, 4 -> assign(name, random, true);
                case 5 -> assign(name, random, !values.containsKey(name));
                case 6 -> {
                    global = number;
                    succeeds(pick(List.of("var ", "int ", ""), random) + "g = " + number + ";");
                }
                case 7 -> {
                    global++;
                    succeeds("increment.run();");
                }
                case 8 -> {
                    shift = number;
                    succeeds("int f() { return g + " + number + "; }");
                }
                case 9, 10 -> {
                    if (number == 0) wide = !wide;
                    if (number == 1) body = random.nextInt(3);
                    succeeds(record(random.nextBoolean() ? "" : "// a comment\n"));
                }
                case 11 -> succeeds("import " + pick(IMPORTS, random) + ";");
                default -> fails(random.nextBoolean() ? name : "g", random);
            }
            compare();
        }

        private String record(String comment) {
            return "record R(int x%s) { %s static R of(int x) { return new R(x%s); } int sum() { return x + %d + f(); } }"
                    .formatted(wide ? ", int y" : "", comment, wide ? ", 0" : "", body);
        }

        private void assign(String name, Random random, boolean declares) {
            Kind kind = declares
                    ? pick(List.of(Kind.values()), random)
                    : values.get(name).kind();
            String from = pick(NAMES, random), type = random.nextBoolean() ? "var " : kind.type + " ";
            int number = random.nextInt(100);
            String sum = number + " + f()";
            number += global + shift;
            if (!from.equals(name) && values.containsKey(from) && !isGone(values.get(from))) {
                sum += " + " + values.get(from).kind().read.formatted(from);
                number += read(values.get(from));
            }
            initialisers++;
            values.put(name, new Value(kind, number, body, wide));
            succeeds((declares ? type : "") + name + " = " + kind.make.formatted("counted(" + sum + ")") + ";");
        }

        private void fails(String name, Random random) {
            Kind kind = pick(List.of(Kind.values()), random);
            String declaration = kind.type + " " + name + " = ";
            List<String> failures = List.of(
                    declaration + kind.make.formatted("failing(1)") + ";",
                    declaration + kind.make.formatted("interrupted(1)") + ";",
                    declaration + "true;",
                    "var " + name + " = unknown;",
                    "int f() { return true; }",
                    "record R(long z) { int sum() { return true; } }");
            cells.add(pick(failures, random));
            notebook.failure(cells.get(cells.size() - 1));
            if (!name.equals("g") && !values.containsKey(name)) notebook.failure(name);
        }

        private void succeeds(String cell) {
            cells.add(cell);
            notebook.value(cell);
        }

        private boolean isGone(Value value) {
            return value.kind() == Kind.RECORD && value.wide() != wide;
        }

        private int read(Value value) {
            return switch (value.kind()) {
                case INT, DOUBLE, TEXT -> value.number();
                case RECORD, LIST -> value.number() + value.body() + global + shift;
                case LAMBDA -> value.number() + global + shift;
            };
        }

        private void compare() {
            Map<String, Integer> expected = new HashMap<>(Map.of("g", global));
            StringBuilder all = new StringBuilder("Map.of(\"g\", g");
            values.forEach((name, value) -> {
                if (isGone(value)) {
                    String message = notebook.failure(name).message();
                    assertTrue(message.contains("`" + name + "` is gone, since the fields of `R`"), message);
                } else {
                    expected.put(name, read(value));
                    all.append(", \"" + name + "\", " + value.kind().read.formatted(name));
                }
            });
            assertEquals(expected, notebook.value(all + ")"));
            assertEquals(initialisers, notebook.counted.get(), "initialisers that ran");
        }

        private static <T> T pick(List<T> choices, Random random) {
            return choices.get(random.nextInt(choices.size()));
        }
    }
}
