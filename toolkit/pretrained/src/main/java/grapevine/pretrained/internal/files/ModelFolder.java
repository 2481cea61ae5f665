package grapevine.pretrained.internal.files;

import grapevine.data.io.Reading;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * A folder with a model as the Hugging Face Hub stores it.
 *
 * @param name what errors call the model
 */
public record ModelFolder(String name, Path path) {
    public static final String CONFIG = "config.json";
    public static final String TENSORS = "model.safetensors";
    public static final String INDEX = "model.safetensors.index.json";
    public static final String MODULES = "modules.json";
    public static final String GENERATION = "generation_config.json";
    static final String TOKENIZER = "tokenizer.json", TOKENIZER_CONFIG = "tokenizer_config.json";
    public static final String ADAPTERS = "adapter_config.json";
    static final String SPECIAL_TOKENS = "special_tokens_map.json", ADDED_TOKENS = "added_tokens.json";
    private static final String PREPROCESSOR = "preprocessor_config.json";
    private static final List<String> OF_MODULES =
            List.of("sentence_bert_config.json", "config_sentence_transformers.json", "1_Pooling/config.json");

    /** The further files that are used if the model has them. Saved checksums depend on this list. */
    public static final List<String> OPTIONAL = Stream.concat(
                    Stream.of(TOKENIZER, TOKENIZER_CONFIG, GENERATION, PREPROCESSOR, MODULES), OF_MODULES.stream())
            .toList();

    /** Further files that transformers reads. A model is refused if they would change it, so no checksum covers them. */
    public static final List<String> CHECKED = List.of(SPECIAL_TOKENS, ADDED_TOKENS, ADAPTERS);

    private static final int MAX_SHARDS = 1000, MAX_JSON_BYTES = 1 << 23;
    private static final Map<List<?>, String> CHECKSUMS = new ConcurrentHashMap<>();
    private static final Map<String, Boolean> ADJUSTED = new ConcurrentHashMap<>(); // by the checksum of the files

    public boolean has(String file) {
        return Files.isRegularFile(path.resolve(file));
    }

    /** A JSON file of the model; empty if there is none. */
    public Json json(String file) {
        return Json.read(name, path, file, MAX_JSON_BYTES);
    }

    /** The architecture in config.json; refuses those that Grapevine does not build. */
    public Architecture architecture() {
        require(CONFIG);
        return Architecture.of(name, json(CONFIG));
    }

    /** The file config.json; refuses other architectures, and keys that are not followed. */
    public Json config() {
        return json(CONFIG).known(architecture().name());
    }

    /** Those of {@link #OPTIONAL} that this model would do without, but with other results. */
    public List<String> settings() {
        return switch (architecture()) {
            case TIMM_RESNET -> List.of();
            case RESNET -> List.of(PREPROCESSOR);
            case LLAMA, GPT2 -> List.of(TOKENIZER_CONFIG, GENERATION);
            case BERT, DISTILBERT ->
                Stream.concat(Stream.of(TOKENIZER_CONFIG, MODULES), has(MODULES) ? OF_MODULES.stream() : Stream.of())
                        .toList();
        };
    }

    void require(String file) {
        if (!has(file)) throw new IllegalArgumentException(name + " needs the file " + file + ", got none in " + path);
    }

    /** The names of the files with tensors, which need not exist yet. */
    public List<String> shards() {
        if (has(TENSORS)) return List.of(TENSORS);
        if (!has(INDEX))
            throw new IllegalArgumentException(name + " needs the file " + TENSORS + ", got none; pickled weights are"
                    + " not read, so load the model in Python and call save_pretrained(folder)");
        Json map = json(INDEX).object("weight_map");
        TreeSet<String> shards = new TreeSet<>();
        for (String tensor : map.keys()) shards.add(map.text(tensor, ""));
        if (shards.isEmpty() || shards.size() > MAX_SHARDS)
            throw map.refused("1 to " + MAX_SHARDS + " files", shards.size());
        for (String shard : shards)
            if (!shard.matches("\\w[\\w.-]{0,200}\\.safetensors"))
                throw map.refused("names of safetensors files in its own folder", shard);
        return List.copyOf(shards);
    }

    /** Whether the configuration and all tensors are there. */
    public boolean isComplete() {
        return has(CONFIG) && (has(TENSORS) || has(INDEX)) && shards().stream().allMatch(this::has);
    }

    /**
     * Identifies the model's results, and so its stored features. It is {@link #filesSha256()}, except for an encoder
     * whose settings change its tokenizer: under that checksum, the cache may hold features that ignore them.
     */
    public String sha256() {
        String files = filesSha256();
        boolean encoder = architecture() == Architecture.BERT || architecture() == Architecture.DISTILBERT;
        return encoder && has(TOKENIZER) && ADJUSTED.computeIfAbsent(files, any -> TokenizerFile.isAdjusted(this))
                ? DigestUtils.sha256Hex(files + " " + TOKENIZER_CONFIG)
                : files;
    }

    /** The SHA-256 of what {@code sha256sum} prints for the files that are used, sorted by name. */
    public String filesSha256() {
        require(CONFIG);
        TreeSet<String> files = new TreeSet<>(shards());
        files.forEach(this::require);
        Stream.concat(Stream.of(CONFIG, has(TENSORS) ? TENSORS : INDEX), OPTIONAL.stream())
                .filter(this::has)
                .forEach(files::add);
        StringBuilder lines = new StringBuilder();
        for (String file : files)
            lines.append(sha256(file)).append("  ").append(file).append('\n');
        return DigestUtils.sha256Hex(lines.toString());
    }

    /** That of one file. Large files are read once per process, unless they change. */
    public String sha256(String file) {
        Path real = realPath(file);
        try {
            BasicFileAttributes state = Files.readAttributes(real, BasicFileAttributes.class);
            List<?> key = List.of(real, state.size(), state.lastModifiedTime());
            String known = state.size() > 1 << 20 ? CHECKSUMS.get(key) : null;
            if (known != null) return known;
            String sum = new DigestUtils("SHA-256").digestAsHex(real);
            if (state.size() > 1 << 20) CHECKSUMS.put(key, sum);
            return sum;
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    /** Where a file is, if it is a link. */
    public Path realPath(String file) {
        require(file);
        try {
            return path.resolve(file).toRealPath();
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    private IllegalArgumentException unreadable(String file, IOException e) {
        return new IllegalArgumentException(name + " needs a readable " + file + ", got " + Reading.reason(e), e);
    }
}
