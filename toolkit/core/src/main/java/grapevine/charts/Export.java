package grapevine.charts;

import grapevine.charts.figure.Quantity;
import grapevine.charts.render.PageSize;
import grapevine.charts.render.Paper;
import grapevine.charts.render.Png;
import grapevine.charts.render.PointLabels;
import grapevine.charts.render.Sized;
import grapevine.charts.render.Still;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/**
 * Turns the layout of a chart into a PDF, SVG or PNG.
 *
 * @param chosen the size on paper; null if none was chosen
 * @param fontSize that of a style, which overrules that of the size; NaN if there is none
 * @param origin the text in the file's metadata
 */
record Export(Size chosen, double fontSize, Supplier<String> origin) {
    private static final int LISTED = 5; // labels in a warning
    static final Supplier<String> NOWHERE = () -> "";
    static final Export SCREEN = new Export(null, Double.NaN, NOWHERE);

    Export from(Supplier<String> other) {
        return new Export(chosen, fontSize, other);
    }

    /** The chosen size in the style's font; null if there is none. */
    Size size() {
        return chosen == null || Double.isNaN(fontSize) ? chosen : chosen.fontSize(fontSize);
    }

    private PageSize page(ChartLayout layout) {
        return chosen == null ? layout.screen(fontSize) : size().page(layout.width, layout.height());
    }

    byte[] pdf(ChartLayout layout) {
        return Paper.pdf(layout.still, page(layout), origin.get());
    }

    byte[] svg(ChartLayout layout) {
        return Paper.svg(layout.still, page(layout), origin.get());
    }

    byte[] png(ChartLayout layout) {
        return Png.of(Paper.image(layout.still, page(layout)), page(layout).dots(), origin.get());
    }

    /** Where a picture with so many panels differs from what was asked for, each with its remedy. */
    List<String> warnings(ChartLayout layout, int rows, int columns) {
        List<String> warnings = new ArrayList<>();
        Size size = size();
        if (size != null && layout.width > size.across())
            warnings.add(String.format(
                    Locale.ROOT,
                    "This figure has a font of %.1f points instead of %s, so that its texts fit a width of %s inches."
                            + " Choose a wider size, fewer columns, shorter names or legend(Legend.BELOW).",
                    size.letters() * size.across() / layout.width,
                    Quantity.number(size.letters()),
                    Quantity.number(size.width())));
        int asked =
                size == null ? layout.height() : size.forPanels(rows, columns).down(layout.width);
        if (layout.height() > asked)
            warnings.add(String.format(
                    Locale.ROOT,
                    "This figure is %.2f inches high instead of %.2f, so that all its names and its legend fit."
                            + " Choose a larger size, a smaller font, or fewer or shorter names.",
                    page(layout).height(),
                    page(layout).height() * asked / layout.height()));
        for (String letter : List.of("x", "y")) {
            List<String> missing = Still.missingLabels(layout.still, letter);
            if (!missing.isEmpty())
                warnings.add("The " + letter + " axis of this figure has no room for the labels "
                        + String.join(", ", missing.subList(0, Math.min(LISTED, missing.size())))
                        + (missing.size() > LISTED ? " and " + (missing.size() - LISTED) + " more" : "")
                        + ". Choose fewer ticks or names, all within its range, or a larger size.");
        }
        List<String> labels = layout.still.stream()
                .flatMap(panel -> PointLabels.missing(panel.figure()).stream())
                .toList();
        if (!labels.isEmpty())
            warnings.add("This figure has no room for the "
                    + (labels.size() == 1 ? "label of 1 dot" : "labels of " + labels.size() + " dots") + ", such as \""
                    + labels.get(0) + "\". Choose a larger size, fewer dots or shorter labels.");
        if (layout.still.stream().anyMatch(panel -> Sized.lacksNumbers(panel.figure())))
            warnings.add("This heat map has no room for the numbers in its cells. Choose a larger size to show them.");
        return warnings;
    }
}
