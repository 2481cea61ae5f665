package grapevine.core;

import grapevine.base.AppendOnlyList;
import grapevine.base.Quoted;
import grapevine.core.measures.MetricTable;
import grapevine.core.text.NumberText;
import java.util.List;
import java.util.Set;

/**
 * The measurements of a run in order of its rounds, beginning with the initial models.
 *
 * @param rows one measurement per evaluated round; empty only if the first one was interrupted, or if a chart
 *     leaves out an average that lacks seeds
 * @param subject what was run
 */
public record History(List<Measurement> rows, Subject subject) {

    /** Measurements without a description of the run. */
    public History(List<Measurement> rows) {
        this(rows, Subject.NONE);
    }

    /** Keeps its own copy of the rows. */
    public History {
        rows = AppendOnlyList.copyOf(rows);
    }

    /** The newest measurement. */
    public Measurement last() {
        return rows.get(rows.size() - 1);
    }

    /** The names of the metrics, in the order in which they were measured. */
    public Set<String> metrics() {
        return last().values().keySet();
    }

    /** Rejects a metric that was not measured. */
    public void require(String metric) {
        if (!metrics().contains(metric))
            throw new IllegalArgumentException("a metric needs to be one of " + String.join(", ", metrics()) + ", got "
                    + Quoted.of(metric) + MetricTable.obstacle(metric, metrics()));
    }

    /** What was run, the number of measurements, and the last one. */
    @Override
    public String toString() {
        String of = subject == null || subject.method().isEmpty() ? "" : " of " + subject.method();
        String heading = "History" + of + " with " + NumberText.count(rows.size(), "measurement");
        if (subject != null && !subject.missingSeeds().isEmpty()) heading += ", " + subject.missingSeeds();
        return rows.isEmpty() ? heading : heading + ", the last after " + last();
    }
}
