package grapevine.data;

import grapevine.base.Records;
import java.util.SplittableRandom;

/**
 * Another source's data, in which some training examples have a wrong label, drawn from the other classes. Test
 * examples keep their labels.
 *
 * <pre>{@code
 *   Experiment.ring(8).data(new WrongLabels(new Digits(), 0.3, 0))
 * }</pre>
 *
 * @param share of the training examples whose labels are wrong, in [0, 1]
 * @param seed of the draw
 */
public record WrongLabels(Source source, double share, long seed) implements Derived {

    public WrongLabels {
        Records.require(source != null, "WrongLabels(source, share, seed) needs a source, got null");
        Records.require("WrongLabels(source, share, seed)", source, "Source");
        Records.require(
                share >= 0 && share <= 1, "WrongLabels(source, share, seed) needs 0 <= share <= 1, got " + share);
    }

    @Override
    public Dataset change(Dataset all) {
        int classes = all.classes().size();
        Records.require(classes > 1, "WrongLabels(source, share, seed) needs data with classes, got " + all.name());
        Records.require(
                all.metadata().labelSpace() == null,
                "WrongLabels(source, share, seed) needs one class per example, got "
                        + all.metadata().labelSpace() + " in " + all.name());
        SplittableRandom random = new SplittableRandom(seed);
        int[] labels = all.train().labels().clone();
        for (int k = 0; k < labels.length; k++)
            if (random.nextDouble() < share) labels[k] = (labels[k] + random.nextInt(1, classes)) % classes;
        return all.with(all.train().labelled(labels), all.test());
    }
}
