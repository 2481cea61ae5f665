package grapevine;

import static org.junit.jupiter.api.Assertions.assertEquals;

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

/** Users' names that tables have for other columns. */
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
    void aTakenNameGetsANumber() {
        Table history = sweep(RING.metric(Metric.of("Bytes", now -> MARK)).metric(Metric.of("seed", now -> MARK)))
                .run(1)
                .tidy();

        assertEquals("7", history.getString(1, "seed"));
        assertEquals(8 * 8, history.longColumn("bytes").getLong(1));
        assertEquals(MARK, history.doubleColumn("seed (2)").getDouble(1));
        assertEquals(MARK, history.doubleColumn("Bytes (2)").getDouble(1));
    }

    @Test
    void aMetricOfEachClientLeavesTheOtherColumnAsItIs() {
        for (String name : List.of("Value", "distanceFromMean"))
            try (Run plain = RING.run(0);
                    Run run = RING.metric(perClient(name)).run(0)) {
                assertEquals(
                        plain.clients().column(name).asList(),
                        run.clients().column(name).asList());
                assertEquals(MARK, run.clients().doubleColumn(name + " (2)").getDouble(0));
            }
    }

    @Test
    void aMetricKeepsItsNameWhereThatIsFree() {
        try (Run run = RING.metric(perClient("Seed")).run(1)) {
            assertEquals(MARK, run.value("Seed"));
            assertEquals(MARK, run.table().doubleColumn("Seed").getDouble(1));
        }
    }

    @Test
    @Tag("slow")
    void aMetricNamedLikeAnyColumnLosesNoColumn() {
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
            assertEquals(
                    usual.stream().map(Table::columnCount).toList(),
                    tables(faulty, perClient(name)).stream()
                            .map(Table::columnCount)
                            .toList(),
                    name);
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
