package grapevine.charts.play;

import grapevine.charts.figure.Range;
import grapevine.charts.internal.text.Typeface;
import grapevine.charts.internal.text.Typesetter;
import grapevine.charts.play.Canvas.Anchor;
import grapevine.charts.play.PlayFrame.Curve;
import grapevine.charts.play.PlayedCurve.Mark;
import grapevine.charts.play.PlayedCurve.Point;
import grapevine.charts.play.PlayedCurve.Spread;
import grapevine.charts.render.AxisTicks;
import grapevine.core.measures.MetricInfo;
import grapevine.core.measures.MetricTable;
import java.awt.geom.Line2D;
import java.awt.geom.Path2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.DoubleStream;

/** The right half of a frame: a metric against the rounds, with a labelled mark at each change. */
final class CurveDrawing {
    static final int WIDTH = 480;

    private static final int LEFT = 62, RIGHT = WIDTH - 18;
    private static final int LEGEND = 350, LEGEND_LINES = 4; // pixels of a line, and lines that fit the usual height
    private static final int LINE = 15, LABEL_ROWS = 3; // of the marks' labels, above the plot
    private static final int TOP = 36 + LINE * LABEL_ROWS;
    private static final int FEWEST_ROUNDS = 50;
    private static final float[][] DASHES = {{7, 3}, {2, 3}, {9, 3, 2, 3}};

    private final Canvas canvas;
    private final PlayFrame frame;
    private final String metric;
    private final List<List<String>> legend; // the lines of each curve's name
    private final int bottom;
    private final Range rounds;
    private final Range values;

    private CurveDrawing(Canvas canvas, PlayFrame frame) {
        this.canvas = canvas;
        this.frame = frame;
        metric = frame.metric();
        legend = legend(frame);
        bottom = height(frame) - 24 - LINE * linesBefore(legend.size());
        int most = frame.curves().stream()
                .mapToInt(curve -> curve.measured().last().round())
                .reduce(FEWEST_ROUNDS, Math::max);
        double step =
                AxisTicks.of(new Range(0, most - 1), RIGHT - LEFT, true).get(1).value();
        rounds = new Range(0, step * Math.ceil(most / step));
        values = values();
    }

    static void draw(Canvas canvas, PlayFrame frame) {
        CurveDrawing drawing = new CurveDrawing(canvas, frame);
        drawing.axes();
        drawing.band(frame.current());
        drawing.marks();
        for (int position = 0; position < frame.curves().size(); position++) drawing.line(position);
    }

    /** Beyond a few lines of the legend, the picture grows, and the plot no longer shrinks. */
    static int height(PlayFrame frame) {
        int lines = legend(frame).stream().mapToInt(List::size).sum();
        return PlayFrame.HEIGHT + LINE * Math.max(0, lines - LEGEND_LINES);
    }

    private static List<List<String>> legend(PlayFrame frame) {
        Typesetter type = new Typesetter(Typeface.SANS, false);
        return frame.curves().stream()
                .map(curve -> type.wrap(curve.name() + about(frame, curve), 12, LEGEND)
                        .lines()
                        .toList())
                .toList();
    }

    private int linesBefore(int position) {
        return legend.stream().limit(position).mapToInt(List::size).sum();
    }

    private Range values() {
        DoubleStream means = frame.curves().stream()
                .filter(curve -> !curve.diverged())
                .flatMap(curve -> curve.measured().points().stream())
                .mapToDouble(point -> point.of(metric).mean());
        DoubleStream band = frame.current().measured().points().stream()
                .map(point -> point.of(metric))
                .flatMapToDouble(spread -> DoubleStream.of(spread.min(), spread.max()));
        double[] numbers = DoubleStream.concat(means, band).toArray();
        Range range = Range.of(metric, numbers);
        if (range.log()) return Range.decades(numbers); // so that the axis rarely moves while the run goes on
        boolean share = MetricTable.of(metric).scale() == MetricInfo.Scale.SHARE && range.high() <= 1;
        return share ? new Range(0, 1) : range;
    }

    private double x(double round) {
        return LEFT + (RIGHT - LEFT) * rounds.clampedShare(round);
    }

    private double y(double value) {
        return bottom - (bottom - TOP) * values.clampedShare(value);
    }

    private void axes() {
        String round = String.format(
                Locale.ROOT, "round %,d", frame.current().measured().last().round());
        canvas.text(Labels.shortened(frame.score(), 38), LEFT - 40, 14, Anchor.START, 16, Ink.TEXT);
        canvas.text(round, RIGHT, 14, Anchor.END, 16, Ink.TEXT);
        Path2D grid = new Path2D.Double();
        for (AxisTicks.Tick tick : AxisTicks.of(values, bottom - TOP, false)) {
            grid.append(new Line2D.Double(LEFT, y(tick.value()), RIGHT, y(tick.value())), false);
            canvas.text(tick.label(), LEFT - 6, y(tick.value()), Anchor.END, 12, Ink.PALE);
        }
        for (AxisTicks.Tick tick : AxisTicks.of(rounds, RIGHT - LEFT, true)) {
            grid.append(new Line2D.Double(x(tick.value()), bottom, x(tick.value()), bottom + 4), false);
            canvas.text(tick.label(), x(tick.value()), bottom + 13, Anchor.MIDDLE, 12, Ink.PALE);
        }
        canvas.stroke(grid, Ink.GRID, 1);
        canvas.stroke(new Line2D.Double(LEFT, bottom, RIGHT, bottom), Ink.LINE, 1);
        if (!frame.sample().isEmpty()) canvas.text(frame.sample(), LEFT - 40, 29, Anchor.START, 12, Ink.PALE);
        canvas.text("round", RIGHT, bottom + 14 + LINE, Anchor.END, 12, Ink.PALE);
    }

    /** From the lowest to the highest of the clients. */
    private void band(Curve curve) {
        List<Point> points = curve.measured().points().stream()
                .filter(point -> !Double.isNaN(point.of(metric).mean()))
                .toList();
        if (points.isEmpty()) return;
        Path2D band = new Path2D.Double();
        band.moveTo(x(points.get(0).round()), y(points.get(0).of(metric).min()));
        for (Point point : points)
            band.lineTo(x(point.round()), y(point.of(metric).max()));
        for (int k = points.size() - 1; k >= 0; k--)
            band.lineTo(x(points.get(k).round()), y(points.get(k).of(metric).min()));
        canvas.fill(band, Ink.palette(curve.number()).faded(0.2));
    }

    private void line(int position) {
        Curve curve = frame.curves().get(position);
        boolean current = position == frame.curves().size() - 1;
        Path2D line = new Path2D.Double();
        Ink ink = Ink.palette(curve.number());
        boolean above = false; // a curve that has diverged leaves the chart
        for (Point point : curve.measured().points()) {
            double mean = point.of(metric).mean();
            if (Double.isNaN(mean)) continue;
            if (line.getCurrentPoint() == null || above) line.moveTo(x(point.round()), y(mean));
            else line.lineTo(x(point.round()), y(mean));
            if (!above && mean > values.high()) canvas.fill(Symbols.arrow(x(point.round()), TOP, 8, 0), ink);
            above = mean > values.high();
        }
        if (current && line.getCurrentPoint() != null)
            canvas.fill(
                    Symbols.disc(
                            line.getCurrentPoint().getX(),
                            line.getCurrentPoint().getY(),
                            3.5),
                    ink);
        double row = bottom + 14 + LINE * (linesBefore(position) + 1);
        line.append(new Line2D.Double(LEFT - 40, row, LEFT - 12, row), false);
        canvas.stroke(line, ink, current ? 2.2 : 1.6, current ? new float[0] : DASHES[curve.number() % DASHES.length]);
        List<String> name = legend.get(position);
        for (int k = 0; k < name.size(); k++)
            canvas.text(name.get(k), LEFT - 6, row + k * LINE, Anchor.START, 12, Ink.PALE);
    }

    private static String about(PlayFrame frame, Curve curve) {
        boolean band = curve.measured().points().stream()
                .map(point -> point.of(frame.metric()))
                .anyMatch((Spread spread) -> spread.min() < spread.max());
        return band && frame.curves().size() == 1 && curve.name().length() < 28 ? " (clients' mean and range)" : "";
    }

    /** The newest changes get their labels first; one that finds no room keeps its line. */
    private void marks() {
        List<Mark> marks = frame.current().measured().marks();
        List<Rectangle2D> labels = new ArrayList<>();
        List<Runnable> texts = new ArrayList<>();
        for (int k = marks.size() - 1; k >= 0; k--) {
            double x = x(marks.get(k).round()), top = TOP;
            String words = Labels.shortened(marks.get(k).label(), 56);
            double width = 12 * Typeface.SANS.width(words),
                    left = x + 4 + width <= WIDTH ? x + 4 : Math.max(0, x - 4 - width);
            boolean ends = left < x && left + width <= x; // at its line
            for (int row = 1; row <= LABEL_ROWS && top == TOP; row++) {
                Rectangle2D box = new Rectangle2D.Double(left - 5, TOP - row * LINE - 3, width + 8, LINE - 1);
                if (labels.stream().anyMatch(box::intersects)) continue;
                labels.add(box);
                texts.add(() -> canvas.text(
                        words,
                        ends ? left + width : left,
                        box.getCenterY(),
                        ends ? Anchor.END : Anchor.START,
                        12,
                        Ink.TEXT));
                top = left < x && !ends ? box.getMaxY() : box.getY() + 2;
            }
            canvas.stroke(new Line2D.Double(x, top, x, bottom), Ink.LINE, 1, 3, 3);
        }
        for (Rectangle2D box : labels)
            canvas.fill(
                    new Rectangle2D.Double(box.getX() + 3, box.getY(), box.getWidth() - 5, box.getHeight()), Ink.PAPER);
        texts.forEach(Runnable::run);
    }
}
