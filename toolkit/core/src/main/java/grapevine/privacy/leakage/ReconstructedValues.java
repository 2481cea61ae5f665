package grapevine.privacy.leakage;

import grapevine.charts.Chart;
import grapevine.charts.csv.NumberFormats;
import grapevine.charts.figure.TopologyDrawing;
import grapevine.core.text.NumberText;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.stream.IntStream;
import tech.tablesaw.api.DoubleColumn;
import tech.tablesaw.api.IntColumn;
import tech.tablesaw.api.StringColumn;
import tech.tablesaw.api.Table;

/** The result of a {@link GossipReconstruction}, as a table and as a drawing. */
public final class ReconstructedValues {
    static final int NEVER = -1;

    private static final double ACCURATE = 1e-3; // the uncertainty up to which an estimate is not called blurred
    private static final String CURIOUS = "curious",
            EXPOSED = "exposed",
            BLURRED = "exposed, but blurred",
            UNDETERMINED = "not determined";
    private final int receiver, rounds;
    private final List<List<Integer>> links;
    private final int[] determinedAfter;
    private final RidgeEstimate.Solution solution;
    private final double[][] truth;

    ReconstructedValues(
            int receiver,
            int rounds,
            List<List<Integer>> links,
            int[] determinedAfter,
            RidgeEstimate.Solution solution,
            double[][] truth) {
        this.receiver = receiver;
        this.rounds = rounds;
        this.links = links;
        this.determinedAfter = determinedAfter;
        this.solution = solution;
        this.truth = truth;
    }

    /** The other clients whose values are determined in exact arithmetic. */
    public List<Integer> exposed() {
        return IntStream.range(0, truth.length)
                .filter(i -> i != receiver && determinedAfter[i] != NEVER)
                .boxed()
                .toList();
    }

    /** A row for each number of each client. */
    public Table table() {
        IntColumn client = IntColumn.create("client"), coordinate = IntColumn.create("coordinate");
        IntColumn distance = IntColumn.create("hops"), after = IntColumn.create("after round");
        StringColumn result = StringColumn.create("result");
        DoubleColumn value = DoubleColumn.create("true value"), estimate = DoubleColumn.create("estimate");
        DoubleColumn uncertainty = DoubleColumn.create("uncertainty");
        int[] hops = hops();
        for (int i = 0; i < truth.length; i++)
            for (int c = 0; c < truth[i].length; c++) {
                client.append(i);
                coordinate.append(c);
                append(distance, hops[i]);
                result.append(result(i));
                append(after, determinedAfter[i]);
                value.append(truth[i][c]);
                estimate.append(solution.values()[i][c]);
                uncertainty.append(solution.uncertainty()[i]);
            }
        Table table = Table.create(title(), client, coordinate, distance, result, after, value, estimate, uncertainty);
        return NumberFormats.brief(truth[0].length == 1 ? table.removeColumns(coordinate) : table);
    }

    private static void append(IntColumn column, int number) {
        if (number == NEVER) column.appendMissing();
        else column.append(number);
    }

    /** All links that were used, with the clients coloured by their results. */
    public Chart chart() {
        Map<String, String> colors = new LinkedHashMap<>();
        colors.put(CURIOUS, "#333333");
        colors.put(EXPOSED, "#D55E00");
        colors.put(BLURRED, "#F0E442");
        colors.put(UNDETERMINED, "#DCEBF7");
        List<String> results =
                IntStream.range(0, truth.length).mapToObj(this::result).toList();
        return Chart.of(TopologyDrawing.of(title(), links, results, colors));
    }

    private String title() {
        return "What " + (receiver == GossipReconstruction.SERVER ? "the server" : "client " + receiver)
                + " knows after " + NumberText.count(rounds, "round");
    }

    private String result(int client) {
        if (client == receiver) return CURIOUS;
        if (determinedAfter[client] == NEVER) return UNDETERMINED;
        return solution.uncertainty()[client] <= ACCURATE ? EXPOSED : BLURRED;
    }

    /** The fewest links from each client to the receiver. */
    private int[] hops() {
        int[] hops = new int[truth.length];
        Arrays.fill(hops, receiver == GossipReconstruction.SERVER ? 1 : NEVER);
        if (receiver == GossipReconstruction.SERVER) return hops;
        hops[receiver] = 0;
        for (Queue<Integer> reached = new ArrayDeque<>(List.of(receiver)); !reached.isEmpty(); ) {
            int i = reached.remove();
            for (int j : links.get(i))
                if (hops[j] == NEVER) {
                    hops[j] = hops[i] + 1;
                    reached.add(j);
                }
        }
        return hops;
    }
}
