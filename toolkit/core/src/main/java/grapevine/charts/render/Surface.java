package grapevine.charts.render;

import grapevine.charts.figure.Theme;
import grapevine.charts.internal.text.Formula;
import grapevine.charts.internal.text.Typeface;
import grapevine.charts.internal.text.Typesetter;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.geom.AffineTransform;
import java.awt.geom.Line2D;

/** What a still image is drawn on: graphics, and the way in which their format holds letters. */
record Surface(Graphics2D graphics, Letters letters) {
    private static final double RAISED = 0.4; // an exponent's baseline

    /** Writes characters that a font has, beginning at a point of their baseline. */
    interface Letters {
        void write(Typeface face, String text, float size, float x, float y);
    }

    /**
     * The point of a text that is put at a position.
     *
     * @param across from 0 for the start of each line to 1 for its end
     * @param down from 0 for the top of the first line to 1 for the bottom of the last
     * @param degrees by which the text is turned around the point, against the clock
     */
    record Anchor(double across, double down, double degrees) {
        Anchor(double across, double down) {
            this(across, down, 0);
        }
    }

    /** A surface on which letters are filled outlines. */
    static Surface outlines(Graphics2D graphics) {
        return new Surface(graphics, (face, text, size, x, y) -> graphics.fill(face.outline(text, size, x, y)));
    }

    /** Writes a text of one or more lines. */
    void text(Typesetter type, String text, double size, Color color, double x, double y, Anchor anchor) {
        AffineTransform upright = graphics.getTransform();
        if (anchor.degrees != 0) graphics.rotate(-Math.toRadians(anchor.degrees), x, y);
        graphics.setColor(color);
        double top = y - anchor.down * type.height(text, size);
        for (String line : text.lines().toList()) {
            double left = x - anchor.across * type.width(line, size), baseline = top + size * type.ascent(line);
            for (Typesetter.Piece piece : type.pieces(line)) {
                write(piece, (float) size, (float) left, (float) baseline);
                left += size * piece.width();
            }
            top += type.height(line + " ", size);
        }
        graphics.setTransform(upright);
    }

    private void write(Typesetter.Piece piece, float size, float x, float y) {
        switch (piece.kind()) {
            case TEXT -> letters.write(piece.face(), piece.text(), size, x, y);
            case EXPONENT ->
                letters.write(piece.face(), piece.text(), (float) (Typesetter.EXPONENT * size), x, (float)
                        (y - RAISED * size));
            case FOREIGN -> {
                graphics.setFont(Theme.font(Theme.PIXELS).deriveFont(size));
                graphics.drawString(piece.text(), x, y);
            }
            case FORMULA ->
                graphics.fill(new AffineTransform(size, 0, 0, size, x, y)
                        .createTransformedShape(Formula.of(piece.text()).outline()));
        }
    }

    /** Draws a line of one pixel. */
    void line(Color color, double x1, double y1, double x2, double y2) {
        graphics.setColor(color);
        graphics.setStroke(new BasicStroke(1));
        graphics.draw(new Line2D.Double(x1, y1, x2, y2));
    }
}
