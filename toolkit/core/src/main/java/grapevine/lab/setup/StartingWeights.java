package grapevine.lab.setup;

import static grapevine.base.Records.require;

import grapevine.base.stored.Added;
import grapevine.base.stored.Persistent;
import grapevine.inference.models.AdapterFolder;
import grapevine.inference.models.ModelFile;
import grapevine.lab.code.Text;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The file that an experiment starts from, as it was when it was chosen.
 *
 * @param checksum tells experiments apart whose weights had the same file name
 * @param architecture the model that the file names; null: none
 * @param adapterConfig whether another program wrote the file, and left the settings of adapters beside it
 */
@Persistent(value = "saved runs, pictures, sweep keys and job files", name = "grapevine.StartingWeights")
public record StartingWeights(Path file, String checksum, String architecture, @Added("false") boolean adapterConfig) {

    public static StartingWeights of(Path file) {
        return ModelFile.read("startFrom(weights) needs a safetensors file", file, saved -> {
            if (saved.description() != null)
                return new StartingWeights(
                        file, saved.checksum(), saved.description().architecture(), false);
            boolean configured = Files.exists(AdapterFolder.config(file));
            require(
                    configured || saved.weights().keySet().stream().noneMatch(name -> name.endsWith(".lora_A.weight")),
                    "its adapters do not tell their alpha; put PEFT's adapter_config.json beside it, or write one such as"
                            + " {\"peft_type\": \"LORA\", \"r\": 8, \"lora_alpha\": 16}");
            return new StartingWeights(file, saved.checksum(), null, configured);
        });
    }

    /** The argument of {@code startFrom}. */
    @Override
    public String toString() {
        return Text.of(file);
    }
}
