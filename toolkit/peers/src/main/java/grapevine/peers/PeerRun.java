package grapevine.peers;

import static grapevine.base.Records.require;

import grapevine.Run;
import grapevine.base.ArrayMath;
import grapevine.base.Notice;
import grapevine.charts.Chart;
import grapevine.charts.Curves;
import grapevine.charts.Drawable;
import grapevine.charts.Live;
import grapevine.charts.Tables;
import grapevine.core.History;
import grapevine.core.evaluation.TestSample;
import grapevine.core.measures.MetricTable;
import grapevine.inference.TrainedModel;
import grapevine.peers.internal.wire.Tally;
import grapevine.peers.internal.wire.Tally.Count;
import grapevine.simulation.Simulation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import tech.tablesaw.api.IntColumn;
import tech.tablesaw.api.LongColumn;
import tech.tablesaw.api.StringColumn;
import tech.tablesaw.api.Table;

/**
 * What real peers have learned: all of them if they ran on this machine, or the one at this site. In its history, the
 * messages, bytes and seconds are the real ones.
 */
public final class PeerRun implements Drawable {
    private final String title;
    private final History history;
    private final Ending ending;

    /**
     * What the peers end with.
     *
     * @param shortfalls sentences on who was missed, and why a site has stopped
     * @param restarts of each peer; empty if they are not known
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared or changed
    record Ending(
            History history,
            boolean allRounds,
            List<String> shortfalls,
            double[][] models,
            Optional<TrainedModel> model,
            List<String> peers,
            List<Tally> tallies,
            List<Integer> restarts) {}

    private PeerRun(String title, Ending ending) {
        this.title = title;
        this.ending = ending;
        history = ending.history;
    }

    /** Lets the chart grow. */
    static void show(Live live, String title, Simulation<?> loop, int rounds) {
        History so = loop.recorded();
        live.update(
                loop.round(),
                note(so),
                () -> Curves.growing(Map.of(title, so), MetricTable.mainMetric(so.metrics()), rounds));
    }

    /** Takes the result, also on a thread that was interrupted, and warns if anyone was missed. */
    static PeerRun finished(Live live, String title, Supplier<Ending> ending) {
        boolean interrupted = Thread.interrupted();
        try {
            PeerRun run = new PeerRun(title, ending.get());
            live.finish(run.history.last().round(), note(TestSample.finalScores(run.history)), run::chart);
            if (!run.ending.shortfalls.isEmpty()) Notice.MISSED_ROUNDS.print("warning: " + run.shortfalls());
            return run;
        } finally {
            if (interrupted) Thread.currentThread().interrupt();
        }
    }

    private String shortfalls() {
        return "The run is not complete.\n"
                + String.join("\n", ending.shortfalls).indent(2).stripTrailing();
    }

    private static String note(History history) {
        String metric = MetricTable.mainMetric(history.metrics());
        return metric
                + String.format(Locale.ROOT, " %.4g", history.last().mean(metric))
                + TestSample.remark(history.last(), metric);
    }

    /** The measurements; at a site, those of its own model on its own test examples. */
    public History history() {
        return history;
    }

    /** Whether all peers have done all rounds, and none has missed a message. Otherwise {@link #toString} says who was missed. */
    public boolean complete() {
        return ending.allRounds && ending.shortfalls.isEmpty();
    }

    /** The last mean of a metric over the peers, on the whole test set. */
    public double value(String metric) {
        History full = TestSample.finalScores(history);
        full.require(metric);
        return full.last().mean(metric);
    }

    /** A row for each peer; at a site, its own alone. */
    public double[][] models() {
        return ArrayMath.copy(ending.models);
    }

    /**
     * The mean of the peers' models or, at a site, its own, to predict with or to save.
     *
     * @throws IllegalArgumentException if the peers learned a task without data
     */
    public TrainedModel model() {
        return ending.model.orElseThrow(() -> new IllegalArgumentException(
                "model() needs a run on data, got one on a task; models() has its numbers"));
    }

    /** Whether the peers learned from data, and so have a {@link #model}. */
    public boolean hasModel() {
        return ending.model.isPresent();
    }

    /** The main metric over the rounds. */
    @Override
    public Chart chart() {
        return chart(MetricTable.mainMetric(history.metrics()), "rounds");
    }

    /** A metric over {@code rounds}, {@code bytes}, {@code seconds} or another metric. */
    public Chart chart(String metric, String axis) {
        return Curves.of(Map.of(title, history), metric, axis);
    }

    /** The main metric of the peers and of a simulation, in one chart. */
    public Chart beside(Run simulation) {
        require(simulation != null, "beside(simulation) needs a run, got null");
        Map<String, History> both = new LinkedHashMap<>();
        both.put("simulation", simulation.history());
        both.put(title, history);
        return Curves.of(both, MetricTable.mainMetric(history.metrics()), "rounds");
    }

    /** A row for each measurement. */
    public Table table() {
        return Tables.of(history);
    }

    /**
     * For each peer, how many messages it sent, received and missed, and how many it dropped for each reason.
     *
     * <p>The bytes include headers, encryption, acknowledgements and repeats, but no handshakes or heartbeats. The
     * other columns count:
     *
     * <ul>
     *   <li>missed: messages without which a round went on;
     *   <li>late: those that arrived after their round;
     *   <li>malformed: those of another plan, or with other arrays than the peer sends itself;
     *   <li>oversized: those more than twice as large as in the first rounds, or too far ahead;
     *   <li>replayed: those that arrived twice, which also happens after a restart or a broken connection;
     *   <li>not finite: those with NaN or infinity;
     *   <li>strangers: connections with a key that is no neighbour's.
     * </ul>
     */
    public Table messages() {
        Table table = Table.create("messages", StringColumn.create("peer", ending.peers));
        for (Count what : Count.values())
            table.addColumns(
                    LongColumn.create(what.words, ending.tallies.stream().mapToLong(tally -> tally.get(what))));
        return ending.restarts.isEmpty()
                ? table
                : table.addColumns(
                        IntColumn.create("restarts", ending.restarts.stream().mapToInt(times -> times)));
    }

    /** Its round, its main metric, the largest privacy loss that it knows, and who was missed for how long. */
    @Override
    public String toString() {
        double[] epsilon = history.last()
                .values()
                .getOrDefault("maxEpsilon", history.last().values().get("epsilon"));
        return title + " after " + history.last().round() + " rounds: " + note(TestSample.finalScores(history))
                + (epsilon == null ? "" : String.format(Locale.ROOT, ", epsilon %.3g", epsilon[0]))
                + (ending.shortfalls.isEmpty() ? "" : "\n" + shortfalls());
    }
}
