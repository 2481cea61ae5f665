package grapevine.lab.running;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import grapevine.charts.csv.NumberFormats;
import grapevine.core.Measurement;
import grapevine.core.Snapshot;
import grapevine.core.measures.CommonRow;
import grapevine.core.networks.NetworkTask;
import grapevine.core.text.ColumnNames;
import grapevine.core.traits.MixedArchitectures;
import grapevine.data.ByClient;
import grapevine.graph.Topology;
import grapevine.lab.setup.ClientNames;
import grapevine.lab.setup.FromData;
import grapevine.lab.setup.Setup;
import grapevine.machine.Windows;
import grapevine.machine.fusion.SparseRows;
import grapevine.simulation.Simulation;
import grapevine.simulation.state.Rows;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tech.tablesaw.api.BooleanColumn;
import tech.tablesaw.api.DoubleColumn;
import tech.tablesaw.api.IntColumn;
import tech.tablesaw.api.StringColumn;
import tech.tablesaw.api.Table;
import tech.tablesaw.columns.Column;

/** A row for each client of a run: its data, its links and its current scores. */
public final class ClientTable {
    private static final int LISTED = 6; // neighbours

    private final Setup setup;
    private final int n;
    private final Table table;
    private final Measured measured;

    /** The clients behind the numbers of a metric: the honest ones, or those of them that are tested. */
    @SuppressWarnings("ArrayRecordComponent") // never compared or changed
    public record Measured(int[] honest, int[] tested) {
        public static Measured of(Snapshot now) {
            return new Measured(
                    IntStream.range(0, (int) now.models().size(0))
                            .map(now::client)
                            .toArray(),
                    Arrays.stream(now.testedRows()).map(now::client).toArray());
        }

        /** Null if so many numbers are not those of clients. */
        public int[] clients(int numbers) {
            return numbers == honest.length ? honest : numbers == tested.length ? tested : null;
        }

        /** The numbers of clients at their places among all n; the others have NaN. */
        public double[] spread(double[] values, int n) {
            int[] clients = clients(values.length);
            double[] column = new double[n];
            Arrays.fill(column, Double.NaN);
            for (int k = 0; k < clients.length; k++) column[clients[k]] = values[k];
            return column;
        }
    }

    private ClientTable(Setup setup, Measured measured) {
        this.setup = setup;
        this.measured = measured;
        n = setup.graph().clients();
        table = Table.create("clients", IntColumn.create("client", IntStream.range(0, n)));
    }

    public static Table of(Setup setup, Simulation<?> loop) {
        Measurement latest = loop.latestOfEveryClient();
        ClientTable clients = new ClientTable(setup, loop.read(Measured::of));
        clients.addSites();
        if (setup.learning() instanceof FromData)
            clients.table.addColumns(IntColumn.create("examples", clients.all().map(loop.task()::samples)));
        clients.addRoles(loop, latest);
        if (setup.graph().participants() > 0)
            clients.table.addColumns(BooleanColumn.create("took part", loop.participated()));

        Map<String, double[]> perClient = new LinkedHashMap<>(latest.values());
        perClient
                .keySet()
                .removeAll(
                        loop.read(now -> loop.notPerClient(setup.observation().metric())));
        perClient.forEach(clients::addMetric);
        if (MixedArchitectures.in(loop.task()))
            clients.table.addColumns(IntColumn.create(
                    ColumnNames.unique("weights", clients.table.columnNames()),
                    clients.all().map(i -> ((NetworkTask) loop.task())
                            .networks()
                            .ofClient(i)
                            .layout()
                            .size())));
        else
            clients.table.addColumns(DoubleColumn.create(
                    ColumnNames.DISTANCE, clients.measured.spread(loop.read(ClientTable::distances), clients.n)));
        return NumberFormats.brief(clients.table);
    }

    /** The tables of several runs below each other. A column that a run lacks is empty in its rows. */
    public static Table joined(Map<String, Table> runs) {
        Table all = Table.create("clients", StringColumn.create("run"));
        for (Table table : runs.values())
            for (Column<?> column : table.columns()) {
                if (column.name().equalsIgnoreCase("run"))
                    column.setName(ColumnNames.unique(column.name(), table.columnNames()));
                if (!all.containsColumn(column.name())) all.addColumns(column.emptyCopy());
            }
        runs.forEach((label, table) -> {
            for (Column<?> column : all.columns())
                for (int row = 0; row < table.rowCount(); row++)
                    if (column.name().equals("run")) column.appendObj(label);
                    else if (table.containsColumn(column.name()))
                        column.appendObj(table.column(column.name()).get(row));
                    else column.appendMissing();
        });
        return NumberFormats.brief(all);
    }

    /** A table of one measurement, with the true numbers of its clients: attackers have no row. */
    public static Table numbered(Table table, Simulation<?> loop) {
        if (!table.containsColumn("client")) return table;
        int[] clients = loop.read(Measured::of).clients(table.rowCount());
        for (int row = 0; clients != null && row < clients.length; row++)
            table.intColumn("client").set(row, clients[row]);
        return table;
    }

    private IntStream all() {
        return IntStream.range(0, n);
    }

    /** Of each honest client's model from their mean. */
    public static double[] distances(Snapshot now) {
        if (now.models().size(1) >= Rows.WIDE && Windows.equalRows(now.models()))
            return new double[(int) now.models().size(0)]; // they may be kept as one
        NDArray mean = now.meanModel();
        SparseRows X = SparseRows.of(now.models()).orElse(null);
        if (X == null) return distances(now.models(), mean);
        List<Double> each = CommonRow.each(X, row -> {
            try (NDManager scope = mean.getManager().newSubManager()) {
                return distances(X.read(new int[] {row}, scope), mean)[0];
            }
        });
        return each.stream().mapToDouble(distance -> distance).toArray();
    }

    private static double[] distances(NDArray X, NDArray mean) {
        return Rows.doubles(X.sub(mean).square().sum(new int[] {1}).sqrt());
    }

    private void addSites() {
        List<String> sites = setup.learning() instanceof FromData from && from.partition() instanceof ByClient
                ? from.source().forSeed(setup.seed()).load().clients()
                : new ClientNames(setup).names();
        if (sites.size() == n) table.addColumns(StringColumn.create("site", sites));
    }

    private void addRoles(Simulation<?> loop, Measurement latest) {
        Topology graph = setup.graph();
        if (graph.participants() == 0)
            table.addColumns(StringColumn.create("neighbours", all().mapToObj(i -> some(graph.neighbors(i)))));
        if (setup.attackers() != null) {
            BitSet attackers = setup.attackers().among(n, setup.streams());
            table.addColumns(BooleanColumn.create("attacker", all().mapToObj(attackers::get)));
        }
        if (latest.crashed() != null) {
            Set<Integer> counted =
                    Arrays.stream(measured.honest()).boxed().collect(Collectors.toCollection(HashSet::new));
            latest.crashed().clients().forEach(counted::remove);
            table.addColumns(BooleanColumn.create("counted", all().mapToObj(counted::contains)));
        }
        if (setup.centralized() || setup.availability().full()) return;
        IntPredicate available = loop.available(Math.max(0, latest.round() - 1));
        table.addColumns(BooleanColumn.create("available", all().mapToObj(available::test)));
    }

    private static String some(List<Integer> neighbours) {
        String first = neighbours.stream().limit(LISTED).map(String::valueOf).collect(Collectors.joining(", "));
        return neighbours.size() <= LISTED ? first : first + " and " + (neighbours.size() - LISTED) + " more";
    }

    /** Leaves out a metric of the whole network. Attackers, and clients that are not tested, have no number. */
    private void addMetric(String name, double[] values) {
        if (measured.clients(values.length) == null) return;
        List<String> taken = new ArrayList<>(table.columnNames());
        taken.add(ColumnNames.DISTANCE);
        table.addColumns(DoubleColumn.create(ColumnNames.unique(name, taken), measured.spread(values, n)));
    }
}
