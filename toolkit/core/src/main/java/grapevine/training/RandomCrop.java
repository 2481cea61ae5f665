package grapevine.training;

import static grapevine.base.Records.require;

import grapevine.core.Augmentation;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Pads a training image with zeros and cuts out a random window of its original size, like torchvision's
 * {@code RandomCrop(size, padding)}. In standardised data, zero is the mean instead of black.
 *
 * <pre>{@code Experiment.ring(8).data("cifar-10").trainWith(new RandomCrop(4), new RandomFlip())}</pre>
 *
 * @param padding pixels on each side, >= 0 and less than the height and the width
 */
public record RandomCrop(int padding) implements Augmentation {

    public RandomCrop {
        require(padding >= 0, "RandomCrop(padding) needs padding >= 0, got " + padding);
    }

    @Override
    public void check(List<Integer> shape) {
        if (padding >= Math.min(shape.get(1), shape.get(2)))
            throw new IllegalArgumentException("RandomCrop(padding) needs less padding than the images' height and"
                    + " width, got " + padding + " for " + shape.get(1) + " x " + shape.get(2) + " pixels");
    }

    @Override
    public float[] apply(float[] image, List<Integer> shape, RandomGenerator random) {
        check(shape);
        int height = shape.get(1), width = shape.get(2);
        int down = random.nextInt(-padding, padding + 1), right = random.nextInt(-padding, padding + 1);
        float[] window = new float[image.length];
        for (int channel = 0; channel < image.length; channel += height * width)
            for (int y = Math.max(0, -down); y < Math.min(height, height - down); y++)
                System.arraycopy(
                        image,
                        channel + (y + down) * width + Math.max(0, right),
                        window,
                        channel + y * width + Math.max(0, -right),
                        width - Math.abs(right));
        return window;
    }
}
