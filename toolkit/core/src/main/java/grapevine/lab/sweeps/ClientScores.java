package grapevine.lab.sweeps;

import grapevine.base.Change;
import grapevine.base.Quoted;
import grapevine.base.Records;
import grapevine.core.Measurement;
import grapevine.core.evaluation.TestSample;
import grapevine.core.measures.MetricTable;
import grapevine.core.measures.SiteTests;
import grapevine.core.text.ColumnNames;
import grapevine.lab.setup.Setup;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import tech.tablesaw.api.DoubleColumn;
import tech.tablesaw.api.IntColumn;
import tech.tablesaw.api.Table;

/** The final scores of the clients of a sweep's runs. Attackers and crashed clients have none. */
final class ClientScores {

    private final List<String> asked;
    private final List<Integer> clients = new ArrayList<>();
    private final List<Map<String, Double>> rows = new ArrayList<>();
    private final Set<String> columns = new LinkedHashSet<>();

    /** @param asked further metrics; a list from a user's own metric counts as one of clients only if it is among them */
    ClientScores(List<String> asked) {
        this.asked = asked;
    }

    /** Adds the rows of a run, and returns their number. */
    int add(SeedRuns cell, long seed) {
        Setup setup = Change.of(cell.setup.get(), Setup::seed).to(seed);
        Measurement measured = cell.curves.get(seed).last();
        Measurement last = cell.with(Map.of(seed, cell.runs.get(seed)), asked.toArray(String[]::new))
                .get(0)
                .last();
        int[] honest = honest(setup);
        Map<Integer, Map<String, Double>> own = new TreeMap<>();
        Map<String, Double> common = new LinkedHashMap<>();
        for (String metric : last.values().keySet()) {
            int length = measured.values().getOrDefault(metric, last.values().get(metric)).length;
            boolean ofClients = (length > 1 || honest.length == 1)
                    && (asked.contains(metric) || MetricTable.of(metric).declared());
            if (!ofClients) {
                if (length == 1) common.put(metric, last.mean(metric));
                continue;
            }
            int[] counted = counted(honest, length, measured, metric);
            double[] scores = last.counted(metric);
            // Many clients that all have one model have fewer numbers, which are equal.
            boolean equal = length == TestSample.MOST_CLIENTS
                    && DoubleStream.of(scores).distinct().count() == 1;
            Records.require(
                    equal || scores.length == counted.length,
                    "clients(metrics) needs a metric with a number for each of " + honest.length + " clients, got "
                            + Quoted.of(metric) + " with " + length);
            for (int k = 0; k < counted.length; k++)
                own.computeIfAbsent(counted[k], client -> new HashMap<>()).put(metric, scores[equal ? 0 : k]);
            columns.add(metric);
        }

        columns.addAll(common.keySet());
        own.forEach((client, scores) -> {
            scores.putAll(common);
            clients.add(client);
            rows.add(scores);
        });
        return own.size();
    }

    private static int[] honest(Setup setup) {
        int n = setup.centralized() ? 1 : setup.topology().clients();
        BitSet attackers =
                setup.attackers() == null ? new BitSet() : setup.attackers().among(n, setup.streams());
        return IntStream.range(0, n).filter(client -> !attackers.get(client)).toArray();
    }

    /** The clients whose final scores count: the honest ones that have not crashed, and have test rows if a metric needs them. */
    private static int[] counted(int[] honest, int length, Measurement row, String metric) {
        if (length != honest.length) {
            Set<Integer> crashed =
                    row.crashed() == null ? Set.of() : Set.copyOf(row.crashed().clients());
            return IntStream.of(honest)
                    .filter(client -> !crashed.contains(client))
                    .toArray();
        }
        BitSet leftOut = SiteTests.untested(row.values(), metric);
        if (row.crashed() != null) leftOut.or(row.crashed().leftOut(metric));
        return IntStream.range(0, length)
                .filter(k -> !leftOut.get(k))
                .map(k -> honest[k])
                .toArray();
    }

    Table table() {
        Table table = Table.create(
                "clients", IntColumn.create("client", clients.stream().mapToInt(client -> client)));
        for (String metric : columns)
            table.addColumns(DoubleColumn.create(
                    ColumnNames.unique(metric, table.columnNames()),
                    rows.stream().mapToDouble(row -> row.getOrDefault(metric, Double.NaN))));
        return table;
    }
}
