package grapevine.inference.models;

import static java.nio.charset.StandardCharsets.UTF_8;

import grapevine.base.Notice;
import grapevine.base.files.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;

/** The two files in which the library PEFT keeps the adapters of a language model. */
public final class AdapterFolder {
    private static final String WEIGHTS = "adapter_model.safetensors", CONFIG = "adapter_config.json";

    private AdapterFolder() {}

    /** Where the settings of these weights would be. */
    public static Path config(Path weights) {
        return weights.resolveSibling(CONFIG);
    }

    /** Whether PEFT looks for a file of this name. */
    public static boolean isPeftName(Path weights) {
        return weights.endsWith(WEIGHTS);
    }

    /** Writes the settings beside the weights. Other settings that lie there are kept under another name, with a note. */
    public static void writeConfig(Path weights, String json) throws IOException {
        Path config = config(weights);
        byte[] bytes = json.getBytes(UTF_8);
        if (Files.isRegularFile(config)) {
            if (Files.size(config) == bytes.length && Arrays.equals(bytes, Files.readAllBytes(config))) return;
            Path kept = Files.copy(config, unused(config), StandardCopyOption.COPY_ATTRIBUTES);
            Notice.KEPT_COPY.print(config + " had other contents; they are kept as " + kept.getFileName());
        }
        WholeFile.write(config, beside -> Files.write(beside, bytes));
    }

    private static Path unused(Path config) {
        for (int number = 1; ; number++) {
            Path name = config.resolveSibling(CONFIG + "." + number + ".bak");
            if (!Files.exists(name, LinkOption.NOFOLLOW_LINKS)) return name;
        }
    }
}
