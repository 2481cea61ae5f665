package grapevine.charts;

import grapevine.base.Records;
import grapevine.base.files.FileNames;
import grapevine.charts.card.ExampleImages;
import grapevine.charts.figure.Css;
import grapevine.charts.figure.Theme;
import grapevine.charts.render.MissingGlyphs;
import grapevine.charts.render.Paper;
import grapevine.charts.render.Png;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Named rows of images, such as the input, the truth and a client's prediction. A notebook shows them if a cell ends
 * with this. Immutable.
 *
 * <pre>{@code
 * Pictures.none().row("image", images, List.of(3, 32, 32)).row("truth", masks, List.of(1, 32, 32))
 * }</pre>
 */
public final class Pictures {
    private static final int DPI = 192;
    private static final int SIDE = 72;
    private static final int GAP = 6;

    private final List<Row> rows;

    private record Row(String name, List<BufferedImage> pictures, List<String> labels) {}

    private Pictures(List<Row> rows) {
        this.rows = rows;
    }

    /** No rows yet. */
    public static Pictures none() {
        return new Pictures(List.of());
    }

    /**
     * Adds a row below the others.
     *
     * @param name the text beside it
     * @param pictures numbers from 0 to 1, in row-major order of the shape; others are clipped
     * @param shape (channels, height, width), with 1 channel for grey or 3 for red, green and blue
     */
    public Pictures row(String name, List<float[]> pictures, List<Integer> shape) {
        return row(name, pictures, shape, List.of());
    }

    /** The same with a label in the corner of each picture, such as the predicted class. */
    public Pictures row(String name, List<float[]> pictures, List<Integer> shape, List<String> labels) {
        Records.require(
                shape.size() == 3 && (shape.get(0) == 1 || shape.get(0) == 3),
                "row(name, pictures, shape) needs the shape (1 or 3, height, width), got " + shape);
        int numbers = shape.get(0) * shape.get(1) * shape.get(2);
        for (float[] picture : pictures)
            Records.require(
                    picture.length == numbers,
                    "row(name, pictures, shape) needs pictures of " + numbers + " numbers, got " + picture.length);
        List<Row> more = new ArrayList<>(rows);
        more.add(new Row(
                name,
                pictures.stream()
                        .map(picture -> ExampleImages.image(picture, shape))
                        .toList(),
                labels));
        return new Pictures(List.copyOf(more));
    }

    /** The picture, with two dots per pixel of the page. */
    public byte[] png() {
        return Png.of(image(), DPI, "");
    }

    private BufferedImage image() {
        BufferedImage page = new BufferedImage(2 * width(), 2 * height(), BufferedImage.TYPE_INT_RGB);
        Graphics2D pen = pen(page);
        pen.scale(2, 2);
        pen.setColor(Color.WHITE);
        pen.fillRect(0, 0, width(), height());
        pen.setColor(Css.color(Theme.INK));
        for (int row = 0; row < rows.size(); row++) {
            int top = GAP + row * (SIDE + GAP), left = names() + GAP;
            pen.drawString(rows.get(row).name(), GAP, top + SIDE / 2 + 5);
            Iterator<String> labels = rows.get(row).labels().iterator();
            for (BufferedImage picture : rows.get(row).pictures()) {
                pen.drawImage(picture, left, top, SIDE, SIDE, null);
                if (labels.hasNext()) label(pen, labels.next(), left, top);
                left += SIDE + GAP;
            }
        }
        pen.dispose();
        return page;
    }

    private static void label(Graphics2D pen, String label, int left, int top) {
        pen.setColor(Color.WHITE);
        pen.fillRect(left, top, pen.getFontMetrics().stringWidth(label) + 6, 17);
        pen.setColor(Css.color(Theme.INK));
        pen.drawString(label, left + 3, top + 13);
    }

    /** Writes a file whose name ends in {@code .png} or {@code .pdf}, completely or not at all. */
    public Path save(Path file) {
        boolean pdf = FileNames.ending("save(file)", file, "png", "pdf").equals("pdf");
        MissingGlyphs.reportPng(
                rows.stream().map(row -> row.name() + row.labels()).collect(Collectors.joining()));
        return Paper.save("pictures need", file, pdf ? Paper.pdf(image(), DPI) : png());
    }

    /** Saves to a file by its name, such as {@code save("digits.png")}. */
    public Path save(String file) {
        return save(FileNames.path("save(file)", file));
    }

    private static Graphics2D pen(BufferedImage page) {
        Graphics2D pen = page.createGraphics();
        pen.setFont(Theme.font(13));
        pen.setRenderingHint(RenderingHints.KEY_TEXT_ANTIALIASING, RenderingHints.VALUE_TEXT_ANTIALIAS_ON);
        pen.setRenderingHint(RenderingHints.KEY_INTERPOLATION, RenderingHints.VALUE_INTERPOLATION_NEAREST_NEIGHBOR);
        return pen;
    }

    /** The width of the longest name, in pixels. */
    private int names() {
        Graphics2D pen = pen(new BufferedImage(1, 1, BufferedImage.TYPE_INT_RGB));
        int widest = 0;
        for (Row row : rows) widest = Math.max(widest, pen.getFontMetrics().stringWidth(row.name()));
        pen.dispose();
        return GAP + widest;
    }

    int width() {
        int most = rows.stream().mapToInt(row -> row.pictures().size()).max().orElse(0);
        return names() + most * (SIDE + GAP) + GAP;
    }

    int height() {
        return rows.size() * (SIDE + GAP) + GAP;
    }

    /** The names of the rows. */
    @Override
    public String toString() {
        return "Pictures: " + String.join(", ", rows.stream().map(Row::name).toList());
    }
}
