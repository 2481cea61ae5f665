package grapevine.pretrained.language;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import ai.djl.nn.Parameter;
import com.google.gson.JsonParser;
import grapevine.inference.safetensors.SafetensorsReader;
import grapevine.pretrained.Lora;
import grapevine.pretrained.PretrainedModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.lang3.ArrayUtils;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The references come from transformers and PEFT, by src/test/python/language_models.py. */
class NextTokenTest {
    private static final Path FIXTURES = Path.of("src/test/resources/language");

    /** The 16 beginnings of the text have 1 to 16 tokens, and are computed in two parts. */
    @ParameterizedTest
    @ValueSource(strings = {"tied", "llama3"})
    void theLossAndGradientOverAllBeginningsOfATextArePefts(String name) throws IOException {
        Lora lora = new Lora(PretrainedModel.of(FIXTURES.resolve(name))).rank(2).alpha(3);
        LoraBlock block = (LoraBlock) (name.equals("tied")
                        ? lora.layers(2)
                        : lora.targets("q_proj", "k_proj", "v_proj", "o_proj", "gate_proj", "up_proj", "down_proj"))
                .get();
        NextToken next = new NextToken(block);
        float[] adapters = flat(block, name + "-adapters");
        List<Long> text = next.prompt("the quick brown f", 1);
        Map<List<Long>, Map<Long, Double>> weights = new LinkedHashMap<>();
        for (int t = 1; t <= 16; t++) weights.put(text.subList(0, t), Map.of(text.get(t), -1.0 / 16));

        List<float[]> p = next.probabilities(adapters, List.copyOf(weights.keySet()));
        double loss = 0;
        for (int t = 1; t <= 16; t++) loss -= Math.log(p.get(t - 1)[text.get(t).intValue()]) / 16;
        String python = Files.readString(FIXTURES.resolve(name + ".json"));
        assertEquals(
                JsonParser.parseString(python).getAsJsonObject().get("loss").getAsDouble(), loss, 1e-5);
        assertArrayEquals(flat(block, name + "-gradients"), next.gradient(adapters, weights), 1e-5f);
    }

    private static float[] flat(LoraBlock block, String file) throws IOException {
        float[] all = {};
        try (SafetensorsReader reader = new SafetensorsReader(FIXTURES.resolve(file + ".safetensors"))) {
            for (Parameter parameter : block.getParameters().values())
                all = ArrayUtils.addAll(all, reader.read(parameter.getName()).values());
        }
        return all;
    }
}
