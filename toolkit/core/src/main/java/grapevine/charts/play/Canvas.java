package grapevine.charts.play;

import java.awt.Shape;

/** What a frame is drawn on: SVG for the page, or an image for files and saved notebooks. The unit is the pixel. */
interface Canvas {
    /** Which part of a text stands at its position. */
    enum Anchor {
        START,
        MIDDLE,
        END
    }

    void fill(Shape shape, Ink ink);

    /** Draws an outline, with dashes and gaps of the given lengths in turn. */
    void stroke(Shape shape, Ink ink, double width, float... dashes);

    /** Writes a line of text, whose middle is at the height y. */
    void text(String text, double x, double y, Anchor anchor, int size, Ink ink);
}
