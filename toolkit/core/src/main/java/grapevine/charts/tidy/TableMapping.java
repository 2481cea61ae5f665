package grapevine.charts.tidy;

import static grapevine.base.Records.require;

import grapevine.base.Quoted;
import grapevine.charts.figure.Look;
import grapevine.charts.figure.Quantity;
import grapevine.charts.figure.TimeScale;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gives the rows of tables and arrays their parts in a plot: a kind, a place, an entry in the legend and a panel. */
public final class TableMapping {

    private static final int MOST_NAMED_NUMBERS = 25; // that bars stand on as on names
    private static final int MOST_ENTRIES = 100, MOST_PANELS = 26, MOST_NAMES = 500;

    public final PlotRoles roles;
    public final List<RowGroup> groups = new ArrayList<>();

    /** Whether the values lie along the horizontal axis. */
    public final boolean sideways;

    /** The names along the axis of the places; empty if it is a scale. */
    public final List<String> names;

    /** The numbers on that scale, and whether they are few enough to be those of a factor. */
    public final double[] places;

    public final boolean factor;

    /** The column that shades dots or cells. */
    public final Optional<DataColumn> shade;

    private final List<Layer> layers;
    private final Map<String, Integer> positions = new HashMap<>(); // of the names

    public TableMapping(List<Layer> given, PlotRoles roles) {
        this.roles = roles;
        Layer first = given.get(0);
        boolean map = first.kind().equals(Optional.of(PlotKind.HEAT_MAP));
        Optional<DataColumn> colour = roles.colours().size() == 1
                ? Optional.ofNullable(first.columns().get(roles.colours().get(0)))
                        .map(column -> map ? column.withInfinities() : column)
                        .filter(column -> !column.isText() && !column.isDates())
                : Optional.empty();
        boolean texts =
                first.y().isText() && first.x().filter(DataColumn::isText).isPresent();
        if (map || (first.kind().isEmpty() && texts && colour.isPresent())) {
            roles.colours().stream()
                    .filter(name -> colour.isEmpty() && first.columns().containsKey(name))
                    .forEach(name -> first.columns().get(name).requireNoTextAmongNumbers("the colour"));
            boolean matrix = first.source() == Layer.Source.MATRIX;
            require(
                    given.size() == 1
                            && (matrix
                                    || (first.x().isPresent()
                                            && (colour.isPresent()
                                                    || roles.colours().isEmpty()))),
                    "heatMap() needs one matrix, or x, y and a column of numbers as the colour, got something else;"
                            + " Plot.of(table, \"alpha\", \"drop\").colour(\"accuracy\").heatMap()");
            shade = Optional.of(
                    matrix
                            ? first.y()
                            : colour.orElseGet(() -> DataColumn.count(first.y().size())));
            DataColumn down =
                    first.columns().getOrDefault(matrix ? Layer.ROW : first.y().name(), first.y());
            layers = List.of(first.with(first.x().orElseThrow(), down).drawn(Optional.of(PlotKind.HEAT_MAP), true));
            sideways = false;
        } else {
            sideways = first.isSideways();
            layers = given.stream()
                    .map(new LayerKinds(roles, sideways)::prepared)
                    .toList();
            shade = colour.filter(column -> given.size() == 1
                    && !column.hasFewValues()
                    && layers.get(0).kind().orElseThrow() == PlotKind.DOTS);
        }
        layers.forEach(this::group);
        require(groups.stream().anyMatch(group -> group.values().length > 0), "a plot needs a finite number, got none");
        requireFew("entries in its legend", groups.stream().map(RowGroup::entry), MOST_ENTRIES);
        requireFew("panels", groups.stream().map(group -> RowGroup.name(group.panel())), MOST_PANELS);
        places = DataColumn.numbers(
                        "",
                        numeric()
                                .flatMapToDouble(x -> Arrays.stream(x.distinct()))
                                .toArray())
                .distinct();
        require(
                numeric().map(DataColumn::isDates).distinct().count() < 2,
                "and(name, x, y) needs dates along x for all curves or for none, got dates and numbers");
        factor = LayerKinds.isFactor(layers.get(0));
        names = isMap() ? List.of() : names();
        requireFew("names along an axis", names.stream(), MOST_NAMES);
        names.forEach(name -> positions.put(name, positions.size()));
    }

    /** The columns of numbers or times along the axis of the places. */
    private Stream<DataColumn> numeric() {
        return layers.stream().flatMap(layer -> layer.x().stream().filter(x -> !x.isText()));
    }

    /** The scale of the times along that axis; empty if it has none. */
    public Optional<TimeScale> time() {
        Stream<DataColumn> binned =
                layers.stream().filter(layer -> layer.x().isEmpty()).map(Layer::y);
        return Stream.concat(numeric(), binned).flatMap(x -> x.time().stream()).max(Comparator.naturalOrder());
    }

    /** Rejects a name that is no column of the first layer. */
    public static void requireColumn(List<Layer> layers, String call, String column) {
        Set<String> all = new LinkedHashSet<>(layers.get(0).columns().keySet());
        all.add(nameColumn(layers.get(0)));
        require(
                all.contains(column),
                call + " needs one of the columns " + String.join(", ", all) + ", got " + Quoted.of(column)
                        + (layers.get(0).source() == Layer.Source.TABLE ? "" : "; Plot.of(table, x, y) has more"));
    }

    /** The column that tells layers apart. */
    private static String nameColumn(Layer layer) {
        return layer.source() == Layer.Source.TABLE ? PlotData.METRIC : "name";
    }

    private static void requireFew(String what, Stream<String> all, int most) {
        requireFew(what, all.distinct().count(), most);
    }

    private static void requireFew(String what, long count, int most) {
        require(
                count <= most,
                "a plot needs at most " + most + " " + what + ", got " + count + "; choose a column with fewer values");
    }

    private void group(Layer layer) {
        String own = nameColumn(layers.get(0));
        List<String> legend = new ArrayList<>(shade.isPresent() ? List.of() : roles.colours());
        boolean table = layer.source() == Layer.Source.TABLE,
                byName = !layer.columns().containsKey(own);
        boolean alone = table
                && layers.stream()
                                .filter(other -> other.source() == Layer.Source.TABLE)
                                .count()
                        == 1;
        boolean named = !(byName && (legend.contains(own) || roles.panels().contains(own)))
                && !layer.name().isEmpty()
                && !(alone && (layers.size() == 1 || !legend.isEmpty()));
        Map<double[], int[]> split = layer.split(
                Stream.concat(roles.panels().stream(), legend.stream()).toList());
        require(
                split.size() <= MOST_ENTRIES * MOST_PANELS,
                "a plot needs at most " + MOST_ENTRIES + " colours and " + MOST_PANELS + " panels, got " + split.size()
                        + " groups of rows; choose columns with fewer values");
        for (int[] rows : split.values()) {
            List<Level> entry = new ArrayList<>(levels(layer, legend, rows[0]));
            if (named) entry.add(name(layer));
            groups.add(new RowGroup(layer, rows, entry, levels(layer, roles.panels(), rows[0]), shade));
        }
    }

    private static Level name(Layer layer) {
        return Level.category(layer.source() == Layer.Source.TABLE ? Quantity.column(layer.name()) : layer.name());
    }

    /** The values of a row in those of some columns that its layer has. */
    private List<Level> levels(Layer layer, List<String> columns, int row) {
        boolean likeFirst = (layer.source() == Layer.Source.TABLE) == fromTable();
        return columns.stream()
                .flatMap(name -> layer.columns().containsKey(name)
                        ? Stream.of(layer.columns()
                                .get(name)
                                .level(layer.columns().get(name).get(row)))
                        : name.equals(nameColumn(layer)) && likeFirst ? Stream.of(name(layer)) : Stream.empty())
                .toList();
    }

    /** Texts are names, and so are the numbers on which boxes stand, and the numbers or times of a few bars or boxes. */
    private List<String> names() {
        boolean binned = groups.stream().anyMatch(group -> group.kind().hasBins());
        boolean named = groups.stream()
                .anyMatch(group -> (group.kind() == PlotKind.BOXES && time().isEmpty())
                        || group.layer()
                                .x()
                                .map(DataColumn::isText)
                                .orElse(!group.kind().hasBins())
                        || (group.kind().isWide() && !binned && places.length <= MOST_NAMED_NUMBERS));
        if (!named) return List.of();
        requireFew("names along an axis", places.length, MOST_NAMES);
        require(!binned, "a histogram needs numbers along x, got names beside it");
        Set<String> all = new LinkedHashSet<>();
        for (double place : places)
            all.add(numeric().findFirst().orElseThrow().level(place).label());
        for (RowGroup group : groups)
            if (group.layer().x().isEmpty()) all.add(ownPlace(group));
            else if (group.layer().x().get().isText()) {
                DataColumn x = group.layer().x().get();
                for (double value : x.distinct()) all.add(x.level(value).label());
            }
        return List.copyOf(all);
    }

    private static String ownPlace(RowGroup group) {
        return group.legend().stream().map(Level::label).collect(Collectors.joining(", "));
    }

    /** Where a row stands along the axis of the places. */
    public double place(RowGroup group, int row) {
        Optional<DataColumn> x = group.layer().x();
        if (x.isEmpty()) return positions.get(ownPlace(group));
        double value = x.get().get(row);
        if (names.isEmpty() || !Double.isFinite(value)) return value;
        return x.get().isText()
                ? positions.get(x.get().level(value).label())
                : Arrays.binarySearch(places, value + 0.0);
    }

    /** What some rows share in the columns of the labels. */
    public String label(Layer layer, int[] rows) {
        List<String> all = Arrays.stream(rows)
                .mapToObj(row -> RowGroup.name(levels(layer, roles.labels(), row)))
                .distinct()
                .limit(2)
                .toList();
        require(
                all.size() == 1,
                "label(columns) needs one value for each dot, got " + String.join(" and ", all)
                        + " at one; dots() draws each row");
        return all.get(0);
    }

    public boolean isMap() {
        return layers.get(0).kind().orElseThrow() == PlotKind.HEAT_MAP;
    }

    public boolean fromTable() {
        return layers.get(0).source() == Layer.Source.TABLE;
    }

    /** Not if the axis already names the entries. */
    public boolean hasLegend() {
        boolean onAxis = !names.isEmpty()
                && groups.stream().allMatch(group -> group.layer()
                        .x()
                        .map(x -> roles.colours().equals(List.of(x.name())) && layers.size() == 1)
                        .orElse(true));
        return !onAxis && groups.stream().anyMatch(group -> !group.entry().isEmpty());
    }

    /** The groups of each panel, by its title. A layer that lacks the columns of the panels is in all of them. */
    public Map<String, List<RowGroup>> byPanel() {
        Map<String, List<RowGroup>> panels = new LinkedHashMap<>();
        List<List<Level>> all = List.of(List.of());
        for (int k = 0; k < roles.panels().size(); k++) {
            List<Level> values = panelValues(k);
            all = all.stream()
                    .flatMap(before -> values.stream().map(value -> Stream.concat(before.stream(), Stream.of(value))
                            .toList()))
                    .toList();
        }
        requireFew("panels", all.stream().map(RowGroup::name), MOST_PANELS);
        for (List<Level> panel : all)
            panels.put(
                    RowGroup.name(panel),
                    groups.stream()
                            .filter(group -> group.panel().equals(panel)
                                    || (group.panel().size() < panel.size() && panel.containsAll(group.panel())))
                            .toList());
        return panels;
    }

    private List<Level> panelValues(int column) {
        DataColumn values = layers.get(0).columns().get(roles.panels().get(column));
        Stream<Level> seen = groups.stream()
                .filter(group -> group.panel().size() == roles.panels().size())
                .map(group -> group.panel().get(column));
        return Stream.concat(
                        values == null
                                ? Stream.empty()
                                : Arrays.stream(values.distinct()).mapToObj(values::level),
                        seen)
                .distinct()
                .toList();
    }

    /** The rows of panels that the columns ask for; 0 if they are free. */
    public int panelRows() {
        return roles.panels().size() > 1 ? panelValues(0).size() : 0;
    }

    /** The values that make up each entry in the legend. */
    public Map<String, List<Level>> entries() {
        Map<String, List<Level>> entries = new LinkedHashMap<>();
        groups.forEach(group -> entries.putIfAbsent(group.entry(), group.legend()));
        return entries;
    }

    /** The look of each entry. Algorithms keep the colours that they have in other charts, and numbers run from purple to yellow. */
    public Map<String, Look> looks() {
        List<String> hues = groups.stream()
                .map(group -> PlotMapping.hue(group.legend()))
                .distinct()
                .toList();
        DataColumn first = roles.colours().isEmpty()
                ? null
                : layers.get(0).columns().get(roles.colours().get(0));
        List<Look> named = Look.of(
                hues,
                hues.stream()
                        .map(hue -> first != null && first.isText() ? className(hue) : "")
                        .toList());
        boolean byName =
                first != null && (first.isText() ? namesAlgorithms(first.name(), hues) : first.distinct().length > 2);
        return PlotMapping.looks(
                entries(), hue -> byName ? named.get(hues.indexOf(hue)) : Look.inOrder(hues.indexOf(hue)));
    }

    /** Runs are labelled by their algorithms only if they differ in these, and the user has not renamed them. */
    private static boolean namesAlgorithms(String column, List<String> names) {
        return column.equals(PlotRoles.ALGORITHM)
                || (column.equals("run") && names.stream().allMatch(name -> name.matches("(?s)[A-Z].*")));
    }

    /** A name as the class of an algorithm would spell it, such as KlAdam for "KL-Adam", since its colour follows from that. */
    private static String className(String name) {
        return Stream.of(name.replaceFirst("[(,].*", "").split("[ -]+"))
                .filter(word -> !word.isEmpty())
                .map(word -> word.equals(word.toUpperCase(Locale.ROOT)) ? word.toLowerCase(Locale.ROOT) : word)
                .map(word -> Character.toUpperCase(word.charAt(0)) + word.substring(1))
                .collect(Collectors.joining());
    }

    /** The finite values of some groups. */
    public double[] values(List<RowGroup> some) {
        return some.stream()
                .flatMapToDouble(group -> Arrays.stream(group.values()))
                .toArray();
    }

    /** The title of the axis of the places. */
    public String alongTitle() {
        Layer first = layers.get(0);
        if (first.kind().orElseThrow().hasBins())
            return Quantity.column(first.y().name());
        return Quantity.column(first.x()
                .map(DataColumn::name)
                .orElse(
                        fromTable() && roles.colours().size() == 1
                                ? roles.colours().get(0)
                                : ""));
    }

    /** The title of the axis of the values in a panel; empty if it shows several columns, which the legend names. */
    public String valueTitle(List<RowGroup> some) {
        List<String> titles = some.stream()
                .map(group -> group.kind() == PlotKind.DENSITY
                        ? "density"
                        : group.kind().hasBins()
                                ? DataColumn.COUNT
                                : Quantity.column(group.layer().y().name()))
                .filter(title -> !title.isEmpty())
                .distinct()
                .toList();
        return titles.size() == 1 ? titles.get(0) : "";
    }
}
