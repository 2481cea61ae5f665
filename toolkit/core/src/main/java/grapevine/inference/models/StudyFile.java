package grapevine.inference.models;

import static grapevine.base.Records.require;

import com.google.gson.Gson;
import grapevine.base.Quoted;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.inference.safetensors.SafetensorsReader;
import grapevine.inference.safetensors.Tensor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Pattern;

/**
 * The arrays of a study's model, such as a policy of trees, on their way to or from a {@link ModelFile}. Beside matrices
 * of float32, it has vectors of float64, and it names the class that loads it. What reads an array refuses it with a
 * reason, such as "it has no array x", which {@link #load} puts after the name of the file.
 */
public final class StudyFile {
    private static final Pattern LONE_SURROGATE = Pattern.compile("\\p{Cs}"); // UTF-8 would turn it into ?

    private final Map<String, Tensor> matrices = new LinkedHashMap<>();
    private final Map<String, double[]> vectors = new LinkedHashMap<>();

    /** Adds a matrix in row-major order, without a copy. */
    public void put(String name, int rows, int columns, float[] values) {
        matrices.put(name, new Tensor(List.of((long) rows, (long) columns), values));
    }

    /** Adds a vector, without a copy. */
    public void put(String name, double... values) {
        vectors.put(name, values);
    }

    /** Adds whole numbers. */
    public void put(String name, int[] values) {
        put(name, Arrays.stream(values).asDoubleStream().toArray());
    }

    /** Adds the rounds of a history, and the only value of a metric in each. */
    public void put(String metric, History history) {
        put(
                "history.round",
                history.rows().stream().mapToInt(Measurement::round).toArray());
        put(
                "history." + metric,
                history.rows().stream()
                        .mapToDouble(row -> row.values().get(metric)[0])
                        .toArray());
    }

    /** The values of a matrix, which must have this shape. */
    public float[] matrix(String name, long rows, long columns) {
        Tensor matrix = found(name, matrices.get(name));
        List<Long> shape = List.of(rows, columns);
        require(matrix.shape().equals(shape), name + " has the shape " + matrix.shape() + " instead of " + shape);
        return matrix.values();
    }

    /** A vector of any length. */
    public double[] vector(String name) {
        return found(name, vectors.get(name));
    }

    /** A vector, which must have this length. */
    public double[] vector(String name, long length) {
        double[] vector = vector(name);
        require(vector.length == length, name + " has " + vector.length + " numbers instead of " + length);
        return vector;
    }

    /** Whole numbers, which must lie in this range, both ends included. */
    public int[] integers(String name, int least, int most) {
        double[] vector = vector(name);
        for (double value : vector)
            if (!(value >= least && value <= most && value == Math.rint(value)))
                throw new IllegalArgumentException(
                        name + " contains " + value + " instead of a whole number from " + least + " to " + most);
        return Arrays.stream(vector).mapToInt(value -> (int) value).toArray();
    }

    /** The history of a metric, with at least one row. */
    public History history(String metric) {
        int[] rounds = integers("history.round", 0, Integer.MAX_VALUE);
        require(rounds.length > 0, "its history is empty");
        double[] values = vector("history." + metric, rounds.length);
        List<Measurement> rows = new ArrayList<>();
        for (int k = 0; k < rounds.length; k++)
            rows.add(new Measurement(rounds[k], 0, 0, 0, Map.of(metric, new double[] {values[k]})));
        return new History(rows);
    }

    private static <A> A found(String name, A array) {
        require(array != null, "it has no array " + name + " of the right type");
        return array;
    }

    /**
     * Writes the file, completely or not at all.
     *
     * @param kind the class whose {@code load(path)} reads it
     * @param description a record that is marked {@code Persistent}
     * @return the file
     */
    public Path save(Path path, Class<?> kind, Record description) {
        require(path != null, "save(path) needs a file, got null");
        try {
            matrices.forEach(ModelFile::requireFinite);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "save(path) needs finite weights, but " + e.getMessage() + "; train with a lower learning rate", e);
        }
        String json = LONE_SURROGATE
                .matcher(new Gson().toJson(description))
                .replaceAll(lone -> "\\\\u" + Integer.toHexString(lone.group().charAt(0)));
        try {
            ModelFile.write(path, matrices, vectors, json, Map.of(ModelFile.KIND_KEY, kind.getSimpleName()));
            return path;
        } catch (IOException e) {
            throw new UncheckedIOException("save(path) needs a place that can be written, got " + path + ": " + e, e);
        }
    }

    /**
     * Reads an untrusted file and makes a model of its description and its arrays.
     *
     * @throws IllegalArgumentException if the file is missing, damaged or something else
     */
    public static <D extends Record, T> T load(
            Path path, Class<T> kind, Class<D> description, BiFunction<D, StudyFile, T> make) {
        String name = kind.getSimpleName();
        return ModelFile.open(name + ".load(path) needs a file from " + name + "'s save(path)", path, reader -> {
            Map<String, String> metadata = reader.metadata();
            require(ModelFile.isDescribed(metadata), "another program wrote it");
            String held = Quoted.of(metadata.getOrDefault(ModelFile.KIND_KEY, "TrainedModel"));
            require(held.equals(name), "it is for " + held + "; call " + held + ".load(path)");
            String json = ModelFile.json(metadata);
            StudyFile file = read(reader);
            ModelFile.requireChecksum(metadata, ModelFile.checksum(file.matrices, file.vectors, json));
            file.matrices.forEach(ModelFile::requireFinite);
            D described = ModelFile.parse(json, description);
            require(described != null, "its description of the model is invalid");
            return make.apply(described, file);
        });
    }

    private static StudyFile read(SafetensorsReader reader) throws IOException {
        reader.requireMemoryForAll();
        StudyFile file = new StudyFile();
        for (String name : reader.names()) {
            Optional<double[]> vector = reader.readFloat64(name);
            if (vector.isPresent()) file.put(name, vector.get());
            else file.matrices.put(name, reader.read(name));
        }
        return file;
    }
}
