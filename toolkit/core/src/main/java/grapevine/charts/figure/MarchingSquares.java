package grapevine.charts.figure;

import java.awt.geom.Path2D;
import java.awt.geom.Point2D;
import java.util.Arrays;

/** Traces contour lines of values on a square grid over the unit square. A ring around the grid closes each line. */
public final class MarchingSquares {

    private final int side;
    private final int[] steps; // right, down, left, up

    /** A grid with so many points on each side. */
    public MarchingSquares(int side) {
        this.side = side;
        steps = new int[] {1, side + 2, -1, -side - 2};
    }

    /** The region where values, given row by row, are below a level. */
    public Path2D below(double[] values, double level) {
        double[] margin = new double[(side + 2) * (side + 2)];
        Arrays.fill(margin, Double.NEGATIVE_INFINITY);
        for (int k = 0; k < values.length; k++)
            if (Double.isFinite(values[k])) margin[(k / side + 1) * (side + 2) + k % side + 1] = level - values[k];
        return outline(margin);
    }

    /** The region where values are positive; they include the ring, which must be minus infinity. Holes run the other way round, so any winding rule fills it. */
    public Path2D outline(double[] margin) {
        boolean[] crossed = new boolean[margin.length]; // whether an outline has passed to the right of a point
        Path2D outline = new Path2D.Double();
        for (int at = 0; at < margin.length; at++)
            if (margin[at] > 0 && margin[at + 1] <= 0 && !crossed[at]) trace(at, margin, crossed, outline);
        return outline;
    }

    /** Follows an outline over the edges of the grid that lead from a point inside, in a direction, to one outside. */
    private void trace(int start, double[] margin, boolean[] crossed, Path2D outline) {
        int inside = start, direction = 0;
        Point2D last = crossing(inside, inside + 1, margin);
        outline.moveTo(last.getX(), last.getY());
        while (true) {
            if (direction == 0) crossed[inside] = true;
            int along = (direction + 1) % 4, beside = inside + steps[along];
            if (margin[beside] <= 0) direction = along;
            else if (margin[beside + steps[direction]] <= 0) inside = beside;
            else {
                inside = beside + steps[direction];
                direction = (direction + 3) % 4;
            }
            if (inside == start && direction == 0) break;
            Point2D place = crossing(inside, inside + steps[direction], margin);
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

    private Point2D crossing(int inside, int outside, double[] margin) {
        double share = margin[inside] / (margin[inside] - margin[outside]); // 0 towards the ring
        Point2D from = point(inside), to = point(outside);
        return new Point2D.Double(
                from.getX() + share * (to.getX() - from.getX()), from.getY() + share * (to.getY() - from.getY()));
    }

    /** The point at a position among values that include the ring. */
    public Point2D point(int padded) {
        int row = padded / (side + 2) - 1, column = padded % (side + 2) - 1;
        return new Point2D.Double(column / (side - 1.0), row / (side - 1.0));
    }
}
