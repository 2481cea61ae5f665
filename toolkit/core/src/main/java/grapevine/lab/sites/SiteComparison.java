package grapevine.lab.sites;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDArray;
import grapevine.base.Quoted;
import grapevine.charts.Chart;
import grapevine.charts.Plot;
import grapevine.charts.figure.ChartNotes;
import grapevine.core.ConfidenceInterval;
import grapevine.core.measures.SiteTests;
import grapevine.data.Dataset;
import grapevine.lab.live.LiveRun;
import grapevine.lab.report.Goal;
import grapevine.lab.setup.Arguments;
import grapevine.lab.setup.FromData;
import grapevine.lab.setup.Setup;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import tech.tablesaw.api.Table;

/** The inside of {@code SiteGains}: each site's scores together and alone, and the interval of their difference. */
public final class SiteComparison {
    private static final double NORMAL_QUANTILE = 1.959964; // of 0.975
    private static final double ROUNDING = 1e-9;

    private final Tested together;
    private final Tested alone;

    /**
     * The models of one run on their own sites.
     *
     * @param score the name of the main score
     */
    private record Tested(String score, List<String> names, List<Site> sites) {}

    /**
     * One model on one site's test rows.
     *
     * @param score NaN without rows
     * @param pseudoValues for each of n rows, n score - (n - 1) (the score without this row)
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared or changed
    private record Site(double score, double[] pseudoValues) {
        static Site of(SiteTests.Scorer scorer, double[] terms) {
            int n = terms.length;
            double sum = Arrays.stream(terms).sum(), score = scorer.score(sum / n);
            return new Site(
                    score,
                    Arrays.stream(terms)
                            .map(term -> n == 1 ? score : n * score - (n - 1) * scorer.score((sum - term) / (n - 1)))
                            .toArray());
        }
    }

    private SiteComparison(Tested together, Tested alone) {
        this.together = together;
        this.alone = alone;
    }

    public static SiteComparison of(LiveRun run) {
        String call = "SiteGains.of(run)";
        Tested together = test(call, run);
        try (LiveRun alone = TrainingAlone.after(run)) {
            return new SiteComparison(together, test(call, alone));
        }
    }

    public static SiteComparison of(LiveRun run, LiveRun alone) {
        String call = "SiteGains.of(run, alone)";
        Tested together = test(call, run);
        Tested apart = test(call, alone);
        boolean noisy = run.experiment.setup().data(call).isProtected();
        require(
                data(run, noisy).equals(data(alone, noisy))
                        && together.names().equals(apart.names())
                        && together.score().equals(apart.score()),
                call + " needs two runs with the same data and score, got others; begin with run.experiment"
                        + (noisy ? ", and keep its test rows by a DpSgd with the noise 0" : ""));
        long messages = alone.read(runner -> runner.loop.history()).last().messages();
        require(
                messages == 0 && !alone.experiment.setup().centralized(),
                call + " needs clients that trained alone, got "
                        + (messages == 0 ? "centralized()" : messages + " messages")
                        + "; use algorithm(new LocalOnly(0.1))");
        return new SiteComparison(together, apart);
    }

    /** What tells the data of a run from others. If their scales are {@code noisy}, the features may differ. */
    private static List<Object> data(LiveRun run, boolean noisy) {
        Setup setup = run.experiment.setup();
        FromData from = setup.data("SiteGains.of(run, alone)");
        Dataset data = from.source().forSeed(setup.seed()).load();
        return List.of(
                noisy
                        ? List.of(
                                from.data(),
                                data.numeric()
                                        ? ""
                                        : Arrays.toString(data.test().labels()))
                        : data.checksum(),
                Arrays.stream(data.test().subjects()).boxed().toList());
    }

    private static Tested test(String call, LiveRun run) {
        require(
                run.experiment.setup().attackers() == null,
                call + " needs a run of honest clients, got attackers; SiteScores.table(run) scores the honest ones");
        return SiteTables.read(run, now -> {
            SiteTests sites = SiteTests.of(call, now.task()).requireWholeSites();
            NDArray models = now.personal();
            List<Site> tested = IntStream.range(0, sites.names().size())
                    .mapToObj(site -> {
                        require(
                                sites.owner(site) >= 0,
                                call + " needs training rows of every site, got none of "
                                        + sites.names().get(site) + "; SiteScores.table(run) scores all models on it");
                        NDArray model = SiteTables.model(now, models, sites.owner(site));
                        return Site.of(sites.scorer(), sites.scorer().terms(model, sites.rows(site)));
                    })
                    .toList();
            return new Tested(sites.scorer().main(), sites.names(), tested);
        });
    }

    public List<String> sites() {
        return together.names();
    }

    public ConfidenceInterval gain(String site) {
        int at = together.names().indexOf(Arguments.required("gain", site));
        require(
                at >= 0,
                "gain(site) needs one of " + Quoted.of(String.join(", ", together.names())) + ", got "
                        + Quoted.of(site));
        return gain(at);
    }

    private ConfidenceInterval gain(int site) {
        boolean highest = Goal.of(together.score()).highest();
        Site first = (highest ? together : alone).sites().get(site),
                second = (highest ? alone : together).sites().get(site);
        double gain = first.score() - second.score();
        if (first.pseudoValues().length < 2) return new ConfidenceInterval(gain, Double.NaN, Double.NaN);
        if (together.score().equals("accuracy")) return ofShares(gain, first.pseudoValues(), second.pseudoValues());
        ConfidenceInterval paired = ConfidenceInterval.paired(first.pseudoValues(), second.pseudoValues());
        // Rows that all differ by the same amount tell nothing about the spread.
        double half = paired.high() - paired.low() > ROUNDING * Math.abs(gain)
                ? (paired.high() - paired.low()) / 2
                : Double.NaN;
        double most = together.score().equals("dice") ? 1 : Double.POSITIVE_INFINITY;
        return new ConfidenceInterval(gain, Math.max(-most, gain - half), Math.min(most, gain + half));
    }

    /** Bonett and Price's interval, which adds one row that only the first model gets right, and one for the second. */
    private static ConfidenceInterval ofShares(double gain, double[] first, double[] second) {
        double rows = first.length + 2.0, mean = gain * first.length / rows;
        long different = IntStream.range(0, first.length)
                .filter(k -> Math.round(first[k]) != Math.round(second[k]))
                .count();
        double half = NORMAL_QUANTILE * Math.sqrt(((different + 2) / rows - mean * mean) / rows);
        return new ConfidenceInterval(gain, Math.max(-1, mean - half), Math.min(1, mean + half));
    }

    public Table table() {
        int n = together.names().size();
        List<ConfidenceInterval> gains =
                IntStream.range(0, n).mapToObj(this::gain).toList();
        int[] rows = together.sites().stream()
                .mapToInt(site -> site.pseudoValues().length)
                .toArray();
        return SiteTables.begin(
                        together.score() + " on each site's own test rows, with 95 % intervals", together.names(), rows)
                .addColumns(
                        SiteTables.column(
                                "alone", n, site -> alone.sites().get(site).score()),
                        SiteTables.column("together", n, site -> together.sites()
                                .get(site)
                                .score()),
                        SiteTables.column("gain", n, site -> gains.get(site).mean()),
                        SiteTables.ends("low", n, site -> gains.get(site).low()),
                        SiteTables.ends("high", n, site -> gains.get(site).high()));
    }

    public boolean hasChart() {
        return IntStream.range(0, together.names().size())
                .anyMatch(site -> Double.isFinite(gain(site).mean()));
    }

    public Chart chart() {
        require(hasChart(), "chart() needs a site with a gain, got none; table() shows the test rows and scores");
        String metric = "gain in " + together.score();
        Table gains = table();
        gains.column("gain").setName(metric);
        Chart chart = Plot.of(gains, "site", metric).interval("low", "high").chart();
        return ChartNotes.defaultTitle(chart, metric + " over training alone")
                .subtitle("on each site's own test rows, with 95 % intervals");
    }
}
