package grapevine.simulation.local;

import ai.djl.ndarray.NDArray;
import grapevine.base.Notice;
import grapevine.core.GradientPrivacy;
import grapevine.core.LocalOptimizer;
import grapevine.core.traits.MixedArchitectures;
import grapevine.machine.Windows;
import grapevine.privacy.accounting.NoisyAggregation;
import grapevine.simulation.plan.RunPlan;
import grapevine.simulation.plan.TrainingSettings;
import java.util.stream.IntStream;

/**
 * Refuses settings through which data would reach the models past the noise. What an algorithm reads itself is refused by
 * {@link Requests}.
 */
public final class PrivacyRules {
    private static final String FORGETFUL = "clients that keep nothing between rounds";

    private final RunPlan plan;
    private final TrainingSettings training;
    private final String promise;

    private PrivacyRules(RunPlan plan, Object promise) {
        this.plan = plan;
        this.promise = name(promise);
        training = plan.training();
    }

    /**
     * Rejects what privacy does not cover.
     *
     * @param start the models before the first round
     */
    public static void check(RunPlan plan, NDArray start) {
        GradientPrivacy option = plan.training().privacy();
        boolean server = plan.algorithm() instanceof NoisyAggregation;
        if (option == null && !server) return;
        PrivacyRules rules = new PrivacyRules(plan, server ? plan.algorithm() : option);
        if (server) rules.checkServer();
        rules.checkData();
        if (plan.mixing().timeline().selects() && !plan.shipped())
            rules.refuse(
                    "clients whose data cannot decide whether they finish in time",
                    "an algorithm of your own, whose messages may have any size",
                    "use FedAvg, or a server that waits for all and a trace that counts rounds");
        if (!plan.training().differentStarts() && !MixedArchitectures.in(plan.task()) && !Windows.equalRows(start))
            rules.refuse(
                    "clients that start from a public model, since only what they learn gets noise",
                    "a task that starts them at values of their own",
                    "choose data(...), or a task with a common start");
        if (server) rules.warnOfDelta(((NoisyAggregation) plan.algorithm()).delta(), plan.clients(), "clients");
        else
            rules.warnOfDelta(
                    option.delta(),
                    IntStream.range(0, plan.clients())
                            .map(plan.task()::samples)
                            .max()
                            .orElseThrow(),
                    "examples of a client");
    }

    /**
     * Rejects rounds whose epsilon credits the sampling although clients remember when they were drawn. Without that
     * credit, memory is harmless, since the server clips each upload as it arrives. A saved run with such rounds opens.
     */
    public static void checkRounds(RunPlan plan) {
        if (plan.channel().remembers() && PrivacyLedger.creditsSampling(plan))
            new PrivacyRules(plan, plan.algorithm())
                    .refuse(
                            FORGETFUL + " if it draws them at random",
                            "the error feedback of " + name(plan.channel().compress()),
                            "use channel(c -> c.compress(new RandomK(0.1))), which has none");
    }

    /** Says of a saved run that it has done such rounds. */
    public static void warnOfRounds(RunPlan plan) {
        try {
            checkRounds(plan);
        } catch (IllegalArgumentException refused) {
            Notice.OLD_EPSILON.print("The epsilon of this run may be too small, and only a fork can go on: "
                    + refused.getMessage() + ".");
        }
    }

    /** Rejects a further network, or options of one, that private gradients do not cover. */
    public static void checkNetwork(RunPlan plan) {
        new PrivacyRules(plan, plan.training().privacy()).checkData();
    }

    private void warnOfDelta(double delta, int protectedOnes, String what) {
        if (delta * protectedOnes >= 1)
            Notice.LARGE_DELTA.print(promise + " has delta = " + delta + ", which allows one of the " + protectedOnes
                    + " "
                    + what + " to be given away whatever epsilon is; choose a delta well below 1 / " + protectedOnes
                    + ".");
    }

    private void checkData() {
        if (plan.task().statistics().local() || plan.task().statistics().sent() > 0)
            refuse(
                    "a model without batch normalisation, whose statistics get no noise",
                    "one with it",
                    "use Models.groupNorm(groups) instead");
        if (training.schedule().share(0) < 1)
            refuse(
                    "batches that do not depend on the data",
                    name(training.schedule()) + ", which orders the examples",
                    "leave out one of the two");
        if (training.countsClasses(plan.task()))
            refuse(
                    "class weights that do not depend on the data",
                    name(training.weighting()) + " that follow the numbers of examples",
                    "give the weights as numbers");
    }

    private void checkServer() {
        if (training.privacy() != null)
            refuse("to be the only source of epsilon", name(training.privacy()) + " too", "leave out one of the two");
        if (plan.attackers() != null)
            refuse(
                    "clients whose updates depend on their own data alone",
                    "attackers, who may see those of others",
                    "leave out attack(...), or use trainWith(new DpSgd(1, 1))");
        LocalOptimizer optimizer = training.optimizer();
        if (optimizer != null && !optimizer.reset()) refuse(FORGETFUL, name(optimizer), "call its reset(true)");
        if (training.keepsLayersLocal())
            refuse(FORGETFUL, name(training.localParameters()), "leave out one of the two");
    }

    private void refuse(String needed, String got, String remedy) {
        throw new IllegalArgumentException(promise + " needs " + needed + ", got " + got + "; " + remedy);
    }

    private static String name(Object value) {
        return value.getClass().getSimpleName();
    }
}
