package grapevine.lab.experiments;

import grapevine.base.Records;
import grapevine.channel.Availability;
import grapevine.channel.Channel;
import grapevine.channel.Choco;
import grapevine.channel.Timing;
import grapevine.channel.TopK;
import grapevine.core.ClientAlgorithm;
import grapevine.core.Compression;
import grapevine.core.LocalOptimizer;
import grapevine.core.LocalParameters;
import grapevine.core.LocalWork;
import grapevine.core.Schedule;
import grapevine.core.Task;
import grapevine.core.TrainingOption;
import grapevine.core.traits.PlainGossip;
import grapevine.core.traits.SendsNothing;
import grapevine.data.Poisoning;
import grapevine.graph.EpidemicLearning;
import grapevine.graph.Participants;
import grapevine.graph.Topology;
import grapevine.lab.code.CodeHash;
import grapevine.lab.code.Text;
import grapevine.lab.setup.FromData;
import grapevine.lab.setup.OwnTask;
import grapevine.lab.setup.Setup;
import grapevine.lab.setup.TaskStarts;
import grapevine.simulation.Attackers;
import grapevine.simulation.Simulation;
import grapevine.simulation.Training;
import grapevine.simulation.plan.TrainingSettings;
import grapevine.simulation.state.AlgorithmUsage.Sent;
import grapevine.tasks.Agreement;
import grapevine.training.GradientClipping;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** What each choice of an experiment needs in order to act. A choice that always acts is not listed. */
public final class ChoiceUses {
    private static final int SCHEDULE_ROUNDS = 100_000; // in which a schedule has to change the learning rate

    /**
     * One need of a choice.
     *
     * @param possible false if the settings alone show that it is not met
     * @param shown whether the rounds of a run have met it; null if the settings decide
     */
    record Need(String call, String refusal, boolean possible, Predicate<Simulation<?>> shown) {}

    /** What a run shows before its first round. */
    interface OfModel extends Predicate<Simulation<?>> {}

    private final List<Need> needs = new ArrayList<>();
    private final Setup setup;
    private final String algorithm;

    private ChoiceUses(Setup setup) {
        this.setup = setup;
        algorithm = Text.name(setup.algorithm().getClass());
    }

    /** Whether it is {@code consensusOnly()} with an algorithm that takes no steps there. */
    public static boolean onlyAverages(Setup setup) {
        return setup.learning() instanceof OwnTask own
                && own.task() instanceof Agreement
                && setup.algorithm() instanceof PlainGossip;
    }

    static List<Need> of(ExperimentSettings experiment) {
        ChoiceUses uses = new ChoiceUses(experiment.setup());
        if (experiment.rate() != null) uses.ofRate("learningRate(" + experiment.rate() + ")");
        if (experiment.namedRate() != null) uses.ofNamedRate(experiment.namedRate());
        uses.ofNetwork();
        uses.ofMessages(uses.setup.channel());
        uses.ofTraining(uses.setup.training());
        switch (uses.setup.learning()) {
            case OwnTask own -> uses.ofTask(own.task(), uses.setup.training());
            case FromData from -> uses.ofData(from);
        }
        return uses.needs;
    }

    private void needs(String call, String what, String got, boolean met) {
        needs.add(new Need(call, refusal(call, what, got), met, null));
    }

    private void needs(String call, String what, String got, Predicate<Simulation<?>> shown) {
        needs.add(new Need(call, refusal(call, what, got), true, shown));
    }

    private static String refusal(String call, String what, String got) {
        return call + " needs " + what + ", got " + got + "; leave out one of the two";
    }

    private void ofRate(String call) {
        needs.add(new Need(call, setup.lacking("learningRate"), setup.hasLearningRate(), null));
        needsLearning(call);
    }

    private void ofNamedRate(double rate) {
        needsLearning(call(Character.toLowerCase(algorithm.charAt(0)) + algorithm.substring(1), rate));
    }

    private void needsLearning(String call) {
        needs(call, "clients that learn", "consensusOnly()", !onlyAverages(setup));
    }

    private void ofNetwork() {
        Availability away = setup.availability();
        Timing timing = setup.timing();
        List<String> ofMessages = new ArrayList<>(calls(new Channel(), setup.channel())),
                ofClients = new ArrayList<>(calls(new Availability(), away));
        ofClients.addAll(calls(new Timing().compute(timing.compute()).clocks(timing.clocks()), timing));
        if (timing.clocks() != null) ofClients.add("asynchronous()");
        ofClients.stream()
                .filter(call -> call.matches("(split|link|trigger)\\(.*"))
                .forEach(ofMessages::add);
        Attackers some = setup.attack();
        if (some != null)
            (some.underlying() instanceof Poisoning ? ofClients : ofMessages)
                    .add("attack(" + some.clients() + ", " + Text.of(some.attack()) + ")");
        if (setup.graphs() != null) (setup.served() ? ofClients : ofMessages).add(call("graphs", setup.graphs()));
        if (setup.mixing() != null) ofMessages.add("mixing(weights)");
        if (setup.consensus() != null) ofMessages.add(call("consensus", setup.consensus()));
        if (setup.training().gossipsOn()) ofMessages.add("gossipUntil(V)");
        for (String call : ofClients) needs(call, "separate clients", "centralized()", !setup.centralized());
        for (String call : ofMessages) needsMessages(call);
        if (away.away() > 1)
            needs.add(new Need(
                    call("away", away.away()),
                    call("away", away.away()) + " needs clients that leave, got churn(0); call churn(q)",
                    away.churn() > 0,
                    null));
        Topology graph = setup.topology();
        int n = graph.clients();
        if (setup.graphs() instanceof Participants drawn)
            needs(call("graphs", drawn), "clients to leave out", graph.name(), graph.participants() < n);
        if (setup.graphs() instanceof EpidemicLearning drawn)
            needs(
                    call("graphs", drawn),
                    "neighbours to leave out",
                    graph.name(),
                    graph.neighbors().stream().anyMatch(all -> all.size() != drawn.peers()));
        if (away.split().stream().anyMatch(split -> Set.copyOf(split.clients()).size() == n))
            needs("split(from, to, clients)", "two sides", "all clients of " + graph, false);
    }

    private void needsMessages(String call) {
        String what = "an algorithm that sends messages";
        needs(call, "a network", "centralized()", !setup.centralized());
        needs(call, what, algorithm, !(setup.algorithm() instanceof SendsNothing));
        if (!CodeHash.isToolkit(setup.algorithm().getClass()))
            needs(call, what, algorithm, run -> run.usage().sends());
    }

    private static String call(String method, Object value) {
        return method + "(" + Text.of(value) + ")";
    }

    /** One call for each component that differs from the usual one. */
    private static List<String> calls(Record usual, Record chosen) {
        Map<String, Object> defaults = Records.components(usual);
        return Records.components(chosen).entrySet().stream()
                .filter(part -> !Objects.equals(part.getValue(), defaults.get(part.getKey())))
                .map(part -> part.getValue() instanceof List<?>
                        ? Text.changes(usual, Records.with(usual, part.getKey(), part.getValue()))
                                .substring(1)
                        : call(part.getKey(), part.getValue()))
                .toList();
    }

    private void ofMessages(Channel channel) {
        if (channel.checksums())
            needs.add(new Need(
                    "checksums(true)",
                    "checksums(true) needs damaged messages, got none; call flipBits(q) or corrupt(q)",
                    channel.flipBits() > 0 || channel.corrupt() > 0,
                    null));
        if (channel.duplicate() > 0)
            needs(
                    call("duplicate", channel.duplicate()),
                    "an algorithm that adds up all that arrives",
                    algorithm,
                    sends(Sent::countsDuplicates));
        if (channel.compress() != null) ofCompression(channel.compress());
        if (setup.mixing() != null)
            needs(
                    "mixing(weights)",
                    "a merge that uses the weights",
                    setup.consensus() == null ? algorithm : call("consensus", setup.consensus()),
                    run -> run.usage().weighted());
    }

    private void ofCompression(Compression compression) {
        String what = "messages of floating-point numbers", gamma = "the gamma of ";
        needs(call("compress", compression), what, "the integers of " + algorithm, sends(Sent::compressed));
        if (compression instanceof Choco choco && hasChosenStep(choco.compressor()))
            needs(gamma + Text.of(choco.compressor()), "to be the only one", "that of Choco", false);
        if (!hasChosenStep(compression)) return;
        String call = gamma + Text.of(compression), got = setup.served() ? "a server" : algorithm;
        needs.add(new Need(
                call,
                call + " needs neighbours that mix their models, got " + got + "; choose the gamma 1",
                !setup.served(),
                sends(Sent::stepped)));
    }

    /** False for a gamma that a constructor has filled in. */
    private static boolean hasChosenStep(Compression compression) {
        return compression.step() != 1 && !(compression instanceof TopK top && top.gamma() == top.fraction());
    }

    private static Predicate<Simulation<?>> sends(Predicate<Sent> property) {
        return run -> run.usage().any(property);
    }

    private void ofTraining(Training training) {
        Schedule schedule = training.schedule();
        // A user's schedule may cover only the rounds of its run, so it is asked for others only before a refusal.
        boolean asked = onlyAverages(setup) || CodeHash.isToolkit(schedule.getClass());
        if (!schedule.equals(new Training().schedule()) && (!asked || changesRate(schedule))) {
            String call = call("schedule", schedule);
            needsLearning(call);
            needs.add(new Need(
                    call,
                    refusal(call, "an algorithm that calls round.scheduled(learningRate)", algorithm),
                    setup.hasLearningRate() || !setup.hasCatalogueAlgorithm(),
                    run -> run.usage().scheduled() || !changesRate(schedule)));
        }
        if (training.localSteps() > 1) {
            if (setup.timing().compute() == null) needsLearning(call("localSteps", training.localSteps()));
            needsSteps(call("localSteps", training.localSteps()));
        }
        List<TrainingOption> onGradients = setup.algorithm() instanceof ClientAlgorithm
                ? training.trainWith()
                : TrainingSettings.needingGradients(training.trainWith(), true);
        if (onGradients.isEmpty()) onGradients = TrainingSettings.needingGradients(training.trainWith(), false);
        for (TrainingOption option : training.trainWith())
            if (option instanceof LocalOptimizer
                    || option instanceof GradientClipping
                    || (option instanceof LocalWork && setup.timing().compute() == null))
                needsLearning(Text.name(option.getClass()));
        for (TrainingOption option : training.trainWith())
            if (option instanceof LocalWork) needsSteps(Text.name(option.getClass()));
            else if (onGradients.contains(option) && !(option instanceof LocalParameters))
                needs(Text.name(option.getClass()), "clients that compute gradients", algorithm, run -> !run.usage()
                        .ignoresOptions());
    }

    private static boolean changesRate(Schedule schedule) {
        return IntStream.range(0, SCHEDULE_ROUNDS).anyMatch(t -> schedule.factor(t) != 1);
    }

    private void needsSteps(String call) {
        String calls = setup.algorithm() instanceof ClientAlgorithm
                ? "me.steps(), or train without a number of steps"
                : "local().descend, iterate or clientSteps()";
        needs(call, "an algorithm that calls " + calls, algorithm, run -> !run.usage()
                .ignoresSteps());
    }

    private void ofTask(Task task, Training training) {
        String got = "the task " + Text.name(task.getClass());
        if (training.batch() != new Training().batch())
            needs(
                    call("batch", training.batch()),
                    "examples to draw",
                    got,
                    IntStream.range(0, task.clients()).anyMatch(i -> task.samples(i) > 1));
        if (training.differentStarts())
            needs(
                    "differentStarts()",
                    "a random start",
                    got,
                    !TaskStarts.of(setup, task).fixed());
    }

    private void ofData(FromData from) {
        if (from.publicStart())
            needs("publicStart()", "the weights of startFrom(weights)", "a random start", from.startFrom() != null);
        if (from.pyTorchInitialisation())
            needs(
                    "pyTorchInitialisation()",
                    "weights to draw",
                    "startFrom(weights)",
                    from.startFrom() == null
                            || from.model() instanceof FromData.Own
                            || setup.algorithm() instanceof ClientAlgorithm);
        if (from.localStatistics())
            needs("localStatistics()", "batch normalisation", "a model without it", (OfModel)
                    run -> run.task().statistics().local());
    }
}
