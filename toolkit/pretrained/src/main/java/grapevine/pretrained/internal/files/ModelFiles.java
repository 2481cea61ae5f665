package grapevine.pretrained.internal.files;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import com.sun.management.OperatingSystemMXBean;
import grapevine.data.io.Reading;
import grapevine.inference.safetensors.SafetensorsReader;
import grapevine.machine.RawMemory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * An open model: its configuration, its tokenizer, and its tensors one at a time as float32. For one thread. Arrays and
 * tokenizers stay usable after it is closed. Bad files give an {@link IllegalArgumentException} of one sentence.
 *
 * <pre>{@code
 *   try (ModelFiles files = weights.open()) {
 *       int width = files.config().size("hidden_size");
 *       NDArray norm = files.tensor(manager, "model.norm.weight", width);
 *   }
 * }</pre>
 */
public final class ModelFiles implements AutoCloseable {
    private static final long MAX_NUMBERS = Integer.MAX_VALUE / Float.BYTES; // of a tensor: what a buffer holds

    private final ModelFolder folder;
    private final Architecture architecture;
    private final boolean withTokenizerSettings;
    private final Map<String, SafetensorsReader> shards = new LinkedHashMap<>();
    private final Map<String, Stored> tensors = new LinkedHashMap<>(); // by their plain names
    private final Set<String> read = new HashSet<>();

    private record Stored(String shard, String name) {}

    /** Checks the architecture and the headers of all files with tensors. */
    public ModelFiles(ModelFolder folder) {
        this(folder, true);
    }

    /** Opens files whose checksum may lack tokenizer_config.json, which the tokenizer then ignores. */
    public ModelFiles(ModelFolder folder, boolean withTokenizerSettings) {
        this.folder = folder;
        this.withTokenizerSettings = withTokenizerSettings;
        architecture = folder.architecture();
        try {
            for (String shard : folder.shards()) open(shard);
            requireMemory();
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    private void open(String shard) {
        SafetensorsReader reader =
                reading(shard, () -> new SafetensorsReader(folder.path().resolve(shard)));
        shards.put(shard, reader);
        for (String tensor : reader.names())
            if (tensors.put(plain(tensor), new Stored(shard, tensor)) != null)
                throw new IllegalArgumentException(
                        name() + " needs each tensor once, got " + Json.shown(tensor) + " twice");
    }

    /** A name without the prefix that a model with a head adds, and without TensorFlow's words for a normalisation. */
    private String plain(String tensor) {
        String prefix = architecture == Architecture.GPT2 ? "transformer" : "model|bert|distilbert|resnet";
        return tensor.replaceFirst("^(" + prefix + ")\\.", "")
                .replace("LayerNorm.gamma", "LayerNorm.weight")
                .replace("LayerNorm.beta", "LayerNorm.bias");
    }

    private void requireMemory() {
        double numbers = names().stream()
                .mapToDouble(tensor ->
                        shape(tensor).stream().mapToDouble(Long::doubleValue).reduce(1, (a, b) -> a * b))
                .sum();
        if (ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system)
            require(
                    numbers * Float.BYTES <= (double) system.getTotalMemorySize(),
                    name() + " needs " + (long) (numbers * Float.BYTES / 1e6) + " MB of memory in float32, got "
                            + system.getTotalMemorySize() / 1_000_000 + " MB on this machine; take a smaller model");
    }

    private interface Read<T> {
        T run() throws IOException;
    }

    private <T> T reading(String shard, Read<T> read) {
        try {
            return read.run();
        } catch (IllegalArgumentException | IOException e) {
            String reason = e instanceof IOException failure ? Reading.reason(failure) : e.getMessage();
            throw new IllegalArgumentException(
                    name() + " needs an intact " + shard + ", but " + reason.replaceAll("\\R", " "), e);
        }
    }

    /** What errors call the model. */
    public String name() {
        return folder.name();
    }

    public Architecture architecture() {
        return architecture;
    }

    /** The file config.json. */
    public Json config() {
        return folder.config();
    }

    /** One of {@link ModelFolder#OPTIONAL}, such as modules.json; empty if the model has none. Unknown keys are refused. */
    public Json json(String file) {
        return folder.json(file).known(file);
    }

    /** The settings for generating texts, whose keys are not checked yet. */
    public Json generation() {
        return folder.json(folder.has(ModelFolder.GENERATION) ? ModelFolder.GENERATION : ModelFolder.CONFIG);
    }

    /** A tokenizer that cuts no text; the caller closes it. */
    public Tokenizer tokenizer() {
        return tokenizer(0);
    }

    /** A tokenizer that keeps this many tokens of a text, special ones included. */
    public Tokenizer tokenizer(int maxTokens) {
        return new Tokenizer(folder, maxTokens, withTokenizerSettings);
    }

    /** The plain names of all tensors. */
    public List<String> names() {
        return List.copyOf(tensors.keySet());
    }

    public boolean has(String tensor) {
        return tensors.containsKey(plain(tensor));
    }

    public List<Long> shape(String tensor) {
        require(has(tensor), name() + " needs the tensor " + tensor + " for its config.json, got none");
        Stored stored = tensors.get(plain(tensor));
        return shards.get(stored.shard()).shape(stored.name());
    }

    /** Refuses a tensor that has not been read, unless keys.txt says that this architecture does without it. */
    public void requireAllRead() {
        tensors.forEach((tensor, stored) -> require(
                read.contains(tensor)
                        || KnownKeys.find(architecture + ".tensors", tensor).isPresent(),
                name() + " needs only the tensors of the model in its config.json, got also "
                        + Json.shown(stored.name())));
    }

    /**
     * Reads a tensor into a new array of the manager. PyTorch's arrays on the CPU are filled without a copy on the heap.
     *
     * @param shape what the configuration implies; another shape is refused
     */
    public NDArray tensor(NDManager manager, String tensor, long... shape) {
        List<Long> stored = shape(tensor),
                expected = Arrays.stream(shape).boxed().toList();
        require(
                stored.equals(expected),
                name() + " needs the shape " + expected + " of " + tensor + " for its config.json, got " + stored);
        read.add(plain(tensor));
        String shard = tensors.get(plain(tensor)).shard(),
                name = tensors.get(plain(tensor)).name();
        SafetensorsReader reader = shards.get(shard);
        long size = reading(shard, () -> reader.size(name));
        require(
                size >= 1 && size <= MAX_NUMBERS,
                name() + " needs 1 to " + MAX_NUMBERS + " numbers in " + tensor + ", got " + size);
        if (!RawMemory.usable(manager.getDevice())
                || !manager.getEngine().getEngineName().equals("PyTorch"))
            return manager.create(reading(shard, () -> reader.read(name)).values(), new Shape(shape));
        NDArray array = manager.create(new Shape(shape), DataType.FLOAT32);
        return reading(shard, () -> {
            reader.read(
                    name,
                    array.toByteBuffer(true).order(ByteOrder.nativeOrder()).asFloatBuffer());
            return array;
        });
    }

    @Override
    public void close() {
        try {
            for (SafetensorsReader reader : shards.values()) reader.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
