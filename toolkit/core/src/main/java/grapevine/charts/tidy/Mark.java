package grapevine.charts.tidy;

import grapevine.base.Quoted;
import grapevine.charts.figure.MissingSeeds;
import grapevine.charts.figure.Quantity;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.core.evaluation.DerivedMetrics;
import grapevine.core.measures.TargetCost;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One curve, dot or cell of a plot: a metric of one combination of the factors, over all its seeds or for one.
 *
 * @param numbers has a single row unless it is a curve, and none if it is left out
 */
public record Mark(Combination of, String metric, Optional<Long> seed, History numbers) {
    private static final MathContext SHOWN = new MathContext(3);

    /** The marks of a plot, in the order of the factors' values. */
    public static List<Mark> all(PlotData data, PlotRoles roles) {
        List<Mark> marks = new ArrayList<>();
        for (Combination one : data.combinations())
            for (String metric : roles.metrics(data)) {
                if (data.isMeasure(metric)
                        && !one.runs().measured(metric)
                        && !one.runs().seeds().isEmpty()
                        && (roles.curves() || one.runs().missingSeeds(metric).isEmpty())) continue;
                Mark whole = averaged(data, roles, one, metric);
                (roles.baseline().isEmpty() ? Stream.of(whole) : whole.minusBaseline(data, roles))
                        .flatMap(mark -> roles.curves() ? Stream.of(mark) : mark.at(roles.rounds()))
                        .flatMap(mark -> roles.columns().contains(PlotData.SEED) ? mark.bySeed() : Stream.of(mark))
                        .forEach(marks::add);
            }
        return marks;
    }

    /** A curve shows the runs that ended. A mean of only some final scores would flatter, and is left out. */
    private static Mark averaged(PlotData data, PlotRoles roles, Combination one, String metric) {
        String[] measures = Stream.concat(
                        roles.columns().stream(),
                        roles.rounds().stream().limit(1).map(round -> "round"))
                .filter(data::isMeasure)
                .toArray(String[]::new);
        History all = roles.curves()
                        || !roles.rounds().isEmpty()
                        || Stream.of(measures)
                                .anyMatch(column -> TargetCost.of(column).isPresent())
                ? one.runs().averageCurves(measures)
                : one.runs().average(measures);
        Mark mark = new Mark(one, metric, Optional.empty(), all);
        for (String column : List.of(roles.x(), roles.ys().get(0)))
            if (data.tuned().contains(column)
                    && one.level(column).isEmpty()
                    && !one.runs().seeds().isEmpty()) return mark.leftOut("no " + column);
        boolean partial = !one.runs().seeds().isEmpty()
                && (roles.curves()
                        || (roles.columns().contains(PlotData.SEED)
                                && one.runs().measured(metric)));
        if (partial) return mark;
        if (!one.runs().missingSeeds(metric).isEmpty())
            return mark.leftOut(one.runs().missingSeeds(metric));
        if (data.isMeasure(roles.x()) && !one.runs().measured(roles.x()))
            return mark.leftOut("no " + Quantity.words(roles.x()));
        return data.isMeasure(roles.x()) && !one.runs().missingSeeds(roles.x()).isEmpty()
                ? mark.leftOut(one.runs().missingSeeds(roles.x()))
                : mark;
    }

    private Mark with(List<Measurement> rows) {
        return new Mark(of, metric, seed, new History(rows, numbers.subject()));
    }

    private Mark leftOut(String why) {
        return new Mark(of, metric, seed, MissingSeeds.leftOut(numbers, why));
    }

    public boolean shown() {
        return !numbers.rows().isEmpty();
    }

    /** None for the baseline itself. Curves are paired by round. */
    private Stream<Mark> minusBaseline(PlotData data, PlotRoles roles) {
        String factor = roles.baseline().get(0);
        Combination other = data.combinations().stream()
                .filter(one -> one.level(factor)
                        .orElseThrow()
                        .name()
                        .equals(roles.baseline().get(1)))
                .filter(one -> data.factors().stream()
                        .allMatch(same -> same.equals(factor) || one.level(same).equals(of.level(same))))
                .findFirst()
                .orElseThrow();
        if (other.equals(of)) return Stream.empty();
        Mark base = averaged(data, roles, other, metric);
        if (!shown()) return Stream.of(this);
        if (!base.shown()
                || !other.runs().measured(metric)
                || !other.runs().seeds().equals(of.runs().seeds()))
            return Stream.of(leftOut("since seeds lack a score to pair with"));
        if (!roles.curves() && roles.rounds().isEmpty())
            return Stream.of(with(List.of(minus(numbers.last(), base.numbers.last()))));
        Map<Integer, Measurement> theirs = new HashMap<>();
        base.numbers.rows().forEach(row -> theirs.put(row.round(), row));
        List<Measurement> both = numbers.rows().stream()
                .filter(row -> theirs.containsKey(row.round()))
                .map(row -> minus(row, theirs.get(row.round())))
                .toList();
        return Stream.of(both.isEmpty() ? leftOut("since the baseline has other rounds") : with(both));
    }

    private Measurement minus(Measurement row, Measurement baseline) {
        double[] own = row.counted(metric), base = baseline.counted(metric);
        return DerivedMetrics.plus(
                row,
                metric,
                IntStream.range(0, own.length)
                        .mapToDouble(k -> own[k] - base[k])
                        .toArray());
    }

    private Stream<Mark> at(List<Integer> rounds) {
        if (!shown()) return Stream.of(this);
        if (rounds.isEmpty()) return Stream.of(with(List.of(numbers.last())));
        return rounds.stream()
                .map(round -> with(List.of(numbers.rows().stream()
                        .filter(row -> row.round() == round)
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException(
                                "at(rounds) needs rounds that were measured, got " + round + "; " + of.runs() + " has "
                                        + Quoted.of(numbers.rows().stream()
                                                .map(Measurement::round)
                                                .toList()
                                                .toString()))))));
    }

    private Stream<Mark> bySeed() {
        if (!shown()) return Stream.of(this);
        return IntStream.range(0, of.runs().seeds().size())
                .mapToObj(k -> new Mark(
                        of,
                        metric,
                        Optional.of(of.runs().seeds().get(k)),
                        DerivedMetrics.mapped(numbers, row -> ofSeed(row, k))));
    }

    private static Measurement ofSeed(Measurement row, int k) {
        Map<String, double[]> own = new LinkedHashMap<>(row.values());
        own.replaceAll((name, seeds) -> new double[] {seeds[k]});
        ToDoubleFunction<String> axis = name -> own.containsKey(name) ? own.get(name)[0] : row.on(name);
        return new Measurement(
                row.round(),
                (long) axis.applyAsDouble("messages"),
                (long) axis.applyAsDouble("bytes"),
                axis.applyAsDouble("seconds"),
                axis.applyAsDouble("time"),
                own,
                row.crashed());
    }

    /** Its value in a column; of a measured one, the last mean. */
    public Level level(String column) {
        if (column.equals(PlotData.METRIC)) return Level.category(Quantity.words(metric));
        if (column.equals(PlotData.SEED))
            return new Level(
                    seed.map(k -> "seed " + k).orElse("no seed"),
                    seed.map(String::valueOf).orElse("none"),
                    null);
        return of.level(column).orElseGet(() -> {
            double mean = Arrays.stream(values(column)).average().orElse(Double.NaN);
            if (!Double.isFinite(mean)) return Level.category("no " + Quantity.words(column));
            return Level.of(
                    Quantity.words(column),
                    mean == Math.rint(mean)
                            ? mean
                            : BigDecimal.valueOf(mean).round(SHOWN).doubleValue());
        });
    }

    /** The last number of each seed in a measured column; none if they are not known. */
    public double[] values(String column) {
        return shown()
                ? numbers.last().counted(column)
                : of.runs().number(column).stream().toArray();
    }

    /** Its values in some columns, in words. */
    public String name(List<String> columns) {
        return columns.stream()
                .map(column -> level(column).name())
                .filter(name -> !name.isEmpty())
                .collect(Collectors.joining(", "));
    }
}
