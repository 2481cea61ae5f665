package grapevine;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDArray;
import grapevine.base.Quoted;
import grapevine.charts.Band;
import grapevine.charts.Chart;
import grapevine.charts.Drawable;
import grapevine.charts.Legend;
import grapevine.charts.Scores;
import grapevine.core.ConfidenceInterval;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.core.measures.SiteTests;
import grapevine.data.Dataset;
import grapevine.lab.report.Goal;
import grapevine.lab.setup.Arguments;
import grapevine.lab.setup.FromData;
import grapevine.lab.setup.Setup;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import tech.tablesaw.api.Table;

/**
 * What each site gains from a run over training alone, on its own test rows.
 *
 * <pre>{@code
 *   var run = Experiment.ring(4).data(new Csv(file, "outcome").clients("hospital")).run(200);
 *   SiteGains.of(run).table();
 * }</pre>
 *
 * <p>The gain is the difference in the main score, such as accuracy or {@code rmse}, and is positive if the run is better.
 * Its 95 % confidence interval is paired by test row, so it covers the choice of test rows, not that of training rows or
 * seeds. For accuracy it is Bonett and Price's adjusted Wald interval, which suits few rows too. For other scores it is
 * from the jackknife and Student's t distribution, and its ends are NaN if all rows gain the same. One row has no interval.
 */
public final class SiteGains implements Drawable {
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

    private SiteGains(Tested together, Tested alone) {
        this.together = together;
        this.alone = alone;
    }

    /**
     * Trains the clients alone and compares. They run the same algorithm without links, for the same rounds, from the same
     * initial model, and with the same batches, learning rate and training options. For {@code FedAvg}, {@code Scaffold}
     * and {@code FedNova} that is local SGD. Alone, a client trains in every round, even if the run left it out of some.
     * Neither side is tuned.
     *
     * @throws IllegalArgumentException if the data name no sites, a site is spread over several clients, the run has
     *     attackers, or its algorithm cannot run without links
     */
    public static SiteGains of(Run run) {
        String call = "SiteGains.of(run)";
        Tested together = test(call, Arguments.required("of", run));
        try (Run alone = TrainingAlone.after(run)) {
            return new SiteGains(together, test(call, alone));
        }
    }

    /**
     * Compares with a baseline of your own, such as {@code LocalOnly} with a tuned learning rate.
     *
     * @param alone a run on the same data, whose clients sent no messages
     */
    public static SiteGains of(Run run, Run alone) {
        String call = "SiteGains.of(run, alone)";
        Tested together = test(call, Arguments.required("of", run));
        Tested apart = test(call, Arguments.required("of", alone));
        boolean noisy = run.experiment().setup().data(call).isProtected();
        require(
                data(run, noisy).equals(data(alone, noisy))
                        && together.names().equals(apart.names())
                        && together.score().equals(apart.score()),
                call + " needs two runs with the same data and score, got others; begin with run.experiment()"
                        + (noisy ? ", and keep its test rows by a DpSgd with the noise 0" : ""));
        long messages = alone.history().last().messages();
        require(
                messages == 0 && !alone.experiment().setup().centralized(),
                call + " needs clients that trained alone, got "
                        + (messages == 0 ? "centralized()" : messages + " messages")
                        + "; use algorithm(new LocalOnly(0.1))");
        return new SiteGains(together, apart);
    }

    /** What tells the data of a run from others. If their scales are {@code noisy}, the features may differ. */
    private static List<Object> data(Run run, boolean noisy) {
        Setup setup = run.experiment().setup();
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

    private static Tested test(String call, Run run) {
        require(
                run.experiment().setup().attackers() == null,
                call + " needs a run of honest clients, got attackers; SiteScores.table(run) scores the honest ones");
        return SiteScores.read(run, now -> {
            SiteTests sites = SiteTests.of(call, now.task()).requireWholeSites();
            NDArray models = now.personal();
            List<Site> tested = IntStream.range(0, sites.names().size())
                    .mapToObj(site -> {
                        require(
                                sites.owner(site) >= 0,
                                call + " needs training rows of every site, got none of "
                                        + sites.names().get(site) + "; SiteScores.table(run) scores all models on it");
                        NDArray model = SiteScores.model(now, models, sites.owner(site));
                        return Site.of(sites.scorer(), sites.scorer().terms(model, sites.rows(site)));
                    })
                    .toList();
            return new Tested(sites.scorer().main(), sites.names(), tested);
        });
    }

    List<String> sites() {
        return together.names();
    }

    /** The gain of one site with its 95 % confidence interval; {@code above(0)} gives the verdict. */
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

    /** A row for each site: its number of test rows, its score alone and in the run, the gain, and the ends of its interval. */
    public Table table() {
        int n = together.names().size();
        List<ConfidenceInterval> gains =
                IntStream.range(0, n).mapToObj(this::gain).toList();
        int[] rows = together.sites().stream()
                .mapToInt(site -> site.pseudoValues().length)
                .toArray();
        return SiteScores.begin(
                        together.score() + " on each site's own test rows, with 95 % intervals", together.names(), rows)
                .addColumns(
                        SiteScores.column(
                                "alone", n, site -> alone.sites().get(site).score()),
                        SiteScores.column("together", n, site -> together.sites()
                                .get(site)
                                .score()),
                        SiteScores.column("gain", n, site -> gains.get(site).mean()),
                        SiteScores.ends("low", n, site -> gains.get(site).low()),
                        SiteScores.ends("high", n, site -> gains.get(site).high()));
    }

    /** False if no site has a gain, as without test rows. */
    @Override
    public boolean hasChart() {
        return IntStream.range(0, together.names().size())
                .anyMatch(site -> Double.isFinite(gain(site).mean()));
    }

    /** Plots a dot for the gain of each site, with its interval. */
    @Override
    public Chart chart() {
        require(hasChart(), "chart() needs a site with a gain, got none; table() shows the test rows and scores");
        String metric = "gain in " + together.score();
        Map<String, History> dots = new LinkedHashMap<>();
        for (int site = 0; site < together.names().size(); site++) {
            ConfidenceInterval gain = gain(site);
            double[] range = DoubleStream.of(gain.low(), gain.mean(), gain.high())
                    .filter(Double::isFinite)
                    .toArray();
            if (range.length > 0)
                dots.put(
                        together.names().get(site),
                        new History(List.of(new Measurement(0, 0, 0, 0, Map.of(metric, range)))));
        }
        return Scores.of(together.names(), Map.of("gain", dots), metric, Band.RANGE)
                .title(metric + " over training alone")
                .subtitle("on each site's own test rows, with 95 % intervals")
                .legend(Legend.NONE);
    }

    /** The table as text, shortened if there are many sites. */
    @Override
    public String toString() {
        return table().print();
    }
}
