package grapevine;

import grapevine.Contender.Outcome;
import grapevine.Judgement.Role;
import grapevine.Judgement.Side;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.core.Quoted;
import grapevine.core.Records;
import grapevine.internal.RateSearch;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import tech.tablesaw.api.DoubleColumn;
import tech.tablesaw.api.StringColumn;
import tech.tablesaw.api.Table;
import tech.tablesaw.columns.numbers.NumberColumnFormatter;

/** Does the runs of a {@link Claim}: first those for tuning, then the reported ones. */
final class ClaimRuns {
    private static final double OVERSPEND = 1.05;
    private static final double OVERSPEND_ONCE = 1.25; // a single seed varies more than the mean of all
    private static final int DECIMALS = 6;
    private static final List<String> COMMUNICATION = List.of("bytes", "messages");

    private final Claim.Parts claim;
    private final Map<Role, Contender> contenders;
    private final SavedRuns saved;
    private final Map<Key, Outcome> done = new HashMap<>();

    /** One run. */
    private record Key(Contender contender, double value, long seed, boolean heldOut, String measured)
            implements SavedRuns.Key {
        @Override
        public String key() {
            return contender.key(value, seed, heldOut, measured);
        }

        @Override
        public String call() {
            return contender.code(value);
        }
    }

    /**
     * The result of tuning.
     *
     * @param chosen NaN if there is no hyperparameter; the lowest value if all diverged, so that the seeds show it
     * @param tried the held-out outcome of each value
     */
    private record Tuning(double chosen, SortedMap<Double, Outcome> tried) {}

    ClaimRuns(Claim.Parts claim, Map<Role, Contender> contenders) {
        this.claim = claim;
        this.contenders = contenders;
        if (claim.file() != null) requireOwnTexts();
        this.saved = new SavedRuns(claim.file());
        if (contenders.values().stream()
                        .flatMap(one -> one.data().stream())
                        .distinct()
                        .count()
                > 1)
            System.err.println(
                    "The contenders have different data; their scores compare only if the test examples are the same.");
    }

    /** Saved runs of trials are found by their texts. */
    private void requireOwnTexts() {
        Map<String, Contender.Trial> trials = new HashMap<>();
        for (Contender one : contenders.values()) {
            if (one.parts.trial() == null) continue;
            Contender.Trial other = trials.putIfAbsent(one.parts.code(), one.parts.trial());
            if (other != null && !other.equals(one.parts.trial()))
                throw new IllegalArgumentException(
                        "saveTo(path) needs another text for each trial, got " + Quoted.of(one.parts.code())
                                + " twice; say in Contender.of(name, code, trial) how they differ");
        }
    }

    Table pilot() {
        StringColumn roles = StringColumn.create("role"), names = StringColumn.create("name");
        StringColumn chosen = StringColumn.create("chosen");
        DoubleColumn values = DoubleColumn.create("hyperparameter"), costs = DoubleColumn.create(claim.unit());
        DoubleColumn scores = DoubleColumn.create("held-out " + claim.goal().metric());
        Map<Role, Double> spent = new EnumMap<>(Role.class);
        contenders.forEach((role, contender) -> {
            Tuning tuning = tune(contender);
            Map<Double, Outcome> tried = new TreeMap<>(tuning.tried);
            if (tried.isEmpty()) tried.put(tuning.chosen, run(contender, tuning.chosen, Claim.TUNING_SEED, true));
            spent.put(role, tried.get(tuning.chosen).cost());
            tried.forEach((value, outcome) -> {
                roles.append(role.toString());
                names.append(contender.toString());
                values.append(value);
                scores.append(outcome.value());
                costs.append(outcome.cost());
                chosen.append(value.equals(tuning.chosen) ? "yes" : "");
            });
        });
        overspent(spent, OVERSPEND).ifPresent(System.err::println);
        scores.setPrintFormatter(NumberColumnFormatter.fixedWithGrouping(DECIMALS));
        return Table.create(claim.statement(), roles, names, values, scores, costs, chosen);
    }

    Judgement judge() {
        Map<Role, Tuning> tunings = new EnumMap<>(Role.class);
        contenders.forEach((role, contender) -> tunings.put(role, tune(contender)));
        Map<Role, Double> firstCosts = new EnumMap<>(Role.class);
        tunings.forEach((role, tuning) -> firstCosts.put(
                role,
                tuning.tried.isEmpty()
                        ? run(contenders.get(role), tuning.chosen, claim.seeds().get(0), false)
                                .cost()
                        : tuning.tried.get(tuning.chosen).cost()));
        requireBudget(firstCosts, OVERSPEND_ONCE);
        List<Side> sides = new ArrayList<>();
        Map<Role, Double> costs = new EnumMap<>(Role.class);
        contenders.forEach((role, contender) -> {
            Side side = report(role, contender, tunings.get(role));
            sides.add(side);
            costs.put(role, side.cost());
        });
        requireBudget(costs, OVERSPEND);
        boolean controlIsRival = contenders.get(Role.CONTROL).equals(contenders.get(Role.RIVAL));
        return new Judgement(new Judgement.Data(
                claim.statement(),
                claim.goal().metric(),
                claim.goal().highest(),
                claim.ratios(),
                claim.margin(),
                controlIsRival,
                claim.unit(),
                claim.seeds(),
                sides));
    }

    private void requireBudget(Map<Role, Double> costs, double allowed) {
        Optional<String> refusal = overspent(costs, allowed);
        if (refusal.isPresent()) throw new IllegalArgumentException(refusal.get());
    }

    /** The message if the system spends more than this multiple of what another contender does. */
    private Optional<String> overspent(Map<Role, Double> costs, double allowed) {
        double spent = costs.get(Role.SYSTEM);
        return costs.keySet().stream()
                .filter(role -> spent > allowed * costs.get(role))
                .filter(role -> role != Role.FLOOR || !COMMUNICATION.contains(claim.unit()))
                .findFirst()
                .map(role ->
                        "a claim needs an equal budget of " + claim.unit() + ", got " + spent + " for the system and "
                                + costs.get(role) + " for the " + role + " "
                                + Quoted.of(contenders.get(role).toString())
                                + "; give it more rounds, or compare in another unit with budget(unit)");
    }

    private Tuning tune(Contender contender) {
        List<Double> grid = contender.parts.grid();
        SortedMap<Double, Outcome> tried = new TreeMap<>();
        if (grid.size() < 2 || !claim.tuned())
            return new Tuning(grid.isEmpty() ? Double.NaN : grid.get(grid.size() / 2), tried);
        Map<Double, Double> scores = new LinkedHashMap<>();
        RateSearch search = new RateSearch(grid, scores);
        for (List<Double> next = search.next(); !next.isEmpty(); next = search.next())
            for (double value : next) {
                tried.put(value, run(contender, value, Claim.TUNING_SEED, true));
                scores.put(value, score(tried.get(value)));
            }
        return new Tuning(Double.isNaN(search.best()) ? tried.firstKey() : search.best(), tried);
    }

    private double score(Outcome outcome) {
        return claim.goal().highest() ? outcome.value() : -outcome.value();
    }

    private Side report(Role role, Contender contender, Tuning tuning) {
        List<Outcome> outcomes = claim.seeds().stream()
                .map(seed -> run(contender, tuning.chosen, seed, false))
                .toList();
        Map<Double, Double> scores = new LinkedHashMap<>();
        tuning.tried.forEach((value, outcome) -> scores.put(value, outcome.value()));
        Side side = new Side(
                role,
                contender.toString(),
                contender.code(tuning.chosen),
                contender.parts.parameter(),
                tuning.chosen,
                scores,
                outcomes.stream().map(Outcome::value).toList(),
                outcomes.stream()
                        .mapToDouble(Outcome::cost)
                        .filter(Double::isFinite)
                        .average()
                        .orElse(Double.NaN));
        System.out.println(role + " " + contender + ": " + outcomes.size() + " seeds done"
                + (tuning.tried.isEmpty() ? "" : ", " + side.tuned()));
        if (side.diverged() == outcomes.size()) System.err.println(contender + " diverged with every seed.");
        return side;
    }

    private Outcome run(Contender contender, double value, long seed, boolean heldOut) {
        Key key = new Key(contender, value, seed, heldOut, claim.goal().metric() + " " + claim.unit());
        return done.computeIfAbsent(key, run -> {
            Measurement last = saved.get(run, () -> compute(run)).history().last();
            saved.write();
            return new Outcome(last.mean("value"), last.mean("cost"));
        });
    }

    private SavedRuns.Whole compute(Key run) {
        long begun = System.nanoTime();
        Outcome outcome =
                run.contender.run(run.value, run.seed, run.heldOut, claim.goal().metric(), claim.unit());
        Records.require(
                !claim.ratios() || !(outcome.value() < 0),
                "ratios() needs a metric >= 0, got " + outcome.value() + " for " + Quoted.of(run.contender.toString()));
        Map<String, double[]> values =
                Map.of("value", new double[] {outcome.value()}, "cost", new double[] {outcome.cost()});
        History history = new History(List.of(new Measurement(0, 0, 0, 0, values)));
        return new SavedRuns.Whole(run.call(), (System.nanoTime() - begun) / 1e9, history, null, null);
    }
}
