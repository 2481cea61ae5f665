package grapevine.teaching;

import grapevine.base.Change;
import grapevine.core.arrays.NotFinite;
import grapevine.simulation.Plan;
import grapevine.simulation.Simulation;
import grapevine.simulation.Training;
import java.util.Arrays;
import java.util.stream.DoubleStream;

/**
 * The laws on where the models go, for a trial on data. A schedule of nearly 0 stands for gradients of 0, and float32
 * needs wider tolerances.
 */
record DataLaws(Trial trial) {
    private static final double NEARLY_ZERO = 1e-12, TOLERANCE = 1e-4;
    private static final int MOST_ROUNDS = 2000;

    /** How the algorithm breaks a law that rests on a promise, or null. */
    String broken(Law law) {
        if (law == Law.OPTIMUM) return learns();
        Plan plan = plan(NEARLY_ZERO);
        plan = plan.with(Plan::training)
                .to(Change.of(plan.training(), Training::differentStarts).to(law != Law.CONSENSUS_STAYS));
        try (Simulation<?> simulation = Simulation.of(plan)) {
            double[] mean = Trial.mean(simulation.models());
            double off = Trial.farthest(simulation.models(), mean), before;
            do {
                simulation.run(Math.max(law == Law.AGREEMENT ? 40 : 5, simulation.round()), t -> {});
                double[][] X = simulation.models();
                before = off;
                off = Trial.farthest(law == Law.MEAN_STAYS ? new double[][] {Trial.mean(X)} : X, mean);
                if (off < TOLERANCE) return null;
            } while (law == Law.AGREEMENT && off < 0.9 * before && simulation.round() < MOST_ROUNDS);
            return trial.scene() + ", and their learning rate is nearly 0. After " + simulation.round() + " rounds, "
                    + (law == Law.MEAN_STAYS ? "their mean" : "one of yours") + " is " + Law.number(off)
                    + " away from their first mean.";
        }
    }

    /** No minimum is known, and the rate may have been chosen for other data. */
    private String learns() {
        return DoubleStream.of(1, 0.1, 10).anyMatch(this::lowersTheLoss)
                ? null
                : trial.scene() + " and learn digits. After 30 rounds, their test loss has not fallen.";
    }

    private boolean lowersTheLoss(double factor) {
        try (Simulation<?> simulation = Simulation.of(plan(factor))) {
            double first = loss(simulation);
            simulation.run(30, t -> {});
            return loss(simulation) < first - TOLERANCE;
        } catch (NotFinite diverged) {
            return false;
        }
    }

    private static double loss(Simulation<?> simulation) {
        return Arrays.stream(simulation
                        .measure(now -> now.task().evaluate(now.models()))
                        .get("loss"))
                .average()
                .orElseThrow();
    }

    private Plan plan(double factor) {
        return Law.scaled(trial, new Bowls(trial.start(1), Trial.random(2), 1), factor);
    }
}
