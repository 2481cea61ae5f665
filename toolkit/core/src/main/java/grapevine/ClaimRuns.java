package grapevine;

import static grapevine.base.Records.require;

import grapevine.Contender.Outcome;
import grapevine.Judgement.Role;
import grapevine.Judgement.Side;
import grapevine.base.Quoted;
import grapevine.core.measures.SeedCount;
import grapevine.core.text.ColumnNames;
import grapevine.lab.keys.StoredKey;
import grapevine.lab.report.FailedTraining;
import grapevine.lab.store.PublishedRuns;
import grapevine.lab.store.ReuseCheck;
import grapevine.lab.store.RunQueue;
import grapevine.lab.store.SavedRuns;
import grapevine.lab.sweeps.Tuning;
import grapevine.lab.warnings.OptionWarnings;
import grapevine.lab.warnings.UnusedExamples;
import grapevine.lab.warnings.WarningLog;
import grapevine.simulation.state.AlgorithmUsage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.StatUtils;
import tech.tablesaw.api.DoubleColumn;
import tech.tablesaw.api.StringColumn;
import tech.tablesaw.api.Table;
import tech.tablesaw.columns.numbers.NumberColumnFormatter;

/** Does the runs of a {@link Claim}: first those for tuning, then the reported ones. */
final class ClaimRuns implements RunQueue.Group<ClaimRun> {
    private static final double OVERSPEND = 1.05;
    private static final double OVERSPEND_ONCE = 1.25; // a single seed varies more than the mean of all
    private static final int DECIMALS = 6;
    private static final List<String> COMMUNICATION = List.of("bytes", "messages");

    private final Claim.Parts claim;
    private final Map<Role, Contender> contenders;
    private final ReuseCheck check = new ReuseCheck();
    private final SavedRuns saved;
    private final Map<ClaimRun, Known> known = new HashMap<>();
    private Supplier<List<ClaimRun>> needed = List::of; // now, for the pilot or the judgement
    private Consumer<ClaimRun> computed = run -> {};
    private final WarningLog optionWarnings = new WarningLog();
    private final Set<List<Object>> examined = new HashSet<>(); // contenders, with what they have used

    /**
     * The result of tuning.
     *
     * @param chosen NaN if there is no hyperparameter; the lowest value if all diverged, so that the seeds show it
     * @param tried the held-out outcome of each value, as a mean over the tuning seeds
     * @param missing the runs that the search waits for; none if it has ended
     */
    private record Choice(double chosen, NavigableMap<Double, Outcome> tried, List<ClaimRun> missing) {}

    private record Known(SavedRuns.Whole result, PublishedRuns.Entry entry) {}

    ClaimRuns(Claim.Parts claim, Map<Role, Contender> contenders) {
        this.claim = claim;
        this.contenders = contenders;
        if (claim.file() != null) requireOwnTexts("saveTo(path)");
        else if (!claim.published().isEmpty()) requireOwnTexts("reuse(path)");
        saved = new SavedRuns(claim.file(), check);
        if (contenders.values().stream()
                        .flatMap(one -> one.data().stream())
                        .distinct()
                        .count()
                > 1)
            System.err.println(
                    "The contenders have different data; their scores compare only if the test examples are the same.");
        UnusedExamples.print(contenders.values().stream()
                .flatMap(one -> Stream.ofNullable(one.parts.experiment()))
                .map(Experiment::setup));
        for (Contender one : contenders.values())
            if (isExamined(one))
                optionWarnings.print(
                        OptionWarnings.find(one.parts.experiment().setup()).warnings());
    }

    /** A floor is meant to do little. */
    private boolean isExamined(Contender contender) {
        return contender.parts.experiment() != null
                && contenders.entrySet().stream()
                        .anyMatch(one ->
                                one.getKey() != Role.FLOOR && one.getValue().equals(contender));
    }

    private void warnOfOptions(Contender contender, AlgorithmUsage usage) {
        if (isExamined(contender) && examined.add(List.of(contender, usage)))
            optionWarnings.print(
                    OptionWarnings.find(contender.parts.experiment().setup(), usage)
                            .warnings());
    }

    /** Saved runs of trials are found by their texts. */
    private void requireOwnTexts(String call) {
        Map<String, Contender.Trial> trials = new HashMap<>();
        for (Contender one : contenders.values()) {
            if (one.parts.trial() == null) continue;
            Contender.Trial other = trials.putIfAbsent(one.parts.code(), one.parts.trial());
            if (other != null && !other.equals(one.parts.trial()))
                throw new IllegalArgumentException(
                        call + " needs another text for each trial, got " + Quoted.of(one.parts.code())
                                + " twice; say in Contender.of(name, code, trial) how they differ");
        }
    }

    private ClaimRun run(Contender contender, double value, long seed, boolean heldOut) {
        return new ClaimRun(contender, value, seed, heldOut, claim.goal().metric(), claim.unit());
    }

    /** The outcome of a run that needs no computing. */
    private Optional<Outcome> find(ClaimRun run) {
        if (!known.containsKey(run))
            run.publishedIn(claim.published(), check, optionWarnings::note)
                    .or(() -> saved.has(run) ? Optional.of(saved.get(run, () -> null)) : Optional.empty())
                    .ifPresent(result -> keep(run, run.published(), result));
        return Optional.ofNullable(known.get(run)).map(one -> ClaimJob.outcome(one.result));
    }

    private void keep(ClaimRun run, StoredKey key, SavedRuns.Whole result) {
        double value = ClaimJob.outcome(result).value();
        require(
                !claim.ratios() || !(value < 0),
                "ratios() needs a metric >= 0, got " + value + " for "
                        + Quoted.of(run.contender().toString()));
        known.put(
                run,
                new Known(
                        result,
                        claim.published()
                                .entry(
                                        run.name(),
                                        key,
                                        run.contender().checksum(),
                                        "", // reuse(path) refuses any other data
                                        result,
                                        result.history().rows())));
        if (result.usage() != null) warnOfOptions(run.contender(), result.usage());
    }

    /** Does the runs that a function asks for, until it lacks none. */
    private void complete(Supplier<List<ClaimRun>> runs, Consumer<ClaimRun> done) {
        needed = runs;
        computed = claim.cluster() == null ? done : run -> {}; // a cluster's answers may come through the saved file
        RunQueue<ClaimRun, ClaimRuns> queue = new RunQueue<>(List.of(this), saved);
        try {
            if (claim.cluster() == null) queue.here((all, run) -> run.job().run());
            else queue.on(claim.cluster()::run, done);
        } finally {
            saved.write();
        }
        if (claim.cluster() != null) ClaimJob.requireNoInterrupt();
        if (!waiting().isEmpty())
            throw new IllegalStateException("the claim has " + known.size() + " runs, and waits for "
                    + waiting().size() + " more on the cluster; run it again when they are done");
    }

    @Override
    public List<ClaimRun> waiting() {
        return needed.get();
    }

    @Override
    public boolean fill(Function<ClaimRun, SavedRuns.Whole> source) {
        for (int before = -1; known.size() > before; ) {
            List<ClaimRun> next = waiting();
            before = known.size();
            for (ClaimRun run : next) {
                StoredKey key = run.published();
                SavedRuns.Whole result = source.apply(run);
                if (result == null) continue;
                keep(run, key.after(run::published), result);
                computed.accept(run);
            }
        }
        return waiting().isEmpty();
    }

    Table pilot() {
        complete(() -> missing(this::pilotRuns), run -> {});
        StringColumn roles = StringColumn.create("role"), names = StringColumn.create("name");
        StringColumn chosen = StringColumn.create("chosen");
        DoubleColumn values = DoubleColumn.create("hyperparameter"), costs = DoubleColumn.create(claim.unit());
        DoubleColumn scores = DoubleColumn.create("held-out " + claim.goal().metric());
        Map<Role, Double> spent = new EnumMap<>(Role.class);
        contenders.forEach((role, contender) -> {
            Choice tuning = tune(contender);
            Map<Double, Outcome> tried = new TreeMap<>(tuning.tried);
            if (tried.isEmpty()) tried.put(tuning.chosen, mean(heldOut(contender, tuning.chosen)));
            spent.put(role, tried.get(tuning.chosen).cost());
            tried.forEach((value, outcome) -> {
                roles.append(role.toString());
                names.append(contender.toString());
                values.append(value);
                scores.append(outcome.value());
                costs.append(outcome.cost());
                String missing = SeedCount.ofScores(
                                claim.goal().metric(),
                                known(heldOut(contender, value)).stream()
                                        .mapToDouble(Outcome::value)
                                        .toArray())
                        .text();
                chosen.append(
                        value.equals(tuning.chosen) ? "yes" + (missing.isEmpty() ? "" : "; " + missing) : missing);
            });
        });
        overspent(spent, OVERSPEND).ifPresent(System.err::println);
        scores.setPrintFormatter(NumberColumnFormatter.fixedWithGrouping(DECIMALS));
        costs.setPrintFormatter(NumberColumnFormatter.fixedWithGrouping(costs.max() >= 1000 ? 0 : 2));
        Table table = Table.create(claim.statement(), roles, names, values, scores, chosen);
        costs.setName(ColumnNames.unique(claim.unit(), table.columnNames()));
        return table.insertColumn(table.columnIndex(chosen), costs);
    }

    /** The runs for tuning or, without it, the held-out runs of the only value. */
    private List<ClaimRun> pilotRuns(Contender contender) {
        Choice tuning = tune(contender);
        return tunes(contender) ? tuning.missing : heldOut(contender, tuning.chosen);
    }

    /** The runs that show what a contender spends: those for tuning or, without it, that of the first seed. */
    private List<ClaimRun> firstRuns(Contender contender) {
        return tunes(contender) ? tune(contender).missing : reported(contender).subList(0, 1);
    }

    private double firstCost(Contender contender) {
        Choice tuning = tune(contender);
        return (tunes(contender) ? tuning.tried.get(tuning.chosen) : mean(firstRuns(contender))).cost();
    }

    /** The runs that can be done now. An unequal budget is refused before most of them. */
    private List<ClaimRun> ready() {
        List<ClaimRun> first = missing(this::firstRuns);
        if (!first.isEmpty()) return first;
        Map<Role, Double> firstCosts = new EnumMap<>(Role.class);
        contenders.forEach((role, contender) -> firstCosts.put(role, firstCost(contender)));
        requireBudget(firstCosts, OVERSPEND_ONCE);
        return missing(this::reported);
    }

    private List<ClaimRun> missing(Function<Contender, List<ClaimRun>> runs) {
        return contenders.values().stream()
                .distinct()
                .flatMap(contender -> runs.apply(contender).stream())
                .filter(run -> find(run).isEmpty())
                .toList();
    }

    Judgement judge() {
        complete(this::ready, this::announce);
        List<Side> sides = new ArrayList<>();
        Map<Role, Double> costs = new EnumMap<>(Role.class);
        contenders.forEach((role, contender) -> {
            Side side = report(role, contender);
            sides.add(side);
            costs.put(role, side.cost());
        });
        requireBudget(costs, OVERSPEND);
        contenders.values().stream().distinct().forEach(this::warnOfFailedTraining);
        boolean controlIsRival = contenders.get(Role.CONTROL).equals(contenders.get(Role.RIVAL));
        return new Judgement(
                new Judgement.Data(
                        claim.statement(),
                        claim.goal().metric(),
                        claim.goal().highest(),
                        claim.ratios(),
                        claim.margin(),
                        controlIsRival,
                        claim.unit(),
                        claim.seeds(),
                        sides,
                        claim.equivalence()),
                known.values().stream()
                        .map(Known::entry)
                        .sorted(Comparator.comparing(PublishedRuns.Entry::name))
                        .toList());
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

    private boolean tunes(Contender contender) {
        return contender.parts.grid().size() > 1 && claim.tuned();
    }

    /** The search, as far as the known runs take it. */
    private Choice tune(Contender contender) {
        List<Double> grid = contender.parts.grid();
        NavigableMap<Double, Outcome> tried = new TreeMap<>();
        if (!tunes(contender))
            return new Choice(grid.isEmpty() ? Double.NaN : grid.get(grid.size() / 2), tried, List.of());
        Tuning search = new Tuning(grid.stream().mapToDouble(value -> value).toArray(), Double.NaN, List.of(Map.of()));
        for (List<Tuning.Candidate> next = search.next(true); !next.isEmpty(); next = search.next(true)) {
            List<ClaimRun> missing = next.stream()
                    .flatMap(one -> heldOut(contender, one.rate()).stream())
                    .filter(run -> find(run).isEmpty())
                    .toList();
            if (!missing.isEmpty()) return new Choice(Double.NaN, tried, missing);
            for (Tuning.Candidate one : next) {
                tried.put(one.rate(), mean(heldOut(contender, one.rate())));
                search.score(one, score(tried.get(one.rate())));
            }
        }
        return new Choice(search.best().map(Tuning.Candidate::rate).orElseGet(tried::firstKey), tried, List.of());
    }

    private double score(Outcome outcome) {
        return claim.goal().highest() ? outcome.value() : -outcome.value();
    }

    private List<ClaimRun> heldOut(Contender contender, double value) {
        return claim.tuningSeeds().stream()
                .map(seed -> run(contender, value, seed, true))
                .toList();
    }

    private List<ClaimRun> reported(Contender contender) {
        double chosen = tune(contender).chosen;
        return claim.seeds().stream()
                .map(seed -> run(contender, chosen, seed, false))
                .toList();
    }

    private List<Outcome> known(List<ClaimRun> runs) {
        return runs.stream().map(run -> find(run).orElseThrow()).toList();
    }

    /** The mean value, which is geometric with ratios and NaN if a run diverged, and the mean cost of the others. */
    private Outcome mean(List<ClaimRun> runs) {
        List<Outcome> known = known(runs);
        double[] values = known.stream().mapToDouble(Outcome::value).toArray();
        double value = claim.ratios() && values.length > 1
                ? StatUtils.geometricMean(values)
                : Arrays.stream(values).average().orElseThrow();
        double cost = known.stream()
                .mapToDouble(Outcome::cost)
                .filter(Double::isFinite)
                .average()
                .orElse(Double.NaN);
        return new Outcome(value, cost);
    }

    /** Prints a line when a contender is tuned, and when its last reported run is done. */
    private void announce(ClaimRun done) {
        if (done.heldOut()) {
            if (tune(done.contender()).missing.isEmpty()) System.out.println(done.contender() + ": tuned");
            return;
        }
        if (!reported(done.contender()).stream().allMatch(known::containsKey)) return;
        Side side = side(Role.SYSTEM, done.contender());
        System.out.println(done.contender() + ": " + claim.seeds().size() + " seeds done"
                + (side.tried().isEmpty() ? "" : ", " + side.tuned()));
    }

    private Side report(Role role, Contender contender) {
        Side side = side(role, contender);
        if (side.diverged() == claim.seeds().size()) System.err.println(contender + " diverged with every seed.");
        if (claim.unit().equals("bytes"))
            Job.unspent(side.cost(), contender.parts.bytes(), contender.parts.rounds())
                    .ifPresent(warning -> System.err.println(contender + ": " + warning));
        return side;
    }

    private void warnOfFailedTraining(Contender contender) {
        Map<Long, String> found = new LinkedHashMap<>();
        for (ClaimRun run : reported(contender))
            run.job().warning(known.get(run).result).ifPresent(warning -> found.put(run.seed(), warning));
        FailedTraining.summary(contender.toString(), found).ifPresent(System.err::println);
    }

    private Side side(Role role, Contender contender) {
        Choice tuning = tune(contender);
        List<ClaimRun> runs = reported(contender);
        Map<Double, Double> scores = new LinkedHashMap<>();
        tuning.tried.forEach((value, outcome) -> scores.put(value, outcome.value()));
        return new Side(
                role,
                contender.toString(),
                contender.code(tuning.chosen),
                contender.parts.parameter(),
                tuning.chosen,
                scores,
                known(runs).stream().map(Outcome::value).toList(),
                mean(runs).cost());
    }
}
