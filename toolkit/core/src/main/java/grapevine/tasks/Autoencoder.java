package grapevine.tasks;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Activation;
import grapevine.core.RandomStreams;
import grapevine.data.Dataset;
import grapevine.data.Samples;
import grapevine.machine.Feed;
import grapevine.tasks.blocks.RowParameters;
import grapevine.tasks.blocks.VaeLoss;
import grapevine.tasks.internal.network.NeededOutputs;
import grapevine.tasks.models.BlockAdapter.Outputs;
import java.util.Arrays;
import java.util.List;
import java.util.function.DoubleSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Trains a {@link Vae} to generate images. Each client has its own training images; the test images are shared. Classes
 * are not learned; they only matter for how the images are split.
 *
 * <p>F_i is the mean negative ELBO, {@link VaeLoss}, over client i's images, estimated with one sample of z per image.
 * All clients start at the same random model. Training noise depends on the seed, the client and the step only. Test
 * images always get the same noise, so scores differ by the models alone. The scores are means over the test images, in
 * nats per image; lower is better:
 *
 * <pre>
 *   reconstruction = -log p(x|z), z drawn from q(z|x)                            (1)
 *   divergence     = KL(q(z|x) || N(0, I))                                       (2)
 *   negativeElbo   = (1) + (2)                                                   (3)
 * </pre>
 *
 * <p>and {@code loss}, which is (3) here.
 */
public final class Autoencoder extends ScoredTask {
    private final Vae vae;

    /**
     * @param data images with pixels in [0, 1]
     * @param shares for each client, the positions of its examples in {@code data.train()}
     * @param vae the model, not yet initialised
     * @param engine the name of the DJL engine
     * @param seed of the random initial model
     */
    public Autoencoder(Dataset data, List<int[]> shares, Vae vae, String engine, long seed) {
        super(
                pictures(data, vae),
                shares,
                vae,
                new Shape(1, vae.pixels() + vae.latent()),
                new NeededOutputs(
                        Outputs.EXACT,
                        new Shape(vae.pixels() + 2L * vae.latent()),
                        "a logit per pixel, and a mean and a log variance per latent dimension"),
                new VaeLoss(),
                engine,
                seed);
        this.vae = vae;
    }

    private static Dataset pictures(Dataset data, Vae vae) {
        requirePictures(given("Autoencoder", data));
        if (vae == null) throw new IllegalArgumentException("Autoencoder(data, ...) needs a Vae, got null");
        if (vae.pixels() != data.train().width())
            throw new IllegalArgumentException("Autoencoder(data, ...) needs a Vae for pictures of the shape "
                    + data.shape() + ", got one for " + vae.pixels() + " pixels");
        return data;
    }

    /** Checks that the data are images without masks, with pixels in [0, 1]. */
    static void requirePictures(Dataset data) {
        if (data.shape().size() != 3)
            throw new IllegalArgumentException(
                    "model(\"vae\") needs pictures of shape (channels, height, width), got " + data.name()
                            + " of shape " + data.shape() + "; use data(\"digits\"), or for tables model(\"mlp(64)\")");
        if (data.masked())
            throw new IllegalArgumentException("model(\"vae\") needs pictures without masks, got " + data.name()
                    + "; for masks use model(\"uNet\")");
        for (Samples samples : List.of(data.train(), data.test()))
            for (float pixel : samples.features())
                if (pixel < 0 || pixel > 1)
                    throw new IllegalArgumentException(
                            "model(\"vae\") needs pixels in [0, 1], got " + pixel + " in " + data.name());
    }

    /** The pixels followed by the noise. */
    @Override
    NDArray examples(NDManager manager, Samples samples, int[] positions, long seed) {
        RandomGenerator random = new RandomStreams(seed).of("noise");
        return examples(manager, samples, positions, random::nextGaussian);
    }

    private NDArray examples(NDManager manager, Samples samples, int[] positions, DoubleSupplier noise) {
        int pixels = samples.width();
        return Feed.floats(manager, new Shape(positions.length, pixels + vae.latent()), numbers -> {
            for (int position : positions) {
                numbers.put(samples.features(), position * pixels, pixels);
                for (int c = 0; c < vae.latent(); c++) numbers.put((float) noise.getAsDouble());
            }
        });
    }

    @Override
    NDArray targets(NDManager manager, Samples samples, int[] positions) {
        return columns(manager, samples.features(), samples.width(), positions, 0, samples.width());
    }

    @Override
    List<String> scores() {
        return List.of("negativeElbo", "reconstruction", "divergence");
    }

    @Override
    double[] sums(NDArray answers, NDArray pixels) {
        double reconstruction = VaeLoss.reconstruction(answers, pixels).getFloat(); // (1)
        double divergence = VaeLoss.divergence(answers, pixels).getFloat(); // (2)
        return new double[] {reconstruction + divergence, reconstruction, divergence}; // (3)
    }

    /**
     * The first test images, reconstructed by a model from the mean of q(z|x).
     *
     * @param model d numbers
     * @return for each image, the probability of each pixel, in the order of the data's shape
     */
    public List<float[]> painted(double[] model, int images) {
        int[] first =
                IntStream.range(0, Math.min(images, testedData().test().size())).toArray();
        try (NDManager scope = manager()) {
            NDArray input = examples(scope, testedData().test(), first, () -> 0);
            NDArray answer = answer(RowParameters.row(scope, model), input);
            return probabilities(answer.get(":, :" + vae.pixels()));
        }
    }

    /**
     * Images that a model generates from these points of the latent space.
     *
     * @param model d numbers
     * @param points one row per image, with one number per latent dimension
     * @return for each point, the probability of each pixel, in the order of the data's shape
     */
    public List<float[]> painted(double[] model, double[][] points) {
        try (NDManager scope = manager()) {
            NDArray z = scope.create(points).toType(DataType.FLOAT32, false);
            return probabilities(vae.decode(parameters(RowParameters.row(scope, model), scope), z, false));
        }
    }

    private static List<float[]> probabilities(NDArray logits) {
        int images = (int) logits.getShape().get(0),
                pixels = (int) logits.getShape().get(1);
        float[] all = Activation.sigmoid(logits).toFloatArray();
        return IntStream.range(0, images)
                .mapToObj(i -> Arrays.copyOfRange(all, i * pixels, (i + 1) * pixels))
                .toList();
    }

    /** The data, images with pixels in [0, 1]. */
    public Dataset data() {
        return testedData();
    }

    /** The number of dimensions of z. */
    public int latent() {
        return vae.latent();
    }
}
