package grapevine.charts;

import static grapevine.base.Records.require;

import grapevine.base.Quoted;
import grapevine.charts.figure.AxisNames;
import grapevine.charts.figure.Css;
import grapevine.charts.figure.Look;
import grapevine.charts.figure.NamedCurve;
import grapevine.charts.figure.SpareLooks;
import grapevine.charts.figure.Theme;
import grapevine.charts.internal.text.Typeface;
import grapevine.charts.internal.text.Typesetter;
import grapevine.charts.json.ObjectNode;
import grapevine.charts.latex.LatexText;
import java.awt.Color;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The look of all charts of a paper, for {@link Chart#style}. Immutable; the order of calls does not matter.
 *
 * <pre>{@code
 * var paper = Style.SERIF.math(true).grid(false).curves("SGD", "ours").lineWidth(1).lineWidth("ours", 2);
 * chart.style(paper).size(Size.ONE_COLUMN).save("figure.pdf");
 * }</pre>
 *
 * <p>A curve is known by its name in the legend, and a chart ignores the names that it does not have. What is set for
 * one curve overrules what is set for all. Lines and markers are measured in points at a font size of 8, and grow with
 * the font.
 */
public final class Style {

    /** Black texts in DejaVu Sans, the font of charts without a style. */
    public static final Style SANS = new Style(Typeface.SANS, false, true, Double.NaN, List.of(), "");

    /** Black texts in Liberation Serif, which goes with Times. */
    public static final Style SERIF = new Style(Typeface.SERIF, false, true, Double.NaN, List.of(), "");

    private static final double PIXELS = Theme.PIXELS / 8.0; // per point
    private static final int LARGEST = 20, LARGEST_FONT = 72; // points

    /** The names of matplotlib, and at the same positions those of plotly. */
    private static final List<String> DASHES = List.of("-", "--", ":", "-.", "solid", "dashed", "dotted", "dashdot"),
            PLOTLY_DASHES = List.of("solid", "dash", "dot", "dashdot", "solid", "dash", "dot", "dashdot"),
            MARKERS = List.of("o", "s", "D", "^", "v", "+", "x", ""),
            PLOTLY_MARKERS = List.of("circle", "square", "diamond", "triangle-up", "triangle-down", "cross", "x", "");

    /** The rules for curves apply in this order. */
    private enum Scope {
        ORDER,
        ALL,
        ONE
    }

    /** A change of the named curves, or of all. It has the colours that it gives, by the names of their curves. */
    private record Rule(Scope scope, List<String> names, Map<String, String> colors, Consumer<NamedCurve> change) {}

    private final Typeface face;
    private final boolean math;
    private final boolean grid;
    private final double fontSize; // NaN for that of the chart's size
    private final List<Rule> rules;
    private final String calls;

    private Style(Typeface face, boolean math, boolean grid, double fontSize, List<Rule> rules, String calls) {
        this.face = face;
        this.math = math;
        this.grid = grid;
        this.fontSize = fontSize;
        this.rules = rules;
        this.calls = calls;
    }

    /**
     * Whether TeX between two dollar signs is a formula, in titles and in the names of curves and settings:
     * {@code title("step $\\eta_t$")}. A dollar sign is then written {@code \\$}. Names from data stay text, unless
     * {@link #curves} or {@link #color} names them.
     *
     * <p>A percent sign in a formula is {@code \\%}. A dollar sign without a second one in its line stays text, but the
     * two in "from $5 to $10" make a formula. Formulas are set in Computer Modern as outlines, so they cannot be
     * searched. Write Greek letters as commands. Commands that read files, define other commands or choose colours are
     * refused.
     */
    public Style math(boolean formulas) {
        return new Style(face, formulas, grid, fontSize, rules, call("math", formulas));
    }

    /** A text as LaTeX that prints it as a chart of this style does, with its {@linkplain #math formulas}. */
    public String latex(String text) {
        return math ? LatexText.withFormulas(text) : LatexText.escape(text);
    }

    /** Whether plots have a grid. */
    public Style grid(boolean lines) {
        return new Style(face, math, lines, fontSize, rules, call("grid", lines));
    }

    /** The font size on paper, in points, whichever {@link Size} a chart has. */
    public Style fontSize(double points) {
        require(
                points >= 1 && points <= LARGEST_FONT,
                "fontSize(points) needs 1 to " + LARGEST_FONT + " points, got " + points
                        + "; fontSize(8) suits a paper");
        return new Style(face, math, grid, points, rules, call("fontSize", points));
    }

    /**
     * Gives each of these curves a colour, dashes and a marker of its own, which it keeps in all charts, whichever
     * other curves they show. The first one is solid. Curves that are not named here give way to them.
     */
    public Style curves(String... names) {
        require(
                names != null
                        && names.length > 0
                        && Arrays.stream(names)
                                        .filter(Objects::nonNull)
                                        .distinct()
                                        .count()
                                == names.length,
                "curves(names) needs one or more names, all different, got " + Arrays.toString(names));
        List<String> order = List.of(names);
        Map<String, String> colors = new HashMap<>();
        for (String name : order) colors.put(name, Look.inOrder(colors.size()).color());
        return with(call("curves", (Object[]) names), new Rule(Scope.ORDER, order, colors, curve -> {
            if (order.contains(curve.name())) curve.look(Look.inOrder(order.indexOf(curve.name())));
        }));
    }

    /** The colour of one curve and its band: {@code #rrggbb}, {@code rgb(r,g,b)} or a basic name. */
    public Style color(String curve, String color) {
        Color parsed = NamedCurve.parse("color(curve, color)", color);
        Consumer<NamedCurve> change = only("color", curve, named -> named.color(parsed));
        return with(
                call("color", curve, color),
                new Rule(Scope.ONE, List.of(curve), Map.of(curve, Css.hex(parsed)), change));
    }

    /** The width of all curves, in points; usually about 1.5. */
    public Style lineWidth(double points) {
        double pixels = pixels("lineWidth", points);
        return withAll(call("lineWidth", points), curve -> curve.lineWidth(pixels));
    }

    /** The width of one curve, in points. */
    public Style lineWidth(String curve, double points) {
        double pixels = pixels("lineWidth", points);
        return with("lineWidth", curve, points, named -> named.lineWidth(pixels));
    }

    /** The dashes of all curves: {@code "-"}, {@code "--"}, {@code ":"} or {@code "-."}. */
    public Style lineStyle(String dashes) {
        String dash = translated("lineStyle", DASHES, PLOTLY_DASHES, dashes);
        return withAll(call("lineStyle", dashes), curve -> curve.dash(dash));
    }

    /** The dashes of one curve. */
    public Style lineStyle(String curve, String dashes) {
        String dash = translated("lineStyle", DASHES, PLOTLY_DASHES, dashes);
        return with("lineStyle", curve, dashes, named -> named.dash(dash));
    }

    /**
     * The marker of all curves: one of {@code o s D ^ v + x}, or empty for none. A line of many points gets a dozen
     * markers, and dots without a line keep theirs.
     */
    public Style marker(String shape) {
        String symbol = translated("marker", MARKERS, PLOTLY_MARKERS, shape);
        return withAll(call("marker", shape), curve -> curve.marker(symbol));
    }

    /** The marker of one curve. */
    public Style marker(String curve, String shape) {
        String symbol = translated("marker", MARKERS, PLOTLY_MARKERS, shape);
        return with("marker", curve, shape, named -> named.marker(symbol));
    }

    /** The size of all markers, in points; usually 4. */
    public Style markerSize(double points) {
        double pixels = pixels("markerSize", points);
        return withAll(call("markerSize", points), curve -> curve.markerSize(pixels));
    }

    private static double pixels(String call, double points) {
        require(
                points > 0 && points <= LARGEST,
                call + "(points) needs more than 0 and at most " + LARGEST + " points, got " + points);
        return PIXELS * points;
    }

    private static String translated(String call, List<String> names, List<String> plotly, String name) {
        String known = names.stream().map(Style::typed).collect(Collectors.joining(", "));
        require(name != null && names.contains(name), call + "(...) needs one of " + known + ", got " + typed(name));
        return plotly.get(names.indexOf(name));
    }

    private Style with(String method, String curve, Object value, Consumer<NamedCurve> change) {
        Consumer<NamedCurve> ofOne = only(method, curve, change);
        return with(call(method, curve, value), new Rule(Scope.ONE, List.of(curve), Map.of(), ofOne));
    }

    private static Consumer<NamedCurve> only(String method, String curve, Consumer<NamedCurve> change) {
        require(curve != null, method + "(curve, ...) needs the name of a curve, got null");
        return named -> {
            if (named.name().equals(curve)) change.accept(named);
        };
    }

    private Style withAll(String typed, Consumer<NamedCurve> change) {
        return with(typed, new Rule(Scope.ALL, List.of(), Map.of(), change));
    }

    private Style with(String typed, Rule rule) {
        List<Rule> more = new ArrayList<>(rules);
        more.add(rule);
        return new Style(face, math, grid, fontSize, List.copyOf(more), typed);
    }

    private String call(String method, Object... arguments) {
        return calls + "." + method
                + Arrays.stream(arguments).map(Style::typed).collect(Collectors.joining(", ", "(", ")"));
    }

    private static String typed(Object value) {
        return value instanceof String text ? '"' + Quoted.of(text) + '"' : String.valueOf(value);
    }

    /** In points; NaN if the chart's size says it. */
    double points() {
        return fontSize;
    }

    /** Changes the plots of a chart. */
    void apply(List<ObjectNode> figures) {
        for (ObjectNode figure : figures) {
            new Typesetter(face, math).write(figure);
            Theme.blacken(figure);
            Theme.grid(figure, grid);
        }
        Map<String, String> colors = colors(Scope.ORDER);
        colors.putAll(colors(Scope.ONE));
        figures.forEach(figure -> AxisNames.allowFormulas(figure, colors.keySet()));
        List<NamedCurve> curves = NamedCurve.withBars(figures, colors.keySet());
        applyRules(curves);
        SpareLooks.colors(curves, colors);
        SpareLooks.shapes(
                curves, rules.stream().flatMap(rule -> rule.names.stream()).collect(Collectors.toSet()));
        applyRules(curves); // dashes and markers that were asked for stay, even if they are alike
    }

    private void applyRules(List<NamedCurve> curves) {
        for (Scope scope : Scope.values()) for (Rule rule : rules) if (rule.scope == scope) curves.forEach(rule.change);
    }

    private Map<String, String> colors(Scope scope) {
        Map<String, String> colors = new HashMap<>();
        for (Rule rule : rules) if (rule.scope == scope) colors.putAll(rule.colors);
        return colors;
    }

    /** The calls that made it. */
    @Override
    public String toString() {
        return "Style." + face + calls;
    }
}
