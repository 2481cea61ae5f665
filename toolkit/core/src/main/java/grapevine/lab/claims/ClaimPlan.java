package grapevine.lab.claims;

import static grapevine.base.Records.require;

import grapevine.base.Changeable;
import grapevine.base.Quoted;
import grapevine.lab.experiments.ChoiceCheck;
import grapevine.lab.experiments.ExperimentSettings;
import grapevine.lab.report.Goal;
import grapevine.lab.trials.Job;
import grapevine.lab.trials.OwnFunctions;
import grapevine.lab.trials.RunPlaces;
import grapevine.lab.trials.Scoring;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The inside of a {@code Claim}: all that was chosen.
 *
 * @param rates for the experiments without a grid of their own
 * @param equivalence the equivalence margin; 0: the default
 */
public record ClaimPlan(
        String statement,
        Goal goal,
        Map<ClaimRole, ContenderSettings> contenders,
        List<Double> rates,
        double margin,
        double equivalence,
        boolean ratios,
        String unit,
        List<Long> seeds,
        List<Long> tuningSeeds,
        boolean tuned,
        RunPlaces places,
        OwnFunctions functions)
        implements Changeable<ClaimPlan> {

    public ClaimPlan plus(ClaimRole role, ContenderSettings contender) {
        Map<ClaimRole, ContenderSettings> all = new EnumMap<>(ClaimRole.class);
        all.putAll(contenders);
        all.put(role, contender);
        return with(ClaimPlan::contenders).to(all);
    }

    /** One run of a contender. */
    public Job job(ContenderSettings contender, double value, long seed, boolean heldOut) {
        Scoring scoring = new Scoring(
                contender.name(),
                contender.code(value),
                contender.measure(),
                contender.trial(),
                value,
                seed,
                goal.metric(),
                unit,
                functions);
        String name = contender + (heldOut ? ", held out with " + value : "") + ", seed " + seed;
        return new Job(
                name,
                contender.setup(value, seed, heldOut),
                null,
                contender.rounds(),
                contender.bytes(),
                contender.time(),
                () -> null,
                List.of(),
                heldOut,
                scoring);
    }

    /** The score of one run on the test examples. */
    public double score(ClaimRole role, double hyperparameter, long seed) {
        ContenderSettings contender = checked().contenders.get(role);
        boolean hasGrid = !contender.grid().isEmpty();
        require(
                hasGrid ? hyperparameter > 0 : Double.isNaN(hyperparameter),
                "score(role, hyperparameter, seed) needs " + (hasGrid ? "a value > 0" : "NaN") + " for the " + role
                        + ", which has " + (hasGrid ? "a" : "no") + " grid, got " + hyperparameter);
        return Scoring.Score.of(job(contender, hyperparameter, seed, false).run())
                .value();
    }

    /** The plan with a grid for each contender, if it is fair. The same object in two roles stays one. */
    ClaimPlan checked() {
        Map<ContenderSettings, ContenderSettings> rated = new HashMap<>();
        double[] grid = rates.stream().mapToDouble(rate -> rate).toArray();
        UnaryOperator<ContenderSettings> rate =
                one -> grid.length > 0 && one.trial() == null && one.grid().isEmpty() ? one.rates(grid) : one;
        Map<ClaimRole, ContenderSettings> all = new EnumMap<>(ClaimRole.class);
        for (ClaimRole role : ClaimRole.values()) {
            ContenderSettings given = contenders.get(role);
            require(given != null, "a claim needs a " + role + ", got none; call " + role + "(Contender.of(...))");
            given.requireUnit(unit);
            all.put(role, rated.computeIfAbsent(given, rate));
        }
        requireEqualGrids(all);
        requireEqualMeasures(all);
        ContenderSettings rival = all.get(ClaimRole.RIVAL);
        require(
                !tuned || rival.trial() != null || !rival.grid().isEmpty(),
                "a claim needs a tuned rival, got no grid for " + Quoted.of(rival.toString())
                        + "; call rates(0.03, 0.1, 0.3), or untuned() for a first look");
        return with(ClaimPlan::contenders).to(all);
    }

    /** Refuses a choice that no contender uses. With published runs, whose data may be missing, only the settings count. */
    void requireUsedChoices() {
        List<ExperimentSettings> all = contenders.values().stream()
                .flatMap(ContenderSettings::variants)
                .toList();
        all.forEach(one -> one.requireSeedAmong(seeds));
        int rounds = contenders.values().stream()
                .mapToInt(ContenderSettings::rounds)
                .max()
                .orElseThrow();
        if (places.published().isEmpty()) ChoiceCheck.ofGroup(all, rounds);
        else ChoiceCheck.of(all);
    }

    private static void requireEqualMeasures(Map<ClaimRole, ContenderSettings> all) {
        Map<Boolean, List<ContenderSettings>> own = all.values().stream()
                .filter(one -> one.trial() == null)
                .distinct()
                .collect(Collectors.partitioningBy(one -> one.measure() != null));
        require(
                own.get(true).isEmpty() || own.get(false).isEmpty(),
                "a claim needs measuredBy(measure) for all its experiments or for none, got none for "
                        + Quoted.of(own.get(false).toString()));
    }

    private static void requireEqualGrids(Map<ClaimRole, ContenderSettings> all) {
        int size = all.get(ClaimRole.SYSTEM).grid().size();
        all.forEach((role, other) -> {
            int own = other.grid().size();
            require(
                    size < 2 || own == size || (role == ClaimRole.FLOOR && own == 0),
                    "a claim needs the same tuning budget for all, " + size + " values like the system, got " + own
                            + " for the " + role + " " + Quoted.of(other.toString()));
        });
    }
}
