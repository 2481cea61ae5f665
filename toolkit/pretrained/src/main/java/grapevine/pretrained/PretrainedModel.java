package grapevine.pretrained;

import static grapevine.base.Records.require;

import grapevine.base.Notice;
import grapevine.base.Quoted;
import grapevine.data.io.MissingDownload;
import grapevine.lab.code.Text;
import grapevine.pretrained.internal.files.ModelFiles;
import grapevine.pretrained.internal.files.ModelFolder;
import grapevine.pretrained.internal.hub.Hub;
import grapevine.pretrained.internal.hub.HubCache;
import grapevine.pretrained.internal.hub.HubSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A pretrained model from the Hugging Face Hub or from a folder: a ResNet, BERT, DistilBERT, Llama or GPT-2 in safetensors.
 *
 * <pre>{@code
 *   PretrainedModel.of("timm/resnet18.a1_in1k")
 *   PretrainedModel.of(Path.of("my-model"))
 * }</pre>
 *
 * <p>Only {@code of(name)} downloads. Models that come from a saved run, a picture or a job file are read from the
 * cache or their folder, and only if the checksum is the same. The cache is that of the hub's Python client, and so are
 * the variables {@code HF_HOME}, {@code HF_HUB_CACHE}, {@code HF_HUB_OFFLINE}, {@code HF_ENDPOINT} and {@code HF_TOKEN}.
 *
 * <p>{@code HF_HUB_ETAG_TIMEOUT} sets the seconds to wait for an answer (30), and {@code HF_HUB_DOWNLOAD_TIMEOUT} those
 * for more data (60). The token is sent to the endpoint alone, and is never saved or printed. If it has expired, a
 * public model is loaded without it.
 *
 * <p>{@code HF_PROFILE} chooses one of the saved logins, and overrules {@code HF_TOKEN}. In the
 * names of the cache's folders, {@code ~} and variables are expanded.
 *
 * <p>Each key in a model's files is followed as in transformers 5, is known to change nothing, or
 * is refused by name. A tensor that the model has no place for is refused too, unless it belongs to
 * the head of another task. An embedding and an output layer in the files are both used, even under
 * {@code tie_word_embeddings}.
 *
 * <p>The tokenizer classes of BERT, XLM-RoBERTa, Llama, GPT-2, GPT-NeoX and Qwen2 take only the
 * vocabulary and the special tokens from {@code tokenizer.json}, as in transformers.
 * {@code TokenizersBackend} and {@code PreTrainedTokenizerFast} use that file as it is. So does a
 * folder without {@code tokenizer_config.json}, where transformers takes the architecture's usual
 * class.
 *
 * @param name the model on the hub, such as {@code timm/resnet18.a1_in1k}; null for a folder
 * @param commit its exact revision, 40 hexadecimal digits; null for a folder
 * @param folder where the files are; null for a model on the hub
 * @param sha256 the checksum of the tensors, the configuration and the tokenizer
 */
public record PretrainedModel(String name, String commit, Path folder, String sha256) {
    private static final String NAME = "(?!.*(\\.\\.|--))(\\w[\\w.-]{0,95}/)?\\w[\\w.-]{0,95}";
    private static final String REVISION = "(?!.*\\.\\.)\\w[\\w.-]{0,99}(/\\w[\\w.-]{0,99}){0,4}";

    /** The commits that revisions have named, so that one process keeps the same weights and asks the hub once. */
    private static final Map<List<?>, String> COMMITS = new ConcurrentHashMap<>();

    /**
     * Checks the values, and reads no file. Call {@code PretrainedModel.of} instead.
     *
     * @throws IllegalArgumentException unless it has a checksum, and either a name with a commit or a folder
     */
    public PretrainedModel {
        if (folder == null) requireName(name);
        require(
                folder == null ? commit != null && commit.matches(HubCache.COMMIT) : name == null && commit == null,
                "PretrainedModel(...) needs either a name with a commit or a folder, got " + Quoted.of(name) + ", "
                        + Quoted.of(commit) + " and " + folder
                        + "; call PretrainedModel.of(name) or PretrainedModel.of(folder)");
        require(
                sha256 != null && sha256.matches("[0-9a-f]{64}"),
                "PretrainedModel(...) needs a SHA-256 of 64 hexadecimal digits, got " + Quoted.of(sha256));
    }

    private static void requireName(String name) {
        require(
                name != null && name.matches(NAME),
                "PretrainedModel.of(name) needs a name such as timm/resnet18.a1_in1k, got " + Quoted.of(name)
                        + "; for a folder call PretrainedModel.of(Path.of(...))");
    }

    /**
     * The newest revision of a model on the hub. It is downloaded unless it is in the cache; without a network, the
     * cache is used.
     *
     * <p>Weights may be float32, float16 or bfloat16, and are used as float32. Other architectures are refused before
     * their weights are downloaded, and so are sentence-transformers with a dense layer or a default prompt. The
     * tokenizer is a native library, so a {@code tokenizer.json} that was crafted against it may end the kernel.
     *
     * @throws IllegalArgumentException if there is no such model, or it has another architecture or damaged files
     * @throws java.io.UncheckedIOException if it cannot be downloaded
     * @throws IllegalStateException if it is not in the cache and downloads are turned off
     */
    public static PretrainedModel of(String name) {
        return of(name, "main");
    }

    /** The same at a branch, a tag or a commit of 40 digits. */
    public static PretrainedModel of(String name, String revision) {
        requireName(name);
        require(
                revision != null && revision.matches(REVISION),
                "PretrainedModel.of(name, revision) needs a branch, a tag or a commit, got " + Quoted.of(revision));
        HubSettings settings = new HubSettings();
        HubCache cache = new HubCache(settings, name);
        List<?> key = List.of(cache.snapshot(revision));
        String commit = COMMITS.get(key);
        if (commit == null || !cache.snapshot(commit).isComplete()) commit = new Hub(settings, name, revision).fetch();
        cache.requireIntact(commit);
        PretrainedModel model = new PretrainedModel(name, commit, null, checked(cache.snapshot(commit)));
        COMMITS.put(key, commit);
        return model;
    }

    /**
     * The model in a folder, as {@code save_pretrained} writes it: config.json, model.safetensors or its shards, and for
     * texts tokenizer.json.
     *
     * @throws IllegalArgumentException if files are missing or damaged, the model has another architecture, or the
     *     folder also holds PEFT's adapters
     */
    public static PretrainedModel of(Path folder) {
        require(
                folder != null && Files.isDirectory(folder),
                "PretrainedModel.of(folder) needs a folder with config.json and model.safetensors, got " + folder);
        return new PretrainedModel(null, null, folder, checked(new ModelFolder(folder.toString(), folder)));
    }

    /** Checks the architecture and the headers, and returns the checksum. */
    private static String checked(ModelFolder files) {
        new ModelFiles(files).close();
        require(
                !files.has(ModelFolder.ADAPTERS),
                files.name() + " needs a folder without " + ModelFolder.ADAPTERS
                        + ", got one; transformers would add its adapters, so move them to a folder of their own,"
                        + " and call startFrom(file) to use them");
        return files.sha256();
    }

    /** Opens the files if they have this checksum. It never downloads. */
    ModelFiles open() {
        HubCache cache = folder == null ? new HubCache(new HubSettings(), name) : null;
        ModelFolder files = cache != null ? cache.snapshot(commit) : new ModelFolder(label(), folder);
        if (!files.isComplete()) {
            String message = label() + " needs its files, got none in " + files.path() + "; "
                    + (folder == null ? "call " + this + " to download them" : "copy them there");
            throw new IllegalArgumentException(
                    message, new MissingDownload(label(), folder == null ? () -> of(name, commit) : null));
        }
        String got = files.sha256();
        if (!got.equals(sha256) && files.filesSha256().equals(sha256)) {
            Notice.OTHER_MODEL_FILES.print(
                    "warning: " + label() + " goes on without the settings of its tokenizer, as in the"
                            + " version that saved it; call " + this + " again to use them");
            return new ModelFiles(files, false);
        }
        require(
                got.equals(sha256),
                label() + " needs files with the SHA-256 " + sha256 + ", got " + got + " in " + files.path() + "; "
                        + (cache != null
                                ? "delete " + cache.root() + " and call " + this + " to download them again"
                                : "call " + this + " again to use the changed files"));
        return new ModelFiles(files);
    }

    /** The name or the folder. */
    String label() {
        return folder == null ? name : folder.toString();
    }

    /** The call that gives these weights. */
    @Override
    public String toString() {
        return "PretrainedModel.of(" + (folder == null ? Text.of(name) + ", " + Text.of(commit) : Text.of(folder))
                + ")";
    }
}
