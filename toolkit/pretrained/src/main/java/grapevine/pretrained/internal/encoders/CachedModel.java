package grapevine.pretrained.internal.encoders;

import ai.djl.ndarray.NDManager;
import grapevine.base.Notice;
import grapevine.core.Engines;
import grapevine.data.DataFolder;
import grapevine.data.io.Reading;
import grapevine.machine.Parallel;
import grapevine.pretrained.internal.files.ModelFiles;
import java.io.IOException;
import java.lang.ref.Cleaner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * A model that is asked about one input at a time. Each result is kept in memory and in a file beside the features. The
 * weights are read when the first result is missing, and freed with this object.
 */
public final class CachedModel {
    private static final Cleaner CLEANER = Cleaner.create();
    private static final int IN_MEMORY = 100_000; // results

    private final String kind, sha256;
    private final Supplier<ModelFiles> files;
    private final BiFunction<ModelFiles, NDManager, Function<List<String>, float[]>> reader;
    private final Map<List<String>, float[]> results = new HashMap<>();
    private Function<List<String>, float[]> network;
    private boolean onDisk = true;

    /**
     * Reads nothing yet.
     *
     * @param kind what the results are, such as "answers"
     * @param sha256 the checksum of the model
     * @param reader reads the model into a manager, as a function of some texts
     */
    public CachedModel(
            String kind,
            String sha256,
            Supplier<ModelFiles> files,
            BiFunction<ModelFiles, NDManager, Function<List<String>, float[]>> reader) {
        this.kind = kind;
        this.sha256 = sha256;
        this.files = files;
        this.reader = reader;
    }

    /** The result for an input, which the caller must not change. */
    public synchronized float[] of(List<String> input) {
        if (results.size() >= IN_MEMORY) results.clear();
        return results.computeIfAbsent(input, this::stored);
    }

    private float[] stored(List<String> input) {
        if (!onDisk) return computed(input);
        MessageDigest digest = DigestUtils.getSha256Digest();
        Inputs.add(digest, FeatureCache.VERSION + " " + sha256);
        input.forEach(text -> Inputs.add(digest, text));
        Path folder = FeatureCache.folder().resolve(kind),
                file = folder.resolve(HexFormat.of().formatHex(digest.digest()));
        try {
            List<float[]> found = FeatureFile.read(file, 1);
            if (!found.isEmpty()) return found.get(0);
            float[] result = computed(input);
            if (DataFolder.isReadOnly()) return result;
            Files.createDirectories(folder);
            FeatureFile.append(file, List.of(result), 0);
            return result;
        } catch (IOException e) {
            requireNoInterrupt();
            onDisk = false;
            Notice.FEATURES_NOT_KEPT.print("The " + kind + " are not kept on disk: " + Reading.reason(e)
                    + "; let GRAPEVINE_FEATURES name another folder");
            return computed(input);
        }
    }

    private float[] computed(List<String> input) {
        requireNoInterrupt();
        if (network == null) open();
        float[][] result = new float[1][];
        Parallel.alone(FeatureCache.ENGINE, 0, () -> result[0] = network.apply(input));
        return result[0];
    }

    private void open() {
        NDManager manager = Engines.manager(FeatureCache.ENGINE);
        CLEANER.register(this, manager::close);
        try (ModelFiles opened = files.get()) {
            network = reader.apply(opened, manager);
        }
    }

    private void requireNoInterrupt() {
        if (Thread.currentThread().isInterrupted())
            throw new CancellationException("the " + kind + " need to be computed, got an interrupt");
    }
}
