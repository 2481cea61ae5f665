package grapevine.metrics;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.index.NDIndex;
import grapevine.base.Records;
import grapevine.core.Metric;
import grapevine.core.Snapshot;
import grapevine.core.measures.SiteTests;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * The scores of each client's model on the test rows of its own site, for data that name their sites.
 *
 * <pre>{@code
 *   Experiment.ring(4).data(new Csv(file, "outcome").clients("hospital")).metric(new OwnTestScores())
 * }</pre>
 *
 * <p>Measures each score of the task, such as {@code ownAccuracy} or {@code ownRmse}, and {@code ownLoss}, one number per
 * client. {@code ownTestRows} says on how many rows. In the mean over clients, a small site counts as much as a large
 * one. A client that has several sites is tested on the rows of all of them. One without test rows has NaN, and is left out of
 * means, minima and maxima.
 */
public record OwnTestScores() implements Metric {
    private static final String CALL = "OwnTestScores()";

    @Override
    public void check(Snapshot start) {
        SiteTests sites = SiteTests.of(CALL, start.task()).requireWholeSites();
        Records.require(
                IntStream.range(0, (int) start.models().size(0))
                        .anyMatch(row -> ownRows(sites, start.client(row)).length > 0),
                CALL
                        + " needs a client with test rows, got none; SiteScores.table(run) scores the models at all sites");
    }

    @Override
    public Map<String, double[]> measure(Snapshot snapshot) {
        SiteTests sites = SiteTests.of(CALL, snapshot.task());
        NDArray models = snapshot.personal();
        double[] tested = new double[(int) models.size(0)];
        Map<String, double[]> values = new LinkedHashMap<>();
        for (int row = 0; row < tested.length; row++)
            try (NDArray model = models.get(new NDIndex().addSliceDim(row, row + 1L))) {
                int[] own = ownRows(sites, snapshot.client(row));
                tested[row] = own.length;
                if (own.length == 0) continue;
                for (var score :
                        sites.scorer().scores(snapshot.usedBy(row, model), own).entrySet())
                    values.computeIfAbsent(name(score.getKey()), name -> missing(tested.length))[row] =
                            score.getValue()[0];
            }
        values.put(SiteTests.ROWS, tested);
        return values;
    }

    private static double[] missing(int clients) {
        return DoubleStream.generate(() -> Double.NaN).limit(clients).toArray();
    }

    private static int[] ownRows(SiteTests sites, int client) {
        return sites.sitesOf(client)
                .flatMap(site -> Arrays.stream(sites.rows(site)))
                .toArray();
    }

    private static String name(String score) {
        return "own" + Character.toUpperCase(score.charAt(0)) + score.substring(1);
    }
}
