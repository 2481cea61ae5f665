package grapevine.charts.figure;

import grapevine.charts.json.ArrayNode;
import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import java.awt.Color;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * An entry of a legend, through which the curves of that name in finished figures are changed.
 *
 * @param traces the curve in each figure that has it
 * @param companions their bands and error bars
 */
public record NamedCurve(String name, List<ObjectNode> traces, List<ObjectNode> companions) {
    /** The key by which a figure says that its annotations name its curves. */
    public static final String LABELLED = "labelledCurves";

    private static final int MOST_DOTS = 12; // along a line of many points

    /** The curves of these figures, in the order of their common legend. */
    public static List<NamedCurve> of(List<ObjectNode> figures) {
        Map<List<Object>, NamedCurve> all = new LinkedHashMap<>();
        for (ObjectNode figure : figures) {
            Map<String, Integer> seen = new HashMap<>(); // the curves of one figure may have the same name, or none
            for (JsonNode curve : Words.curves(figure)) {
                String name = curve.path("name").asText();
                NamedCurve entry = all.computeIfAbsent(
                        List.of(name, seen.merge(name, 1, Integer::sum)),
                        key -> new NamedCurve(name, new ArrayList<>(), new ArrayList<>()));
                entry.traces.add((ObjectNode) curve);
                JsonNode group = curve.path("legendgroup");
                for (JsonNode trace : figure.path("data"))
                    if (group.isTextual()
                            && group.equals(trace.path("legendgroup"))
                            && !trace.path("showlegend").asBoolean(true)) entry.companions.add((ObjectNode) trace);
            }
        }
        return List.copyOf(all.values());
    }

    private static List<String> names(List<NamedCurve> curves) {
        return curves.stream().map(NamedCurve::name).toList();
    }

    /** The same with the bars and boxes of each figure that has one of these names along its axis. */
    public static List<NamedCurve> withBars(List<ObjectNode> figures, Collection<String> wanted) {
        List<ObjectNode> bars = new ArrayList<>();
        for (ObjectNode figure : figures)
            if (!Collections.disjoint(AxisNames.of(List.of(figure)), wanted)) bars.addAll(AxisNames.split(figure));
        List<NamedCurve> all = new ArrayList<>(of(figures));
        for (ObjectNode bar : bars) {
            String name = bar.path("name").asText();
            if (!names(all).contains(name)) all.add(new NamedCurve(name, new ArrayList<>(), new ArrayList<>()));
            all.get(names(all).indexOf(name)).traces.add(bar);
        }
        return all;
    }

    /** Whether a call with so many names or colours means the names along an axis, since the curves have none. */
    private static boolean meansAxis(List<NamedCurve> curves, List<String> along, int count) {
        boolean unnamed = names(curves).equals(List.of(""));
        return !along.isEmpty() && (curves.isEmpty() || (unnamed && (count != 1 || along.size() == 1)));
    }

    private static String listed(List<String> names, boolean axis) {
        return names.size() + (axis ? " names along the axis (" : " curves (") + String.join(", ", names) + ")";
    }

    private static String described(List<ObjectNode> figures) {
        String title = Words.title(figures.get(0).path("layout"));
        return title.isEmpty() ? "a chart" : '"' + title + '"';
    }

    /** Gives all curves other names, in the order of the legend; without curves, the names along an axis. */
    public static void rename(List<ObjectNode> figures, String... names) {
        List<NamedCurve> curves = of(figures);
        List<String> along = AxisNames.of(figures).isEmpty() ? tickNames(figures) : AxisNames.of(figures);
        if (curves.isEmpty() && along.isEmpty() && names.length > 0)
            throw new IllegalArgumentException(
                    "names(names) needs curves, or names along bars, boxes or a heat map, got " + described(figures)
                            + ", which has none; title(text) changes its title");
        boolean axis = meansAxis(curves, along, names.length);
        List<String> old = axis ? along : names(curves);
        boolean whole = Arrays.stream(names).noneMatch(Objects::isNull)
                && new HashSet<>(Arrays.asList(names)).size() == names.length;
        if (names.length != old.size() || !whole)
            throw new IllegalArgumentException("names(names) needs one name for each of " + listed(old, axis)
                    + ", all different, got " + (names.length == 0 ? "none" : String.join(", ", names)));
        Map<String, String> renamed = new HashMap<>();
        for (int i = 0; i < names.length; i++) {
            renamed.putIfAbsent(old.get(i), names[i]);
            if (!axis) curves.get(i).rename(names[i]);
        }
        for (ObjectNode figure : figures) {
            relabel(figure, name -> renamed.getOrDefault(name, name));
            AxisNames.rename(figure, renamed);
            MissingSeeds.rename(figure.withObject("/layout"), name -> renamed.getOrDefault(name, name));
        }
    }

    /** Its traces keep nothing of the old name, which may quote a user's file. */
    private void rename(String other) {
        for (ObjectNode trace : traces) trace.put("name", other);
        for (List<ObjectNode> some : List.of(traces, companions))
            for (ObjectNode trace : some) if (trace.has("legendgroup")) trace.put("legendgroup", other);
    }

    /** The names that stand at 0, 1, and so on along the axes of dots, bars or boxes. */
    private static List<String> tickNames(List<ObjectNode> figures) {
        Set<String> names = new LinkedHashSet<>();
        for (ObjectNode figure : figures)
            for (String letter : List.of("x", "y"))
                figure.at("/layout/" + letter + "axis/ticktext").forEach(name -> names.add(name.asText()));
        return List.copyOf(names);
    }

    private static void relabel(ObjectNode figure, UnaryOperator<String> renamed) {
        for (String key : List.of("ticktext", HoverText.PLACES))
            for (JsonNode found : figure.findValues(key))
                if (found instanceof ArrayNode names)
                    for (int i = 0; i < names.size(); i++)
                        names.set(i, renamed.apply(names.path(i).asText()));
        if (!figure.at("/layout/meta").has(LABELLED)) return;
        for (JsonNode note : figure.at("/layout/annotations"))
            ((ObjectNode) note).put("text", renamed.apply(note.path("text").asText()));
    }

    /** Colours all curves, in the order of the legend; without curves, all bars or boxes alike, or each of them. */
    public static void paint(List<ObjectNode> figures, String... colors) {
        int count = colors == null ? 0 : colors.length;
        if (count > 1 && figures.stream().allMatch(CellShades::isMap)) {
            List<String> scale = Arrays.stream(colors)
                    .map(color -> Css.hex(parse("colors(colors)", color)))
                    .toList();
            figures.forEach(figure -> CellShades.paint(figure, scale));
            return;
        }
        List<String> along = AxisNames.of(figures);
        boolean axis = meansAxis(of(figures), along, count);
        List<NamedCurve> curves = axis ? withBars(figures, along) : of(figures);
        if (count > 0) requireAny("colors(colors)", curves, figures);
        if (colors == null || (count != curves.size() && !(axis && count == 1)))
            throw new IllegalArgumentException("colors(colors) needs one colour for each of "
                    + listed(names(curves), axis && !names(curves).contains("")) + ", got "
                    + (count == 0 ? "none" : String.join(", ", colors)));
        for (int i = 0; i < curves.size(); i++) curves.get(i).color(parse("colors(colors)", colors[i % count]));
    }

    /** Colours the curves, bars and boxes that have these names, of which there must be one. */
    public static void paint(List<ObjectNode> figures, Map<String, String> colors) {
        Map<String, Color> chosen = new HashMap<>();
        if (colors != null)
            colors.forEach((name, color) -> chosen.put(String.valueOf(name), parse("colors(colors)", color)));
        List<NamedCurve> curves = withBars(figures, chosen.keySet());
        if (names(curves).stream().noneMatch(chosen::containsKey)) {
            List<NamedCurve> all = withBars(figures, AxisNames.of(figures));
            requireAny("colors(byName)", all, figures);
            throw new IllegalArgumentException(
                    "colors(byName) needs a colour for one of " + String.join(", ", names(all)) + ", got "
                            + (colors == null ? null : new TreeSet<>(chosen.keySet())));
        }
        for (NamedCurve curve : curves) if (chosen.containsKey(curve.name)) curve.color(chosen.get(curve.name));
    }

    private static void requireAny(String call, List<NamedCurve> curves, List<ObjectNode> figures) {
        if (curves.isEmpty())
            throw new IllegalArgumentException(call + " needs curves, or bars or boxes with names, got "
                    + described(figures) + ", whose colours are fixed; leave the call out");
    }

    /** Reads a colour that was given to a call. */
    public static Color parse(String call, String text) {
        String refusal =
                call + " needs #rrggbb, rgb(r,g,b) or one of " + String.join(", ", Css.names()) + ", got " + text;
        try {
            Color color = Css.color(String.valueOf(text));
            if (color.getAlpha() == 255) return color;
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IllegalArgumentException(refusal, e);
        }
        throw new IllegalArgumentException(refusal);
    }

    /** Colours it, with its bands and error bars. */
    public void color(Color color) {
        for (List<ObjectNode> some : List.of(traces, companions))
            for (ObjectNode trace : some) {
                paint(trace, "fillcolor", color);
                paint(trace.path("line"), "color", color);
                paint(trace.path("marker"), "color", color);
            }
    }

    /** Replaces a colour, if there is one, and keeps its transparency. */
    private static void paint(JsonNode owner, String key, Color color) {
        if (!owner.path(key).isTextual()) return;
        String old = owner.path(key).asText(), hex = Css.hex(color);
        double alpha = old.startsWith("rgba") ? Math.round(Css.color(old).getAlpha() / 2.55) / 100.0 : 1;
        ((ObjectNode) owner).put(key, alpha < 1 ? Css.faded(hex, alpha) : hex);
    }

    /** Its traces of lines or dots, without those of bars and boxes. */
    private List<ObjectNode> scatter() {
        return traces.stream()
                .filter(trace -> trace.path("type").asText("scatter").equals("scatter"))
                .toList();
    }

    /** Gives it a colour, dashes and a shape for the dots that it has. */
    public void look(Look look) {
        color(Css.color(look.color()));
        dash(look.dash());
        symbol(look.symbol());
    }

    /** Gives the dots that it has the shape that plotly calls so. */
    void symbol(String symbol) {
        scatter().forEach(trace -> trace.withObject("/marker").put("symbol", symbol));
    }

    public void lineWidth(double pixels) {
        scatter().forEach(trace -> trace.withObject("/line").put("width", pixels));
    }

    /** Gives it the dashes that plotly calls so. */
    public void dash(String dash) {
        scatter().forEach(trace -> trace.withObject("/line").put("dash", dash));
    }

    public void markerSize(double pixels) {
        scatter().forEach(trace -> trace.withObject("/marker").put("size", pixels));
    }

    /** Gives it the dots that plotly calls so; empty for none, unless there is no line. */
    public void marker(String symbol) {
        for (ObjectNode trace : scatter()) {
            String mode = trace.path("mode").asText(FigureBuilder.LINES);
            if (!symbol.isEmpty()) trace.withObject("/marker").put("symbol", symbol);
            if (symbol.isEmpty() && mode.equals(FigureBuilder.BOTH)) trace.put("mode", FigureBuilder.LINES);
            if (!symbol.isEmpty() && mode.equals(FigureBuilder.LINES)) {
                trace.put("mode", FigureBuilder.BOTH);
                if (FigureBuilder.mode(trace.path("y").size()).equals(FigureBuilder.LINES))
                    trace.withObject("/marker").put("maxdisplayed", MOST_DOTS);
            }
        }
    }
}
