package grapevine.charts.play;

import grapevine.charts.figure.Html;
import java.awt.Shape;
import java.awt.geom.PathIterator;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/** Writes SVG whose text and lines follow JupyterLab's theme, which a general SVG library cannot say. */
final class SvgCanvas implements Canvas {
    private static final String SEGMENTS = "MLQCZ"; // in the order of PathIterator's constants
    private static final int[] NUMBERS = {2, 2, 4, 6, 0};

    private final StringBuilder svg = new StringBuilder();

    /** Begins a picture that is hidden from screen readers, so what holds it has to describe it. */
    SvgCanvas(int width, int height) {
        svg.append("<svg viewBox=\"0 0 " + width + " " + height + "\" aria-hidden=\"true\""
                + " style=\"display:block;width:100%;font-family:var(--jp-ui-font-family,sans-serif)\""
                + " stroke-linejoin=\"round\">");
    }

    @Override
    public void fill(Shape shape, Ink ink) {
        path(shape);
        svg.append(paint("fill", ink)).append("/>");
    }

    @Override
    public void stroke(Shape shape, Ink ink, double width, float... dashes) {
        path(shape);
        svg.append(paint("stroke", ink))
                .append(" fill=\"none\" stroke-width=\"" + (float) width + "\" stroke-dasharray=\"");
        for (float dash : dashes) number(dash);
        svg.append(dashes.length == 0 ? "none\"/>" : "\"/>");
    }

    @Override
    public void text(String text, double x, double y, Anchor anchor, int size, Ink ink) {
        svg.append("<text x=\"" + Math.round(x) + "\" y=\"" + Math.round(y + 0.35 * size) + "\" font-size=\"" + size
                + "\" text-anchor=\"" + anchor.name().toLowerCase(Locale.ROOT) + "\"" + paint("fill", ink) + ">"
                + Html.escaped(text) + "</text>");
    }

    private void path(Shape shape) {
        svg.append("<path d=\"");
        double[] numbers = new double[6];
        for (PathIterator path = shape.getPathIterator(null); !path.isDone(); path.next()) {
            int segment = path.currentSegment(numbers);
            svg.append(SEGMENTS.charAt(segment));
            for (int k = 0; k < NUMBERS[segment]; k++) number(numbers[k]);
        }
        svg.append('"');
    }

    /** To a tenth of a pixel. */
    private void number(double number) {
        long tenths = Math.round(Math.abs(number) * 10);
        svg.append(number < 0 ? '-' : ' ').append(tenths / 10);
        if (tenths % 10 != 0) svg.append('.').append(tenths % 10);
    }

    private static String paint(String property, Ink ink) {
        String color = ink.variable().isEmpty() ? ink.color() : "var(" + ink.variable() + "," + ink.color() + ")";
        return " style=\"" + property + ":" + color + ";" + property + "-opacity:" + (float) ink.opacity() + "\"";
    }

    /** The whole element. */
    String finish() {
        return svg + "</svg>";
    }

    /** The picture as a file of its own. */
    byte[] file() {
        return finish().replaceFirst("<svg ", "<svg xmlns=\"http://www.w3.org/2000/svg\" ")
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Adds an invisible shape that runs a script when it is pressed. */
    void button(Shape shape, String title, String script) {
        path(shape);
        svg.append(" fill=\"none\" style=\"pointer-events:all;cursor:pointer\" onpointerdown=\"" + Html.escaped(script)
                + "\"><title>" + Html.escaped(title) + "</title></path>");
    }
}
