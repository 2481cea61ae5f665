package grapevine.lab.setup;

import grapevine.core.Measurement;
import grapevine.core.evaluation.TestSample;
import grapevine.core.measures.ClientStatistic;
import grapevine.core.measures.TargetCost;
import grapevine.core.measures.Thresholds;
import java.util.Arrays;
import java.util.Locale;

/** Tells which numbers of a run are those of a random sample of its clients, since it has too many to test all. */
public final class ClientSample {
    /** The column of a table of measurements that has the size of the sample. */
    public static final String SIZE = "clients_tested";

    private ClientSample() {}

    /** The number of clients that are tested. */
    public static int size(Setup setup) {
        int tested = setup.learning() instanceof OwnTask own ? own.task().tested() : TestSample.MOST_CLIENTS;
        return Math.min(tested, honest(setup));
    }

    private static int honest(Setup setup) {
        if (setup.centralized()) return 1;
        return setup.topology().clients()
                - (setup.attackers() == null ? 0 : setup.attackers().clients());
    }

    /** Whether a metric is a statistic of the sample. If all have the same model, as with a server, it is that of all. */
    public static boolean usedFor(Setup setup, Measurement row, String metric) {
        if (size(setup) == honest(setup) || metric == null || metric.isEmpty()) return false;
        String watched = TargetCost.of(metric).map(TargetCost::metric).orElse(metric);
        String base = ClientStatistic.base(watched);
        double[] scores = row.values().getOrDefault(base, new double[0]);
        if (scores.length == size(setup))
            return scores.length == 1
                    || Arrays.stream(scores).distinct().count() > 1
                    || row.mean("consensusDistance") > 0;
        // A published run has only means. Those of the task's scores stand beside the scores of the mean model.
        double common = row.mean("meanModel" + Character.toUpperCase(base.charAt(0)) + base.substring(1));
        return scores.length == 1 && (Thresholds.above(scores[0], common) || Thresholds.below(scores[0], common));
    }

    /** Such as {@code 100 of 300 clients tested}; empty if the metric covers all clients. */
    public static String words(Setup setup, Measurement row, String metric) {
        return usedFor(setup, row, metric)
                ? String.format(Locale.ROOT, "%,d of %,d clients tested", size(setup), honest(setup))
                : "";
    }

    /** The size of the sample in brackets, to follow a metric's value; empty if it covers all clients. */
    public static String remark(Setup setup, Measurement row, String metric) {
        return usedFor(setup, row, metric) ? " (" + words(setup, row, metric) + ")" : "";
    }
}
