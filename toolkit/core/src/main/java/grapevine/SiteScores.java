package grapevine;

import grapevine.base.Facades;
import grapevine.lab.setup.Arguments;
import grapevine.lab.sites.SiteTables;
import tech.tablesaw.api.Table;

/**
 * Tests every model of a run on the test rows of every site, for data that name their sites.
 *
 * <pre>{@code
 *   var run = Experiment.ring(4).data(new Csv(file, "outcome").clients("hospital")).run(200);
 *   SiteScores.table(run);
 * }</pre>
 *
 * <p>{@link grapevine.metrics.OwnTestScores} follows each client's own score during a run, and {@link SiteGains} compares
 * it with training alone.
 */
public final class SiteScores {

    private SiteScores() {}

    /**
     * The main score, such as accuracy or {@code rmse}: a row for each site with its number of test rows, and a column for
     * the mean model and for the model of each honest client. The scores of a site without test rows are missing.
     *
     * @throws IllegalArgumentException if the data name no sites, or the run has more than 100 clients
     */
    public static Table table(Run run) {
        return SiteTables.table(Facades.inside(Arguments.required("table", run)));
    }
}
