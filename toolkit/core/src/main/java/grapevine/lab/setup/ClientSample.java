package grapevine.lab.setup;

import grapevine.core.Measurement;
import grapevine.core.evaluation.TestSample;
import grapevine.core.measures.ClientStatistic;
import grapevine.core.measures.TargetCost;
import grapevine.metrics.MeanModelScores;
import java.util.Locale;

/** Tells which numbers in the history of a run are those of a random sample of its clients, since it has too many to test all. */
public final class ClientSample {

    private ClientSample() {}

    private static int honest(Setup setup) {
        if (setup.centralized()) return 1;
        return setup.topology().clients()
                - (setup.attackers() == null ? 0 : setup.attackers().clients());
    }

    /** Whether a metric is a statistic of the sample. */
    private static boolean usedFor(Measurement row, String metric) {
        if (!row.values().containsKey(TestSample.CLIENTS) || metric == null || metric.isEmpty()) return false;
        String base = ClientStatistic.base(
                TargetCost.of(metric).map(TargetCost::metric).orElse(metric));
        int numbers = row.values().getOrDefault(base, new double[0]).length;
        // A published run has only means. Those of the task's scores stand beside the scores of the mean model.
        return numbers == row.mean(TestSample.CLIENTS)
                || (numbers == 1 && row.values().containsKey(MeanModelScores.name(base)));
    }

    /** Such as {@code 100 of 300 clients tested}; empty if the metric covers all clients. */
    public static String words(Setup setup, Measurement row, String metric) {
        return usedFor(row, metric)
                ? String.format(Locale.ROOT, "%,.0f of %,d clients tested", row.mean(TestSample.CLIENTS), honest(setup))
                : "";
    }

    /** The size of the sample in brackets, to follow a metric's value; empty if it covers all clients. */
    public static String remark(Setup setup, Measurement row, String metric) {
        return usedFor(row, metric) ? " (" + words(setup, row, metric) + ")" : "";
    }
}
