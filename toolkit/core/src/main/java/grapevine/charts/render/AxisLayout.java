package grapevine.charts.render;

import grapevine.charts.figure.AxisNames;
import grapevine.charts.figure.Css;
import grapevine.charts.figure.LogGaps;
import grapevine.charts.figure.Range;
import grapevine.charts.figure.StrictJson;
import grapevine.charts.figure.Theme;
import grapevine.charts.figure.TimeScale;
import grapevine.charts.figure.Words;
import grapevine.charts.internal.text.Typesetter;
import grapevine.charts.json.ArrayNode;
import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import java.awt.Color;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** An axis of a given length with its ticks and its title: x below a plot, y at its left, or y2 at its right. */
final class AxisLayout {
    private static final double MARK = 5, SMALL_MARK = 2.5;
    private static final double LABELS = 8; // from the axis
    private static final double GAP = 4; // between the labels and the title
    private static final int OVERHANG = 12; // by which the title may be longer than the axis
    private static final int SHORT = 100; // pixels, along which plotly would crowd its five numbers
    private static final int MOST_LINES = 3; // of a vertical title

    private final JsonNode figure;
    private final String id;
    private final JsonNode settings;
    private final Typesetter type;
    private final double length;
    private final Range ends;
    private final AxisTicks ticks;
    private final String title;

    AxisLayout(JsonNode figure, String id, double length) {
        this.figure = figure;
        this.id = id;
        this.settings = StillAxis.settings(figure, id);
        this.type = Typesetter.of(figure);
        this.length = length;
        this.ends = StillAxis.range(figure, id, length);
        this.ticks = isVisible() ? AxisTicks.of(figure, id, ends, length) : new AxisTicks(List.of(), List.of(), 0);
        this.title = title(length);
    }

    private boolean isVisible() {
        return settings.path("visible").asBoolean(true);
    }

    private boolean isBelow() {
        return id.equals("x");
    }

    private double titleSize() {
        return settings.at("/title/font/size").asInt(Sized.is(figure) ? Theme.PIXELS : 13);
    }

    private String title(double along) {
        return isVisible() ? type.wrap(Words.title(settings), titleSize(), along + OVERHANG) : "";
    }

    /** The title with its line breaks. */
    String title() {
        return title;
    }

    private List<AxisTicks.Tick> labels() {
        return settings.path("showticklabels").asBoolean(true) ? ticks.major() : List.of();
    }

    /** The names or chosen ticks that have no label, since they lie outside the axis or too close to another one. */
    List<String> missingLabels() {
        if (!isVisible() || !settings.path("showticklabels").asBoolean(true)) return List.of();
        List<String> missing = new ArrayList<>(NameTicks.missing(figure, id, labels()));
        for (JsonNode chosen : settings.path("tickvals"))
            if (!settings.has("ticktext")
                    && !(chosen.asDouble() == 0 && settings.has(LogGaps.ZERO))
                    && labels().stream()
                            .noneMatch(tick -> tick.value() == chosen.asDouble()
                                    && !tick.label().isEmpty())) missing.add(AxisTicks.label(chosen.asDouble()));
        return Collections.unmodifiableList(missing);
    }

    /** The pixels that the title and the names of this axis need along it. */
    double leastLength() {
        if (!isVisible()) return 0;
        double least = Math.max(0, type.widestFormula(title, titleSize()) - OVERHANG);
        least = Math.max(least, NameTicks.leastLength(figure, id));
        if (isBelow()) return least;
        long lines = MOST_LINES - 1 + Words.title(settings).lines().count();
        while (title(least).lines().count() > lines) least += Frame.LINE;
        return least;
    }

    /** The pixels from the axis to the far edge of its labels. */
    double labelDepth() {
        double slant = Math.toRadians(isBelow() ? ticks.degrees() : 90), depth = MARK, height = highestLabel();
        for (AxisTicks.Tick tick : labels()) {

            depth = Math.max(depth, LABELS + width(tick) * Math.sin(slant) + height * Math.cos(slant));
        }
        return depth;
    }

    private double width(AxisTicks.Tick tick) {
        return type.width(tick.label(), Theme.PIXELS);
    }

    /** The pixels that it takes beside the plot. */
    double depth() {
        if (!isVisible()) return 0;
        return labelDepth() + (title.isEmpty() ? 0 : GAP + type.height(title, titleSize()));
    }

    /** The pixels by which labels below the plot reach beyond its left or its right end. */
    double overhang(boolean left) {
        double most = 0, slant = Math.toRadians(ticks.degrees());
        for (AxisTicks.Tick tick : labels()) {
            double lean = type.height(tick.label(), Theme.PIXELS) / 2 * Math.sin(slant);
            double reach = slant == 0 ? width(tick) / 2 : lean + (left ? width(tick) * Math.cos(slant) : 0);
            most = Math.max(most, reach - (left ? offset(tick.value()) : length - offset(tick.value())));
        }
        return most;
    }

    /** The pixels from the left or the lower end to a value. */
    private double offset(double value) {
        return length * (StillAxis.isReversed(figure, id) ? 1 - ends.share(value) : ends.share(value));
    }

    /** Where a value lies on the page. */
    double position(Rectangle2D plot, double value) {
        double share = offset(value) / length;
        return isBelow() ? plot.getMinX() + share * plot.getWidth() : plot.getMaxY() - share * plot.getHeight();
    }

    /** Draws its lines across the plot, if it has a grid. */
    void grid(Surface surface, Rectangle2D plot) {
        if (!settings.path("showgrid").asBoolean(true)
                || settings.path("gridcolor").asText().equals(Theme.NO_COLOR)
                || !StillAxis.names(figure, id).isEmpty()) return;
        double across = isBelow() ? plot.getHeight() : plot.getWidth();
        for (AxisTicks.Tick tick : ticks.major()) mark(surface, plot, Css.color(Theme.GRID), tick.value(), -across);
    }

    /** Draws a line from a value on the axis away from the plot. */
    private void mark(Surface surface, Rectangle2D plot, Color color, double value, double pixels) {
        double at = position(plot, value);
        if (isBelow()) surface.line(color, at, outside(plot, 0), at, outside(plot, pixels));
        else surface.line(color, outside(plot, 0), at, outside(plot, pixels), at);
    }

    private double outside(Rectangle2D plot, double pixels) {
        return isBelow() ? plot.getMaxY() + pixels : id.equals("y") ? plot.getMinX() - pixels : plot.getMaxX() + pixels;
    }

    void draw(Surface surface, Rectangle2D plot) {
        if (!isVisible()) return;
        Color line = Theme.line(figure), ink = Theme.ink(figure);
        double edge = outside(plot, 0);
        if (isBelow()) surface.line(line, plot.getMinX(), edge, plot.getMaxX(), edge);
        else surface.line(line, edge, plot.getMinY(), edge, plot.getMaxY());
        if (settings.has(LogGaps.BREAK)) drawBreak(surface, plot, line);
        for (double value : ticks.minor()) mark(surface, plot, line, value, SMALL_MARK);
        for (AxisTicks.Tick tick : ticks.major()) mark(surface, plot, line, tick.value(), MARK);
        for (AxisTicks.Tick tick : labels()) label(surface, plot, tick);
        double from = outside(plot, labelDepth() + GAP);
        if (isBelow()) surface.text(type, title, titleSize(), ink, plot.getCenterX(), from, new Surface.Anchor(0.5, 0));
        else {
            Surface.Anchor anchor = new Surface.Anchor(0.5, id.equals("y") ? 1 : 0, 90);
            surface.text(type, title, titleSize(), ink, from, plot.getCenterY(), anchor);
        }
    }

    /** Interrupts the axis by two slanted strokes. */
    private void drawBreak(Surface surface, Rectangle2D plot, Color color) {
        double along = position(plot, settings.path(LogGaps.BREAK).asDouble()), edge = outside(plot, 0);
        double x = isBelow() ? along : edge, y = isBelow() ? edge : along;
        surface.graphics().setColor(Color.WHITE);
        surface.graphics().fill(new Rectangle2D.Double(x - 2, y - 2, 4, 4));
        for (int[] stroke : breakStrokes())
            surface.line(color, x + stroke[0], y - stroke[1], x + stroke[2], y - stroke[3]);
    }

    /** The ends of those strokes, in pixels to the right of the break and above it. */
    private int[][] breakStrokes() {
        return isBelow() ? new int[][] {{-4, -5, 0, 5}, {0, -5, 4, 5}} : new int[][] {{-5, -4, 5, 0}, {-5, 0, 5, 4}};
    }

    /**
     * Tells plotly the break of the axis, if it has one.
     *
     * @param number of the axis among those of all panels; empty for the first
     * @param edge where the axis lies, in the units of plotly's paper
     */
    void writeBreak(ObjectNode layout, String number, double edge) {
        if (!settings.has(LogGaps.BREAK)) return;
        StringBuilder strokes = new StringBuilder();
        for (int[] ends : breakStrokes()) strokes.append("M" + ends[0] + "," + ends[1] + "L" + ends[2] + "," + ends[3]);
        String other = isBelow() ? "y" : "x";
        ObjectNode gap = StrictJson.read("{type: 'path', xsizemode: 'pixel', ysizemode: 'pixel', path: 'M-2,0L2,0',"
                + " line: {color: '#FFFFFF', width: 4}}");
        gap.put(id + "ref", id + number).set(id + "anchor", settings.get(LogGaps.BREAK));
        gap.put(other + "ref", "paper").put(other + "anchor", edge);
        ObjectNode mark = gap.deepCopy().put("path", strokes.toString());
        mark.putObject("line").put("color", Css.hex(Theme.line(figure))).put("width", 1);
        layout.withArray("/shapes").add(gap).add(mark);
    }

    private void label(Surface surface, Rectangle2D plot, AxisTicks.Tick tick) {
        double along = position(plot, tick.value()), away = outside(plot, LABELS), slant = ticks.degrees();
        Surface.Anchor anchor = new Surface.Anchor(id.equals("y") ? 1 : 0, 0.5);
        if (isBelow()) anchor = slant == 0 ? new Surface.Anchor(0.5, 0) : new Surface.Anchor(1, 0.5, slant);
        if (slant != 0) away += highestLabel() / 2 * Math.cos(Math.toRadians(slant));
        double x = isBelow() ? along : away, y = isBelow() ? away : along;
        surface.text(type, tick.label(), Theme.PIXELS, Theme.ink(figure), x, y, anchor);
    }

    private double highestLabel() {
        return labels().stream()
                .mapToDouble(tick -> type.height(tick.label(), Theme.PIXELS))
                .max()
                .orElse(0);
    }

    /** Tells plotly how many ticks fit, the labels of chosen ones, and how names break and slant. */
    void writeLabels(ObjectNode axis) {
        List<String> names = StillAxis.names(figure, id);
        boolean
                given =
                        settings.has("tickvals")
                                || settings.has(LogGaps.ZERO)
                                || TimeScale.of(settings).isPresent(),
                broken = ticks.major().stream().anyMatch(tick -> tick.label().contains("\n"));
        if (isVisible() && names.isEmpty() && !ends.log() && (length < SHORT || Words.isForPaper(figure)))
            axis.put("nticks", Math.max(2, ticks.major().size() + 1));
        boolean dates =
                !given && !names.isEmpty() && names.get(0).matches("\\d{4}-\\d\\d.*"); // plotly has a scale for them
        boolean formulas = type.math() && !AxisNames.typed(settings).isEmpty();
        if (names.isEmpty() && !given && !ends.log() && !settings.has("tickformat")) writeDecimals(axis);
        if (!isVisible() || dates || !(given || broken || formulas || ticks.degrees() != 0)) return;
        ArrayNode places = axis.put("tickmode", "array").putArray("tickvals"), labels = axis.putArray("ticktext");
        for (AxisTicks.Tick tick : ticks.major()) {
            if (settings.has(LogGaps.ZERO) && tick.label().isEmpty()) continue; // the pointer would show no number
            if (given) places.add(tick.value());
            else places.add(names.get((int) tick.value()));
            labels.add(tick.label());
        }
        if (ends.log()) axis.remove("tickmode"); // plotly.js 1 takes the ticks of such an axis only without it
        if (settings.has(LogGaps.ZERO))
            ticks.minor()
                    .forEach(axis.putObject("minor").put("ticks", "outside").putArray("tickvals")::add);
        if (isBelow()) axis.put("tickangle", -(int) ticks.degrees());
    }

    /** Tells plotly to write all numbers with the decimals of their step, whichever step it takes. */
    private void writeDecimals(ObjectNode axis) {
        String label = ticks.major().isEmpty() ? "" : ticks.major().get(0).label();
        if (!label.matches("−?\\d+\\.\\d+")) return;
        int decimals = label.length() - label.indexOf('.') - 1;
        if (!axis.has("hoverformat")) axis.put("hoverformat", "." + (decimals + 3) + "f");
        ArrayNode stops = axis.putArray("tickformatstops");
        for (int places = Math.max(1, decimals - 1); places <= decimals + 1; places++) {
            ObjectNode stop = stops.addObject().put("value", "." + places + "f");
            stop.putArray("dtickrange")
                    .add(Double.parseDouble("0.9e-" + places))
                    .add(Double.parseDouble("6e-" + places));
        }
    }
}
