package grapevine.charts.card;

import grapevine.charts.render.Png;
import java.awt.image.BufferedImage;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.IntStream;

/** Images from the numbers of an example. */
public final class ExampleImages {

    private static final int SIDE = 40; // pixels on a card

    private ExampleImages() {}

    /** Whether examples of this shape are grey or colour images. */
    public static boolean fit(List<Integer> shape) {
        return shape.size() == 3 && (shape.get(0) == 1 || shape.get(0) == 3);
    }

    /** The image of numbers from 0 to 1, in the shape (channels, height, width). */
    public static BufferedImage image(float[] picture, List<Integer> shape) {
        int height = shape.get(1), width = shape.get(2), plane = height * width;
        BufferedImage image = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
        for (int pixel = 0; pixel < plane; pixel++) {
            int rgb = 0;
            for (int channel = 0; channel < 3; channel++) {
                float value = picture[pixel + (shape.get(0) == 3 ? channel * plane : 0)];
                rgb = rgb << 8 | Math.round(255 * Math.max(0, Math.min(1, value)));
            }
            image.setRGB(pixel % width, pixel / width, rgb);
        }
        return image;
    }

    /** A small image for a card. Numbers beyond 0 and 1, as after standardisation, are stretched between them. */
    public static CardCell thumbnail(float[] picture, List<Integer> shape) {
        DoubleSummaryStatistics ends =
                IntStream.range(0, picture.length).mapToDouble(k -> picture[k]).summaryStatistics();
        double low = Math.min(0, ends.getMin()), high = Math.max(1, ends.getMax());
        int height = Math.min(2 * SIDE, shape.get(1)), width = Math.min(2 * SIDE, shape.get(2));
        float[] small = new float[shape.get(0) * height * width];
        for (int k = 0; k < small.length; k++) {
            int channel = k / (height * width),
                    y = k / width % height * shape.get(1) / height,
                    x = k % width * shape.get(2) / width;
            small[k] = (float) ((picture[(channel * shape.get(1) + y) * shape.get(2) + x] - low) / (high - low));
        }
        byte[] png = Png.of(image(small, List.of(shape.get(0), height, width)), 96, "");
        return CardCell.of(CardPart.image("png", png, SIDE, SIDE, "an example")).styled("padding:1px");
    }
}
