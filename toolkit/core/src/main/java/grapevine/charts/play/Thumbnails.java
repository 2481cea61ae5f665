package grapevine.charts.play;

import grapevine.charts.figure.GraphLayout;
import grapevine.charts.figure.Range;
import grapevine.graph.Topology;
import java.awt.Shape;
import java.awt.geom.Line2D;
import java.awt.geom.Path2D;
import java.awt.geom.Point2D;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Small pictures for cards, as SVG files in colours that can be seen on light and dark pages. */
public final class Thumbnails {

    /** The side of each picture in pixels. */
    public static final int SIDE = 160;

    private static final int MOST_CLIENTS = 100, MOST_LINKS = 1000, NUMBERED = 20, MOST_SHOWN = 12;
    private static final Ink LINK = Ink.of("#888888"), CLIENT = Ink.of("#0072B2"), WHITE = Ink.of("#FFFFFF");

    private Thumbnails() {}

    /** Whether {@link #graph} draws all clients. */
    public static boolean fits(Topology graph) {
        return graph.clients() <= MOST_CLIENTS && (graph.participants() > 0 || graph.links() <= MOST_LINKS);
    }

    /** A graph with its attackers in orange. Of a large one, it draws client 0 or the server, and their first neighbours. */
    public static byte[] graph(Topology graph, IntPredicate attacks) {
        boolean served = graph.participants() > 0, whole = fits(graph);
        SvgCanvas canvas = new SvgCanvas(SIDE, SIDE);
        List<Integer> clients = whole || served
                ? IntStream.range(0, whole ? graph.clients() : MOST_SHOWN)
                        .boxed()
                        .toList()
                : graph.neighbors(0).stream().limit(MOST_SHOWN).toList();
        int n = clients.size();
        boolean star = served || !whole;
        List<Point2D> places = star || n == 1
                ? IntStream.range(0, n)
                        .mapToObj(k -> place(Math.sin(2 * Math.PI * k / n), Math.cos(2 * Math.PI * k / n)))
                        .toList()
                : Stream.of(GraphLayout.of(graph.neighbors()))
                        .map(at -> place(at[0], at[1]))
                        .toList();
        Point2D middle = place(0, 0);
        Path2D links = new Path2D.Double(), arrows = new Path2D.Double();
        for (int i = 0; i < n; i++)
            if (star) links.append(new Line2D.Double(middle, places.get(i)), false);
            else
                for (int j : graph.neighbors(i)) {
                    boolean oneWay = !graph.neighbors(j).contains(i);
                    if (oneWay || j < i) links.append(new Line2D.Double(places.get(j), places.get(i)), false);
                    if (oneWay && n <= NUMBERED) arrows.append(arrow(places.get(j), places.get(i)), false);
                }
        canvas.stroke(links, LINK, n <= NUMBERED ? 1 : 0.4);
        canvas.fill(arrows, LINK);
        for (int k = 0; k < n; k++) {
            int client = clients.get(k);
            disc(
                    canvas,
                    places.get(k),
                    n <= NUMBERED ? 9 : 3,
                    attacks.test(client) ? Ink.ALARM : CLIENT,
                    n <= NUMBERED && client < 100 ? "" + client : "");
        }
        if (served) disc(canvas, middle, 20, Ink.of("#666666"), "server");
        else if (star) disc(canvas, middle, 9, attacks.test(0) ? Ink.ALARM : CLIENT, "0");
        return canvas.file();
    }

    private static Shape arrow(Point2D from, Point2D to) {
        return Symbols.arrow(
                (from.getX() + to.getX()) / 2,
                (from.getY() + to.getY()) / 2,
                6,
                Math.atan2(to.getX() - from.getX(), from.getY() - to.getY()));
    }

    private static void disc(Canvas canvas, Point2D at, double radius, Ink ink, String words) {
        canvas.fill(Symbols.disc(at.getX(), at.getY(), radius), ink);
        if (!words.isEmpty()) canvas.text(words, at.getX(), at.getY(), Canvas.Anchor.MIDDLE, 10, WHITE);
    }

    /** Points in the plane, with a colour and a symbol for each class. */
    public static byte[] points(double[] x, double[] y, int[] labels) {
        SvgCanvas canvas = new SvgCanvas(SIDE, SIDE);
        Range across = Range.exactly(x), up = Range.exactly(y);
        Map<Integer, Path2D> byClass = new TreeMap<>();
        for (int k = 0; k < labels.length; k++) {
            Point2D at = place(2 * across.share(x[k]) - 1, 2 * up.share(y[k]) - 1);
            byClass.computeIfAbsent(labels[k], first -> new Path2D.Double())
                    .append(Symbols.of(labels[k], at.getX(), at.getY(), 2), false);
        }
        byClass.forEach((label, symbols) ->
                canvas.fill(symbols, Ink.palette(label).equals(Ink.TEXT) ? LINK : Ink.palette(label)));
        return canvas.file();
    }

    /** The pixel of a point in the square from -1 to 1. */
    private static Point2D place(double x, double y) {
        double half = SIDE / 2.0, reach = half - 11;
        return new Point2D.Double(half + reach * ClientLayout.finite(x), half - reach * ClientLayout.finite(y));
    }
}
