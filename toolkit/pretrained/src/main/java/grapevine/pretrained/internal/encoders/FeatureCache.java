package grapevine.pretrained.internal.encoders;

import ai.djl.ndarray.NDManager;
import grapevine.base.Notice;
import grapevine.base.files.UserCache;
import grapevine.core.Engines;
import grapevine.data.DataFolder;
import grapevine.data.io.FileLocks;
import grapevine.data.io.Reading;
import grapevine.machine.Parallel;
import grapevine.machine.Workers;
import grapevine.pretrained.internal.files.ModelFiles;
import java.io.IOException;
import java.nio.FloatBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * The features that one model gives some inputs. They are read from disk as far as they are there; the rest is computed
 * and appended by one process at a time. The model is opened only if something is missing.
 */
public final class FeatureCache {
    /** Part of every key, and so of the checksums of data sets. Raise it only when an encoder's results change beyond rounding. */
    static final int VERSION = 1;

    static final String ENGINE = "PyTorch";
    private static final long REPORT_EVERY = TimeUnit.SECONDS.toNanos(2);

    private final String name, key;
    private final Supplier<ModelFiles> model;
    private final Inputs inputs;
    private List<float[]> chunks = new ArrayList<>();

    /**
     * Computes the key.
     *
     * @param name what messages call the inputs, such as "CIFAR-100, training"
     * @param sha256 the checksum of the model
     */
    public FeatureCache(String name, String sha256, Supplier<ModelFiles> model, Inputs inputs) {
        this.name = name;
        this.model = model;
        this.inputs = inputs;
        MessageDigest digest = DigestUtils.getSha256Digest();
        Inputs.add(digest, VERSION + " " + sha256 + " " + inputs.noun() + " " + inputs.chunk());
        inputs.contents().accept(digest);
        key = HexFormat.of().formatHex(digest.digest());
    }

    static Path folder() {
        String named = System.getProperty("grapevine.features", System.getenv("GRAPEVINE_FEATURES"));
        return named == null || named.isBlank() ? UserCache.folder("features") : Path.of(named);
    }

    /** The SHA-256 of the model, the inputs and the options. */
    public String key() {
        return key;
    }

    /** The features of all inputs, one after the other. If the folder cannot be used, they are computed without it. */
    public float[] load() {
        return load("");
    }

    /** As {@link #load()}, in a subfolder. */
    public float[] load(String subfolder) {
        Path file = folder().resolve(subfolder).resolve(key + ".features");
        try {
            chunks = FeatureFile.read(file, inputs.chunks());
            if (!isComplete() && !DataFolder.isReadOnly())
                FileLocks.hold(file.resolveSibling(key + ".lock"), "computes the features of " + name, () -> {
                    chunks = FeatureFile.read(file, inputs.chunks());
                    complete(first -> FeatureFile.append(file, chunks, first));
                });
        } catch (IOException e) {
            warnNotKept(e);
        }
        return compute();
    }

    /**
     * The features of each input, kept in a file of its own. So data sets that share inputs, such as one and its corrupted
     * copy, share the work.
     *
     * @param at the inputs at some of the positions 0 .. count - 1, each as a chunk
     */
    static float[][] loadEach(
            String name, String sha256, Supplier<ModelFiles> model, int count, Function<int[], Inputs> at) {
        Path folder = folder().resolve("maps");
        Path[] files = new Path[count];
        float[][] rows = new float[count][];
        for (int k = 0; k < count; k++) {
            FeatureCache one = new FeatureCache(name, sha256, model, at.apply(new int[] {k}));
            one.requireNoInterrupt();
            files[k] = folder.resolve(one.key);
            rows[k] = stored(files[k]);
        }
        int[] missing = IntStream.range(0, count).filter(k -> rows[k] == null).toArray();
        FeatureCache rest = new FeatureCache(name, sha256, model, at.apply(missing));
        try {
            if (!DataFolder.isReadOnly())
                rest.complete(first -> {
                    Files.createDirectories(folder);
                    for (int k = first; k < rest.chunks.size(); k++)
                        FeatureFile.append(files[missing[k]], List.of(rest.chunks.get(k)), 0);
                });
        } catch (IOException e) {
            rest.warnNotKept(e);
        }
        rest.complete(first -> {});
        for (int k = 0; k < missing.length; k++) rows[missing[k]] = rest.chunks.get(k);
        return rows;
    }

    /** The only chunk of a file; null if it is missing or damaged. */
    private static float[] stored(Path file) {
        try {
            return FeatureFile.read(file, 1).stream().findFirst().orElse(null);
        } catch (IOException unreadable) {
            return null; // it is computed again, with a warning if it cannot be written either
        }
    }

    private void warnNotKept(IOException e) {
        requireNoInterrupt();
        Notice.FEATURES_NOT_KEPT.print("The features of " + name + " are not kept on disk: " + Reading.reason(e)
                + "; let GRAPEVINE_FEATURES name another folder");
    }

    /** The same without the disk. */
    public float[] compute() {
        complete(first -> {});
        FloatBuffer all = FloatBuffer.allocate(
                Math.toIntExact(chunks.stream().mapToLong(chunk -> chunk.length).sum()));
        chunks.forEach(all::put);
        return all.array();
    }

    private boolean isComplete() {
        return chunks.size() == inputs.chunks();
    }

    /** Is told the first of some new chunks. */
    private interface Store<E extends Exception> {
        void from(int first) throws E;
    }

    private <E extends Exception> void complete(Store<E> store) throws E {
        if (isComplete()) return;
        try (ModelFiles files = model.get();
                NDManager manager = Engines.manager(ENGINE)) {
            Inputs.Encoder encoder = inputs.encoder().apply(files, manager);
            long begun = System.nanoTime(), reported = begun;
            int before = inputs.start(chunks.size());
            while (!isComplete()) {
                requireNoInterrupt();
                int first = chunks.size();
                chunks.addAll(next(encoder, first, files.name()));
                store.from(first);
                long now = System.nanoTime();
                if (now - reported > REPORT_EVERY || (isComplete() && reported != begun)) {
                    report(before, (now - begun) / 1e9);
                    reported = now;
                }
            }
        }
    }

    /** One chunk for each processor. */
    private List<float[]> next(Inputs.Encoder encoder, int first, String modelName) {
        float[][] next = new float[Math.min(Workers.number(), inputs.chunks() - first)][];
        try {
            Parallel.each(
                    ENGINE,
                    next.length,
                    k -> next[k] = encoder.encode(inputs.start(first + k), inputs.start(first + k + 1)));
        } catch (CancellationException withoutMessage) {
            requireNoInterrupt();
            throw withoutMessage;
        }
        for (float[] chunk : next)
            for (float value : chunk)
                if (!Float.isFinite(value))
                    throw new IllegalArgumentException(
                            modelName + " needs weights that give finite features, got " + value);
        Reading.requireMemory(
                name,
                inputs.count(),
                next[0].length / (inputs.start(first + 1) - inputs.start(first)),
                Runtime.getRuntime().maxMemory() / 2);
        return Arrays.asList(next);
    }

    private void report(int before, double seconds) {
        int done = inputs.start(chunks.size());
        String left = String.format(Locale.ROOT, ", %.0f s left", seconds * (inputs.count() - done) / (done - before));
        Notice.COMPUTING_FEATURES.write(String.format(
                Locale.ROOT,
                "\r%s: features of %,d of %,d %s%-16s",
                name,
                done,
                inputs.count(),
                inputs.noun(),
                isComplete() ? "" : left));
        if (isComplete()) Notice.COMPUTING_FEATURES.print("");
    }

    private void requireNoInterrupt() {
        if (Thread.currentThread().isInterrupted())
            throw new CancellationException("the features of " + name + " need to be computed, got an interrupt; load"
                    + " them again, and it goes on from there");
    }
}
