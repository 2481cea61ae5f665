package grapevine.lab.sites;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDArray;
import grapevine.core.Snapshot;
import grapevine.core.measures.SiteTests;
import grapevine.core.traits.MixedArchitectures;
import grapevine.lab.live.LiveRun;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import tech.tablesaw.api.DoubleColumn;
import tech.tablesaw.api.IntColumn;
import tech.tablesaw.api.StringColumn;
import tech.tablesaw.api.Table;

/** Tables with a row for each site. */
public final class SiteTables {

    private static final String CALL = "SiteScores.table(run)";

    private static final int MOST_CLIENTS = 100; // each is a column, and is tested on all rows

    private static final double SMALL = 0.001;

    private SiteTables() {}

    public static Table table(LiveRun run) {
        return read(run, now -> {
            SiteTests sites = SiteTests.of(CALL, now.task());
            long clients = now.models().size(0);
            require(
                    clients <= MOST_CLIENTS,
                    CALL + " needs at most " + MOST_CLIENTS + " clients, got " + clients
                            + "; run.measure(new OwnTestScores()) scores each on its own rows");
            String title = sites.scorer().main() + " of each model on the test rows of each site";
            Table table = begin(title, sites.names(), testRows(sites));
            if (!MixedArchitectures.in(now.task())) table.addColumns(scores("mean model", sites, now.meanModel()));
            NDArray models = now.personal();
            for (int row = 0; row < clients; row++)
                table.addColumns(scores(name(sites, now.client(row)), sites, model(now, models, row)));
            return table;
        });
    }

    private static String name(SiteTests sites, int client) {
        int[] own = sites.sitesOf(client).toArray();
        return "client " + client + (own.length == 1 ? " (" + sites.names().get(own[0]) + ")" : "");
    }

    private static DoubleColumn scores(String name, SiteTests sites, NDArray model) {
        return column(name, sites.names().size(), site -> {
            int[] rows = sites.rows(site);
            return rows.length == 0
                    ? Double.NaN
                    : sites.scorer().scores(model, rows).get(sites.scorer().main())[0];
        });
    }

    /** One row of the models, as its client uses it. */
    static NDArray model(Snapshot now, NDArray models, int row) {
        return now.usedBy(row, models.get(row + ":" + (row + 1)));
    }

    private static int[] testRows(SiteTests sites) {
        return IntStream.range(0, sites.names().size())
                .map(site -> sites.rows(site).length)
                .toArray();
    }

    /** A table with the sites and their numbers of test rows. */
    static Table begin(String title, List<String> sites, int[] testRows) {
        return Table.create(title, StringColumn.create("site", sites), IntColumn.create("test rows", testRows));
    }

    /** A number for each site, which prints with three decimals, or with an exponent if all are small. */
    static DoubleColumn column(String name, int sites, IntToDoubleFunction number) {
        double[] numbers = IntStream.range(0, sites).mapToDouble(number).toArray();
        double largest = Arrays.stream(numbers)
                .filter(Double::isFinite)
                .map(Math::abs)
                .max()
                .orElse(0);
        DoubleColumn column = DoubleColumn.create(name, numbers);
        String pattern = largest > 0 && largest < SMALL ? "0.00E0" : "0.000";
        column.setPrintFormatter(new DecimalFormat(pattern, DecimalFormatSymbols.getInstance(Locale.ROOT)), "");
        return column;
    }

    /** A column for the ends of intervals, which print with an exponent if one would be rounded to 0. */
    public static DoubleColumn ends(String name, int sites, IntToDoubleFunction number) {
        DoubleColumn column = column(name, sites, number);
        if (IntStream.range(0, sites).mapToDouble(number).anyMatch(end -> end != 0 && Math.abs(end) <= 0.0005))
            column.setPrintFormatter(new DecimalFormat("0.00E0", DecimalFormatSymbols.getInstance(Locale.ROOT)), "");
        return column;
    }

    /** What follows from the run as it is now. */
    static <T> T read(LiveRun run, Function<Snapshot, T> reader) {
        return run.read(runner -> runner.loop.read(reader));
    }
}
