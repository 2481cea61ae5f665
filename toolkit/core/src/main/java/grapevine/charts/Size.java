package grapevine.charts;

import grapevine.charts.figure.Theme;
import grapevine.charts.render.PageSize;

/**
 * The size of a chart on paper or on a slide, for {@link Chart#size}. Immutable.
 *
 * <pre>{@code
 * chart.size(Size.ONE_COLUMN).save(Path.of("figure.pdf"));
 * chart.size(Size.centimetres(8.4, 6).fontSize(9)).save(Path.of("figure.svg"));
 * chart.size(Size.ONE_COLUMN.dpi(600)).save(Path.of("figure.png"));
 * }</pre>
 *
 * @param width in inches
 * @param height in inches
 * @param letters the size of titles, names and numbers along the axes, in points
 * @param dots how many dots per inch a PNG has
 */
public record Size(double width, double height, double letters, int dots) {

    /** One of a paper's two columns: 3.3 by 2.3 inches, higher for several rows of panels, letters of 8 points. */
    public static final Size ONE_COLUMN = inches(3.3, 2.3);

    /** Both columns of a paper: 6.9 by 2.6 inches, higher for several rows of panels, letters of 8 points. */
    public static final Size TWO_COLUMNS = inches(6.9, 2.6);

    /** Most of a slide: 10 by 5 inches, letters of 18 points. A slide has no caption, so the title and the subtitle stay. */
    public static final Size SLIDE = inches(10, 5).fontSize(18);

    private static final double POINTS = 72; // per inch
    private static final double CENTIMETRES = 2.54;
    private static final int LETTERS = 10; // that fit into a side at least
    private static final double SMALLEST = 1.2; // inches
    private static final double LARGEST = 50;
    private static final double ROW = 0.7; // the height of a row of panels, as a share of one plot's height or width
    private static final double PAGE = 8.5; // inches of height, with room for a caption
    private static final int MOST_DOTS = 20_000;

    /** Rejects sizes that cannot be drawn. */
    public Size {
        if (!(width > 0 && height > 0 && letters > 0 && dots > 0) || Double.isInfinite(width + height + letters))
            throw new IllegalArgumentException("new Size(width, height, letters, dots) needs numbers above 0, got "
                    + width + ", " + height + ", " + letters + ", " + dots + "; Size.ONE_COLUMN suits a paper");
    }

    /** A size in inches, with letters of 8 points and 300 dots per inch. */
    public static Size inches(double width, double height) {
        return of("inches(width, height)", width, height, 1);
    }

    /** A size in centimetres, with letters of 8 points and 300 dots per inch. */
    public static Size centimetres(double width, double height) {
        return of("centimetres(width, height)", width, height, CENTIMETRES);
    }

    private static Size of(String call, double width, double height, double unit) {
        double least = SMALLEST * unit, most = LARGEST * unit;
        if (!(Math.min(width, height) >= least && Math.max(width, height) <= most))
            throw new IllegalArgumentException(call + " needs a width and a height from " + least + " to " + most
                    + ", got " + width + " and " + height + "; Size.ONE_COLUMN suits a paper");
        return new Size(width / unit, height / unit, 8, 300);
    }

    /** The same size with another font size, in points. */
    public Size fontSize(double points) {
        double largest = Math.floor(10 * Math.min(width, height) * POINTS / LETTERS) / 10;
        if (!(points >= 1 && points <= largest))
            throw new IllegalArgumentException("fontSize(points) needs 1 to " + largest + " points in " + width + " by "
                    + height + " inches, got " + points + "; fontSize(8) suits a paper");
        return new Size(width, height, points, dots);
    }

    /** The same size with another resolution, for PNG. */
    public Size dpi(int perInch) {
        int most = (int) (MOST_DOTS / Math.max(width, height));
        if (perInch < 1 || perInch > most)
            throw new IllegalArgumentException("dpi(perInch) needs 1 to " + most + " in " + width + " by " + height
                    + " inches, got " + perInch + "; dpi(300) suits a paper");
        return new Size(width, height, letters, perInch);
    }

    /**
     * A chart on a screen, with two dots to a pixel.
     *
     * @param fontSize in points; NaN for 9, which gives 96 pixels to an inch
     */
    static Size screen(int width, int height, double fontSize) {
        double points = Double.isNaN(fontSize) ? 9 : fontSize, perInch = POINTS * Theme.PIXELS / points;
        return new Size(width / perInch, height / perInch, points, (int) Math.round(2 * perInch));
    }

    /** Whether it has the sides of a named size, whatever its font and resolution. */
    private boolean hasSidesOf(Size named) {
        return width == named.width && height == named.height;
    }

    /** Whether a figure of this size has a caption, which one on a slide lacks. */
    boolean isPaper() {
        return !hasSidesOf(SLIDE);
    }

    /** The size for panels in rows and columns. That of one or two columns grows with the rows, up to a page. */
    Size forPanels(int rows, int columns) {
        if (rows == 1 || !(hasSidesOf(ONE_COLUMN) || hasSidesOf(TWO_COLUMNS))) return this;
        double needed = rows * ROW * Math.min(height, width / columns) + (1 - ROW) * height;
        return new Size(width, Math.max(height, Math.min(PAGE, needed)), letters, dots);
    }

    /** The width in pixels of the page. */
    int across() {
        return (int) Math.round(width * POINTS * Theme.PIXELS / letters);
    }

    /** The height in pixels of the page. */
    int down() {
        return (int) Math.round(height * POINTS * Theme.PIXELS / letters);
    }

    /** The height in pixels of a page of the same shape that is this many pixels wide. */
    int down(int wide) {
        return (int) Math.round((double) down() * wide / across());
    }

    /** The page of a chart of so many pixels, which is scaled to this width, and may be higher than this size. */
    PageSize page(int wide, int high) {
        return new PageSize(width, high == down(wide) ? height : height * high / down(wide), dots, wide, high);
    }
}
