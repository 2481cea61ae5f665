package grapevine.studies;

import static grapevine.base.Records.require;

import grapevine.base.Change;
import grapevine.base.Component;
import grapevine.base.Records;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.studies.Gbrl.Learner;
import grapevine.studies.internal.Progress;
import grapevine.studies.internal.gbrl.ActorCritic;
import grapevine.studies.internal.gbrl.Ppo;
import grapevine.studies.internal.gbrl.PpoSettings;
import grapevine.studies.internal.gbrl.StateEncoding;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * The settings with which {@link Gbrl} learns a policy for an environment. Immutable; {@link #train} steps the
 * environment.
 *
 * <pre>{@code
 *   Gbrl.on(new DoorKey(5)).batch(128).train(30_000, 0).evaluate(new DoorKey(5), 20, 1);
 * }</pre>
 */
public final class GbrlTrainer {
    static final int MAX_ACTIONS = 10_000, MAX_DEPTH = 20;
    private static final int MAX_ROLLOUT = 1_000_000, MAX_EPOCHS = 1000;

    private final Environment environment;
    private final Learner learner;
    private final int actions;
    private final PpoSettings settings;

    GbrlTrainer(Environment environment, Learner learner) {
        this(
                environment,
                learner,
                learner == Learner.NETWORK
                        ? new PpoSettings(0.003, 0.1, 4, 1024, 4, 64, 0.99, 0.95, 0, true)
                        : new PpoSettings(0.1, 0.1, 4, 1024, 4, 256, 0.99, 0.95, 0, true));
    }

    private GbrlTrainer(Environment environment, Learner learner, PpoSettings settings) {
        require(environment != null, "Gbrl.on(environment) needs an environment, got null");
        require(learner != null, "Gbrl.on(environment, learner) needs a learner, got null");
        this.actions = environment.actions();
        require(
                actions >= 2 && actions <= MAX_ACTIONS,
                "Gbrl.on(environment) needs 2 to " + MAX_ACTIONS + " actions, got " + actions);
        this.environment = environment;
        this.learner = learner;
        this.settings = settings;
    }

    private <T> GbrlTrainer with(Component<PpoSettings, T> setting, T value, boolean valid, String needed) {
        require(valid, Component.name(setting) + "(value) needs " + needed + ", got " + value);
        return new GbrlTrainer(
                environment, learner, Change.of(settings, setting).to(value));
    }

    private GbrlTrainer withCount(Component<PpoSettings, Integer> setting, int value, int most) {
        return with(setting, value, value >= 1 && value <= most, "a number from 1 to " + most);
    }

    private GbrlTrainer withShare(Component<PpoSettings, Double> setting, double value) {
        return with(setting, value, value >= 0 && value <= 1, "a number from 0 to 1");
    }

    /** The learning rate of the trees' logits, by default 0.1; or that of Adam for both networks, 0.003. */
    public GbrlTrainer learningRate(double rate) {
        return with(PpoSettings::learningRate, rate, rate > 0 && Double.isFinite(rate), "a finite number > 0");
    }

    /** The learning rate of the trees' values, from 0 to 1; by default 0.1. */
    public GbrlTrainer criticRate(double rate) {
        return withShare(PpoSettings::criticRate, rate);
    }

    /** The depth of each tree; by default 4. */
    public GbrlTrainer depth(int depth) {
        return withCount(PpoSettings::depth, depth, MAX_DEPTH);
    }

    /** The steps of the environment between two updates of the policy; by default 1,024. */
    public GbrlTrainer rollout(int steps) {
        return withCount(PpoSettings::rollout, steps, MAX_ROLLOUT);
    }

    /** The passes over each rollout; by default 4. */
    public GbrlTrainer epochs(int epochs) {
        return withCount(PpoSettings::epochs, epochs, MAX_EPOCHS);
    }

    /** The steps that one tree is fitted to, by default 256; or those in one step of Adam, 64. */
    public GbrlTrainer batch(int steps) {
        return withCount(PpoSettings::batch, steps, MAX_ROLLOUT);
    }

    /** The discount gamma of later rewards; by default 0.99. */
    public GbrlTrainer discount(double gamma) {
        return withShare(PpoSettings::discount, gamma);
    }

    /** The lambda of the advantages: 0 trusts the critic, 1 the rewards that followed; by default 0.95. */
    public GbrlTrainer lambda(double lambda) {
        return withShare(PpoSettings::lambda, lambda);
    }

    /** The weight of a bonus for the policy's entropy, which keeps it exploring; by default 0. */
    public GbrlTrainer entropy(double weight) {
        return with(PpoSettings::entropy, weight, weight >= 0 && Double.isFinite(weight), "a finite number >= 0");
    }

    /** Whether advantages are standardised, and rewards divided by the size of the returns; by default they are. */
    public GbrlTrainer normalize(boolean normalize) {
        return new GbrlTrainer(
                environment,
                learner,
                Change.of(settings, PpoSettings::normalize).to(normalize));
    }

    /**
     * Learns a new policy in this many steps of the environment.
     *
     * @throws IllegalArgumentException if the environment returns null, or observations of different shapes
     */
    public GbrlPolicy train(int steps, long seed) {
        require(steps >= 1, "train(steps, seed) needs steps >= 1, got " + steps);
        Training training = start(new SplittableRandom(seed));
        List<Measurement> rows = new ArrayList<>();
        try (var progress = new Progress("GBRL", steps)) {
            for (int done = 0; done < steps; ) {
                int more = Math.min(settings.rollout(), steps - done);
                training.ppo.iterate(more, progress::step);
                done += more;
                double recent = training.ppo.recentReturn();
                rows.add(new Measurement(done, 0, 0, 0, Map.of("return", new double[] {recent})));
                progress.note(String.format(Locale.ROOT, "return %.3g", recent));
            }
        }
        return new GbrlPolicy(training, learner, actions, new History(rows));
    }

    /** A training in progress. */
    record Training(Ppo ppo, StateEncoding encoding, ActorCritic F) {
        double[] outputs(Environment.Observation observation) {
            return F.outputs(encoding.state(observation));
        }
    }

    Training start(SplittableRandom random) {
        StateEncoding encoding = new StateEncoding();
        ActorCritic F = learner == Learner.NETWORK
                ? new NetworkActorCritic(actions, settings, encoding, random.split())
                : new TreeActorCritic(actions, settings, encoding, learner == Learner.TREES ? null : random.split());
        return new Training(new Ppo(environment, settings, encoding, F, random), encoding, F);
    }

    /** The learner and its settings. */
    @Override
    public String toString() {
        return "PPO with " + learner + " and " + Records.components(settings);
    }
}
