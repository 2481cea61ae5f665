package grapevine;

import grapevine.base.Facade;
import grapevine.base.Facades;
import grapevine.charts.Chart;
import grapevine.charts.Drawable;
import grapevine.core.ConfidenceInterval;
import grapevine.lab.setup.Arguments;
import grapevine.lab.sites.SiteComparison;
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
public final class SiteGains extends Facade<SiteComparison> implements Drawable {
    private SiteGains(SiteComparison sites) {
        super(sites);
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
        return new SiteGains(SiteComparison.of(Facades.inside(Arguments.required("of", run))));
    }

    /**
     * Compares with a baseline of your own, such as {@code LocalOnly} with a tuned learning rate.
     *
     * @param alone a run on the same data, whose clients sent no messages
     */
    public static SiteGains of(Run run, Run alone) {
        return new SiteGains(SiteComparison.of(
                Facades.inside(Arguments.required("of", run)), Facades.inside(Arguments.required("of", alone))));
    }

    /** The gain of one site with its 95 % confidence interval; {@code above(0)} gives the verdict. */
    public ConfidenceInterval gain(String site) {
        return inside().gain(site);
    }

    /** A row for each site: its number of test rows, its score alone and in the run, the gain, and the ends of its interval. */
    public Table table() {
        return inside().table();
    }

    /** False if no site has a gain, as without test rows. */
    @Override
    public boolean hasChart() {
        return inside().hasChart();
    }

    /** Plots a dot for the gain of each site, with its interval. */
    @Override
    public Chart chart() {
        return inside().chart();
    }

    /** The table as text, shortened if there are many sites. */
    @Override
    public String toString() {
        return table().print();
    }
}
