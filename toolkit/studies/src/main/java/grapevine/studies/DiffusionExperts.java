package grapevine.studies;

import static grapevine.core.Records.require;

import grapevine.charts.Pictures;
import grapevine.core.History;
import grapevine.data.Dataset;
import grapevine.data.Samples;
import grapevine.studies.internal.diffusion.Flow;
import grapevine.studies.internal.diffusion.FlowTraining;
import grapevine.studies.internal.diffusion.LatentSpace;
import grapevine.studies.internal.experts.Rows;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import tech.tablesaw.api.DoubleColumn;
import tech.tablesaw.api.IntColumn;
import tech.tablesaw.api.StringColumn;
import tech.tablesaw.api.Table;
import tech.tablesaw.columns.numbers.NumberColumnFormatter;

/**
 * The experts and the router that {@link DecentralizedDiffusion} has trained. Immutable.
 *
 * <pre>{@code
 *   model.sample(100, 0);              // all experts, weighted by the router
 *   model.topK(1).sample(100, 0);      // only the likeliest at each step
 *   model.expert(3).sample(100, 0);    // one expert alone
 * }</pre>
 */
public final class DiffusionExperts {
    private static final int MOST_NUMBERS = 100_000_000, MOST_PICTURES = 100, MOST_COMPARED = 5000;

    private final Trained trained;
    private final int topK, only;

    /** What all ways to sample share. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Trained(Dataset data, LatentSpace space, int[] clusters, Flow flow, History history, long flops) {}

    DiffusionExperts(Dataset data, FlowTraining training, History history) {
        this(
                new Trained(
                        data,
                        training.space(),
                        training.clusters(),
                        training.flow(),
                        history,
                        training.flopsPerStep() * history.last().round()),
                training.flow().experts(),
                -1);
    }

    private DiffusionExperts(Trained trained, int topK, int only) {
        this.trained = trained;
        this.topK = topK;
        this.only = only;
    }

    /** The number of experts. */
    public int experts() {
        return trained.flow.experts();
    }

    /** A copy that asks only the k likeliest experts at each step; with 1, a sample costs about as much as from one model. */
    public DiffusionExperts topK(int k) {
        require(k >= 1 && k <= experts(), "topK(k) needs k from 1 to " + experts() + ", got " + k);
        return new DiffusionExperts(trained, k, -1);
    }

    /** A copy in which expert k, counted from 0, generates alone, without the router. */
    public DiffusionExperts expert(int k) {
        require(k >= 0 && k < experts(), "expert(k) needs k from 0 to " + (experts() - 1) + ", got " + k);
        return new DiffusionExperts(trained, 1, k);
    }

    /**
     * New examples, encoded like the training examples; images whose pixels were in [0, 1] are clipped to it. The label
     * of an example is the expert that had the most weight at the end, not a class.
     */
    public Samples sample(int count, long seed) {
        int most = MOST_NUMBERS / trained.data.train().width();
        require(count >= 1 && count <= most, "sample(count, seed) needs a count from 1 to " + most + ", got " + count);
        return sample(count, only, seed);
    }

    private Samples sample(int count, int expert, long seed) {
        Flow.Generated made = trained.flow.generate(count, topK, expert, seed);
        float[] features = trained.space.decode(made.points());
        if (hasPixels()) for (int k = 0; k < features.length; k++) features[k] = Math.max(0, Math.min(1, features[k]));
        return new Samples(features, made.experts());
    }

    private boolean hasPixels() {
        if (trained.data.shape().size() != 3) return false;
        for (float feature : trained.data.train().features()) if (feature < 0 || feature > 1) return false;
        return true;
    }

    /** A row of new images as {@link #sample} gives them, and below it one from each expert alone. */
    public Pictures pictures(int count, long seed) {
        List<Integer> shape = trained.data.shape();
        require(
                hasPixels() && (shape.get(0) == 1 || shape.get(0) == 3),
                "pictures(count, seed) needs images with 1 or 3 channels in [0, 1], got " + trained.data.name()
                        + " with the shape " + shape + "; call sample(count, seed)");
        require(
                count >= 1 && count <= MOST_PICTURES,
                "pictures(count, seed) needs a count from 1 to " + MOST_PICTURES + ", got " + count);
        Pictures pictures = Pictures.none();
        int last = only >= 0 || experts() == 1 ? only : experts() - 1;
        for (int k = only; k <= last; k++) {
            Samples made = sample(count, k, seed + k - only);
            List<float[]> row = IntStream.range(0, count)
                    .mapToObj(i -> made.at(i).features())
                    .toList();
            pictures = pictures.row(k < 0 ? "all experts" : "expert " + k, row, shape);
        }
        return pictures;
    }

    /** The cluster of each training example, which is the expert that has learned from it. */
    public int[] clusters() {
        return trained.clusters.clone();
    }

    /** For each example, without noise, the router's probability of each expert. */
    public double[][] router(Samples examples) {
        requireExamples("router(examples)", examples);
        return trained.flow.probabilities(trained.space.encode(examples), new double[examples.size()]);
    }

    /**
     * The energy distance between these examples, from 2 to 5,000, and as many new ones: near 0 if both have the same
     * distribution, and then sometimes below.
     */
    public double energyDistance(Samples examples, long seed) {
        requireExamples("energyDistance(examples, seed)", examples);
        require(
                examples.size() >= 2 && examples.size() <= MOST_COMPARED,
                "energyDistance(examples, seed) needs 2 to " + MOST_COMPARED + " examples, got " + examples.size()
                        + "; choose some with examples.at(positions)");
        return DecentralizedDiffusion.energyDistance(Rows.of(sample(examples.size(), seed)), Rows.of(examples));
    }

    private void requireExamples(String call, Samples examples) {
        int width = trained.data.train().width();
        require(
                examples != null && examples.width() == width,
                call + " needs " + width + " features per example, got "
                        + (examples == null ? null : examples.width()));
        for (float feature : examples.features())
            if (!Float.isFinite(feature))
                throw new IllegalArgumentException(call + " needs finite features, got " + feature);
    }

    /** The {@code loss} of the combined flow on up to 500 test examples, while it was trained. */
    public History history() {
        return trained.history;
    }

    /** The floating-point operations that the experts and the router took to train: six for each weight and example. */
    public long flops() {
        return trained.flops;
    }

    /** Each cluster's size, its most frequent class, and the share of that class. */
    public Table table() {
        List<String> names = trained.data.classes();
        double[][] counts = new double[experts()][names.size()];
        for (int i = 0; i < trained.clusters.length; i++)
            counts[trained.clusters[i]][trained.data.train().labels()[i]]++;
        IntColumn sizes = IntColumn.create("examples");
        StringColumn classes = StringColumn.create("most frequent class");
        DoubleColumn shares = DoubleColumn.create("its share");
        for (double[] cluster : counts) {
            double size = Arrays.stream(cluster).sum();
            sizes.append((int) size);
            classes.append(names.get(Rows.argMax(cluster)));
            shares.append(cluster[Rows.argMax(cluster)] / size);
        }
        shares.setPrintFormatter(NumberColumnFormatter.fixedWithGrouping(2));
        return Table.create("Clusters", IntColumn.indexColumn("expert", experts(), 0), sizes, classes, shares);
    }

    /** Its size and its data. */
    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "%d x %,d weights that generate %s in %d dimensions, by %s",
                experts(),
                trained.flow.expertSize(),
                trained.data.name(),
                trained.flow.dimensions(),
                only >= 0 ? "expert " + only : topK == experts() ? "all experts" : "the likeliest " + topK);
    }
}
