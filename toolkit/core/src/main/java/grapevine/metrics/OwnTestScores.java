package grapevine.metrics;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.index.NDIndex;
import grapevine.core.Metric;
import grapevine.core.Snapshot;
import grapevine.core.internal.SiteTests;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The scores of each client's model on the test rows of its own site, for data that name their sites.
 *
 * <pre>{@code
 *   Experiment.ring(4).data(new Csv(file, "outcome").clients("hospital")).metric(new OwnTestScores())
 * }</pre>
 *
 * <p>Measures each score of the task, such as {@code ownAccuracy} or {@code ownRmse}, and {@code ownLoss}, one number per
 * client. {@code ownTestRows} says on how many rows. In the mean over clients, a small site counts as much as a large
 * one. A client that has several sites is tested on the rows of all of them.
 */
public record OwnTestScores() implements Metric {
    private static final String CALL = "OwnTestScores()";

    @Override
    public void check(Snapshot start) {
        SiteTests sites = SiteTests.of(CALL, start.task()).requireWholeSites();
        for (int row = 0; row < start.models().size(0); row++)
            if (ownRows(sites, start.client(row)).length == 0)
                throw new IllegalArgumentException(CALL + " needs test rows for every client, got none for "
                        + sites.sitesOf(start.client(row))
                                .mapToObj(sites.names()::get)
                                .collect(Collectors.joining(", "))
                        + "; SiteScores.table(run) scores the other sites");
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
                for (var score :
                        sites.scorer().scores(snapshot.usedBy(row, model), own).entrySet())
                    values.computeIfAbsent(name(score.getKey()), name -> new double[tested.length])[row] =
                            score.getValue()[0];
            }
        values.put("ownTestRows", tested);
        return values;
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
