package grapevine.studies;

import static grapevine.base.Records.require;

import grapevine.base.Change;
import grapevine.base.Component;
import grapevine.base.Quoted;
import grapevine.data.tables.loading.NamedColumns;
import grapevine.data.text.WordCounts;
import grapevine.studies.internal.Embeddings;
import grapevine.studies.internal.metainf.Columns;
import grapevine.studies.internal.metainf.Quantities;
import grapevine.studies.internal.metainf.Regressor;
import grapevine.studies.internal.metainf.Timings;
import grapevine.studies.internal.metainf.Timings.Case;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import tech.tablesaw.api.DoubleColumn;
import tech.tablesaw.api.StringColumn;
import tech.tablesaw.api.Table;

/**
 * MetaInf on your timings: predicts how long each way to run a model takes, also for descriptions that were never timed,
 * and chooses the fastest within a budget. Immutable; it learns when it is first asked.
 *
 * <pre>{@code
 *   var selector = MethodSelector.of(Path.of("timings.csv"));      // task, model, method, hardware, seconds
 *   selector.choose("embed 8 texts of 20 words", "BERT with 12 layers", "a laptop with 4 cores");
 *   selector.choose("embed 8 texts of 20 words", "BERT with 12 layers", Map.of("a laptop", 1.0, "a GPU", 30.0), 0.5)
 * }</pre>
 *
 * <p>It does not extrapolate: a task that is larger than all timed ones gets about the time of the largest. {@link
 * MetaInf} has the equations.
 */
public final class MethodSelector {
    private static final int TREES = 100, MAX_TREES = 10_000;

    /**
     * A way to run a task.
     *
     * @param seconds the predicted time
     * @param cost the seconds times the hardware's price, which is 1 unless you give one
     */
    public record Choice(String method, String hardware, double seconds, double cost) {
        @Override
        public String toString() {
            return String.format(Locale.ROOT, "%s on %s: %.3g s, cost %.3g", method, hardware, seconds, cost);
        }
    }

    /**
     * How well methods were chosen.
     *
     * @param cases the combinations of task, model and hardware that were timed with two or more methods
     * @param accuracy the share of them in which the fastest was chosen
     * @param extraTime how much longer the chosen one took than the fastest, as a fraction, on average
     */
    public record Evaluation(int cases, double accuracy, double extraTime) {}

    /** The settings; a null embedding counts words, 0 neighbours stands for trees, and no methods for the timed ones. */
    record Settings(Embeddings embedding, boolean numbers, int trees, int neighbours, List<String> methods) {}

    private final Timings timings;
    private final Settings settings;
    private Columns columns;
    private Regressor regressor;

    MethodSelector(Timings timings) {
        this(timings, new Settings(null, true, TREES, 0, List.of()));
    }

    private MethodSelector(Timings timings, Settings settings) {
        this.timings = timings;
        this.settings = settings;
    }

    /**
     * Reads a CSV file with the columns task, model, method, hardware and seconds; others are ignored. The first four are
     * descriptions in your words. Repeated timings count as their geometric mean.
     *
     * @throws IllegalArgumentException with the line of an empty description or of a time that is not > 0
     */
    public static MethodSelector of(Path timings) {
        require(
                timings != null && Files.isRegularFile(timings),
                "MethodSelector.of(timings) needs a CSV file, got none at " + timings);
        return new MethodSelector(Timings.of(NamedColumns.of(timings, Timings.COLUMNS)));
    }

    /** The same for a table, which is copied. */
    public static MethodSelector of(Table timings) {
        return new MethodSelector(read("MethodSelector.of(timings)", timings));
    }

    private static Timings read(String call, Table table) {
        require(table != null, call + " needs a table, got null");
        return Timings.of(NamedColumns.of(table, Timings.COLUMNS));
    }

    /** CPU times of MiniLM, DistilBERT and two ResNets in this toolkit, each the shortest of three on one core. */
    public static Table measuredTimings() {
        try (Reader file = new InputStreamReader(
                MethodSelector.class.getResourceAsStream("timings.csv"), StandardCharsets.UTF_8)) {
            return Table.read().csv(file).setName("timings");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private <T> Change<MethodSelector, T> with(Component<Settings, T> setting) {
        return value -> new MethodSelector(timings, Change.of(settings, setting).to(value));
    }

    /** Turns descriptions into vectors with a language model, such as a {@code TextEmbedding}, instead of counting words. */
    public MethodSelector embedding(Function<String, double[]> embedding) {
        require(embedding != null, "embedding(embedding) needs a function, got null");
        return with(Settings::embedding).to(new Embeddings("embedding(embedding)", embedding));
    }

    /** Whether the numbers in a description, as in "8 texts" or "7B parameters", are features too; true by default. */
    public MethodSelector numbers(boolean numbers) {
        return with(Settings::numbers).to(numbers);
    }

    /** Predicts with this many boosted trees of depth 4; 100 by default. */
    public MethodSelector trees(int trees) {
        require(trees >= 1 && trees <= MAX_TREES, "trees(trees) needs 1 to " + MAX_TREES + " trees, got " + trees);
        return with(Settings::trees).to(trees).with(Settings::neighbours).to(0);
    }

    /** Predicts with the mean of this many nearest cases instead. */
    public MethodSelector neighbours(int cases) {
        require(cases >= 1, "neighbours(cases) needs cases >= 1, got " + cases);
        return with(Settings::neighbours).to(cases);
    }

    /**
     * Chooses among these methods, timed or not. By default they are those that were timed with the most similar model
     * and, if there are any, also on the most similar hardware.
     */
    public MethodSelector methods(String... methods) {
        require(methods != null && methods.length > 0, "methods(methods) needs at least 1 method, got none");
        return with(Settings::methods)
                .to(Arrays.stream(methods)
                        .map(method -> described("methods(methods)", method))
                        .distinct()
                        .toList());
    }

    private static String described(String call, String description) {
        require(
                description != null && !description.isBlank(),
                call + " needs descriptions, got " + (description == null ? null : "an empty one"));
        return Normalizer.normalize(description.strip(), Normalizer.Form.NFC);
    }

    private static Case described(String call, String task, String model, String hardware) {
        return new Case(described(call, task), described(call, model), described(call, hardware));
    }

    /** The method with the shortest predicted time. */
    public Choice choose(String task, String model, String hardware) {
        return ranked(described("choose(task, model, hardware)", task, model, hardware), 1)
                .get(0);
    }

    /**
     * The fastest method and hardware whose predicted cost is within a budget; empty if there is none.
     *
     * @param prices of a second on each hardware that you could use, >= 0
     * @param budget in the unit of the prices, >= 0
     */
    public Optional<Choice> choose(String task, String model, Map<String, ? extends Number> prices, double budget) {
        String call = "choose(task, model, prices, budget)";
        require(prices != null && !prices.isEmpty(), call + " needs the price of at least 1 hardware, got none");
        require(budget >= 0, call + " needs a budget >= 0, got " + budget);
        List<Choice> all = new ArrayList<>();
        prices.forEach((hardware, price) -> {
            require(
                    price != null && price.doubleValue() >= 0 && Double.isFinite(price.doubleValue()),
                    call + " needs finite prices >= 0, got " + price + " for " + Quoted.of(hardware));
            all.addAll(ranked(described(call, task, model, hardware), price.doubleValue()));
        });
        return all.stream()
                .filter(choice -> choice.cost() <= budget)
                .min(Comparator.comparingDouble(Choice::seconds)
                        .thenComparingDouble(Choice::cost)
                        .thenComparing(Choice::hardware));
    }

    /** The predicted seconds of each method to four digits, the fastest first. */
    public Table predict(String task, String model, String hardware) {
        List<Choice> all = ranked(described("predict(task, model, hardware)", task, model, hardware), 1);
        return Table.create(
                task,
                StringColumn.create("method", all.stream().map(Choice::method)),
                DoubleColumn.create("seconds", all.stream().mapToDouble(choice -> BigDecimal.valueOf(choice.seconds())
                        .round(new MathContext(4))
                        .doubleValue())));
    }

    /** Chooses for each case of other timings among the methods that they have for it, and compares with their fastest. */
    public Evaluation evaluate(Table timings) {
        int cases = 0, fastest = 0;
        double extraTime = 0;
        for (var timed : read("evaluate(timings)", timings).logs().entrySet()) {
            Map<String, Double> logs = timed.getValue();
            if (logs.size() < 2) continue;
            double lost =
                    logs.get(ranked(timed.getKey(), logs.keySet(), 1).get(0).method()) - Collections.min(logs.values());
            cases++;
            if (lost == 0) fastest++;
            extraTime += Math.expm1(lost);
        }
        require(cases > 0, "evaluate(timings) needs a case that was timed with 2 methods, got none");
        return new Evaluation(cases, (double) fastest / cases, extraTime / cases);
    }

    private synchronized List<Choice> ranked(Case fresh, double price) {
        if (!settings.methods().isEmpty()) return ranked(fresh, settings.methods(), price);
        learn();
        String model = columns.models().nearest(fresh.model()),
                hardware = columns.hardware().nearest(fresh.hardware());
        List<String> ofModel = methods(timed -> timed.model().equals(model));
        List<String> ofBoth = ofModel.stream()
                .filter(methods(timed -> timed.hardware().equals(hardware))::contains)
                .toList();
        return ranked(fresh, ofBoth.isEmpty() ? ofModel : ofBoth, price);
    }

    private List<String> methods(Predicate<Case> cases) {
        return timings.logs().keySet().stream()
                .filter(cases)
                .flatMap(timed -> timings.logs().get(timed).keySet().stream())
                .distinct()
                .toList();
    }

    private synchronized List<Choice> ranked(Case fresh, Collection<String> methods, double price) {
        learn();
        ToDoubleFunction<String> logs = regressor.of(fresh);
        return methods.stream()
                .map(method -> {
                    double seconds = Math.exp(logs.applyAsDouble(method));
                    return new Choice(method, fresh.hardware(), seconds, price * seconds);
                })
                .sorted(Comparator.comparingDouble(Choice::seconds))
                .toList();
    }

    private void learn() {
        if (regressor != null) return;
        Embeddings embedding = settings.embedding() != null
                ? settings.embedding()
                : new Embeddings("counting words", this::wordCounts);
        columns = Columns.of(timings, embedding, settings.numbers());
        regressor = settings.neighbours() > 0
                ? Regressor.neighbours(timings, columns, settings.neighbours())
                : TimingTrees.fit(timings, columns, settings.trees());
    }

    /** They have the length 1, or 0 without words. */
    private double[] wordCounts(String description) {
        float[] counts = WordCounts.of(List.of(settings.numbers() ? Quantities.without(description) : description));
        double length = Math.sqrt(IntStream.range(0, counts.length)
                .mapToDouble(k -> counts[k] * counts[k])
                .sum());
        return IntStream.range(0, counts.length)
                .mapToDouble(k -> counts[k] / Math.max(1, length))
                .toArray();
    }

    @Override
    public String toString() {
        return "MetaInf on " + timings.logs().size() + " cases and "
                + timings.methods().size() + " methods";
    }
}
