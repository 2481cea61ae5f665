package grapevine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.channel.ConstantTime;
import grapevine.core.Metric;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tech.tablesaw.api.Table;

/** Users' names that tables have for other columns.  */
class ColumnNamesTest {
    private static final Experiment RING = Experiment.ring(4).consensusOnly();
    private static final double MARK = 4711;

    private static Metric perClient(String name) {
        return now -> Map.of(
                name,
                DoubleStream.generate(() -> MARK).limit(now.models().size(0)).toArray());
    }

    private static Sweep sweep(Experiment experiment) {
        return Sweep.of(experiment).algorithm("plain", e -> e).seeds(7);
    }

    private static List<Table> tables(Experiment experiment, Metric metric) {
        try (Run run = experiment.metric(metric).run(2)) {
            return List.of(
                    run.table(),
                    run.clients(),
                    run.measure(metric),
                    sweep(experiment.metric(metric)).run(2).tidy());
        }
    }

    @Test
    @Tag("slow")
    void aMetricNamedLikeAnyColumnIsRefusedBeforeTheFirstRound() {
        Experiment faulty = RING.availability(a -> a.crash(1, 3))
                .timing(t -> t.link(new ConstantTime(2)))
                .metric(perClient("first"));
        List<Table> usual = tables(faulty, perClient("free"));
        Set<String> names = new TreeSet<>();
        usual.forEach(table -> names.addAll(table.columnNames()));
        names.removeIf(name -> name.startsWith("free"));
        for (String column : names) {
            String upper = column.toUpperCase(Locale.ROOT),
                    name = upper.equals(column) ? column.toLowerCase(Locale.ROOT) : upper;
            String told = assertThrows(
                            IllegalArgumentException.class,
                            () -> faulty.metric(perClient(name)).run(0),
                            name)
                    .getMessage();
            assertTrue(told.startsWith("metric(metric) needs a name of its own, got \"" + name + '"'), name + told);
        }
    }

    @Test
    void algorithmsNamedLikeTheColumnsOfASweepKeepTheirOwn() {
        Results results = sweep(RING)
                .setting("SOURCE", e -> e)
                .algorithm("Source", e -> e)
                .algorithm("Setting", e -> e)
                .run(1);
        assertEquals(
                List.of("setting", "plain", "Source", "Setting (2)"),
                results.table().columnNames());
        assertEquals(
                List.of("setting", "plain", "Source"),
                results.against("Setting").columnNames());
        assertEquals(
                List.of("setting", "source", "plain", "Source (2)", "Setting (2)"),
                results.beside("paper", new double[][] {{1, 2, 3}}).columnNames());
    }

    @Test
    void aBudgetNamedLikeAColumnOfThePilotKeepsItsOwn() {
        Contender one = Contender.of("one", "1", (value, seed, heldOut) -> new Contender.Outcome(1, MARK));
        Claim claim = Claim.that("it holds").system(one).rival(one).control(one).floor(one);
        assertEquals(
                MARK, claim.budget("chosen").pilot().doubleColumn("chosen (2)").getDouble(0));
    }
}
