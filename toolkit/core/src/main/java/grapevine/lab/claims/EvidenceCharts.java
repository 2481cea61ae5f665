package grapevine.lab.claims;

import grapevine.base.Records;
import grapevine.charts.Band;
import grapevine.charts.Chart;
import grapevine.charts.Scores;
import grapevine.charts.figure.Css;
import grapevine.charts.figure.FigureBuilder;
import grapevine.charts.figure.JsonFigure;
import grapevine.charts.figure.Look;
import grapevine.charts.figure.MissingSeeds;
import grapevine.charts.figure.Range;
import grapevine.charts.figure.Theme;
import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import grapevine.core.ConfidenceInterval;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.core.Subject;
import grapevine.core.measures.SeedCount;
import grapevine.lab.claims.ClaimScores.Side;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** The charts of a judgement. */
public record EvidenceCharts(Evidence evidence) {

    public Chart scores() {
        ClaimScores data = evidence.data;
        Map<String, Map<String, History>> dots = new LinkedHashMap<>();
        for (Side side : data.sides()) {
            double[] finite = Arrays.stream(evidence.values(side.role()))
                    .filter(Double::isFinite)
                    .toArray();
            List<Measurement> last = List.of(new Measurement(0, 0, 0, 0, Map.of(data.metric(), finite)));
            String missing = SeedCount.ofScores(data.metric(), evidence.values(side.role()))
                    .text();
            History seeds = new History(last, new Subject("", List.of(), true, List.of(), missing));
            dots.put(
                    side.role() + ": " + side.name(),
                    Map.of("", finite.length > 0 ? seeds : MissingSeeds.leftOut(seeds, missing)));
        }
        if (!evidence.hasChart()) throw new IllegalStateException("chart() needs a run that did not diverge, got none");
        return Scores.of(List.of(""), dots, data.metric(), Band.RANGE)
                .title(new JudgementTable(evidence).finding(ClaimRole.RIVAL))
                .subtitle("mean and range over " + data.seeds().size() + " seeds");
    }

    public Chart differences(ClaimRole other) {
        ClaimScores data = evidence.data;
        Records.require(
                other != ClaimRole.SYSTEM, "chart(other) needs the rival, the control or the floor, got the system");
        double[] pairs =
                Arrays.stream(evidence.pairs(other)).map(evidence::unscaled).toArray();
        if (pairs.length == 0)
            throw new IllegalStateException("chart(other) needs a seed with which neither the system nor the " + other
                    + " diverged, got none; table() counts the diverged runs");
        double threshold =
                evidence.unscaled(data.highest() ? 0 - evidence.allowedLoss(other) : evidence.allowedLoss(other));
        ConfidenceInterval mean = evidence.difference(other);
        DoubleStream lines = DoubleStream.of(mean.low(), mean.high(), threshold);
        Range height = Range.around(
                        DoubleStream.concat(DoubleStream.of(pairs), lines).toArray())
                .widened(0.05); // or the frame would hide a threshold of 0
        String seeds = pairs.length == data.seeds().size()
                ? "seeds"
                : SeedCount.of(pairs.length, data.seeds().size());
        return Chart.of(figure(pairs, mean, threshold))
                .x(x -> x.title(seeds + " in order")
                        .ticks(IntStream.of(1, pairs.length)
                                .distinct()
                                .asDoubleStream()
                                .toArray()))
                .y(y -> data.ratios()
                        ? y.log().title("system / " + other)
                        : y.range(height.low(), height.high()).title("system − " + other))
                .title(new JudgementTable(evidence).finding(other))
                .subtitle((pairs.length > 1 ? "mean and 95 % interval; " : "") + (data.highest() ? "higher" : "lower")
                        + " is better; dashed: " + (evidence.hasMargin(other) ? "the margin" : "a tie"));
    }

    /** A dot for each seed, their mean in its interval, and a dashed line that it must clear. */
    private static JsonFigure figure(double[] pairs, ConfidenceInterval mean, double threshold) {
        FigureBuilder plot = new FigureBuilder("", Theme.WIDTH, Theme.HEIGHT);
        DoubleFunction<List<double[]>> level =
                y -> List.of(new double[] {0.5, y}, new double[] {pairs.length + 0.5, y});
        List<double[]> outline = new ArrayList<>(level.apply(mean.low()));
        outline.addAll(level.apply(mean.high()).reversed());
        String blue = Theme.palette(0);
        if (Double.isFinite(mean.low()))
            plot.silent("95 % interval", outline, blue, 0).put("fill", "toself").put("fillcolor", Css.faded(blue, 0.2));
        plot.curve("mean", FigureBuilder.LINES, level.apply(mean.mean()), new Look(blue, "solid", "circle"), 2, 0);
        plot.curve(
                "threshold", FigureBuilder.LINES, level.apply(threshold), new Look(Theme.INK, "dash", "circle"), 2, 0);
        List<double[]> dots = IntStream.range(0, pairs.length)
                .mapToObj(k -> new double[] {k + 1, pairs[k]})
                .toList();
        plot.curve("seed", FigureBuilder.DOTS, dots, new Look(Theme.PALE_INK, "solid", "circle"), 0, 6);
        for (JsonNode trace : plot.figure.path("data")) ((ObjectNode) trace).put("showlegend", false);
        return new JsonFigure(plot.figure);
    }
}
