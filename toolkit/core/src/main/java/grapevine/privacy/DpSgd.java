package grapevine.privacy;

import static grapevine.base.Records.require;

import grapevine.core.GradientPrivacy;
import grapevine.privacy.accounting.RenyiAccountant;
import grapevine.privacy.accounting.SampledGaussian;
import java.util.Map;

/**
 * DP-SGD: every gradient that a client takes is differentially private, so its messages say little about any one of its
 * examples. It works with each algorithm that learns from gradients.
 *
 * <pre>
 *   B   = each of the client's N examples with probability q = min(1, batch / N)            (1)
 *   g_e = the gradient of example e, times min(1, C / its norm)                             (2)
 *   G   = (sum_{e in B} g_e + sigma C z) / (q N),   z ~ N(0, I)                             (3)
 * </pre>
 *
 * <pre>{@code Experiment.ring(8).trainWith(new DpSgd(1, 1.1)).run(100).chart("accuracy", "epsilon")}</pre>
 *
 * <p>Each call for gradients draws a new batch and new noise, and counts towards the client's epsilon. The metric {@code
 * epsilon} is the largest of these. It holds for adding or removing one row of your data; changing one is both. Your data
 * are split and dealt row by row, their scales and categories are estimated with noise that epsilon counts, and all noise
 * comes from a secret of yours. Algorithms, models and options that read the data in another way are refused, or make
 * epsilon infinite. {@code docs/how-to/privacy.md} has the details.
 *
 * <p>In a table, a noisy median is each number's centre and fills gaps, a noisy typical distance is
 * its scale, and features are cut off at five scales. A category gets a feature if its noisy count
 * is far above 1, which may take 100 rows. If the others have a tenth of the rows, they share 256
 * hashed features. The model keeps only those {@code replace} and {@code missingIn} rules that pass
 * the same test, so give the others to the {@code Csv} for {@code predict}. {@code Standardised}
 * and {@code Features} estimate a scale for each channel, for each of up to 64 features, or else
 * one for all. If the latest rows are tested, one row can move another across the border, and
 * counts twice.
 *
 * <p>Epsilon is also infinite with {@code FirstExamples}, {@code DrawnShards} or
 * {@code WrongLabels}, a {@code Dataset} with scales from its own rows, validation or tuning where
 * the latest rows are tested, label skew on data without classes, and a last feature of a
 * {@code LibSvm} file that only one row has. If your own source treats each row by itself, pass its
 * {@code load()}.
 *
 * <p>Abadi et al., <a href="https://arxiv.org/abs/1607.00133">Deep Learning with Differential Privacy</a>, CCS 2016,
 * Algorithm 1, with the Rényi accountant of Mironov, Talwar, Zhang, <a href="https://arxiv.org/abs/1908.10530">2019</a>.
 *
 * @param clip C in (2), > 0
 * @param noiseMultiplier sigma in (3), >= 0; with 0, gradients are only clipped, and epsilon is infinite
 * @param delta in (0, 1), at which epsilon is given; it should be well below 1 / N
 */
public record DpSgd(double clip, double noiseMultiplier, double delta) implements GradientPrivacy {
    private static final String RATIO = "the batch by the examples of the smallest client";

    /** Rejects numbers outside their ranges. */
    public DpSgd {
        PrivacyArguments.mechanism("DpSgd", clip, noiseMultiplier, delta);
    }

    /** With delta = 1e-5. */
    public DpSgd(double clip, double noiseMultiplier) {
        this(clip, noiseMultiplier, RenyiAccountant.DELTA);
    }

    /** A copy whose epsilon is given at this delta. */
    public DpSgd delta(double other) {
        return new DpSgd(clip, noiseMultiplier, other);
    }

    /**
     * The epsilon that the gradients of a client will cost. Estimating the scales of your own table adds to it.
     *
     * @param samplingRate q in (1)
     * @param gradients that it takes: rounds times local steps for most algorithms
     */
    public double epsilon(double samplingRate, long gradients) {
        String call = "epsilon(samplingRate, gradients)";
        PrivacyArguments.samplingRate(call, samplingRate, RATIO);
        require(gradients >= 0, call + " needs gradients >= 0, got " + gradients);
        return new RenyiAccountant(delta)
                .epsilon(Map.of(new SampledGaussian(noiseMultiplier, samplingRate, false), gradients));
    }

    /**
     * The least noise multiplier with which a client stays within epsilon, at delta = 1e-5.
     *
     * <pre>{@code new DpSgd(1, DpSgd.noiseFor(3, 64.0 / 7500, 1000))}</pre>
     *
     * @param samplingRate q in (1); the smallest client has the largest
     * @param gradients that it takes: rounds times local steps for most algorithms
     */
    public static double noiseFor(double epsilon, double samplingRate, long gradients) {
        return noiseFor(epsilon, samplingRate, gradients, RenyiAccountant.DELTA);
    }

    /** The same at this delta, which {@link #delta(double)} then has to choose too. */
    public static double noiseFor(double epsilon, double samplingRate, long gradients, double delta) {
        String call = "noiseFor(epsilon, samplingRate, gradients)";
        PrivacyArguments.samplingRate(call, samplingRate, RATIO);
        require(gradients >= 1, call + " needs gradients >= 1, got " + gradients);
        PrivacyArguments.delta("noiseFor", delta);
        return new RenyiAccountant(delta)
                .noiseFor(call, epsilon, noise -> new SampledGaussian(noise, samplingRate, false), gradients);
    }
}
