package grapevine.lab.warnings;

import grapevine.base.Change;
import grapevine.channel.Availability;
import grapevine.channel.Channel;
import grapevine.channel.Timing;
import grapevine.core.ClientAlgorithm;
import grapevine.core.LocalParameters;
import grapevine.core.LocalWork;
import grapevine.core.Promise;
import grapevine.core.Schedule;
import grapevine.core.ScheduledAttack;
import grapevine.core.Task;
import grapevine.core.TrainingOption;
import grapevine.core.traits.PlainGossip;
import grapevine.graph.EpidemicLearning;
import grapevine.graph.Participants;
import grapevine.graph.RandomEdges;
import grapevine.graph.SamplingProtocol;
import grapevine.graph.Topology;
import grapevine.lab.code.Text;
import grapevine.lab.setup.OwnTask;
import grapevine.lab.setup.Setup;
import grapevine.lab.setup.TaskStarts;
import grapevine.lab.setup.VirtualTimeRules;
import grapevine.simulation.Mixing;
import grapevine.simulation.Training;
import grapevine.simulation.plan.OnlineTimes;
import grapevine.simulation.plan.TrainingSettings;
import grapevine.simulation.state.AlgorithmUsage;
import grapevine.simulation.state.AlgorithmUsage.Sent;
import grapevine.tasks.Agreement;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The options of an experiment that have no effect. */
final class IgnoredOptions {
    private static final int SCHEDULE_ROUNDS = 100_000; // in which a schedule has to change the learning rate

    private final Setup setup;
    private final ObservedRun run;
    private final String algorithm;
    private final List<String> warnings = new ArrayList<>();
    private final boolean network;

    IgnoredOptions(Setup setup, ObservedRun run) {
        this.setup = setup;
        this.run = run;
        algorithm = Text.name(setup.algorithm().getClass());
        List<String> calls = networkCalls();
        network = !calls.isEmpty() && (setup.centralized() || !usage().sends());
        // a baseline that neither sends nor promises agreement is chosen to ignore the network
        if (network && (setup.centralized() || setup.algorithm().promises().contains(Promise.AGREEMENT)))
            warnings.add(OptionWarnings.listed(calls)
                    + (calls.size() == 1 ? " has" : " have")
                    + (setup.centralized()
                            ? " no effect, since centralized() trains one model without a network."
                            : " had no effect, since " + algorithm + " has sent no messages."));
        else if (!network && !setup.centralized()) {
            checkChannel(setup.channel());
            checkGraph(setup.availability());
        }
        if (!setup.centralized()
                && setup.availability().away() > 1
                && setup.availability().churn() == 0)
            ignored("away(" + setup.availability().away() + ")", "no client leaves; churn(q) makes them leave");
        checkTraining(setup.training());
    }

    List<String> warnings() {
        return warnings;
    }

    /** Whether there are options for messages, but no messages. */
    boolean network() {
        return network;
    }

    private AlgorithmUsage usage() {
        return run.usage();
    }

    private void ignored(String call, String reason) {
        warnings.add(call + " has no effect, since " + reason + ".");
    }

    /** The chosen options that act only through messages, or with centralized() through clients. */
    private List<String> networkCalls() {
        List<String> calls = new ArrayList<>();
        boolean pooled = setup.centralized(), served = setup.topology().participants() > 0;
        Availability away = setup.availability();
        Timing timing = setup.timing();
        if (setup.mixing() != null) calls.add("mixing(weights)");
        if (setup.graphs() != null && (pooled || !served)) calls.add("graphs(schedule)");
        Stream.of(
                        Text.changes(new Channel(), setup.channel()),
                        Text.changes(
                                pooled
                                        ? new Availability()
                                        : Change.of(away, Availability::split).to(List.of()),
                                away),
                        Text.changes(
                                (pooled ? timing.deadline(0).waitFor(0).buffer(0) : timing)
                                        .link(null)
                                        .trigger(0),
                                timing))
                .filter(changes -> !changes.isEmpty())
                .forEach(changes -> calls.add(changes.substring(1)));
        if (pooled && timing.clocks() != null) calls.add("asynchronous()");
        if (pooled && setup.training().gossipsOn()) calls.add("gossipUntil(V)");
        if (setup.consensus() != null) calls.add("consensus(" + Text.of(setup.consensus()) + ")");
        if (pooled && setup.attack() != null) calls.add("the attack"); // otherwise it decides who is measured
        return calls;
    }

    private void checkChannel(Channel channel) {
        if (channel.checksums() && channel.flipBits() == 0 && channel.corrupt() == 0)
            ignored("checksums(true)", "no message is damaged; flipBits(q) and corrupt(q) damage them");
        if (channel.duplicate() > 0 && usage().none(Sent::countsDuplicates))
            ignored("duplicate(" + channel.duplicate() + ")", algorithm + " uses one message from each neighbour");
    }

    private void checkGraph(Availability availability) {
        if (setup.mixing() != null && usage().complete() && !usage().weighted())
            ignored(
                    "mixing(weights)",
                    (setup.consensus() == null
                                    ? algorithm
                                    : Text.name(setup.consensus().getClass())) + " does not use the mixing weights");
        if (setup.graphs() instanceof Participants
                && setup.topology().participants() == setup.topology().clients())
            ignored("graphs(" + Text.of(setup.graphs()) + ")", "all clients take part in each round");
        if (setup.graphs() instanceof EpidemicLearning epidemic
                && setup.topology().neighbors().stream().allMatch(senders -> senders.size() == epidemic.peers()))
            ignored("graphs(" + Text.of(epidemic) + ")", "each client draws all of its neighbours");
        if (setup.attack() != null
                && (!availability.crash().isEmpty() || availability.trace() != null)
                && attackersAreCutOff())
            ignored(
                    "The attack",
                    (availability.trace() == null ? "crashes in round 0 leave" : "the trace leaves")
                            + " no attacker with a receiver");
        if (setup.attack() != null && attackersSitOut())
            ignored("The attack", "no attacker takes part in its rounds with seed " + setup.seed());
        for (Availability.Split split : availability.split())
            if (Set.copyOf(split.clients()).size() == setup.topology().clients())
                ignored(OptionWarnings.call("split", List.of(split)), "all clients are on the same side");
    }

    /** A server may not draw the attackers in the few rounds of a timed attack. */
    private boolean attackersSitOut() {
        ScheduledAttack attack = ScheduledAttack.of(setup.attack().attack());
        if (!setup.served()
                || new VirtualTimeRules(setup).decidesParticipants()
                || setup.graphs() instanceof SamplingProtocol
                || attack.until() - attack.from() > Setup.LOOK_AHEAD) return false;
        BitSet attackers = setup.attack().among(setup.topology().clients(), setup.streams());
        Mixing mixing = setup.network().mixing();
        return IntStream.range(attack.from(), attack.until())
                .mapToObj(t -> mixing.at(setup.streams(), t, 0).topology())
                .noneMatch(graph -> graph.participants() > 0
                        && IntStream.of(graph.participating()).anyMatch(attackers::get));
    }

    private boolean attackersAreCutOff() {
        Topology graph = setup.graph();
        OnlineTimes online = setup.onlineTimes();
        IntPredicate alive = i -> !online.client(i).isEmpty();
        boolean anyLink =
                graph.participants() > 0 || !(setup.graphs() == null || setup.graphs() instanceof RandomEdges);
        return setup.attack().among(graph.clients(), setup.streams()).stream()
                .filter(alive)
                .noneMatch(j -> anyLink
                        || IntStream.range(0, graph.clients()).filter(alive).anyMatch(i -> graph.neighbors(i)
                                .contains(j)));
    }

    private void checkTraining(Training training) {
        Task task = setup.learning() instanceof OwnTask own ? own.task() : null;
        boolean idle = task instanceof Agreement && setup.algorithm() instanceof PlainGossip;
        Schedule schedule = training.schedule();
        if (!schedule.equals(new Training().schedule())
                && (idle || (usage().complete() && !usage().scheduled()))
                && IntStream.range(0, SCHEDULE_ROUNDS).anyMatch(t -> schedule.factor(t) != 1))
            warnings.add("schedule(" + Text.of(schedule) + ")"
                    + (idle
                            ? " has no effect, since the clients only average."
                            : " has had no effect, since " + algorithm
                                    + " has not called round.scheduled(learningRate)."));
        if (idle && training.localSteps() > 1 && setup.timing().compute() == null)
            ignored("localSteps(" + training.localSteps() + ")", "the clients only average");
        if (usage().complete()) checkUsage(training);
        if (task == null) return;
        String name = Text.name(task.getClass());
        if (training.batch() != new Training().batch()
                && IntStream.range(0, task.clients()).allMatch(i -> task.samples(i) <= 1))
            ignored("batch(" + training.batch() + ")", name + " has no examples to draw");
        if (training.differentStarts() && TaskStarts.of(setup, task).fixed())
            ignored("differentStarts()", name + " does not start at random");
    }

    private void checkUsage(Training training) {
        if (usage().ignoresServer())
            warnings.add("The server's model has had no effect, since the server of " + algorithm
                    + " has sent nothing; begin the round with server.shareModel().");
        boolean phased = setup.algorithm() instanceof ClientAlgorithm;
        String noSteps = " has not set the number of steps, since " + algorithm
                + (phased
                        ? " has called neither me.steps() nor train without a number of steps."
                        : " has called none of local().descend, iterate and clientSteps().");
        List<TrainingOption> unused =
                phased ? training.trainWith() : TrainingSettings.needingGradients(training.trainWith(), true);
        if (unused.isEmpty()) unused = TrainingSettings.needingGradients(training.trainWith(), false);
        if (usage().ignoresSteps() && training.localSteps() > 1)
            warnings.add("localSteps(" + training.localSteps() + ")" + noSteps);
        for (TrainingOption option : training.trainWith())
            if (option instanceof LocalWork && usage().ignoresSteps())
                warnings.add(Text.name(option.getClass()) + noSteps);
            else if (usage().ignoresOptions() && unused.contains(option) && !(option instanceof LocalParameters))
                warnings.add(Text.name(option.getClass()) + " has had no effect, since the clients of " + algorithm
                        + " have computed no gradients.");
    }
}
