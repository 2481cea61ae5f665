package grapevine.charts.play;

import grapevine.charts.figure.Theme;

/**
 * A colour to draw with.
 *
 * @param color {@code #rrggbb}, as on white paper
 * @param variable the colour of JupyterLab's theme that replaces it on a page; empty if none does
 */
record Ink(String color, String variable, double opacity) {
    static final Ink TEXT = new Ink(Theme.INK, "--jp-ui-font-color1", 1);
    static final Ink PALE = TEXT.faded(0.75);
    static final Ink LINE = TEXT.faded(0.55);
    static final Ink GRID = TEXT.faded(0.13);
    static final Ink PAPER = new Ink("#FFFFFF", "--jp-layout-color0", 1);
    static final Ink ALARM = of("#D55E00");

    static Ink of(String color) {
        return new Ink(color, "", 1);
    }

    /** The colour of a class or a curve; the palette's dark grey follows the theme. */
    static Ink palette(int index) {
        String color = Theme.palette(index);
        return color.equals("#444444") ? TEXT : of(color);
    }

    Ink faded(double share) {
        return new Ink(color, variable, opacity * share);
    }
}
