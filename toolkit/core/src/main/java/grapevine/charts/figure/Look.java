package grapevine.charts.figure;

import grapevine.core.History;
import java.awt.Color;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * How a curve looks. The curves of one chart differ in hue. Within that, a method has the colour of its name, the same
 * in all charts, even for methods defined in a notebook. Curves along an ordered parameter run from purple to yellow.
 * Dashes and symbols differ between neighbours in the legend, for print without colours.
 *
 * @param color of the line, and of its dots
 * @param dash plotly's name for the dashes
 * @param symbol plotly's name for the shape of the dots
 */
public record Look(String color, String dash, String symbol) {

    /** Seven colours of Okabe and Ito and three of Tol, told apart with any colour vision. */
    static final List<String> COLORS = List.of(
            "#56B4E9", "#999933", "#444444", "#0072B2", "#CC79A7", "#D55E00", "#882255", "#332288", "#009E73",
            "#E69F00");

    static final List<String> DASHES = List.of("solid", "dash", "dot", "dashdot", "longdash", "longdashdot");
    static final List<String> SYMBOLS = List.of("circle", "square", "diamond", "triangle-up", "cross", "triangle-down");

    /** Chosen so that methods that are often compared have different colours. */
    private static final int SPREAD = 5225279;

    /** The same colours, in the order in which curves take them whose own is in use. */
    private static final List<String> SPARE = List.of(
            "#0072B2", "#D55E00", "#009E73", "#CC79A7", "#332288", "#E69F00", "#444444", "#999933", "#56B4E9",
            "#882255");

    /** Viridis, with a yellow that is dark enough for lines on white. */
    public static final List<String> ORDERED = List.of("#440154", "#3B62A8", "#21918C", "#5EC962", "#E0B400");

    private static final int CYCLE = 30; // curves, after which colours and dashes would meet again
    private static final double ALIKE = 10; // degrees of hue
    private static final double DISTINCT = 35;

    /** A look for each run. If a run does not name its method, its label is used instead. */
    public static List<Look> of(Map<String, History> runs) {
        return of(
                List.copyOf(runs.keySet()),
                runs.values().stream().map(run -> run.subject().method()).toList());
    }

    /** The look of each run, by its label. */
    public static Map<String, Look> byName(Map<String, History> runs) {
        Map<String, Look> named = new HashMap<>();
        List<Look> looks = of(runs);
        for (String name : runs.keySet()) named.put(name, looks.get(named.size()));
        return named;
    }

    /** A look for each name; methods may be equal, or empty if they are unknown. */
    public static List<Look> of(List<String> names, List<String> methods) {
        List<Look> looks = new ArrayList<>();
        for (String color : colors(names, methods)) {
            int place = looks.size();
            Look look = look(color, place);
            for (int more = 1; more < DASHES.size() && looks.contains(look); more++) look = look(color, place + more);
            looks.add(look);
        }
        return looks;
    }

    /** The look of the i-th curve of a paper, whichever others a chart shows. */
    public static Look inOrder(int i) {
        return look(SPARE.get(i % SPARE.size()), i + i / CYCLE);
    }

    private static Look look(String color, int dash) {
        return new Look(color, DASHES.get(dash % DASHES.size()), SYMBOLS.get(dash % SYMBOLS.size()));
    }

    /** Colours an ordered family first, then the methods whose own hue is free, then the rest. */
    private static Collection<String> colors(List<String> names, List<String> methods) {
        Map<Integer, String> colors = new TreeMap<>();
        List<Integer> ordered = OrderedNames.of(names, methods);
        for (int rank = 0; rank < ordered.size(); rank++)
            colors.put(ordered.get(rank), Css.hex(Theme.between(ORDERED, rank / (ordered.size() - 1.0))));
        for (int i = 0; i < names.size(); i++) {
            String own = color(methods.get(i).isEmpty() ? names.get(i) : methods.get(i));
            if (distance(own, colors.values()) >= ALIKE) colors.putIfAbsent(i, own);
        }
        for (int i = 0; i < names.size(); i++) colors.putIfAbsent(i, spare(colors.values()));
        return colors.values();
    }

    /** Of the least used colours the first with a distinct hue, or else the one with the most different hue. */
    static String spare(Collection<String> taken) {
        return Collections.min(
                SPARE,
                Comparator.<String>comparingInt(color -> Collections.frequency(taken, color))
                        .thenComparingDouble(color -> -distance(color, taken)));
    }

    /** Whether a reader could take a colour for one of some others. */
    static boolean isAlike(String color, Collection<String> others) {
        return distance(color, others) < 2 * ALIKE;
    }

    /** The degrees from a colour's hue to the nearest of some others, {@link #DISTINCT} at most. */
    private static double distance(String color, Collection<String> others) {
        double hue = hue(color), nearest = DISTINCT;
        for (String other : others) {
            double apart = Math.abs(hue - hue(other));
            if (Double.isNaN(hue) && Double.isNaN(hue(other))) return 0; // two greys
            if (!Double.isNaN(apart)) nearest = Math.min(nearest, Math.min(apart, 360 - apart));
        }
        return nearest;
    }

    /** In degrees; NaN for grey. */
    static double hue(String color) {
        Color rgb = Css.color(color);
        float[] hsb = Color.RGBtoHSB(rgb.getRed(), rgb.getGreen(), rgb.getBlue(), null);
        return hsb[1] == 0 ? Double.NaN : 360.0 * hsb[0];
    }

    /** The colour of a method, in every chart in which its hue is free. */
    public static String color(String method) {
        return COLORS.get((method.hashCode() * SPREAD >>> 8) % COLORS.size());
    }
}
