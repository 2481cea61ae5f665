package grapevine.studies;

import grapevine.core.History;
import grapevine.data.Dataset;
import grapevine.data.Showers;
import grapevine.data.Source;
import grapevine.inference.models.ModelDescription;

/**
 * GBNN: a neural network grows by a few hidden units at a time, which learn to correct the errors of the earlier units.
 *
 * <pre>
 *   R = Y - P,    P = logistic(F), softmax(F) or F                   two classes, more, or targets      (1)
 *   f learns R                                                       a net with J hidden units          (2)
 *   rho = sum R f / sum h f^2                                        h = P (1 - P), for targets 1       (3)
 *   F &lt;- F + eta rho f                                                                                  (4)
 * </pre>
 *
 * <p>This is gradient boosting. All nets f together form one network with a single hidden layer, in which the first
 * units matter most. At test time, the last units can be switched off: the network is then faster and almost as
 * accurate. A network whose units are trained all at once does not survive this. The authors start at the intercept and
 * train on half of the examples:
 *
 * <pre>{@code
 *   var network = new Gbnn(new Showers(2000, 2000, 0)).intercept(true).subsample(0.5).fit(20, 0);
 *   network.model(50).predict(new Showers(1, 10, 1).load().test()).labels();     // 50 of the 100 units
 * }</pre>
 *
 * <p>Per step: J units are trained by 100 passes over the examples. Nothing is sent, since it runs on one machine.
 * Features should be of a size near 1; see {@link grapevine.data.Standardised}.
 *
 * <p>Emami, Martínez-Muñoz, <a href="https://arxiv.org/abs/1909.12098">Sequential Training of Neural Networks with
 * Gradient Boosting</a>, IEEE Access 11, 2023. Differs from the authors' code: f has tanh units and is trained by Adam,
 * not logistic units by L-BFGS; for targets, rho is (3) and not 1; for more than two classes, the intercept is the
 * logarithm of their shares and not 0.
 *
 * @param data examples with classes or targets
 * @param units J in (2), >= 1
 * @param shrinkage eta in (4), > 0
 * @param boosted whether groups of units are trained one after the other; if not, all at once, with equal work in 20
 * steps
 * @param intercept whether F starts at the constant with the least loss, instead of 0
 * @param subsample the share of the training examples that is drawn for (2) in each step, in (0, 1]
 */
public record Gbnn(Source data, int units, double shrinkage, boolean boosted, boolean intercept, double subsample)
        implements Study {

    public Gbnn {
        if (data == null) throw new IllegalArgumentException("Gbnn needs data, got null");
        if (units < 1) throw new IllegalArgumentException("Gbnn needs units >= 1, got " + units);
        if (!(shrinkage > 0 && Double.isFinite(shrinkage)))
            throw new IllegalArgumentException("Gbnn needs a finite shrinkage > 0, got " + shrinkage);
        if (!(subsample > 0 && subsample <= 1))
            throw new IllegalArgumentException("Gbnn needs 0 < subsample <= 1, got " + subsample);
    }

    /** Starts at F = 0, and trains on all examples. */
    public Gbnn(Source data, int units, double shrinkage, boolean boosted) {
        this(data, units, shrinkage, boosted, false, 1);
    }

    /** Adds 5 units per step, with shrinkage 0.5. */
    public Gbnn(Source data) {
        this(data, 5, 0.5, true);
    }

    /** Uses 2,000 simulated light showers, some of which come from gamma rays. */
    public Gbnn() {
        this(new Showers(2000, 2000, 0));
    }

    /** A copy that starts at the constant with the least loss, or at 0. */
    public Gbnn intercept(boolean intercept) {
        return new Gbnn(data, units, shrinkage, boosted, intercept, subsample);
    }

    /** A copy that trains on this share of the examples in each step, in (0, 1]. */
    public Gbnn subsample(double subsample) {
        return new Gbnn(data, units, shrinkage, boosted, intercept, subsample);
    }

    /**
     * Measures the test {@code accuracy}, and {@code halfAccuracy} with the last half of the units switched off; for
     * targets {@code rmse} and {@code halfRmse}, in their unit.
     */
    @Override
    public History run(int steps, long seed) {
        return fit(steps, seed).history();
    }

    /**
     * Trains the network of {@link #run}, with {@code steps} times J hidden units.
     *
     * @throws IllegalArgumentException if the data have masks, or there is no step
     */
    public BoostedNetwork fit(int steps, long seed) {
        if (steps < 1) throw new IllegalArgumentException("run needs at least one step, got " + steps);
        Source source = data.forSeed(seed);
        Dataset set = source.load();
        if (set.masked())
            throw new IllegalArgumentException(
                    "Gbnn needs data with classes or targets, got the masks of " + set.name());
        GbnnTraining training = new GbnnTraining(this, set, seed);
        History history = boosted ? training.inGroups(steps) : training.atOnce(steps);
        var description = ModelDescription.of(null, () -> BoostedNetwork.block(1, 1), source, true);
        return new BoostedNetwork(training.groups, training.intercept, units, description, history);
    }
}
