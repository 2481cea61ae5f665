package grapevine.data;

import grapevine.base.Records;
import grapevine.data.privacy.NoisyStatistics;
import grapevine.data.privacy.Protection;
import grapevine.data.privacy.RowWise;
import grapevine.data.tables.Metadata;
import grapevine.data.tables.Scaling;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Another source's data with every feature shifted and scaled to mean 0 and variance 1 over the training examples, as
 * is usual for photographs. Adaptive methods such as Adam often learn nothing from the raw pixels of photographs, which
 * are all positive.
 *
 * <pre>{@code
 *   Experiment.ring(8).data(new Standardised(new Cifar100()))
 * }</pre>
 *
 * @param source the data; tables are standardised already
 */
public record Standardised(Source source) implements Derived, RowWise {
    private static final int MOST_ESTIMATES = 64;
    private static final double CONSTANT = 1e-12; // a variance below this is rounding

    public Standardised {
        Records.require(source != null, "Standardised(source) needs a source, got null");
        Records.require("Standardised(source)", source, "Source");
    }

    @Override
    public Dataset change(Dataset all) {
        return Protection.within(source)
                .map(privacy -> withNoise(all, privacy))
                .orElseGet(() -> scaled(all, exact(all.train())));
    }

    private static Scaling[] exact(Samples train) {
        float[] features = train.features();
        int width = train.width(), examples = train.size();
        double[] mean = new double[width], variance = new double[width];
        for (int k = 0; k < features.length; k++) mean[k % width] += (double) features[k] / examples;
        for (int k = 0; k < features.length; k++)
            variance[k % width] += Math.pow(features[k] - mean[k % width], 2) / examples;
        return IntStream.range(0, width)
                .mapToObj(c -> new Scaling(mean[c], variance[c] > CONSTANT ? Math.sqrt(variance[c]) : 1))
                .toArray(Scaling[]::new);
    }

    /**
     * The noise grows with the number of estimates. So an image has one scale for each channel, and many other features have
     * one for all. Each example gives one of its numbers for a scale.
     */
    private static Dataset withNoise(Dataset all, Protection privacy) {
        Samples train = all.train();
        boolean images = all.shape().size() == 3;
        int columns = all.shape().get(images ? 0 : all.shape().size() - 1), width = train.width();
        int scales = columns <= MOST_ESTIMATES ? columns : 1, each = width / scales;
        List<Long> hashes = all.hashes();
        var statistics = new NoisyStatistics(privacy, train.size(), train.subjects(), scales, 0);
        Scaling[] byFeature = new Scaling[width];
        for (int s = 0; s < scales; s++) {
            int first = images ? s * each : s, step = images ? 1 : scales;
            Scaling found = Scaling.fit(
                    IntStream.range(0, train.size())
                            .mapToDouble(i -> train.features()[
                                    i * width + first + step * Math.floorMod(hashes.get(i) >> 32, each)])
                            .toArray(),
                    statistics);
            for (int k = 0; k < each; k++) byFeature[first + step * k] = found;
        }
        return scaled(all, byFeature)
                .knowing(Metadata::hashes)
                .to(hashes)
                .knowing(Metadata::exposure)
                .to(statistics.paidBy(all.metadata().exposure()));
    }

    private static Dataset scaled(Dataset all, Scaling[] byFeature) {
        return new Dataset(
                all.name(),
                all.shape(),
                all.classes(),
                scaled(all.train(), byFeature),
                scaled(all.test(), byFeature),
                all.metadata().scaled(byFeature.length, c -> byFeature[c]));
    }

    /** Features that are constant in training, such as a black corner, become 0 in the training examples. */
    private static Samples scaled(Samples old, Scaling[] byFeature) {
        float[] features = old.features().clone();
        for (int k = 0; k < features.length; k++)
            features[k] = (float) byFeature[k % byFeature.length].apply(features[k]);
        return new Samples(features, old.labels(), old.masks(), old.targets(), old.subjects());
    }
}
