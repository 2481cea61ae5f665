package grapevine.charts.play;

import grapevine.charts.figure.Range;
import grapevine.charts.figure.Theme;
import grapevine.charts.internal.text.Typeface;
import grapevine.charts.play.Canvas.Anchor;
import grapevine.charts.play.NetworkState.Client;
import grapevine.charts.play.NetworkState.Example;
import grapevine.charts.play.NetworkState.Link;
import grapevine.charts.play.NetworkState.Use;
import java.awt.Shape;
import java.awt.geom.AffineTransform;
import java.awt.geom.Line2D;
import java.awt.geom.Path2D;
import java.awt.geom.Point2D;
import java.awt.geom.Rectangle2D;
import java.awt.geom.RoundRectangle2D;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;

/** The left half of a frame: the links, each client as a tile, a disc or a dot, and a legend below them. */
final class NetworkDrawing {
    private static final int SHADES = 24;
    private static final int FEW_LINKS = 150; // that have room for arrows and crosses
    private static final int LEGEND = ClientLayout.HEIGHT + 14;
    private static final Ink ON_PALE = Ink.of("#000000"), ON_DARK = Ink.of("#FFFFFF");

    private final Canvas canvas;
    private final NetworkState state;
    private final boolean tiles;
    private final double size;
    private final boolean numbered;
    private double legendEnd = 4;

    private NetworkDrawing(Canvas canvas, NetworkState state) {
        this.canvas = canvas;
        this.state = state;
        tiles = !state.classes().isEmpty();
        size = tiles ? state.layout().size() : Math.min(state.layout().size(), 1.8 * ClientLayout.DISC);
        numbered = size >= ClientLayout.DISC;
    }

    /** Draws the links and what the clients have learned. */
    static void drawModels(Canvas canvas, NetworkState state) {
        NetworkDrawing drawing = new NetworkDrawing(canvas, state);
        drawing.links();
        if (drawing.tiles) drawing.regions();
        else drawing.discs();
    }

    /** Draws what seldom changes, on top of that: the examples, the clients' roles and the legend. */
    static void drawOverlay(Canvas canvas, NetworkState state) {
        NetworkDrawing drawing = new NetworkDrawing(canvas, state);
        for (int i = 0; drawing.tiles && i < state.clients().size(); i++) drawing.examples(i);
        for (int i = 0; i < state.clients().size(); i++) drawing.roles(i);
        drawing.legend();
    }

    private void links() {
        boolean few = state.links().size() <= FEW_LINKS;
        double width = few ? 1.6 : 0.5;
        float[] dropped = state.drop() == 0 ? new float[0] : dashes();
        canvas.stroke(lines(link -> link.use() == Use.IDLE), Ink.GRID, width);
        canvas.stroke(lines(link -> link.use() == Use.CUT), Ink.GRID, width);
        canvas.stroke(lines(link -> link.use() == Use.ACTIVE && !attacked(link)), Ink.LINE, width, dropped);
        canvas.stroke(lines(link -> link.use() == Use.ACTIVE && attacked(link)), Ink.ALARM, 1.8 * width, dropped);
        if (few) state.links().forEach(this::markLink);
        int server = state.clients().size();
        if (state.links().stream().anyMatch(link -> link.to() == server))
            badge("server", place(server).getX(), place(server).getY(), Ink.TEXT, Ink.PAPER);
    }

    /** The gaps take the share of a line that dropped messages have of all. */
    private float[] dashes() {
        float gap = (float) Math.max(1.5, Math.min(7, 8 * state.drop()));
        return new float[] {8 - gap, gap};
    }

    private boolean attacked(Link link) {
        return attacks(link.from()) || (!link.oneWay() && attacks(link.to()));
    }

    private boolean attacks(int client) {
        return client < state.clients().size() && state.clients().get(client).attacks();
    }

    private Shape lines(Predicate<Link> chosen) {
        Path2D lines = new Path2D.Double();
        state.links().stream()
                .filter(chosen)
                .forEach(link -> lines.append(new Line2D.Double(place(link.from()), place(link.to())), false));
        return lines;
    }

    private void markLink(Link link) {
        Point2D from = place(link.from()), to = place(link.to());
        double x = (from.getX() + to.getX()) / 2, y = (from.getY() + to.getY()) / 2;
        double angle = Math.atan2(to.getX() - from.getX(), from.getY() - to.getY());
        if (link.use() == Use.CUT) canvas.fill(Symbols.cross(x, y, 4.5), Ink.TEXT);
        else if (link.use() == Use.ACTIVE && link.oneWay()) canvas.fill(Symbols.arrow(x, y, 7, angle), Ink.TEXT);
    }

    private Point2D place(int client) {
        return state.layout().place(client);
    }

    private Rectangle2D square(int client) {
        return new Rectangle2D.Double(
                place(client).getX() - size / 2, place(client).getY() - size / 2, size, size);
    }

    private AffineTransform intoSquare(int client) {
        return new AffineTransform(
                size, 0, 0, size, square(client).getX(), square(client).getY());
    }

    private void examples(int number) {
        Client client = state.clients().get(number);
        Rectangle2D square = square(number);
        AffineTransform into = intoSquare(number);
        for (int label = 0; label < state.classes().size(); label++) {
            Path2D symbols = new Path2D.Double();
            for (Example example : client.examples())
                if (example.label() == label) {
                    Point2D at = into.transform(new Point2D.Double(example.x(), example.y()), null);
                    symbols.append(Symbols.of(label, at.getX(), at.getY(), 0.9 + size / 80), false);
                }
            canvas.fill(symbols, Ink.palette(label));
        }
        canvas.stroke(square, Ink.LINE, 1);
        canvas.text(String.valueOf(number), square.getX() + 3, square.getY() + 8, Anchor.START, 11, Ink.TEXT);
    }

    /** Each class is one shape for all clients, since a browser's time grows with the number of shapes. */
    private void regions() {
        Path2D squares = new Path2D.Double(), symbols = new Path2D.Double();
        for (int i = 0; i < state.clients().size(); i++) squares.append(square(i), false);
        canvas.fill(squares, Ink.PAPER);
        for (int label = 0; label < state.classes().size(); label++) {
            Path2D outlines = new Path2D.Double();
            for (int i = 0; i < state.clients().size(); i++) addRegion(i, label, outlines, symbols);
            canvas.fill(outlines, Ink.palette(label).faded(0.3));
            canvas.stroke(outlines, Ink.TEXT.faded(0.3), 0.7);
        }
        canvas.stroke(symbols, Ink.LINE, 0.9);
    }

    private void addRegion(int client, int label, Path2D outlines, Path2D symbols) {
        DecisionRegions regions = state.clients().get(client).regions();
        if (regions == null) return;
        AffineTransform into = intoSquare(client);
        outlines.append(regions.outline(label).getPathIterator(into), false);
        regions.surest(label)
                .map(place -> into.transform(place, null))
                .ifPresent(at -> symbols.append(Symbols.of(label, at.getX(), at.getY(), size / 26), false));
    }

    private void discs() {
        Map<Ink, Path2D> byColour = new LinkedHashMap<>();
        Path2D all = new Path2D.Double();
        for (int i = 0; i < state.clients().size(); i++) {
            double value = state.clients().get(i).value();
            Shape disc = Symbols.disc(place(i).getX(), place(i).getY(), size / 2);
            byColour.computeIfAbsent(Double.isNaN(value) ? Ink.PAPER : shade(height(value)), ink -> new Path2D.Double())
                    .append(disc, false);
            all.append(disc, false);
        }
        byColour.forEach((ink, discs) -> canvas.fill(discs, ink));
        canvas.stroke(all, Ink.LINE, numbered ? 1 : 0.4);
        for (int i = 0; numbered && i < state.clients().size(); i++) number(i);
    }

    private void number(int client) {
        double value = state.clients().get(client).value(),
                x = place(client).getX(),
                y = place(client).getY();
        Ink ink = Double.isNaN(value) ? Ink.TEXT : height(value) > 0.9 ? ON_DARK : ON_PALE;
        if (size >= 50) canvas.text(String.valueOf(client), x, y - 0.3 * size, Anchor.MIDDLE, 10, ink);
        if (!Double.isNaN(value)) canvas.text(Labels.brief(value), x, y, Anchor.MIDDLE, size >= 50 ? 14 : 10, ink);
    }

    private double height(double value) {
        return state.scale().clampedShare(value);
    }

    private static Ink shade(double height) {
        int rgb = Theme.between(Theme.SCALE, Math.round(height * SHADES) / (double) SHADES)
                .getRGB();
        return Ink.of("#" + Integer.toHexString(rgb).substring(2));
    }

    private void roles(int number) {
        Client client = state.clients().get(number);
        double x = place(number).getX(), y = place(number).getY();
        Shape outline = tiles ? square(number) : Symbols.disc(x, y, size / 2);
        if (client.absent()) canvas.fill(outline, Ink.PAPER.faded(0.7));
        if (client.cutOff()) canvas.stroke(outline, Ink.TEXT, numbered ? 2.5 : 1, 4, 2);
        if (client.attacks() && numbered) {
            canvas.stroke(outline, Ink.ALARM, 3);
            badge("attacker", x, tiles ? y - size / 2 + 4 : y, Ink.of("#B34700"), ON_DARK);
        } else if (client.attacks()) canvas.fill(Symbols.cross(x, y, Math.max(3, size / 3)), Ink.ALARM);
        if (numbered && (client.absent() || client.cutOff()))
            badge(client.absent() ? "absent" : "cut off", x, y + size / 2 - 4, Ink.TEXT, Ink.PAPER);
    }

    private void badge(String words, double x, double y, Ink ground, Ink ink) {
        double width = 11 * Typeface.SANS.width(words) + 8;
        canvas.fill(new RoundRectangle2D.Double(x - width / 2, y - 8, width, 16, 6, 6), ground);
        canvas.text(words, x, y, Anchor.MIDDLE, 11, ink);
    }

    private void legend() {
        if (tiles) classes();
        else colourBar();
        if (!numbered && state.clients().stream().anyMatch(Client::attacks)) {
            canvas.fill(Symbols.cross(legendEnd + 6, LEGEND, 4), Ink.ALARM);
            say(16, "attacker");
        }
        if (!numbered && state.clients().stream().anyMatch(Client::cutOff)) {
            canvas.stroke(Symbols.disc(legendEnd + 6, LEGEND, 5), Ink.TEXT, 1, 4, 2);
            say(16, "cut off");
        }
        if (state.total() > state.clients().size())
            say(0, "the first " + state.clients().size() + " clients");
        else if (state.links().isEmpty() && state.total() > 1) say(0, "too many links to draw");
        else if (state.drop() > 0) {
            canvas.stroke(new Line2D.Double(legendEnd, LEGEND, legendEnd + 22, LEGEND), Ink.LINE, 1.6, dashes());
            say(26, Labels.brief(100 * state.drop()) + "% dropped");
        }
    }

    private void classes() {
        say(0, "classes");
        int letters = Math.max(3, 28 / state.classes().size());
        for (int label = 0; label < state.classes().size(); label++) {
            canvas.fill(Symbols.of(label, legendEnd + 2, LEGEND, 4), Ink.palette(label));
            say(10, Labels.shortened(state.classes().get(label), letters));
        }
    }

    private void colourBar() {
        Range scale = state.scale();
        say(0, Labels.shortened(state.valueName(), 24) + " " + Labels.brief(scale.low()));
        legendEnd -= 8;
        for (int step = 0; step <= SHADES; step++)
            canvas.fill(
                    new Rectangle2D.Double(legendEnd + 3 * step, LEGEND - 5, 3.5, 10), shade(step / (double) SHADES));
        say(3 * SHADES + 8, Labels.brief(scale.high()));
    }

    private void say(double indent, String words) {
        canvas.text(words, legendEnd + indent, LEGEND, Anchor.START, 12, Ink.PALE);
        legendEnd += indent + 12 * Typeface.SANS.width(words) + 12;
    }
}
