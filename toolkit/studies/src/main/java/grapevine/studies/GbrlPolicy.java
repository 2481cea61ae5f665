package grapevine.studies;

import static grapevine.core.Records.require;

import grapevine.core.History;
import grapevine.studies.Environment.Observation;
import grapevine.studies.Environment.Step;
import grapevine.studies.internal.Progress;
import grapevine.studies.internal.experts.Rows;
import grapevine.studies.internal.gbrl.Episodes;
import grapevine.studies.internal.gbrl.Trial;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * The policy that {@link Gbrl} has learned. Immutable. A label that it has never seen counts as none of the known ones.
 *
 * <pre>{@code
 *   var policy = Gbrl.on(new CartPole()).train(20_000, 0);
 *   policy.action(Environment.Observation.of(0, 0, 0.1, 0.5));    // 1: the pole falls to the right
 *   policy.greedy().evaluate(new CartPole(), 10, 1);              // always takes the most probable action
 * }</pre>
 */
public final class GbrlPolicy {
    private static final int MAX_EPISODE = 100_000; // steps

    private final GbrlTrainer.Training training;
    private final int actions;
    private final History history;
    private final boolean greedy;

    GbrlPolicy(GbrlTrainer.Training training, int actions, History history) {
        this(training, actions, history, false);
    }

    private GbrlPolicy(GbrlTrainer.Training training, int actions, History history, boolean greedy) {
        this.training = training;
        this.actions = actions;
        this.history = history;
        this.greedy = greedy;
    }

    /**
     * A copy that does not explore: the most probable action gets the probability 1, also in {@link #evaluate}. This
     * often earns more, but an agent can get stuck where that action changes nothing. Values and history stay those of
     * the training.
     */
    public GbrlPolicy greedy() {
        return new GbrlPolicy(training, actions, history, true);
    }

    /** The probability of each action. */
    public double[] probabilities(Observation observation) {
        double[] pi = Trial.policy(training.outputs(observation));
        return greedy ? Rows.oneHot(Rows.argMax(pi), actions) : pi;
    }

    /** The most probable action. */
    public int action(Observation observation) {
        return Rows.argMax(probabilities(observation));
    }

    /** An action drawn with its probability, as in training. */
    public int action(Observation observation, RandomGenerator random) {
        require(random != null, "action(observation, random) needs a generator, got null");
        return Trial.draw(probabilities(observation), random.nextDouble());
    }

    /** The critic's estimate of the discounted rewards that follow. */
    public double value(Observation observation) {
        return training.outputs(observation)[actions] * training.ppo().rewardScale();
    }

    /**
     * The mean sum of rewards in new episodes, with actions drawn by their probabilities; {@link #greedy} takes the most
     * probable ones.
     *
     * @throws IllegalArgumentException if the environment does not fit, or an episode goes on for 100,000 steps
     */
    public double evaluate(Environment environment, int episodes, long seed) {
        String needs = "evaluate(environment, episodes, seed) needs ";
        require(environment != null, needs + "an environment, got null");
        require(environment.actions() == actions, needs + actions + " actions, got " + environment.actions());
        require(episodes >= 1, needs + "episodes >= 1, got " + episodes);
        SplittableRandom random = new SplittableRandom(seed);
        double sum = 0;
        try (var progress = new Progress("episodes", episodes)) {
            for (int k = 0; k < episodes; k++) {
                sum += episode(environment, random.split());
                progress.step();
            }
        }
        return sum / episodes;
    }

    private double episode(Environment environment, RandomGenerator random) {
        Observation observation = Episodes.reset(environment, random);
        double sum = 0;
        for (int t = 0; t < MAX_EPISODE; t++) {
            Step step = Episodes.step(environment, action(observation, random));
            sum += step.reward();
            if (step.done()) return sum;
            observation = step.observation();
        }
        throw new IllegalArgumentException("evaluate(environment, episodes, seed) needs episodes that end, got one of "
                + MAX_EPISODE + " steps; return a truncated step at a time limit");
    }

    /** After each rollout, the mean {@code return} of the last 20 episodes; a round is a step of the environment. */
    public History history() {
        return history;
    }

    /** Its size, and what it earned at the end of its training. */
    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "a %spolicy of %s, with the return %.3g after %,d steps%s",
                greedy ? "greedy " : "",
                training.F(),
                history.last().mean("return"),
                history.last().round(),
                greedy ? " of exploring" : "");
    }
}
