package grapevine.lab.experiments;

import static grapevine.base.Records.require;

import grapevine.channel.Availability;
import grapevine.core.Algorithm;
import grapevine.core.ScheduledAttack;
import grapevine.core.Task;
import grapevine.core.traits.Overrides;
import grapevine.graph.Participants;
import grapevine.lab.code.Text;
import grapevine.lab.setup.Lineage;
import grapevine.lab.setup.Setup;
import grapevine.lab.setup.VirtualTimeRules;
import grapevine.simulation.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Settings that could run, but have two meanings or do not suit each other. Stored runs with them go on. */
public final class Misfits {

    private Misfits() {}

    /** Refuses settings that have two meanings or do not suit the model. */
    public static void refuse(Setup setup) {
        refuseAny(ambiguities(setup));
        if (!dependOnModel(setup)) return;
        try (Simulation<?> start = Lineage.NONE.start(setup, null, false)) {
            refuseModel(setup, start.task());
        }
    }

    /** Refuses settings that have two meanings or do not suit the model of this task. */
    public static void refuse(Setup setup, Task task) {
        refuseAny(ambiguities(setup));
        refuseModel(setup, task);
    }

    /** Refuses those that a fork brings, and faults that lie in its past. */
    static void refuseInFork(Setup before, Simulation<?> parent, Setup after) {
        List<String> found = ambiguities(after);
        found.removeAll(ambiguities(before));
        refuseAny(found);
        if (before.algorithm().getClass() != after.algorithm().getClass()
                || !Objects.equals(before.consensus(), after.consensus())) refuseModel(after, parent.task());
        boolean pairs = after.timing().clocks() != null;
        int now = pairs ? (int) parent.latest().time() : parent.round();
        String needs = " needs to lie after the fork at " + (pairs ? "the time " : "round ") + now + ", got ",
                counted = "; " + (pairs ? "time counts" : "rounds count") + " from the start of the first run";
        for (Availability.Crash crash : after.availability().crash())
            require(
                    crash.round() >= now || before.availability().crash().contains(crash),
                    "crash(round, clients)" + needs + crash.round() + counted);
        if (after.attack() != null && !after.attack().equals(before.attack()) && !pairs) {
            int end = ScheduledAttack.of(after.attack().attack()).until();
            require(end > now, "untilRound(round)" + needs + end + counted);
        }
        for (Availability.Split split : after.availability().split())
            require(
                    split.to() > now || before.availability().split().contains(split),
                    "split(from, to, clients)" + needs + split.from() + " to " + split.to() + counted);
    }

    private static void refuseAny(List<String> refusals) {
        if (!refusals.isEmpty()) throw new IllegalArgumentException(refusals.getFirst());
    }

    private static List<String> ambiguities(Setup setup) {
        if (setup.centralized()) return new ArrayList<>();
        List<String> all = new VirtualTimeRules(setup).ambiguities();
        if (setup.graphs() instanceof Participants drawn
                && drawn.bySamples()
                && setup.mixing() == null
                && setup.topology().participants() < setup.topology().clients())
            all.add("graphs(" + Text.of(drawn) + ") needs to know whether a client's size also counts in the mean, got"
                    + " no mixing(weights); call mixing(new ServerWeights(false)) for equal weights, as FedAvg needs,"
                    + " or mixing(new ServerWeights()) to count it twice");
        return all;
    }

    private static boolean dependOnModel(Setup setup) {
        return Overrides.has(setup.algorithm(), Algorithm.class, "checkModel", Task.class)
                || hasOwnServerOperator(setup);
    }

    private static boolean hasOwnServerOperator(Setup setup) {
        return setup.served() && setup.consensus() != null && OperatorSymmetry.isDoubtful(setup.consensus());
    }

    private static void refuseModel(Setup setup, Task task) {
        if (task.layout().slices().size() > 1) setup.algorithm().checkModel(task);
        if (hasOwnServerOperator(setup)
                && OperatorSymmetry.isBroken(setup, task.layout().size()))
            throw new IllegalArgumentException("federated(clients, participants) needs an operator that treats all rows"
                    + " alike, got " + Text.name(setup.consensus().getClass())
                    + ", which favours the first; to centre on the"
                    + " server's model, let promises() return Set.of(Promise.MERGES_MODELS)");
    }
}
