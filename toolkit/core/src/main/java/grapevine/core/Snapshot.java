package grapevine.core;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import grapevine.base.Records;
import grapevine.core.measures.TestedClients;
import grapevine.core.traits.MixedArchitectures;
import grapevine.core.traits.Shiftable;
import grapevine.graph.RoundContext;
import grapevine.machine.Windows;
import grapevine.machine.fusion.RowMoments;
import grapevine.machine.fusion.SparseRows;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** The clients at one moment, for metrics. Values that several metrics need are computed once. */
public final class Snapshot {
    private static final int LARGE = 1024; // numbers in a model for which it pays to see whether all are equal

    private final Algorithm.State state;
    private final Algorithm<?> algorithm;
    private final Task task;
    private final List<NDArray> draws;
    private final boolean keepsDraws;
    private final int[] clients; // of each row; null: all in order
    private final NDArray buffers; // null: none
    private final UnaryOperator<NDArray> shared; // null: all columns are shared
    private Snapshot survivors = this;
    private Supplier<Map<String, double[]>> traffic = Map::of;
    private Supplier<Map<String, Supplier<NDArray>>> memory = Map::of;
    private int round;
    private boolean everyClient; // whether all are tested, however many
    private boolean sampled; // whether a metric has used a sample of them
    private RandomStreams streams = new RandomStreams(0);
    private NDArray sharedModels;
    private double sharedDisagreement = Double.NaN;
    private NDArray variance;
    private NDArray meanModel;
    private RowMoments moments;
    private Boolean equalModels;
    private double disagreement = Double.NaN;
    private Map<String, double[]> clientScores;
    private Map<String, double[]> meanScores;

    /**
     * @param draws the models kept so far
     * @param keepsDraws whether the run keeps draws
     */
    public Snapshot(Algorithm.State state, Algorithm<?> algorithm, Task task, List<NDArray> draws, boolean keepsDraws) {
        this(state, algorithm, task, draws, keepsDraws, null);
    }

    /** The same for some of the clients, whose rows the state has. */
    public Snapshot(
            Algorithm.State state,
            Algorithm<?> algorithm,
            Task task,
            List<NDArray> draws,
            boolean keepsDraws,
            int[] clients) {
        this(state, algorithm, task, draws, keepsDraws, clients, null);
    }

    /** The same with the buffers that all clients keep for a {@link LocalOptimizer}; null if they keep none. */
    public Snapshot(
            Algorithm.State state,
            Algorithm<?> algorithm,
            Task task,
            List<NDArray> draws,
            boolean keepsDraws,
            int[] clients,
            NDArray buffers) {
        this(state, algorithm, task, draws, keepsDraws, clients, buffers, null);
    }

    /** The same for clients that keep layers local; {@code shared} cuts these out of models, and is null without any. */
    public Snapshot(
            Algorithm.State state,
            Algorithm<?> algorithm,
            Task task,
            List<NDArray> draws,
            boolean keepsDraws,
            int[] clients,
            NDArray buffers,
            UnaryOperator<NDArray> shared) {
        this.shared = shared;
        this.buffers = buffers;
        this.clients = clients == null ? null : clients.clone();
        this.state = state;
        this.algorithm = algorithm;
        this.task = task;
        this.draws = draws;
        this.keepsDraws = keepsDraws;
    }

    /** A copy in which only some of the clients have not crashed; both have their rows in the clients' order. */
    public Snapshot withSurvivors(Snapshot some) {
        Records.require(some != null, "withSurvivors(some) needs a snapshot, got null");
        Snapshot all = new Snapshot(state, algorithm, task, draws, keepsDraws, clients, buffers, shared);
        all.survivors = some;
        all.traffic = traffic;
        all.memory = memory;
        all.round = round;
        all.everyClient = everyClient;
        all.streams = streams;
        return all;
    }

    /** A copy whose {@link #traffic} comes from these counts. */
    public Snapshot withTraffic(Supplier<Map<String, double[]>> counts) {
        Snapshot counted = withSurvivors(survivors);
        if (survivors == this) counted.survivors = counted;
        counted.traffic = counts;
        return counted;
    }

    /** A copy whose {@link #context} is that of a run with these streams after so many rounds. */
    public Snapshot withRound(int rounds, RandomStreams random) {
        Snapshot copy = withTraffic(traffic);
        copy.round = rounds;
        copy.streams = random;
        return copy;
    }

    /** A copy whose {@link #state} also has these arrays, which a {@link ClientAlgorithm} keeps by name. */
    public Snapshot withMemory(Supplier<Map<String, Supplier<NDArray>>> arrays) {
        Snapshot copy = withTraffic(traffic);
        copy.memory = arrays;
        return copy;
    }

    /** A copy that tests all clients, also if {@linkplain Task#tested that takes long}. */
    public Snapshot withEveryClient() {
        Snapshot copy = withTraffic(traffic);
        if (survivors != this) copy.survivors = survivors.withEveryClient();
        copy.everyClient = true;
        return copy;
    }

    /** The rounds done, the clients and random numbers. These restart with each call, so no metric affects another. */
    public RoundContext context() {
        int[] all = IntStream.range(0, (int) models().size(0)).map(this::client).toArray();
        return new RoundContext(round, all, client -> streams.of("metric", round, client));
    }

    /** A component of the algorithm's state. A number has the shape (1, 1), and a boolean is 0 or 1. */
    public NDArray state(String name) {
        Map<String, Object> parts = Records.components((Record) state);
        memory.get().forEach(parts::putIfAbsent);
        Object value = parts.get(name) instanceof Supplier<?> kept ? kept.get() : parts.get(name);
        Records.require(value != null, "state(name) needs one of " + parts.keySet() + ", got " + name);
        if (value instanceof NDArray array) return array;
        double number = value instanceof Boolean flag ? (flag ? 1 : 0) : ((Number) value).doubleValue();
        return models().getManager().create(new double[][] {{number}});
    }

    /** What each client has sent and received, by the names of {@link grapevine.metrics.ClientTraffic}. */
    public Map<String, double[]> traffic() {
        return traffic.get();
    }

    /** The snapshot without the rows of crashed clients; this one if it has none. */
    public Snapshot survivors() {
        return survivors;
    }

    /** The models X, shape (n, d), of the earlier rounds kept as draws, the oldest first. */
    public List<NDArray> draws() {
        return draws;
    }

    /** Whether the run keeps draws. */
    public boolean keepsDraws() {
        return keepsDraws;
    }

    /** X, shape (n, d). */
    public NDArray models() {
        return state.models();
    }

    /** The arrays in which clients keep a row each between rounds: the state's, and their optimizer's buffers. */
    public List<NDArray> clientArrays() {
        List<NDArray> arrays = new ArrayList<>();
        for (Object value : Records.components((Record) state).values())
            if (value instanceof NDArray array && !array.isScalar() && array.size(0) == models().size(0))
                arrays.add(array);
        if (buffers != null) arrays.add(buffers);
        memory.get().values().stream()
                .map(Supplier::get)
                .filter(kept -> kept.size(0) == models().size(0))
                .forEach(arrays::add);
        return arrays;
    }

    /** The client whose model is this row of {@link #models}; attackers have no rows. */
    public int client(int row) {
        return clients == null ? row : clients[row];
    }

    /** A model of shape (1, d) as the client of this row uses it, for testing; see {@link Statistics#append}. */
    public NDArray usedBy(int row, NDArray model) {
        return task.statistics().append(model, client(row));
    }

    /** The models that clients use themselves; usually {@link #models}. */
    public NDArray personal() {
        return state.personal();
    }

    /** s2, shape (n, d), if clients have posteriors N(x_i, diag(s2_i)) over models; else empty. */
    public Optional<NDArray> variance() {
        if (variance == null && state instanceof Posterior posterior) variance = posterior.variance();
        return Optional.ofNullable(variance);
    }

    public Algorithm<?> algorithm() {
        return algorithm;
    }

    public Task task() {
        return task;
    }

    /** The mean over the clients that have not crashed, shape (1, d). */
    public NDArray meanModel() {
        MixedArchitectures.refuse(task, "the mean model", "name a client, as in model(client) or scores(client)");
        if (survivors != this) return survivors.meanModel();
        if (meanModel == null)
            meanModel = equalModels()
                    ? models().get("0:1").duplicate()
                    : moments().map(RowMoments::mean).orElseGet(() -> models().mean(new int[] {0}, true));
        return meanModel;
    }

    /** Empty unless the absent clients share one row. */
    private Optional<RowMoments> moments() {
        if (moments == null)
            moments = SparseRows.of(models())
                    .map(X -> RowMoments.of(X, all -> all))
                    .orElse(null);
        return Optional.ofNullable(moments);
    }

    /** As at the start, and with a server: then one model is measured for all. */
    private boolean equalModels() {
        if (equalModels == null) equalModels = models().getShape().get(1) >= LARGE && Windows.equalRows(models());
        return equalModels;
    }

    /** sum_i ||x_i - x_bar||^2; exactly 0 if all models are equal. */
    public double disagreement() {
        MixedArchitectures.refuse(task, "the distance between models", "compare their scores instead");
        if (equalModels()) return 0;
        if (Double.isNaN(disagreement))
            disagreement = moments().map(RowMoments::squares).orElseGet(() -> disagreement(models()));
        return disagreement;
    }

    private static double disagreement(NDArray X) {
        NDArray apart = X.sub(X.get("0:1")); // rounding in the mean itself would look like disagreement
        NDArray sum = apart.subi(apart.mean(new int[] {0}, true)).muli(apart).sum();
        return sum.toType(DataType.FLOAT64, false).getDouble();
    }

    /** X without the {@linkplain LocalParameters local layers}: what clients are meant to agree on. */
    public NDArray sharedModels() {
        if (sharedModels == null) sharedModels = shared == null ? models() : shared.apply(models());
        return sharedModels;
    }

    /** The number of weights in each of the {@link #sharedModels}. */
    public long sharedSize() {
        return (shared == null ? models() : shared.apply(models().get("0:1"))).size(1);
    }

    /** The {@link #disagreement()} of the {@link #sharedModels}. */
    public double sharedDisagreement() {
        if (shared == null) return disagreement();
        if (Double.isNaN(sharedDisagreement))
            sharedDisagreement = SparseRows.of(models())
                    .map(X -> RowMoments.of(X, shared).squares())
                    .orElseGet(() -> equalModels() ? 0 : disagreement(sharedModels()));
        return sharedDisagreement;
    }

    /** The task's scores of each client's model. A curve takes a random sample if testing all {@linkplain Task#tested takes long}. */
    public Map<String, double[]> clientScores() {
        if (survivors != this && models().size(0) > mostTested()) return survivors.clientScores();
        if (clientScores != null) return clientScores;
        if (Shiftable.isShifted(task)) clientScores = scoreClients(((Shiftable) task)::evaluateFor);
        else if (!task.statistics().perClient() && equalModels()) clientScores = repeated(meanScores());
        else clientScores = scoreClients((X, _) -> task.evaluate(X));
        return clientScores;
    }

    /**
     * The scores of the {@linkplain #testedRows tested} clients' models. Of many clients, only some are read at a time.
     *
     * @param scorer gets models as they are {@linkplain #usedBy used} and their clients, and gives a number for each
     */
    public Map<String, double[]> scoreClients(BiFunction<NDArray, int[], Map<String, double[]>> scorer) {
        int[] rows = sampleRows();
        if (models().size(0) <= task.tested()) return scoreRows(models(), rows, scorer);
        boolean byModel = !Shiftable.isShifted(task) && !task.statistics().perClient(); // whichever client has it
        if (byModel && Windows.equalRows(models())) return repeated(scoreRows(new int[] {0}, scorer));
        sampled |= rows.length < models().size(0);
        if (!byModel || SparseRows.of(models()).isEmpty()) return scoreInParts(rows, scorer);
        // The clients that have never taken part share one row, so the first of them stands for all.
        BitSet written = new BitSet();
        IntStream.of(SparseRows.of(models()).orElseThrow().writtenRows()).forEach(written::set);
        int[] standIns = IntStream.of(rows)
                .map(row -> written.get(row) ? row : written.nextClearBit(0))
                .toArray();
        int[] distinct = IntStream.of(standIns).distinct().sorted().toArray();
        Map<String, double[]> scores = scoreInParts(distinct, scorer);
        scores.replaceAll((name, each) -> IntStream.of(standIns)
                .mapToDouble(row -> each[Arrays.binarySearch(distinct, row)])
                .toArray());
        return scores;
    }

    private Map<String, double[]> scoreInParts(int[] rows, BiFunction<NDArray, int[], Map<String, double[]>> scorer) {
        Map<String, double[]> scores = new LinkedHashMap<>();
        for (int from = 0; from < rows.length; from += task.tested()) {
            int[] some = Arrays.copyOfRange(rows, from, Math.min(rows.length, from + task.tested()));
            for (var score : scoreRows(some, scorer).entrySet()) {
                double[] all = scores.computeIfAbsent(score.getKey(), _ -> new double[rows.length]);
                System.arraycopy(score.getValue(), 0, all, from, some.length);
            }
        }
        return scores;
    }

    private Map<String, double[]> scoreRows(int[] rows, BiFunction<NDArray, int[], Map<String, double[]>> scorer) {
        try (NDManager scope = models().getManager().newSubManager()) {
            NDArray some = SparseRows.of(models()).map(X -> X.read(rows, scope)).orElseGet(() -> models().get(
                            scope.create(rows)));
            some.attach(scope);
            return scoreRows(some, rows, scorer);
        }
    }

    private Map<String, double[]> scoreRows(
            NDArray X, int[] rows, BiFunction<NDArray, int[], Map<String, double[]>> scorer) {
        int[] some = Arrays.stream(rows).map(this::client).toArray();
        return scorer.apply(task.statistics().append(X, some), some);
    }

    /** The scores of one model for each client that is tested. */
    private Map<String, double[]> repeated(Map<String, double[]> scores) {
        long tested = Math.min(models().size(0), mostTested());
        Map<String, double[]> repeated = new LinkedHashMap<>();
        scores.forEach((name, one) -> repeated.put(
                name, DoubleStream.generate(() -> one[0]).limit(tested).toArray()));
        return repeated;
    }

    private int mostTested() {
        return everyClient ? Integer.MAX_VALUE : task.tested();
    }

    /** The rows of X behind {@link #clientScores}: all, or a sample. */
    public int[] testedRows() {
        int[] rows = sampleRows();
        sampled |= rows.length < models().size(0);
        return rows;
    }

    private int[] sampleRows() {
        int n = (int) models().size(0);
        if (n <= mostTested()) return IntStream.range(0, n).toArray();
        if (survivors != this)
            return Arrays.stream(survivors.sampleRows())
                    .map(survivors::client)
                    .map(client -> clients == null ? client : Arrays.binarySearch(clients, client))
                    .toArray();
        return TestedClients.among(n, mostTested());
    }

    /** Whether a metric has left out clients that count, and whose scores may differ. */
    public boolean hasSampledClients() {
        return survivors.sampled;
    }

    /** The task's scores of the mean model. */
    public Map<String, double[]> meanScores() {
        if (survivors != this) return survivors.meanScores();
        if (meanScores == null && Shiftable.isShifted(task)) {
            meanScores = ((Shiftable) task)
                    .evaluateFor(
                            meanModel(),
                            Arrays.stream(testedRows()).map(this::client).toArray());
            meanScores.replaceAll(
                    (name, each) -> new double[] {Arrays.stream(each).average().orElseThrow()});
        }
        if (meanScores == null) meanScores = task().evaluate(meanModel());
        return meanScores;
    }

    /** The algorithm and the task. It reads no arrays, since these are freed once the measurement is over. */
    @Override
    public String toString() {
        return "Snapshot of " + algorithm + " on " + task;
    }
}
