package grapevine.lab.running;

import grapevine.charts.Pictures;
import grapevine.core.RandomStreams;
import grapevine.data.Samples;
import grapevine.lab.report.Goal;
import grapevine.tasks.Autoencoder;
import grapevine.tasks.Classification;
import grapevine.tasks.Segmentation;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.apache.commons.math3.distribution.NormalDistribution;

/**
 * Images from the best and the worst client.
 *
 * @param models shape (n, d)
 * @param scores the accuracy, Dice score or negative ELBO of each client
 * @param crashed the clients that are not shown
 */
record ClientPictures(double[][] models, String metric, double[] scores, List<Integer> crashed) {

    /** The first test images, their true masks, and the masks that the clients predict. */
    Pictures masks(Segmentation task, int images) {
        List<Integer> shape = task.data().shape(), mask = List.of(1, shape.get(1), shape.get(2));
        Samples test = task.data().test();
        int count = Math.min(images, test.size());
        float[] masks = new float[count * test.maskWidth()];
        for (int k = 0; k < masks.length; k++) masks[k] = test.masks()[k];
        Pictures given = Pictures.none()
                .row("image", rows(test.features(), test.width(), count), shape)
                .row("truth", rows(masks, test.maskWidth(), count), mask);
        return with(given, "Dice %.2f", mask, client -> task.found(models[client], count));
    }

    /** The first test images that the clients take for another class, labelled with that class. */
    Pictures mistakes(Classification task, int images) {
        Samples test = task.data().test();
        Pictures all = Pictures.none();
        for (int client : bestAndWorst()) {
            int[] predicted = task.predicted(models[client]);
            int[] wrong = IntStream.range(0, predicted.length)
                    .filter(k -> predicted[k] != test.labels()[k])
                    .limit(images)
                    .toArray();
            List<String> labels = Arrays.stream(wrong)
                    .mapToObj(k -> task.data().classes().get(predicted[k]))
                    .toList();
            List<float[]> pictures = Arrays.stream(wrong)
                    .mapToObj(k -> Arrays.copyOfRange(test.features(), k * test.width(), (k + 1) * test.width()))
                    .toList();
            String name = String.format(Locale.ROOT, "client %d, accuracy %.2f", client, scores[client]);
            all = all.row(name, pictures, task.data().shape(), labels);
        }
        return all;
    }

    /** The first test images, and the clients' reconstructions. */
    Pictures again(Autoencoder task, int images) {
        Samples test = task.data().test();
        List<float[]> first = rows(test.features(), test.width(), Math.min(images, test.size()));
        Pictures given = Pictures.none().row("picture", first, task.data().shape());
        return with(given, "%.1f nats", task.data().shape(), client -> task.painted(models[client], images));
    }

    /** Images that both clients generate from the same random points. */
    Pictures samples(Autoencoder task, int images) {
        RandomGenerator random = new RandomStreams(0).of("samples");
        double[][] points = new double[images][task.latent()];
        for (double[] point : points) Arrays.setAll(point, c -> random.nextGaussian());
        return with(Pictures.none(), "%.1f nats", task.data().shape(), client -> task.painted(models[client], points));
    }

    /** Images by the best client on a side x side grid of two latent dimensions, spaced by quantiles of N(0, 1). */
    Pictures plane(Autoencoder task, int side) {
        double[] model = models[bestAndWorst()[0]];
        NormalDistribution normal = new NormalDistribution();
        double[] quantiles = IntStream.range(0, side)
                .mapToDouble(k -> normal.inverseCumulativeProbability((k + 0.5) / side))
                .toArray();
        Pictures pictures = Pictures.none();
        for (int row = side - 1; row >= 0; row--) {
            double up = quantiles[row];
            double[][] points = Arrays.stream(quantiles)
                    .mapToObj(right -> new double[] {right, up})
                    .toArray(double[][]::new);
            String name = String.format(Locale.ROOT, "z₂ = %.2f", Math.rint(100 * up) / 100 + 0.0); // never -0.00
            pictures =
                    pictures.row(name, task.painted(model, points), task.data().shape());
        }
        return pictures;
    }

    private Pictures with(Pictures given, String score, List<Integer> shape, IntFunction<List<float[]>> made) {
        Pictures all = given;
        for (int client : bestAndWorst()) {
            String name = String.format(Locale.ROOT, "client %d, " + score, client, scores[client]);
            all = all.row(name, made.apply(client), shape);
        }
        return all;
    }

    private int[] bestAndWorst() {
        int sign = Goal.of(metric).highest() ? -1 : 1;
        return IntStream.of(first(sign), first(-sign)).distinct().toArray();
    }

    /** The client with the lowest sign * score. */
    private int first(int sign) {
        int found = -1;
        for (int i = 0; i < scores.length; i++)
            if (!crashed.contains(i) && (found < 0 || sign * scores[i] < sign * scores[found])) found = i;
        return found;
    }

    private static List<float[]> rows(float[] all, int width, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> Arrays.copyOfRange(all, i * width, (i + 1) * width))
                .toList();
    }
}
