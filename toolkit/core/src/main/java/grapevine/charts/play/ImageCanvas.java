package grapevine.charts.play;

import grapevine.charts.figure.Theme;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.Shape;
import java.awt.image.BufferedImage;

/** Draws on a white image. */
final class ImageCanvas implements Canvas {
    private final BufferedImage image;
    private final Graphics2D graphics;

    /** An image with this many dots per pixel of the page. */
    ImageCanvas(int width, int height, int dots) {
        image = new BufferedImage(dots * width, dots * height, BufferedImage.TYPE_INT_RGB);
        graphics = image.createGraphics();
        graphics.setColor(Color.WHITE);
        graphics.fillRect(0, 0, image.getWidth(), image.getHeight());
        graphics.scale(dots, dots);
        graphics.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
        graphics.setRenderingHint(RenderingHints.KEY_STROKE_CONTROL, RenderingHints.VALUE_STROKE_PURE);
    }

    @Override
    public void fill(Shape shape, Ink ink) {
        use(ink);
        graphics.fill(shape);
    }

    @Override
    public void stroke(Shape shape, Ink ink, double width, float... dashes) {
        use(ink);
        graphics.setStroke(new BasicStroke(
                (float) width, BasicStroke.CAP_BUTT, BasicStroke.JOIN_ROUND, 1, dashes.length == 0 ? null : dashes, 0));
        graphics.draw(shape);
    }

    @Override
    public void text(String text, double x, double y, Anchor anchor, int size, Ink ink) {
        use(ink);
        graphics.setFont(Theme.font(size));
        double width = graphics.getFontMetrics().stringWidth(text);
        double before =
                switch (anchor) {
                    case START -> 0;
                    case MIDDLE -> width / 2;
                    case END -> width;
                };
        graphics.drawString(text, (float) (x - before), (float) (y + 0.35 * size));
    }

    /** Draws all that follows so many pixels further right. */
    void moveRight(int pixels) {
        graphics.translate(pixels, 0);
    }

    private void use(Ink ink) {
        Color color = Color.decode(ink.color());
        graphics.setColor(
                new Color(color.getRed(), color.getGreen(), color.getBlue(), (int) Math.round(255 * ink.opacity())));
    }

    BufferedImage finish() {
        graphics.dispose();
        return image;
    }
}
