package grapevine;

import static grapevine.fixtures.Refusals.refused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.charts.Chart;
import grapevine.tasks.Quadratic;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls of a sweep and its results that name no setting. */
class SweepWithoutSettingsTest {
    private static final Sweep SWEEP = Sweep.of(Experiment.ring(3)
                    .task(Quadratic.of(new double[][] {{1}, {1}, {1}}, new double[][] {{1}, {2}, {6}})))
            .algorithm("sgd", e -> e.gossipSgd())
            .seeds(0, 1);

    @Test
    void noCallNeedsAnEmptyName() {
        Results results = SWEEP.rates(0.5, 1, 1.5).run(2);
        assertEquals(1, results.rate("sgd"));
        assertEquals(results.mean("", "sgd", "error"), results.mean("sgd", "error"));
        assertEquals(results.deviation("", "sgd", "error"), results.deviation("sgd", "error"));
        assertArrayEquals(results.values("", "sgd", "error"), results.values("sgd", "error"));
        assertEquals(2, results.average("sgd").last().round());
        assertEquals(results.tuning("").json(), results.tuning().json());
        assertEquals(
                results.ranks("paper", "", 1).json(), results.ranks("paper", 1).json());
        assertEquals(0, SWEEP.untilBytes(0).run(2).average("sgd").last().round());
    }

    @Test
    void errorsListNoEmptyName() {
        Results results = SWEEP.run(1);
        refused(
                "a sweep without settings needs no setting, got MNIST; leave it out, as in tuning() and mean(algorithm, metric)",
                () -> results.tuning("MNIST"));
        refused(
                "untilBytes(setting, bytes) needs a sweep with settings, got MNIST before any; call setting(name, change) first, or untilBytes(bytes)",
                () -> SWEEP.untilBytes("MNIST", 1));
    }

    @Test
    void severalSettingsCanGetAPanelEach(@TempDir Path folder) {
        Results results = SWEEP.setting("one step", e -> e)
                .setting("two steps", e -> e.localSteps(2))
                .run(2);
        Chart panels = results.plot("round", "error")
                .colour("algorithm")
                .panel("setting")
                .chart();
        for (String setting : List.of("(a) one step", "(b) two steps"))
            assertTrue(panels.json().contains(setting), setting);
        Results again = Results.from(panels.save(folder.resolve("panels.svg")));
        assertEquals(results.mean("two steps", "sgd", "error"), again.mean("two steps", "sgd", "error"));
        refused(
                "mean(algorithm, metric) needs a sweep with at most one setting, got one step; two steps; call mean(setting, algorithm, metric)",
                () -> results.mean("sgd", "error"));
    }
}
