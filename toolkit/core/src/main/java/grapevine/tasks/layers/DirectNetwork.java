package grapevine.tasks.layers;

import static grapevine.machine.vector.Products.transpose;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import grapevine.data.Samples;
import grapevine.machine.Parallel;
import grapevine.machine.Workers;
import grapevine.machine.engines.ProductCache;
import grapevine.machine.vector.Arena;
import grapevine.machine.vector.Loop;
import grapevine.machine.vector.Matrix;
import grapevine.machine.vector.Products;
import grapevine.machine.vector.Scalar;
import grapevine.tasks.models.EngineLock;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.concurrent.CancellationException;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.ObjIntConsumer;

/**
 * Trains and tests a network of {@link Layer}s. A thread finishes one client, with all its steps of gradient descent,
 * while the model is in the cache. It takes a large batch in several passes, so memory does not grow with the batch.
 *
 * @param size the number of parameters, d
 * @param together the most examples in a pass
 * @param wholeBatches whether it normalises over batches; it can then only {@link #learn}, from batches that fit in a pass
 * @param dropouts its dropout layers, in the order of a pass
 * @param engineMasks whether these get PyTorch's masks, and not those of Java's generator
 * @param clips whether it can compute {@link #clippedSums}
 */
public record DirectNetwork(
        Layer layers,
        Objective objective,
        int size,
        int together,
        boolean wholeBatches,
        List<DropoutLayer> dropouts,
        boolean engineMasks,
        boolean clips) {
    private static final int JOB = 1 << 17; // parameters of the clients that a thread takes at a time
    private static final int TESTED_PASSES = 2, TESTED_MODELS = 8; // of a job

    /** Multiplies each row by its scalar argument. */
    static final Loop SCALE =
            Loop.of(body -> body.load(0).mul(Scalar.argument(0)).store(0));

    /** Whether it can compute with these models. */
    public boolean takes(NDArray X) {
        return X.getDataType() == DataType.FLOAT32
                && X.size() > 0
                && X.getShape().slice(1).equals(new Shape(size))
                && Products.availableFor(X.getManager());
    }

    /** The size of its embedding, if its examples consist of whole numbers below that. */
    public OptionalInt vocabulary() {
        return layers instanceof Sequence all && all.layers().get(0) instanceof LookupLayer first
                ? OptionalInt.of(first.size())
                : OptionalInt.empty();
    }

    /** Whether {@link #outputs} can read these inputs as examples of this shape. */
    public static boolean reads(NDArray inputs, Shape example) {
        return inputs.getDataType() == DataType.FLOAT32
                && inputs.size() > 0
                && inputs.size() <= Integer.MAX_VALUE / Float.BYTES
                && inputs.getShape().slice(1).equals(example)
                && Products.availableFor(inputs.getManager());
    }

    /**
     * The gradients of the mean losses, or the models after steps of gradient descent; shape (n, d), in X's manager.
     *
     * @param batches for each row of X, the batch of each step; called on any thread
     * @param learningRate of the steps; empty for the gradients
     */
    public NDArray learn(NDArray X, IntFunction<List<Examples>> batches, OptionalDouble learningRate) {
        NDArray all = X.getManager().create(X.getShape());
        Matrix[] models = Matrix.rowsOf(X), results = Matrix.rowsOf(all);
        if (engineMasks) EngineLock.LOCK.lock();
        try {
            eachRow(models.length, (job, r) -> {
                if (learningRate.isPresent()) models[r].copyTo(results[r]);
                for (Examples batch : batches.apply(r)) {
                    Masks masks = engineMasks
                            ? new EngineMasks(dropouts, batch, X.getManager(), job.arena)
                            : Masks.seeded(batch.seed());
                    if (learningRate.isEmpty()) job.addGradient(models[r], batch, masks, 1, results[r].clear());
                    else job.descend(results[r], batch, masks, learningRate.getAsDouble());
                    job.end();
                }
            });
        } finally {
            if (engineMasks) EngineLock.LOCK.unlock();
        }
        return all;
    }

    /**
     * The masks of Java's generator with which {@link #learn} trains on a batch of this size and seed: for each dropout
     * layer an array of shape (examples, units, 1).
     */
    public List<NDArray> masks(int examples, long seed, NDManager owner) {
        List<NDArray> all = dropouts.stream()
                .map(layer -> owner.create(new Shape(examples, layer.units(), 1)))
                .toList();
        Masks masks = Masks.seeded(seed);
        Arena arena = Arena.ofThread();
        for (int from = 0, mark = arena.mark(); from < examples; from += together, arena.release(mark))
            for (int k = 0, count = Math.min(together, examples - from); k < all.size(); k++)
                transpose(
                        masks.next(dropouts.get(k), count, arena),
                        Matrix.of(all.get(k)).rowRange(from, count));
        return all;
    }

    /**
     * The sums of the examples' gradients, each scaled to a norm of at most {@code clip}; shape (n, d), in X's manager. A
     * first backward pass finds the norms, and a second one starts from derivatives that are scaled by them.
     *
     * @param batch for each row of X; it may be empty
     */
    public NDArray clippedSums(NDArray X, IntFunction<Examples> batch, double clip) {
        NDArray all = X.getManager().create(X.getShape());
        Matrix[] models = Matrix.rowsOf(X), results = Matrix.rowsOf(all);
        eachRow(models.length, (job, r) -> job.addClipped(models[r], batch.apply(r), clip, results[r].clear()));
        return all;
    }

    /** The mean loss of each row of X on its batch, without dropout. */
    public float[] losses(NDArray X, IntFunction<Examples> batch) {
        Matrix[] models = Matrix.rowsOf(X);
        float[] losses = new float[models.length];
        eachRow(models.length, (job, r) -> {
            Examples examples = batch.apply(r);
            double[] sums = new double[objective.scores()];
            float[] noise = objective.noise(examples);
            for (int from = 0; from < examples.positions().length; from += together, job.endPass())
                job.score(layers, models[r], job.input(examples, noise, from), examples, from, sums);
            losses[r] = (float) (sums[sums.length - 1] / examples.positions().length);
        });
        return losses;
    }

    /** For each row of X and then each part of the examples, the sums of the objective's scores. */
    public double[][] test(NDArray X, Examples examples) {
        Matrix[] models = Matrix.rowsOf(X);
        float[] noise = objective.noise(examples);
        int each = TESTED_PASSES * together, parts = (examples.positions().length + each - 1) / each;
        int width = Math.min(together, Products.bestColumns());
        Layer tested = layers.forTests();
        double[][] sums = new double[models.length * parts][objective.scores()];
        each(parts * ((models.length + TESTED_MODELS - 1) / TESTED_MODELS), (job, k) -> {
            int part = k % parts, first = k / parts * TESTED_MODELS;
            int end = Math.min(examples.positions().length, (part + 1) * each);
            List<Matrix> some = Arrays.asList(models).subList(first, Math.min(models.length, first + TESTED_MODELS));
            for (int from = part * each; from < end; from += width, job.endPass()) {
                Matrix input = transpose(job.inputRows(examples, noise, from, width), job.arena);
                Layer shared = some.size() > 1 ? tested.preparedFor(input, some, job.arena) : tested;
                for (int r = first; r < first + some.size(); r++)
                    job.score(shared, models[r], input, examples, from, sums[r * parts + part]);
            }
        });
        return sums;
    }

    /**
     * A model's outputs without dropout, shape (b, ...), in the manager of the inputs.
     *
     * @param model shape (1, d)
     * @param inputs shape (b, ...), which it {@link #reads}
     * @param outputs their shape for one example
     */
    public NDArray outputs(NDArray model, NDArray inputs, Shape outputs) {
        int b = (int) inputs.size(0);
        NDArray all = inputs.getManager().create(new Shape(b).addAll(outputs));
        Matrix parameters = Matrix.rowsOf(model)[0], from = Matrix.of(inputs), to = Matrix.of(all);
        Runnable passes = () -> {
            Job job = new Job(Thread.currentThread());
            try {
                for (int e = 0; e < b; e += together, job.endPass()) {
                    int count = Math.min(together, b - e);
                    job.outputs(layers, parameters, transpose(from.rowRange(e, count), job.arena))
                            .copyTo(to.rowRange(e, count));
                }
            } finally {
                job.end();
            }
        };
        if (Products.THREADED) Parallel.alone("PyTorch", 0, passes);
        else passes.run();
        return all;
    }

    private void eachRow(int rows, ObjIntConsumer<Job> work) {
        int each = Math.max(1, Math.min(JOB / size, rows / 16));
        each((rows + each - 1) / each, (job, k) -> {
            for (int r = k * each; r < Math.min(rows, (k + 1) * each); r++) work.accept(job, r);
        });
    }

    private void each(int jobs, ObjIntConsumer<Job> work) {
        Thread caller = Thread.currentThread();
        IntConsumer one = k -> {
            Job job = new Job(caller);
            try {
                work.accept(job, k);
            } finally {
                job.end();
            }
        };
        ProductCache.withRoom(() -> {
            if (Products.THREADED || engineMasks) Parallel.eachWithBlas(jobs, one);
            else Workers.eachShort(jobs, one);
        });
    }

    /** The passes of one thread. */
    private final class Job {
        private final Thread caller;
        private final Arena arena = Arena.ofThread();
        private final int start = arena.mark();
        private int kept = start; // what lies below outlasts a pass

        Job(Thread caller) {
            this.caller = caller;
        }

        /** The layers add to the model itself, unless later passes need it as it was. */
        void descend(Matrix model, Examples batch, Masks masks, double learningRate) {
            Matrix before = batch.positions().length <= together ? model : model.copyTo(arena.matrix(1, size));
            addGradient(before, batch, masks, (float) -learningRate, model);
        }

        void addGradient(Matrix model, Examples batch, Masks masks, float factor, Matrix results) {
            kept = arena.mark();
            Pass pass = new Pass(model, results, masks, arena);
            float[] noise = objective.noise(batch);
            int[] positions = batch.positions();
            for (int from = 0; from < positions.length; from += together, endPass()) {
                Layer.Output output = layers.forward(input(batch, noise, from), pass);
                Matrix rows = derivatives(output, batch, from, factor / positions.length);
                output.backward().apply(transpose(rows, arena));
            }
        }

        /** A norm that is not finite spoils the sum, which is then computed again without such examples. */
        void addClipped(Matrix model, Examples batch, double clip, Matrix results) {
            BitSet notFinite = addClipped(model, batch, clip, results, new BitSet());
            if (!notFinite.isEmpty()) addClipped(model, batch, clip, results.clear(), notFinite);
        }

        /**
         * Returns the examples whose norms are not finite.
         *
         * @param leftOut examples that count as zero; they keep their places, and so the others keep their dropout
         */
        private BitSet addClipped(Matrix model, Examples batch, double clip, Matrix results, BitSet leftOut) {
            BitSet notFinite = new BitSet();
            GradientNorms norms = new GradientNorms(arena);
            Pass pass = new Pass(model, results, Masks.seeded(batch.seed()), arena, norms);
            float[] noise = objective.noise(batch);
            for (int from = 0; from < batch.positions().length; from += together, endPass()) {
                BitSet zeros = leftOut.get(from, from + together);
                Layer.Output output =
                        layers.forward(transpose(cleared(inputRows(batch, noise, from, together), zeros), arena), pass);
                Matrix rows = cleared(derivatives(output, batch, from, 1), zeros);
                float[] factors = norms.squared(rows, output.backward()::apply);
                for (int e = 0; e < factors.length; e++) {
                    if (!Float.isFinite(factors[e])) notFinite.set(from + e);
                    factors[e] = (float) Math.min(1, clip / Math.sqrt(factors[e]));
                }
                SCALE.run(new float[][] {factors}, 0, rows);
                output.backward().apply(transpose(rows, arena));
            }
            return notFinite;
        }

        private static Matrix cleared(Matrix rows, BitSet some) {
            some.stream().forEach(e -> rows.rowRange(e, 1).clear());
            return rows;
        }

        /** Those of the losses at the output, times the factor, with a row for each example. */
        private Matrix derivatives(Layer.Output output, Examples batch, int from, float factor) {
            Matrix rows = transpose(output.value(), arena);
            float[] row = new float[rows.columns()];
            for (int e = 0; e < rows.rows(); e++) {
                rows.read(e, 0, row, 0, row.length);
                objective.derivatives(
                        row, batch.samples(), batch.positions()[from + e], factor * (float) batch.weight(from + e));
                rows.write(e, 0, row, 0, row.length);
            }
            return rows;
        }

        void score(Layer network, Matrix model, Matrix input, Examples examples, int from, double[] sums) {
            int mark = arena.mark();
            Matrix rows = outputs(network, model, input);
            float[] row = new float[rows.columns()];
            for (int e = 0; e < rows.rows(); e++) {
                rows.read(e, 0, row, 0, row.length);
                int loss = sums.length - 1;
                double before = sums[loss], weight = examples.weight(from + e);
                if (weight != 1) sums[loss] = 0;
                objective.score(row, examples.samples(), examples.positions()[from + e], sums);
                if (weight != 1) sums[loss] = before + weight * sums[loss];
            }
            arena.release(mark);
        }

        /** With a row for each example. */
        Matrix outputs(Layer network, Matrix model, Matrix input) {
            return transpose(
                    network.forward(input, new Pass(model, null, null, arena)).value(), arena);
        }

        /** The examples of the pass that begins with this one, as columns. */
        Matrix input(Examples examples, float[] noise, int from) {
            return transpose(inputRows(examples, noise, from, together), arena);
        }

        Matrix inputRows(Examples examples, float[] noise, int from, int most) {
            if (caller.isInterrupted()) throw new CancellationException();
            Samples samples = examples.samples();
            int[] positions = examples.positions();
            int width = objective.inputs(samples), more = noise.length / positions.length;
            Matrix rows = arena.matrix(Math.min(most, positions.length - from), width + more);
            for (int e = 0; e < rows.rows(); e++) {
                rows.write(e, 0, samples.features(), positions[from + e] * samples.width(), width);
                if (more > 0) rows.write(e, width, noise, (from + e) * more, more);
            }
            return rows;
        }

        void endPass() {
            arena.release(kept);
        }

        void end() {
            kept = start;
            endPass();
        }
    }
}
