package grapevine.core.measures;

import ai.djl.ndarray.NDArray;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The test rows of the sites that data come from, and which client trains on each site. */
public final class SiteTests {
    /** The metric with each client's number of own test rows. */
    public static final String ROWS = "ownTestRows";

    private static final int NOBODY = -1, SEVERAL = -2;

    private final String call;
    private final List<String> names;
    private final int[][] rows;
    private final int[] owners;
    private final int[][] sites; // of each client
    private final Scorer scorer;

    /** A task on examples. */
    public interface Provider {
        /** Rejects data without sites in the name of this call. */
        SiteTests siteTests(String call);
    }

    /** Tests a model, shape (1, d), on the test examples at some positions, at least one. */
    public interface Scorer {
        /** The task's scores, the main one first. */
        Map<String, double[]> scores(NDArray model, int[] positions);

        /** The name of the main score. */
        String main();

        /** What each example adds to the main score, such as 1 if its class is right, or its squared error. */
        double[] terms(NDArray model, int[] positions);

        /** The main score from the mean of its terms. */
        double score(double mean);
    }

    /**
     * @param call the user's call, for errors
     * @param trainSites the site of each training example
     * @param testSites the site of each test example; one of no known site is left out
     * @param shares the positions of each client's training examples
     */
    public SiteTests(
            String call, List<String> names, int[] trainSites, int[] testSites, List<int[]> shares, Scorer scorer) {
        this.call = call;
        this.names = names;
        this.scorer = scorer;
        rows = positions(testSites, names.size());
        owners = new int[names.size()];
        Arrays.fill(owners, NOBODY);
        for (int i = 0; i < shares.size(); i++)
            for (int k : shares.get(i)) {
                int before = owners[trainSites[k]];
                owners[trainSites[k]] = before == NOBODY || before == i ? i : SEVERAL;
            }
        sites = positions(owners, shares.size());
    }

    /** Where each value from 0 up to a bound occurs. */
    private static int[][] positions(int[] values, int bound) {
        IntStream.Builder[] found = new IntStream.Builder[bound];
        Arrays.setAll(found, _ -> IntStream.builder());
        for (int k = 0; k < values.length; k++) if (values[k] >= 0 && values[k] < bound) found[values[k]].add(k);
        return Arrays.stream(found).map(each -> each.build().toArray()).toArray(int[][]::new);
    }

    /** Those of a task; rejects tasks without data and data without sites in the name of this call. */
    public static SiteTests of(String call, Object task) {
        if (task instanceof Provider provider) return provider.siteTests(call);
        throw withoutSites(call, "the task " + task);
    }

    /** The error for something that names no sites. */
    public static IllegalArgumentException withoutSites(String call, String got) {
        return new IllegalArgumentException(call + " needs data that name their sites, got " + got
                + "; use new Csv(file, label).clients(column) or new ImageFolder(folder).clients(true),"
                + " or new PersonalAccuracy() for classes that a partition splits");
    }

    /** The positions of the clients that have no number in a score by site, since they have no test rows. */
    public static BitSet untested(Map<String, double[]> values, String metric) {
        BitSet untested = new BitSet();
        double[] rows = values.get(ROWS), scores = values.get(metric);
        if (rows == null || scores == null || scores.length != rows.length || !metric.startsWith("own"))
            return untested;
        for (int k = 0; k < rows.length; k++) untested.set(k, rows[k] == 0 && Double.isNaN(scores[k]));
        return untested;
    }

    public List<String> names() {
        return names;
    }

    public Scorer scorer() {
        return scorer;
    }

    /** The positions of a site's test examples; there may be none. */
    public int[] rows(int site) {
        return rows[site].clone();
    }

    /** The client that has all training examples of a site; negative if there is none. */
    public int owner(int site) {
        return owners[site];
    }

    /** The sites of which a client has all training examples. */
    public IntStream sitesOf(int client) {
        return Arrays.stream(sites[client]);
    }

    /** These, unless the training examples of a site are spread over several clients. */
    public SiteTests requireWholeSites() {
        for (int site = 0; site < owners.length; site++)
            if (owners[site] == SEVERAL)
                throw new IllegalArgumentException(call + " needs clients that have whole sites, got " + names.get(site)
                        + " at several clients; use partition(new ByClient()) or partition(new BySubject())");
        return this;
    }
}
