package grapevine.lab.experiments;

import grapevine.lab.code.CodeHash;
import grapevine.lab.experiments.ChoiceUses.Need;
import grapevine.lab.experiments.ChoiceUses.OfModel;
import grapevine.lab.setup.ForkRules;
import grapevine.lab.setup.Lineage;
import grapevine.lab.setup.Setup;
import grapevine.lab.warnings.ObservedRun;
import grapevine.simulation.Observation;
import grapevine.simulation.Simulation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Refuses a choice that none of some experiments uses, such as those of a comparison. Only what a user has just typed is
 * checked, and never the settings of a stored run.
 *
 * <p>The settings alone decide most choices. Whether an algorithm uses its schedule or the mixing weights shows only in
 * its rounds. A single run is asked for that, and a group does a trial, which ends with the first round that uses the
 * choice.
 */
public final class ChoiceCheck {
    private static final int OWN_ROUNDS = 100; // of a trial, at least: a user's algorithm may act rarely

    private final List<Setup> setups;
    /** For each choice that is not known to act yet, the experiments in which it may, by their positions. */
    private final Map<String, Map<Integer, List<Need>>> open = new LinkedHashMap<>();

    private ChoiceCheck(List<ExperimentSettings> experiments, Predicate<String> checked) {
        setups = experiments.stream().map(ExperimentSettings::setup).toList();
        for (int k = 0; k < setups.size(); k++)
            for (Need need : ChoiceUses.of(experiments.get(k)))
                if (checked.test(need.call()))
                    open.computeIfAbsent(need.call(), call -> new LinkedHashMap<>())
                            .computeIfAbsent(k, any -> new ArrayList<>())
                            .add(need);
        for (Map<Integer, List<Need>> users : open.values()) {
            List<Need> first = users.values().iterator().next();
            users.values().removeIf(needs -> !needs.stream().allMatch(Need::possible));
            if (users.isEmpty()) refuse(firstUnmet(first, Need::possible));
            users.values().forEach(needs -> needs.removeIf(need -> need.shown() == null));
        }
        open.values().removeIf(users -> users.containsValue(List.of()));
    }

    /** Refuses what the settings of these experiments show to be unused. */
    public static ChoiceCheck of(List<ExperimentSettings> experiments) {
        return new ChoiceCheck(experiments, call -> true);
    }

    /** Refuses what is ambiguous in any of these experiments, or unused in all, if they do so many rounds. */
    public static void ofGroup(List<ExperimentSettings> experiments, int rounds) {
        experiments.forEach(one -> Misfits.refuse(one.setup()));
        of(experiments).byTrial(rounds);
    }

    /** Refuses what is ambiguous or unused among the choices that a fork adds. */
    public static void ofFork(Setup before, Simulation<?> parent, ExperimentSettings after) {
        ForkRules.check(before, after.setup().preparedLike(before));
        Misfits.refuseInFork(before, parent, after.setup());
        var earlier = ChoiceUses.of(ExperimentSettings.of(before)).stream()
                .map(Need::call)
                .collect(Collectors.toSet());
        new ChoiceCheck(List.of(after), call -> !earlier.contains(call)).byTrial(0);
    }

    /** Decides by the only experiment's own run: at its start, after its first round, or for a user's algorithm when a call has ended. */
    public void observe(ObservedRun observed) {
        if (open.isEmpty()) return;
        Simulation<?> run = observed.loop().get();
        for (Map<Integer, List<Need>> users : open.values())
            for (Need need : users.get(0))
                if (need.shown() instanceof OfModel model && !model.test(run)) refuse(need.refusal());
        if (run.round() == 0 || !(isShipped(0) || observed.usage().complete())) return;
        closeUsed(0, run);
        try {
            if (run.round() < trialRounds(0, 0)) byTrial(0);
            else unused(0, run).ifPresent(ChoiceCheck::refuse);
        } finally {
            open.clear(); // the run that Run.failed() returns may go on
        }
    }

    /** Decides the rest by the first rounds of as few experiments as possible, those of shipped algorithms first. */
    public void byTrial(int rounds) {
        for (boolean shipped : List.of(true, false))
            for (int k = 0; k < setups.size(); k++)
                if (isShipped(k) == shipped && concerns(k)) attempt(k, rounds).ifPresent(ChoiceCheck::refuse);
    }

    private boolean concerns(int k) {
        return open.values().stream().anyMatch(users -> users.containsKey(k));
    }

    private boolean isShipped(int k) {
        return CodeHash.isToolkit(setups.get(k).algorithm().getClass());
    }

    private int trialRounds(int k, int planned) {
        return isShipped(k) ? Setup.LOOK_AHEAD : Math.max(planned, OWN_ROUNDS);
    }

    /** The refusal of a choice for which this experiment was the last that might have used it. */
    private Optional<String> attempt(int k, int planned) {
        Setup unmeasured = setups.get(k).with(Setup::observation).to(new Observation());
        try (Simulation<?> run = Lineage.NONE.start(unmeasured, null, true)) {
            for (int t = 0; t < trialRounds(k, planned) && concerns(k); t++) {
                run.run(1, round -> {});
                closeUsed(k, run);
            }
            return Thread.currentThread().isInterrupted() ? Optional.empty() : unused(k, run);
        } catch (RuntimeException failed) {
            return Optional.empty(); // the run itself reports why, if it gets so far
        } finally {
            open.values().removeIf(users -> users.containsKey(k));
        }
    }

    private void closeUsed(int k, Simulation<?> run) {
        open.values()
                .removeIf(users -> users.containsKey(k)
                        && users.get(k).stream().allMatch(need -> need.shown().test(run)));
    }

    /** Takes an experiment out of the open choices; the refusal of one that has no other. */
    private Optional<String> unused(int k, Simulation<?> run) {
        boolean notBegun = isShipped(k) && !run.usage().silent() && !run.usage().sends(); // its clients may be away
        if (notBegun) return Optional.empty();
        for (Map<Integer, List<Need>> users : open.values()) {
            List<Need> needs = users.remove(k);
            if (users.isEmpty())
                return Optional.of(firstUnmet(needs, need -> need.shown().test(run)));
        }
        return Optional.empty();
    }

    private static void refuse(String refusal) {
        throw new IllegalArgumentException(refusal);
    }

    private static String firstUnmet(List<Need> needs, Predicate<Need> met) {
        return needs.stream().filter(met.negate()).findFirst().orElseThrow().refusal();
    }
}
