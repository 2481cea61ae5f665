package grapevine.inference.models;

import static grapevine.base.Records.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import grapevine.base.Quoted;
import grapevine.inference.safetensors.SafetensorsReader;
import grapevine.inference.safetensors.SafetensorsWriter;
import grapevine.inference.safetensors.Tensor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;

/**
 * A model file: named weights as safetensors, with the description of the model in the header's metadata.
 *
 * @param description null if another program wrote the file
 * @param checksum of the weights and the description
 * @param earlierFeatures whether it was trained on features of a pretrained model for which photos may have been shrunk first
 * @param outputs see {@link OutputCheck}; a file may have none
 */
public record ModelFile(
        Map<String, Tensor> weights,
        ModelDescription description,
        String checksum,
        boolean earlierFeatures,
        List<Float> outputs) {
    /** Names the class that loads the file, if that is not {@code TrainedModel}; see {@link StudyFile}. */
    static final String KIND_KEY = "grapevine.kind";

    private static final String VERSION_KEY = "grapevine.version";
    private static final String MODEL_KEY = "grapevine.model";
    private static final String CHECKSUM_KEY = "grapevine.checksum";
    /** Marks a model of pretrained features for which no photos were shrunk first. */
    private static final String FEATURES_KEY = "grapevine.features";

    private static final String OUTPUTS_KEY = "grapevine.outputs";
    private static final String VERSION = "1";
    private static final Gson GSON = new Gson();

    /** What the user should know before giving the model new features. */
    public Optional<String> featuresNote() {
        return Optional.of("it was saved by an earlier version. If its Features were those of an ImageFolder without a"
                        + " size, add size(32) to the folder to get the same features; for Leaf, add imageSize(84)")
                .filter(note -> earlierFeatures);
    }

    /** Writes a model file, completely or not at all. */
    public static void write(Path path, Map<String, Tensor> weights, ModelDescription description) throws IOException {
        write(path, weights, description, List.of());
    }

    /** Writes the file of a model, with what tells its block from others. */
    public static void write(Path path, Predictor model) throws IOException {
        write(path, model.weights(), model.description(), OutputCheck.toSave(model));
    }

    private static void write(Path path, Map<String, Tensor> weights, ModelDescription description, List<Float> outputs)
            throws IOException {
        Map<String, String> more = new HashMap<>();
        if (usesFeatures(description)) more.put(FEATURES_KEY, "2");
        if (!outputs.isEmpty()) more.put(OUTPUTS_KEY, GSON.toJson(outputs));
        write(path, weights, Map.of(), GSON.toJson(description), more);
    }

    static void write(
            Path path,
            Map<String, Tensor> weights,
            Map<String, double[]> vectors,
            String json,
            Map<String, String> more)
            throws IOException {
        Map<String, String> metadata = new HashMap<>(more);
        metadata.putAll(Map.of(
                "format", "pt", VERSION_KEY, VERSION, MODEL_KEY, json, CHECKSUM_KEY, checksum(weights, vectors, json)));
        SafetensorsWriter.write(path, weights, vectors, metadata);
    }

    private static boolean usesFeatures(ModelDescription description) {
        return description != null && description.input().kind() == InputEncoding.Kind.PRETRAINED;
    }

    /**
     * Reads an untrusted file and makes something of it.
     *
     * @param needs how errors begin, such as "load(path) needs a model"
     * @param use may refuse the file with an {@link IllegalArgumentException} that gives the reason
     */
    public static <T> T read(String needs, Path path, Function<ModelFile, T> use) {
        return open(needs, path, reader -> use.apply(read(reader)));
    }

    /** Makes something of an open file. */
    interface Reading<T> {
        T from(SafetensorsReader reader) throws IOException;
    }

    /** Puts what was needed, and the path, before the reason of any error. */
    static <T> T open(String needs, Path path, Reading<T> reading) {
        require(path != null, needs + ", got null");
        try (SafetensorsReader reader = new SafetensorsReader(path)) {
            return reading.from(reader);
        } catch (IOException e) {
            throw new UncheckedIOException(needs + ", got " + path + ": " + e, e);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(needs + ", got " + path + ": " + e.getMessage(), e);
        }
    }

    private static ModelFile read(SafetensorsReader reader) throws IOException {
        Map<String, String> metadata = reader.metadata();
        String kind = Quoted.of(metadata.get(KIND_KEY));
        require(kind == null, "it is for " + kind + "; call " + kind + ".load(path)");
        boolean described = isDescribed(metadata);
        String json = described ? json(metadata) : "";
        Map<String, Tensor> weights = reader.readAll();
        String checksum = checksum(weights, Map.of(), json);
        if (described) requireChecksum(metadata, checksum);
        weights.forEach(ModelFile::requireFinite);
        ModelDescription description = described ? parse(json, ModelDescription.class) : null;
        return new ModelFile(
                weights,
                description,
                checksum,
                usesFeatures(description) && !metadata.containsKey(FEATURES_KEY),
                outputs(metadata));
    }

    private static List<Float> outputs(Map<String, String> metadata) {
        float[] outputs = parse(metadata.getOrDefault(OUTPUTS_KEY, "[]"), float[].class);
        require(outputs != null, "its description of the model is invalid");
        return IntStream.range(0, outputs.length).mapToObj(k -> outputs[k]).toList();
    }

    /** Whether Grapevine wrote the file. */
    static boolean isDescribed(Map<String, String> metadata) {
        return metadata.containsKey(VERSION_KEY) || metadata.containsKey(MODEL_KEY);
    }

    /** The description, if the file has the format that this version reads. */
    static String json(Map<String, String> metadata) {
        String version = metadata.get(VERSION_KEY);
        require(
                VERSION.equals(version),
                "it has the format " + Quoted.of(version) + ", and this version of Grapevine reads " + VERSION);
        return metadata.getOrDefault(MODEL_KEY, "");
    }

    static void requireChecksum(Map<String, String> metadata, String checksum) {
        require(checksum.equals(metadata.get(CHECKSUM_KEY)), "it was damaged or changed after it was saved");
    }

    static <D> D parse(String json, Class<D> type) {
        try {
            return GSON.fromJson(json, type);
        } catch (RuntimeException e) { // Gson wraps what constructors throw in a plain RuntimeException
            throw new IllegalArgumentException("its description of the model is invalid", e);
        }
    }

    /** Minus infinity is allowed, since attention masks hold it. */
    static void requireFinite(String name, Tensor tensor) {
        for (float value : tensor.values())
            if (!(value < Float.POSITIVE_INFINITY))
                throw new IllegalArgumentException(Quoted.of(name) + " contains " + value);
    }

    static String checksum(Map<String, Tensor> weights, Map<String, double[]> vectors, String json) {
        CRC32C crc = new CRC32C();
        crc.update(json.getBytes(UTF_8));
        ByteBuffer chunk = ByteBuffer.allocate(1 << 14);
        new TreeMap<>(weights).forEach((name, tensor) -> {
            crc.update((name + tensor.shape()).getBytes(UTF_8));
            float[] values = tensor.values();
            int step = chunk.capacity() / Float.BYTES;
            for (int from = 0; from < values.length; from += step) {
                int count = Math.min(step, values.length - from);
                chunk.asFloatBuffer().put(values, from, count);
                crc.update(chunk.array(), 0, count * Float.BYTES);
            }
        });
        new TreeMap<>(vectors).forEach((name, vector) -> {
            crc.update((name + List.of(vector.length)).getBytes(UTF_8));
            for (double value : vector)
                crc.update(chunk.putLong(0, Double.doubleToLongBits(value)).array(), 0, Long.BYTES);
        });
        return HexFormat.of().toHexDigits((int) crc.getValue());
    }
}
