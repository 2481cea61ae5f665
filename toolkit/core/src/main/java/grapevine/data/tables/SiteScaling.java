package grapevine.data.tables;

import grapevine.base.Change;
import grapevine.base.Records;
import grapevine.base.stored.Persistent;
import grapevine.data.privacy.NoisyStatistics;
import it.unimi.dsi.fastutil.doubles.DoubleArrayList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * The means and deviations of each site's own training rows.
 *
 * @param sites their names, under the name of the column that new rows may have
 * @param scalings for each site, one for each feature column; words have {@link Scaling#NONE}
 */
@Persistent("model files and job files")
public record SiteScaling(ColumnEncoding sites, List<List<Scaling>> scalings) {
    /** The column that names the site of new rows if files named those of the training rows. */
    private static final String COLUMN = "site";

    public SiteScaling {
        Records.require(
                sites != null
                        && scalings != null
                        && scalings.size() == sites.words().size(),
                "an encoding needs a scaling for each site, got others");
        scalings = scalings.stream().map(List::copyOf).toList();
    }

    /**
     * Fits the scalings on the training rows.
     *
     * @param sites of all rows; negative for a site that is no client
     * @param pooled the encodings of the columns, fitted on all sites
     * @param noisy null unless a private run estimates them
     */
    public static SiteScaling fit(
            TypedColumn sites,
            boolean fromFiles,
            List<ColumnEncoding> pooled,
            List<double[]> values,
            int[] training,
            NoisyStatistics noisy) {
        int count = sites.encoding.words().size();
        List<List<Scaling>> scalings =
                Stream.<List<Scaling>>generate(ArrayList::new).limit(count).toList();
        for (int c = 0; c < pooled.size(); c++) {
            DoubleArrayList[] own = new DoubleArrayList[count];
            Arrays.setAll(own, site -> new DoubleArrayList());
            for (int row : training)
                if (noisy == null) own[(int) sites.values[row]].add(values.get(c)[row]);
                else
                    for (int site = 0; site < count; site++)
                        own[site].add(sites.values[row] == site ? values.get(c)[row] : Double.NaN);
            for (int site = 0; site < count; site++)
                scalings.get(site).add(fit(pooled.get(c), own[site].toDoubleArray(), noisy));
        }
        return new SiteScaling(
                fromFiles ? Change.of(sites.encoding, ColumnEncoding::name).to(COLUMN) : sites.encoding, scalings);
    }

    /** What a site's rows cannot tell comes from all sites: the deviation of equal values, and the mean of none. */
    private static Scaling fit(ColumnEncoding pooled, double[] values, NoisyStatistics noisy) {
        if (noisy != null && pooled.type() != ColumnEncoding.Type.WORDS) return Scaling.fit(values, noisy);
        long different = Arrays.stream(values)
                .filter(value -> !Double.isNaN(value))
                .distinct()
                .limit(2)
                .count();
        if (different == 0 || pooled.type() == ColumnEncoding.Type.WORDS) return pooled.scaling();
        Scaling own = pooled.fitted(values).scaling();
        return different > 1 ? own : new Scaling(own.mean(), pooled.scaling().deviation());
    }

    /** The site of each new row: that in its column of sites, or else that of its file. Other sites are refused. */
    double[] sitesOf(TextTable table, CellFormat format) {
        boolean named = table.stores(sites.name());
        TextColumn cells = named ? table.column(sites.name()) : TextColumn.of(table.sites(null));
        double[] found = sites.read(cells, format, new Report());
        for (int row = 0; row < found.length; row++)
            if (!(found[row] >= 0))
                throw refusal(
                        table.name(),
                        named
                                ? Cells.shown(cells.cell(row)) + " in " + table.listed(Stream.of(table.line(row)))
                                : "no column " + Cells.shown(sites.name()) + " and no file of such a name");
        return found;
    }

    /** The error for rows of a site whose means and deviations are unknown. */
    public IllegalArgumentException refusal(String table, String got) {
        return new IllegalArgumentException(table + " needs a site of the training rows in each row, since each has"
                + " its own scaling: " + Cells.listed(sites.words()) + ", got " + got
                + "; for other sites, train without scaleBySite(true)");
    }
}
