package grapevine.channel;

import static grapevine.base.Records.require;

import grapevine.base.files.FileLabels;
import grapevine.base.files.FileNames;
import grapevine.base.stored.Added;
import grapevine.channel.files.ClientOrder;
import grapevine.channel.files.ClientRows;
import grapevine.channel.files.Intervals;
import grapevine.channel.files.RowSample;
import grapevine.channel.files.TraceReader;
import grapevine.graph.files.GraphFile;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;

/**
 * When each client is online, read from a CSV file. Use it as {@code availability(a ->
 * a.trace(AvailabilityTrace.read("online.csv")))}.
 *
 * <pre>
 *   client,from,to
 *   0,0,
 *   1,0,10
 *   1,20,
 *   2,30,50
 * </pre>
 *
 * <p>Client 0 is always online, 1 misses the rounds 10 to 19, and 2 takes part in the rounds 30 to 49. With {@link
 * #timed(boolean)} and in an asynchronous run, the numbers are virtual times. Scores leave a client out before its first interval and after its last.
 *
 * @param label what charts and printed experiments show instead of the times
 * @param names the client of each row, by which a run joins it with the data, the graph and other files; empty if they have no names
 * @param changes for each client, the ascending times >= 0 at which it comes online, goes offline, comes online, ...
 * @param timed whether the numbers are virtual times or rounds; null: not said
 */
public record AvailabilityTrace(String label, List<String> names, List<List<Double>> changes, @Added Boolean timed) {
    private static final MathContext DIGITS = new MathContext(14); // 100 * 0.07 has to be round 7, not just after it

    /** A trace that counts rounds or, in an asynchronous run, virtual time. */
    public AvailabilityTrace(String label, List<String> names, List<List<Double>> changes) {
        this(label, names, changes, null);
    }

    public AvailabilityTrace {
        String call = "AvailabilityTrace(label, names, changes)";
        require(label != null, call + " needs a label, got null");
        changes = ClientOrder.checkedRows(call, changes);
        names = ClientOrder.checkedNames(call, names, changes.size());
        for (List<Double> times : changes)
            for (int k = 1; k < times.size(); k++)
                if (times.get(k) <= times.get(k - 1))
                    throw new IllegalArgumentException(
                            call + " needs ascending times, got " + times.get(k) + " after " + times.get(k - 1));
    }

    /**
     * The trace in a file of intervals ({@code client,from,to}), of events ({@code time,client,event}), or of a 0 or 1
     * for each client and time step. Lines may come in any order, and intervals may overlap. Each client needs a line or
     * a column; an interval without times is never online. {@link #readNotes} says how the file was understood. It is read now, and
     * a saved run contains its times.
     *
     * <p>An interval includes its start but not its end, and has no end if {@code to} is empty. Events are words such
     * as join and leave, add and remove, up and down, or fault_start and fault_end. Unclear files are read as follows:
     *
     * <ul>
     *   <li>A client whose first event is a departure is online from time 0. With 0 and 1, a client is offline before
     *       its first line.
     *   <li>A join and a departure at the same time change nothing, and neither does a repeated event.
     *   <li>Under overlapping faults, a client is offline until all have ended.
     *   <li>The last event or time step holds from then on.
     *   <li>If the first cell of a matrix of 0 and 1 names neither time nor clients, labels such as {@code t0} are
     *       times, and other words are clients. Without either, the file is refused.
     *   <li>Three numeric columns without a header are intervals, and are refused if the last has only 0 and 1.
     * </ul>
     *
     * @throws IllegalArgumentException if the file is missing or holds something else
     */
    public static AvailabilityTrace read(Path file) {
        ClientRows read = TraceReader.read(file);
        return new AvailabilityTrace(GraphFile.label("AvailabilityTrace.read(", file, ")"), read.names(), read.rows());
    }

    /** As {@link #read(Path)}, by the file's name: {@code read("online.csv")}. */
    public static AvailabilityTrace read(String file) {
        return read(FileNames.path("read(file)", file));
    }

    /**
     * How {@link #read(Path)} understands a file, and what it skips: a line for each decision.
     *
     * @throws IllegalArgumentException if the file is missing or holds something else
     */
    public static List<String> readNotes(Path file) {
        return TraceReader.read(file).notes();
    }

    /** All times multiplied by a factor, such as {@code 1.0 / 60} for a trace in seconds and rounds of a minute. */
    public AvailabilityTrace scale(double factor) {
        require(factor > 0 && Double.isFinite(factor), "scale(factor) needs a finite factor > 0, got " + factor);
        BigDecimal times = BigDecimal.valueOf(factor);
        return mapped(
                ".scale(" + factor + ")",
                t -> BigDecimal.valueOf(t).multiply(times, DIGITS).doubleValue());
    }

    /** The trace from this time on, which becomes 0. */
    public AvailabilityTrace startAt(double time) {
        require(time >= 0 && Double.isFinite(time), "startAt(time) needs a finite time >= 0, got " + time);
        BigDecimal start = BigDecimal.valueOf(time);
        return mapped(
                ".startAt(" + time + ")",
                t -> Math.max(0, BigDecimal.valueOf(t).subtract(start).doubleValue()));
    }

    /**
     * Says whether the trace's numbers are virtual times or rounds. By virtual time, a round waits until somebody is
     * online, and a server loses the upload of a client that leaves before it has finished.
     *
     * <p>A client joins with its initial model, or with the server's. On a graph, whoever is online at the start of a
     * round finishes it. Crashes, churn and splits of a synchronous run always count rounds. {@code until(time)} stops
     * at the end of the trace. After that, {@code run(rounds)} ends an asynchronous run with an error, while a
     * synchronous one warns and does empty rounds.
     */
    public AvailabilityTrace timed(boolean on) {
        return new AvailabilityTrace(FileLabels.then(label, ".timed(" + on + ")"), names, changes, on);
    }

    /**
     * The trace of so many clients, drawn at random. They keep their names, and so select their rows from other files.
     *
     * @throws IllegalArgumentException if the trace has fewer
     */
    public AvailabilityTrace sample(int clients, long seed) {
        RowSample sample = RowSample.of(label, names, changes.size(), clients, seed, Optional.empty());
        return new AvailabilityTrace(sample.label(), sample.names(), sample.from(changes), timed);
    }

    /** The trace with these names for its rows, in the order of {@link #names()}, such as {@code data.load().clients()}. */
    public AvailabilityTrace rename(List<String> clients) {
        return new AvailabilityTrace(ClientOrder.renamed(label, clients, changes.size()), clients, changes, timed);
    }

    private AvailabilityTrace mapped(String call, DoubleUnaryOperator time) {
        return new AvailabilityTrace(
                FileLabels.then(label, call),
                names,
                changes.stream()
                        .map(own -> new Intervals(own).map(time).bounds())
                        .toList(),
                timed);
    }

    @Override
    public String toString() {
        return FileLabels.printed(label);
    }
}
