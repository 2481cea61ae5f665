package grapevine.charts.play;

import grapevine.charts.figure.GraphLayout;
import java.awt.geom.Point2D;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Where clients stand in the picture, and how large they can be without touching. */
public final class ClientLayout {
    /** The most clients that are drawn. */
    public static final int MOST = 2_000;

    static final int WIDTH = 500, HEIGHT = 376;
    static final int DISC = 34; // the diameter of a client that shows its value

    private static final int CIRCLE = 12; // so few stay in their places when the graph changes
    private static final int LARGEST = 150, SMALLEST = 4, TILE = 44;
    private static final double FILL = 0.85; // of the distance to the nearest client

    private final List<Point2D> unit;
    private final double size;

    private ClientLayout(List<Point2D> unit) {
        this.unit = unit;
        double fitting = unit.size() > GraphLayout.FEW ? SMALLEST + 1000.0 / unit.size() : LARGEST;
        while (unit.size() <= GraphLayout.FEW && fitting > 2 * SMALLEST && fitting > FILL * nearest(fitting))
            fitting -= 2;
        size = fitting;
    }

    /** The layout of a graph of at most {@link #MOST} clients. */
    public static ClientLayout of(List<List<Integer>> neighbors) {
        if (neighbors.size() <= CIRCLE) return circle(neighbors.size());
        ClientLayout circle = circle(neighbors.size());
        ClientLayout shaped = new ClientLayout(Arrays.stream(GraphLayout.of(neighbors))
                .<Point2D>map(place -> new Point2D.Double(finite(place[0]), -finite(place[1])))
                .toList());
        boolean showsLess = (circle.fitsTiles() && !shaped.fitsTiles()) || (circle.size >= DISC && shaped.size < DISC);
        return showsLess ? circle : shaped;
    }

    /** Client 0 at the top and the others clockwise, with room for a server in the middle. */
    public static ClientLayout circle(int clients) {
        double radius = clients == 1 ? 0 : 1;
        return new ClientLayout(IntStream.range(0, clients)
                .mapToDouble(i -> 2 * Math.PI * i / clients)
                .<Point2D>mapToObj(angle -> new Point2D.Double(radius * Math.sin(angle), -radius * Math.cos(angle)))
                .toList());
    }

    /** Row by row, for clients whose links are too many to draw. */
    public static ClientLayout rows(int clients) {
        int columns = (int) Math.ceil(Math.sqrt(clients * 4 / 3.0)), rows = (clients + columns - 1) / columns;
        return new ClientLayout(IntStream.range(0, clients)
                .<Point2D>mapToObj(i -> new Point2D.Double(spread(i % columns, columns), spread(i / columns, rows)))
                .toList());
    }

    private static double spread(int position, int positions) {
        return 2.0 * position / Math.max(1, positions - 1) - 1;
    }

    /** A straight graph has no extent on one axis. */
    static double finite(double coordinate) {
        return Double.isFinite(coordinate) ? coordinate : 0;
    }

    /** Whether a client has room for its examples and decision regions. */
    public boolean fitsTiles() {
        return size >= TILE;
    }

    /** The side of the square that each client has. */
    double size() {
        return size;
    }

    /** The centre of a client; a server, whose number follows those of the clients, stands in the middle. */
    Point2D place(int client) {
        return client == unit.size() ? place(new Point2D.Double(), size) : place(unit.get(client), size);
    }

    private static Point2D place(Point2D point, double side) {
        double margin = side / 2 + 4;
        return new Point2D.Double(
                WIDTH / 2.0 + point.getX() * (WIDTH / 2.0 - margin),
                HEIGHT / 2.0 + point.getY() * (HEIGHT / 2.0 - margin));
    }

    /** The side at which two squares would touch. */
    private double nearest(double side) {
        List<Point2D> places = unit.stream().map(point -> place(point, side)).toList();
        double nearest = Double.POSITIVE_INFINITY;
        for (int i = 0; i < places.size(); i++)
            for (Point2D other : places.subList(0, i))
                nearest = Math.min(
                        nearest,
                        Math.max(
                                Math.abs(places.get(i).getX() - other.getX()),
                                Math.abs(places.get(i).getY() - other.getY())));
        return nearest;
    }
}
