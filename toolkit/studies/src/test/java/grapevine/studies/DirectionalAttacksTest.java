package grapevine.studies;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.data.Csv;
import grapevine.inference.TrainedModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class DirectionalAttacksTest {
    private static final DirectionalAttacks BOTH = new DirectionalAttacks();
    private static final DirectionalAttacks ATTACKS = new DirectionalAttacks(true, false, 0.25);

    /** Phi(x) = (3 x_1 - 4 x_2, x_2). */
    private static InputSearch linear(DirectionalAttacks method) {
        return method.on(x -> new double[] {3 * x[0] - 4 * x[1], x[1]}, (x, w) ->
                        new double[] {3 * w[0], w[1] - 4 * w[0]})
                .bounds(new double[] {-1, -2}, new double[] {1, 2});
    }

    @Test
    void anAttackMovesAllInputsByTheSignOfTheGradient() {
        InputSearch search = linear(ATTACKS).maximize(y -> y[0]);
        assertEquals(0, search.run(1, 0).value(), "the gradient counts as an evaluation");
        assertArrayEquals(new double[] {0.25, -0.5}, search.run(2, 0).input()); // a quarter of half of each range
        assertArrayEquals(new double[] {0.575, -1.15}, search.run(4, 0).input(), 1e-12); // then 1.3 times as far
        assertArrayEquals(new double[] {1, -2}, search.run(8, 0).input());
        assertArrayEquals(
                new double[] {-0.25, 0.5}, search.minimize(y -> y[0]).run(2, 0).input());
    }

    @Test
    void anAttackSeesTheInputInTheObjective() {
        InputSearch search = linear(ATTACKS).maximize((x, y) -> y[0] + 5 * x[1]); // 3 x_1 + x_2
        assertArrayEquals(new double[] {0.25, 0.5}, search.run(2, 0).input());
    }

    @Test
    void aSearchGoesOnWhereAnAttackFails() {
        // x_2 >= 0 blocks every attack; the optimum is 3, at (1, 0)
        assertEquals(
                0,
                linear(ATTACKS)
                        .maximize(y -> y[0])
                        .subjectTo(y -> -y[1])
                        .run(300, 0)
                        .value());
        var found = linear(BOTH).maximize(y -> y[0]).subjectTo(y -> -y[1]).run(300, 0);
        assertTrue(found.feasible() && found.outputs()[1] >= 0);
        assertEquals(3, found.value(), 0.01);
        assertEquals(found.value(), found.history().last().mean("objective"));
    }

    @Test
    void anInfeasibleStartIsRepairedOrReported() {
        InputSearch search = linear(ATTACKS).maximize(y -> y[0]);
        assertTrue(search.subjectTo(y -> 1 - y[1]).run(4, 0).feasible()); // x_2 = 0.5 + 0.65
        var impossible = search.subjectTo(y -> 3 - y[1]).run(20, 0);
        assertFalse(impossible.feasible());
        assertEquals(1, impossible.history().last().mean("violation"));
        assertTrue(impossible.toString().startsWith("no feasible input found"));
    }

    @Test
    void aFunctionWithoutAGradientIsCalledWithinTheBoundsAndTheBudget() {
        AtomicInteger calls = new AtomicInteger();
        InputSearch search = ATTACKS.on(x -> {
                    calls.incrementAndGet();
                    assertTrue(Math.abs(x[0]) <= 1 && Math.abs(x[1]) <= 1);
                    return new double[] {Math.hypot(x[0] - 0.3, x[1] + 0.6)};
                })
                .minimize(y -> y[0])
                .bounds(-1, 1)
                .from(1, 1);
        assertArrayEquals(new double[] {0.3, -0.6}, search.run(150, 0).input(), 0.01);
        assertEquals(1 + 150, calls.get());
    }

    /** The yield is 2 heat - 30 time, and heat + 100 time must stay below 200: the best is heat 150, time 0.5. */
    @Test
    @Tag("slow")
    void aModelOfATableIsSearchedInTheUnitsOfItsColumns(@TempDir Path folder) throws IOException {
        StringBuilder text = new StringBuilder("heat,time,yield\n");
        for (int i = 0; i < 100; i++) {
            double heat = 100 + i * 37 % 101, time = 0.5 + i % 7 / 4.0;
            text.append(heat + "," + time + "," + (2 * heat - 30 * time) + "\n");
        }
        Csv plant = new Csv(Files.writeString(folder.resolve("plant.csv"), text), "yield");
        TrainedModel model;
        try (Run run =
                Experiment.complete(2).data(plant).model("linear").batch(8).run(60)) {
            model = run.model();
        }
        var found = BOTH.on(model)
                .maximize(y -> y[0])
                .subjectTo((x, y) -> x[0] + 100 * x[1] - 200)
                .bounds(new double[] {100, 0.5}, new double[] {200, 2})
                .run(150, 0);
        assertTrue(found.feasible());
        assertEquals(285, found.value(), 3);
        assertEquals(model.predict(found.input()).values()[0], found.value());
    }

    @Test
    void badInputIsRefused() {
        InputSearch search = linear(BOTH).maximize(y -> y[0]);
        refuses("DirectionalAttacks needs attacks or search, got neither", () -> new DirectionalAttacks(false, false));
        refuses("DirectionalAttacks needs a finite radius > 0, got 0.0", () -> new DirectionalAttacks(true, true, 0));
        refuses("bounds(lower, upper) needs lower <= upper, got 1.0 > 0.0 at index 0", () -> search.bounds(1, 0));
        refuses("from(start) needs a start of finite numbers, got NaN at index 1", () -> search.from(0, Double.NaN));
        refuses("from(start) needs a number for each of 2 bounds, got 3", () -> search.from(0, 0, 0)
                .run(1, 0));
        refuses(
                "from(start) needs a start within the bounds, got 3.0 at index 1, outside [-2.0, 2.0]",
                () -> search.from(0, 3).run(1, 0));
        refuses("run(evaluations, seed) needs an objective, got none; call maximize(y -> y[0])", () -> linear(BOTH)
                .run(1, 0));
        refuses(
                "subjectTo(constraint) needs a function that gives a number, got NaN",
                () -> search.subjectTo(y -> Double.NaN).run(1, 0));
        refuses(
                "maximize(objective) needs a function of 2 inputs and 2 outputs, got one that reads beyond an array",
                () -> search.maximize(y -> y[2]).run(1, 0));
        refuses("on(function, gradient) needs a gradient of length 1, got null", () -> BOTH.on(x -> x, (x, w) -> null)
                .maximize(y -> y[0])
                .bounds(0, 1)
                .run(1, 0));
        refuses(
                "on(function) needs a function of as many inputs as the bounds or the start have, 1, got one that reads"
                        + " beyond an array; call from(start)",
                () -> search.bounds(0, 1).run(1, 0));
    }

    private static void refuses(String message, Executable call) {
        assertEquals(message, assertThrows(IllegalArgumentException.class, call).getMessage());
    }
}
