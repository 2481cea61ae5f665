package grapevine.charts.play;

import grapevine.charts.figure.MarchingSquares;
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
    private static final MarchingSquares GRID = new MarchingSquares(SIDE);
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

    /** The region of a class. */
    Path2D outline(int label) {
        return GRID.outline(margins[label]);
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
        return best < 0 ? Optional.empty() : Optional.of(GRID.point(best));
    }
}
