package grapevine.charts.tidy;

import static grapevine.base.Records.require;

import grapevine.charts.figure.Look;
import grapevine.charts.figure.Quantity;
import grapevine.charts.figure.Words;
import grapevine.charts.json.ObjectNode;
import grapevine.core.History;
import grapevine.core.measures.ClientStatistic;
import grapevine.core.measures.MetricTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives a part to each column that varies, so that no plot averages over anything but seeds. What the user has not placed
 * gets the colour, then the panels, and then the dashes and symbols.
 */
public final class PlotMapping {
    public final PlotData data;
    public final PlotRoles roles;
    public final List<Mark> marks;
    public final List<String> legend, panels, labels;

    /** The column whose numbers order the dots of a line; empty if they are not joined. */
    public final Optional<String> line;

    public PlotMapping(PlotData data, PlotRoles roles) {
        this.data = data;
        this.roles = roles;
        marks = Mark.all(data, roles);
        require(
                !marks.isEmpty(),
                "a plot needs runs that have its metric" + (roles.baseline().isEmpty() ? "" : " beside the baseline")
                        + ", got none");
        boolean map = roles.isMap(data);
        legend = new ArrayList<>(map ? List.of() : roles.colours());
        panels = new ArrayList<>(roles.panels());
        labels = new ArrayList<>(roles.curves() || map ? List.of() : roles.labels());
        if (roles.curves())
            roles.labels().stream().filter(column -> !legend.contains(column)).forEach(legend::add);
        List<String> free = free();
        Optional<String> along = along(free);
        along.filter(free::remove)
                .filter(factor -> !isNumeric(factor) && labels.isEmpty())
                .ifPresent(labels::add);
        for (String column : free)
            (map || (!legend.isEmpty() && panels.isEmpty() && !column.equals(PlotData.METRIC)) ? panels : legend)
                    .add(column);
        line = along.filter(this::isNumeric)
                .filter(column -> isNumeric(roles.x())
                        && !data.factors().contains(roles.ys().get(0)))
                .filter(column -> distinct(Stream.of(legend, panels, List.of(column))
                                .flatMap(List::stream)
                                .toList())
                        == marks.size());
    }

    /** The columns that vary and have no part, unless a coloured number already tells their values apart. */
    private List<String> free() {
        List<String> all = new ArrayList<>(data.factors());
        all.sort(Comparator.comparing(factor -> !factor.equals(PlotRoles.ALGORITHM)));
        if (roles.rounds().size() > 1 && !roles.columns().contains("rounds")) all.add("round");
        all.add(PlotData.METRIC);
        List<String> shown = Stream.concat(legend.stream(), panels.stream()).toList();
        all.removeIf(column -> roles.columns().contains(column)
                || distinct(shown)
                        == distinct(
                                Stream.concat(shown.stream(), Stream.of(column)).toList()));
        return all;
    }

    private long distinct(List<String> columns) {
        return marks.stream().map(mark -> mark.name(columns)).distinct().count();
    }

    /** The factor that moves a dot along x: x itself or, if that is measured, the first that changes it. */
    private Optional<String> along(List<String> free) {
        if (roles.curves()
                || roles.isMap(data)
                || data.factors().contains(roles.ys().get(0))) return Optional.empty();
        if (data.factors().contains(roles.x())) return Optional.of(roles.x());
        return Stream.concat(labels.stream(), free.stream().filter(factor -> !factor.equals(PlotRoles.ALGORITHM)))
                .filter(data.factors()::contains)
                .filter(this::movesX)
                .findFirst();
    }

    private boolean movesX(String factor) {
        List<String> others =
                data.factors().stream().filter(other -> !other.equals(factor)).toList();
        return distinct(Stream.concat(others.stream(), Stream.of(roles.x())).toList()) > distinct(others);
    }

    /** Whether a column has a place on a scale, and not only an order. */
    public boolean isNumeric(String column) {
        return data.isMeasure(column)
                || (!data.levels(column).isEmpty()
                        && data.levels(column).stream().allMatch(level -> level.number() != null));
    }

    /** The labels of a column, in their order. */
    public List<String> categories(String column) {
        if (data.factors().contains(column))
            return data.levels(column).stream()
                    .filter(level -> !roles.baseline().equals(List.of(column, level.name())))
                    .map(Level::label)
                    .toList();
        return marks.stream().map(mark -> mark.level(column).label()).distinct().toList();
    }

    /** The marks of each panel, by its title. */
    public Map<String, List<Mark>> byPanel() {
        Comparator<Mark> order = Comparator.comparingInt(mark -> 0);
        for (String column : panels) {
            List<String> values = categories(column);
            order = order.thenComparingInt(
                    mark -> values.indexOf(mark.level(column).label()));
        }
        return grouped(marks.stream().sorted(order).toList(), mark -> mark.name(panels));
    }

    public static Map<String, List<Mark>> grouped(List<Mark> some, Function<Mark, String> name) {
        return some.stream().collect(Collectors.groupingBy(name, LinkedHashMap::new, Collectors.toList()));
    }

    /** A mark's entry in the legend. Statistics of one metric do not repeat it, since the axis names it. */
    public String entry(Mark mark) {
        return RowGroup.name(parts(mark));
    }

    private List<Level> parts(Mark mark) {
        boolean statistics =
                roles.ys().stream().map(ClientStatistic::base).distinct().count() == 1;
        return legend.stream()
                .map(column -> statistics && column.equals(PlotData.METRIC)
                        ? Level.category(ClientStatistic.of(mark.metric())
                                .map(statistic -> statistic.words(MetricTable.of(statistic.metric())))
                                .orElse("mean client"))
                        : mark.level(column))
                .toList();
    }

    /** The columns that the legend shows. */
    public List<String> legend() {
        return legend;
    }

    /** The values that make up each entry in the legend. */
    public Map<String, List<Level>> entries() {
        Map<String, List<Level>> entries = new LinkedHashMap<>();
        marks.forEach(mark -> entries.putIfAbsent(entry(mark), parts(mark)));
        return entries;
    }

    /** The look of each entry in the legend, which is the same in all panels. */
    public Map<String, Look> looks() {
        Map<String, History> examples = new LinkedHashMap<>();
        marks.forEach(mark -> examples.putIfAbsent(hue(parts(mark)), mark.numbers()));
        List<String> hues = List.copyOf(examples.keySet());
        boolean pair = hues.size() == 2
                && marks.stream().allMatch(mark -> parts(mark).get(0).number() != null);
        return looks(entries(), pair ? hue -> Look.inOrder(hues.indexOf(hue)) : Look.byName(examples)::get);
    }

    /** The part of an entry that gives its hue. */
    static String hue(List<Level> entry) {
        return entry.isEmpty() ? "" : entry.get(0).name();
    }

    /** The first part of an entry gives its hue, and the others its dashes and symbols. */
    static Map<String, Look> looks(Map<String, List<Level>> entries, Function<String, Look> ofHue) {
        List<String> styles = new ArrayList<>();
        Map<String, Look> looks = new HashMap<>();
        entries.forEach((entry, parts) -> {
            Look hue = ofHue.apply(hue(parts)), style = hue;
            if (parts.size() > 1) {
                String rest = RowGroup.name(parts.subList(1, parts.size()));
                if (!styles.contains(rest)) styles.add(rest);
                style = Look.inOrder(styles.indexOf(rest));
            }
            looks.put(entry, new Look(hue.color(), style.dash(), style.symbol()));
        });
        return looks;
    }

    /** Lets a figure's legend name the columns of its entries once, as in "alpha" above 0.1 and 1. */
    public static void nameLegend(ObjectNode figure, Map<String, List<Level>> entries, List<String> columns) {
        Map<String, String> brief = new LinkedHashMap<>();
        Set<String> titles = new HashSet<>();
        entries.forEach((entry, parts) -> {
            String title = parts.stream()
                    .map(Level::column)
                    .filter(name -> !name.isEmpty())
                    .map(Quantity::column)
                    .collect(Collectors.joining(", "));
            if (title.isEmpty()) return;
            titles.add(
                    parts.size() == columns.size() && parts.size() > 1
                            ? columns.stream().map(Quantity::column).collect(Collectors.joining(", "))
                            : title);
            brief.put(
                    entry,
                    parts.stream()
                            .map(part -> part.column().isEmpty() ? part.name() : part.label())
                            .collect(Collectors.joining(", ")));
        });
        if (titles.size() == 1) Words.legendTitle(figure, titles.iterator().next(), brief);
    }

    /** The metric that stands for those of some marks on their axis, or words for several. */
    public String quantity(List<Mark> some) {
        List<String> metrics = some.stream().map(Mark::metric).distinct().toList();
        List<String> named = metrics.size() == 1
                ? metrics
                : metrics.stream().map(ClientStatistic::base).distinct().toList();
        String words = named.stream().map(Quantity::words).collect(Collectors.joining(", "));
        if (!roles.baseline().isEmpty())
            return "difference in " + words + " from " + roles.baseline().get(1);
        return named.size() == 1 ? named.get(0) : words;
    }

    /** What all marks share although the sweep varies it, such as the only value that was selected. */
    public List<String> fixed() {
        Stream<String> factors = data.factors().stream()
                .filter(factor ->
                        categories(factor).size() == 1 && !roles.columns().contains(factor))
                .filter(factor -> roles.baseline().contains(factor)
                        || !List.of(Factor.SETTING, Factor.ALGORITHM).contains(factor))
                .map(factor -> marks.get(0).level(factor).name());
        return Stream.concat(
                        factors,
                        roles.rounds().size() == 1
                                ? Stream.of("after round " + roles.rounds().get(0))
                                : Stream.empty())
                .toList();
    }
}
