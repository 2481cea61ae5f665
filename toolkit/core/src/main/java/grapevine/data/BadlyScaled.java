package grapevine.data;

import grapevine.base.Records;
import grapevine.data.privacy.RowWise;
import grapevine.data.tables.Scaling;
import java.util.SplittableRandom;

/**
 * Another source's data, with features on very different scales, as in a table that nobody normalised.
 *
 * <pre>
 *   x_k = 10^(-u_k) x_k,   u_k ~ U(0, decades), the same for all examples        (1)
 * </pre>
 *
 * <p>No information is lost, but a step that suits a large feature is too short for a small one. Adaptive methods
 * suffer less.
 *
 * @param source the data
 * @param decades how many powers of ten lie between the largest and the smallest unit, in [0, 30]; 0 changes nothing
 * @param seed of the draw
 */
public record BadlyScaled(Source source, double decades, long seed) implements Derived, RowWise {

    public BadlyScaled {
        Records.require(source != null, "BadlyScaled(source, decades, seed) needs a source, got null");
        Records.require("BadlyScaled(source, decades, seed)", source, "Source");
        Records.require(
                decades >= 0 && decades <= 30,
                "BadlyScaled(source, decades, seed) needs 0 <= decades <= 30, got " + decades);
    }

    @Override
    public Dataset change(Dataset all) {
        SplittableRandom random = new SplittableRandom(seed);
        double[] units = random.doubles(all.train().width())
                .map(u -> Math.pow(10, -decades * u)) // (1)
                .toArray();
        return new Dataset(
                all.name(),
                all.shape(),
                all.classes(),
                scaled(all.train(), units),
                scaled(all.test(), units),
                all.metadata().scaled(units.length, k -> new Scaling(0, 1 / units[k])));
    }

    private static Samples scaled(Samples old, double[] units) {
        float[] features = old.features().clone();
        for (int k = 0; k < features.length; k++) features[k] *= (float) units[k % units.length];
        return new Samples(features, old.labels(), old.masks(), old.targets(), old.subjects());
    }
}
