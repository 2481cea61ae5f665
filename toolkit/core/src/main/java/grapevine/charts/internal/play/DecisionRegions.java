package grapevine.charts.internal.play;

import java.awt.geom.Path2D;
import java.awt.geom.Point2D;
import java.util.Arrays;
import java.util.Optional;

/**
 * Where in the unit square a model predicts each class, from its outputs on a grid. The outlines are found by marching
 * squares, which interpolates between the points of the grid.
 */
public final class DecisionRegions {
    /** The points on each side of the grid, whose outermost points lie on the edges of the square. */
    public static final int SIDE = 25;

    private static final int PADDED = SIDE + 2; // with a ring outside all regions, so that every outline closes
    private static final int[] STEPS = {1, PADDED, -1, -PADDED}; // right, down, left, up
    private static final int INSET = 2; // points between a region's symbol and its outline

    /** By how much each class's output exceeds all others; minus infinity on the ring, and where it is no number. */
    private final double[][] margins;

    /** From the outputs of a model, shape (rows, columns, classes); the first row is at the top. */
    public DecisionRegions(float[] outputs) {
        int classes = outputs.length / (SIDE * SIDE);
        margins = new double[classes][PADDED * PADDED];
        for (int label = 0; label < classes; label++) {
            Arrays.fill(margins[label], Double.NEGATIVE_INFINITY);
            for (int point = 0; point < SIDE * SIDE; point++) {
                double others = Double.NEGATIVE_INFINITY;
                for (int other = 0; other < classes; other++)
                    if (other != label) others = Math.max(others, outputs[point * classes + other]);
                double margin = outputs[point * classes + label] - others;
                if (Double.isFinite(margin)) margins[label][(point / SIDE + 1) * PADDED + point % SIDE + 1] = margin;
            }
        }
    }

    /** The region of a class. Holes run the other way round, so any winding rule fills it. */
    Path2D outline(int label) {
        double[] margin = margins[label];
        boolean[] crossed = new boolean[margin.length]; // whether an outline has passed to the right of a point
        Path2D outline = new Path2D.Double();
        for (int at = 0; at < margin.length; at++)
            if (margin[at] > 0 && margin[at + 1] <= 0 && !crossed[at]) trace(at, margin, crossed, outline);
        return outline;
    }

    /** Follows an outline over the edges of the grid that lead from a point inside, in a direction, to one outside. */
    private static void trace(int start, double[] margin, boolean[] crossed, Path2D outline) {
        int inside = start, direction = 0;
        Point2D last = crossing(inside, inside + 1, margin);
        outline.moveTo(last.getX(), last.getY());
        while (true) {
            if (direction == 0) crossed[inside] = true;
            int along = (direction + 1) % 4, beside = inside + STEPS[along];
            if (margin[beside] <= 0) direction = along;
            else if (margin[beside + STEPS[direction]] <= 0) inside = beside;
            else {
                inside = beside + STEPS[direction];
                direction = (direction + 3) % 4;
            }
            if (inside == start && direction == 0) break;
            Point2D place = crossing(inside, inside + STEPS[direction], margin);
            if (!isStraight(outline.getCurrentPoint(), last, place)) outline.lineTo(last.getX(), last.getY());
            last = place;
        }
        outline.lineTo(last.getX(), last.getY());
        outline.closePath();
    }

    /** As along the edges of the square, where most points of an outline are needless. */
    private static boolean isStraight(Point2D a, Point2D b, Point2D c) {
        return (a.getX() == b.getX() && b.getX() == c.getX()) || (a.getY() == b.getY() && b.getY() == c.getY());
    }

    private static Point2D crossing(int inside, int outside, double[] margin) {
        double share = margin[inside] / (margin[inside] - margin[outside]); // 0 towards the ring
        Point2D from = point(inside), to = point(outside);
        return new Point2D.Double(
                from.getX() + share * (to.getX() - from.getX()), from.getY() + share * (to.getY() - from.getY()));
    }

    /** A place for the symbol of a class: where the model is surest of it. Empty if the region has no room. */
    Optional<Point2D> surest(int label) {
        double[] margin = margins[label];
        int best = -1;
        for (int row = INSET + 1; row <= SIDE - INSET; row++)
            for (int column = INSET + 1; column <= SIDE - INSET; column++) {
                int at = row * PADDED + column;
                boolean room = margin[at] > 0 && Math.max(row, column) > SIDE / 3; // the corner has the client's number
                for (int step : STEPS) room &= margin[at + step] > 0;
                if (room && (best < 0 || margin[at] > margin[best])) best = at;
            }
        return best < 0 ? Optional.empty() : Optional.of(point(best));
    }

    private static Point2D point(int padded) {
        int row = padded / PADDED - 1, column = padded % PADDED - 1;
        return new Point2D.Double(column / (SIDE - 1.0), row / (SIDE - 1.0));
    }
}
