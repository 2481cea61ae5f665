package grapevine.charts.play;

import grapevine.core.Measurement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The measurements of one run in a playground, and its changes. However long it plays, it keeps few points. */
public final class PlayedCurve {
    private static final int MOST = 600; // points, which is more than the chart has pixels

    private final List<Point> points = new ArrayList<>();
    private final List<Mark> marks = new ArrayList<>();
    private int spacing = 1; // the fewest rounds between two points, but for the last and those at changes

    /** A change after this many rounds. */
    public record Mark(int round, String label) {}

    /** A metric over the clients. */
    record Spread(double mean, double min, double max) {
        static final Spread NONE = new Spread(Double.NaN, Double.NaN, Double.NaN);
    }

    record Point(int round, Map<String, Spread> metrics) {
        Spread of(String metric) {
            return metrics.getOrDefault(metric, Spread.NONE);
        }
    }

    /** Adds the newest measurement, unless that round has one. */
    public void add(Measurement now) {
        if (!points.isEmpty() && last().round() == now.round()) return;
        Map<String, Spread> metrics = new LinkedHashMap<>();
        for (String name : now.values().keySet())
            metrics.put(name, new Spread(now.mean(name), now.min(name), now.max(name)));
        if (points.size() > 1 && isNeedless(points.size() - 1)) points.remove(points.size() - 1);
        points.add(new Point(now.round(), metrics));
        if (points.size() > MOST + marks.size()) thin();
    }

    private boolean isNeedless(int position) {
        int round = points.get(position).round();
        return round - points.get(position - 1).round() < spacing
                && marks.stream().noneMatch(mark -> mark.round() == round);
    }

    private void thin() {
        spacing = Math.max(spacing + 1, 2 * last().round() / MOST);
        for (int position = 1; position < points.size() - 1; ) {
            if (isNeedless(position)) points.remove(position);
            else position++;
        }
    }

    /** Marks a change after the last measurement, instead of an earlier one there; an empty label marks none. */
    public void mark(String label) {
        marks.removeIf(mark -> mark.round() == last().round());
        if (!label.isEmpty()) marks.add(new Mark(last().round(), label));
    }

    /** A copy as it was after this round, before any change there. */
    public PlayedCurve until(int round) {
        PlayedCurve copy = new PlayedCurve();
        points.stream().filter(point -> point.round() <= round).forEach(copy.points::add);
        marks.stream().filter(mark -> mark.round() < round).forEach(copy.marks::add);
        copy.spacing = spacing;
        return copy;
    }

    List<Point> points() {
        return points;
    }

    /** The changes, the oldest first. */
    public List<Mark> marks() {
        return List.copyOf(marks);
    }

    Point last() {
        return points.get(points.size() - 1);
    }
}
