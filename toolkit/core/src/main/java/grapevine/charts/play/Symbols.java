package grapevine.charts.play;

import java.awt.Shape;
import java.awt.geom.Ellipse2D;
import java.awt.geom.Path2D;

/** Small shapes that say what colours say, so that a picture reads without colour vision. */
final class Symbols {
    private Symbols() {}

    /** The symbol of one of eight classes. */
    static Shape of(int label, double x, double y, double radius) {
        return switch (label) {
            case 0 -> disc(x, y, radius);
            case 1 -> polygon(x, y, 3, 0, 1.35 * radius, 0);
            case 2 -> polygon(x, y, 4, 0.5, 1.25 * radius, 0);
            case 3 -> cross(x, y, radius);
            case 4 -> polygon(x, y, 3, 0.5, 1.35 * radius, 0);
            case 5 -> polygon(x, y, 4, 0, 1.25 * radius, 0);
            case 6 -> polygon(x, y, 5, 0, 1.5 * radius, 0.65 * radius);
            default -> polygon(x, y, 4, 0, 1.6 * radius, 0.55 * radius);
        };
    }

    static Shape disc(double x, double y, double radius) {
        return new Ellipse2D.Double(x - radius, y - radius, 2 * radius, 2 * radius);
    }

    static Shape cross(double x, double y, double radius) {
        return polygon(x, y, 4, 0.5, 1.7 * radius, 0.6 * radius);
    }

    /** A triangle that points along an angle, which is 0 upwards and grows clockwise. */
    static Shape arrow(double x, double y, double radius, double angle) {
        return polygon(x, y, 3, 3 * angle / (2 * Math.PI), radius, 0.3 * radius);
    }

    /**
     * A regular polygon or a star.
     *
     * @param turned by this share of the angle between two corners; 0: a corner is at the top
     * @param inner the radius between the corners of a star; 0 for a polygon
     */
    private static Shape polygon(double x, double y, int corners, double turned, double outer, double inner) {
        Path2D path = new Path2D.Double();
        for (int k = 0; k < 2 * corners; k += inner > 0 ? 1 : 2) {
            double angle = 2 * Math.PI * (k / 2.0 + turned) / corners, radius = k % 2 == 0 ? outer : inner;
            if (k == 0) path.moveTo(x + radius * Math.sin(angle), y - radius * Math.cos(angle));
            else path.lineTo(x + radius * Math.sin(angle), y - radius * Math.cos(angle));
        }
        path.closePath();
        return path;
    }
}
