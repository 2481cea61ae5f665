package grapevine.charts.internal.text;

import java.awt.Shape;
import java.awt.font.FontRenderContext;
import java.awt.geom.AffineTransform;
import java.awt.geom.Area;
import java.awt.geom.Path2D;
import org.apache.batik.ext.awt.g2d.DefaultGraphics2D;
import org.apache.batik.ext.awt.g2d.GraphicContext;

/** Collects all that is drawn on it as one outline. */
final class OutlineGraphics extends DefaultGraphics2D {
    private static final float LARGE = 2048; // a font size at which outlines are not rounded

    private final Path2D outline = new Path2D.Double();

    OutlineGraphics() {
        super(true);
        gc = new GraphicContext();
    }

    Shape outline() {
        return outline;
    }

    /** All areas run the same way round, so that no hole opens where two overlap. */
    @Override
    public void fill(Shape shape) {
        outline.append(new Area(getTransform().createTransformedShape(shape)), false);
    }

    /** It holds no resources, and Batik's own method prints a line. */
    @Override
    public void dispose() {}

    @Override
    public void draw(Shape shape) {
        fill(getStroke().createStrokedShape(shape));
    }

    @Override
    public void drawString(String text, float x, float y) {
        double scale = getFont().getSize2D() / LARGE;
        Shape letters = getFont()
                .deriveFont(LARGE)
                .createGlyphVector(new FontRenderContext(null, true, true), text)
                .getOutline();
        fill(new AffineTransform(scale, 0, 0, scale, x, y).createTransformedShape(letters));
    }
}
