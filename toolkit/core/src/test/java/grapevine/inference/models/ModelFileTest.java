package grapevine.inference.models;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.fixtures.TestSize;
import grapevine.inference.TrainedModel;
import grapevine.inference.safetensors.SafetensorsReader;
import grapevine.inference.safetensors.SafetensorsWriter;
import grapevine.inference.safetensors.Tensor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Model files are stored input, and untrusted. */
class ModelFileTest {
    /** Never written again: it stands for the files that users have. */
    private static final Path STORED = Path.of("src/test/resources/models/format-1.safetensors");

    private static final Map<String, ?> ROW = Map.of("grams", 190, "colour", "red", "picked", "2024-09-20");

    private Path file;
    private Map<String, Tensor> weights;
    private String description;

    @BeforeEach
    void read(@TempDir Path folder) throws IOException {
        file = folder.resolve("changed");
        try (var reader = new SafetensorsReader(STORED)) {
            weights = reader.readAll();
            description = reader.metadata().get("grapevine.model");
        }
    }

    private static double[] probabilities(Path model) {
        return TrainedModel.load(model).predict(ROW).probabilities()[0];
    }

    @Test
    void aFileOfFormatOnePredictsAsWhenItWasSaved() {
        assertEquals(List.of("apple", "plum"), TrainedModel.load(STORED).classes());
        assertEquals(0.0986642, probabilities(STORED)[1], 1e-6); // computed from the file with NumPy
    }

    @Test
    @Tag("slow")
    void damagedFilesAreRefusedOrPredictTheSame() throws IOException {
        byte[] whole = Files.readAllBytes(STORED);
        double[] expected = probabilities(STORED);
        SplittableRandom random = new SplittableRandom(0);
        for (int trial = 0; trial < (TestSize.LONG ? 3000 : 600); trial++) {
            byte[] bytes = Arrays.copyOf(whole, trial % 5 == 0 ? random.nextInt(whole.length + 20) : whole.length);
            for (int k = 0; k < (trial % 5 + 1) / 2; k++)
                bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
            try {
                assertArrayEquals(expected, probabilities(Files.write(file, bytes)), "trial " + trial);
            } catch (IllegalArgumentException e) {
                assertTrue(
                        e.getMessage().startsWith("TrainedModel.load(path) needs a saved model, got " + file),
                        e::getMessage);
            }
        }
    }

    @Test
    @Tag("slow")
    void forgedDescriptionsWithTheRightChecksumAreRefusedOrGiveProbabilities() throws IOException {
        List<MatchResult> parts = Pattern.compile("\"[^\"]*\"|[-\\w.]+")
                .matcher(description)
                .results()
                .toList();
        List<String> values = List.of(
                "null", "0", "-1", "2147483647", "1e999", "\"\"", "[]", "{}", "[null]", "\"IMAGE\"", "\"uNet\"");
        SplittableRandom random = new SplittableRandom(0);
        for (int trial = 0; trial < (TestSize.LONG ? 600 : 200); trial++) {
            MatchResult part = parts.get(random.nextInt(parts.size()));
            String value = trial % 3 == 0
                    ? parts.get(random.nextInt(parts.size())).group()
                    : values.get(random.nextInt(values.size()));
            write(description.substring(0, part.start()) + value + description.substring(part.end()));
            try {
                assertEquals(1, Arrays.stream(probabilities(file)).sum(), 1e-9);
            } catch (IllegalArgumentException e) {
                assertTrue(e.getMessage().contains(" need"), e::getMessage);
            }
        }
    }

    @Test
    void hugeModelsInSmallFilesAreRefusedBeforeMemoryIsTaken() throws IOException {
        write(description.replace("mlp(3, 3)", "mlp(999999, 999999)"));
        assertReason("instead of (999999, ");
        write(description.replace("mlp(3, 3)", "mlp(" + "1,".repeat(100_000) + "1)"));
        assertReason("its description of the model is invalid");
        write(description.replace("\"table\":{", "\"table\":{\"x\":" + "[".repeat(100_000)));
        assertReason("its description of the model is invalid");
        var input = new InputEncoding(InputEncoding.Kind.IMAGE, List.of(1, 4096, 4096), null, 1, List.of());
        var output = ModelFile.read("", STORED, stored -> stored.description().output());
        ModelFile.write(
                file,
                Map.of("0.0.weight", new Tensor(List.of(999L, 1L, 3L, 3L), new float[8991])),
                new ModelDescription("uNet(999)", input, output, null, null, null, null));
        assertReason("its convolutions have more than 32 channels");
    }

    @Test
    void otherFilesAreRefusedWithTheirCause() throws IOException {
        assertReason("there is no such file");
        Files.writeString(file, "PK\3\4 as torch.save writes");
        assertReason("instead of torch.save");
        Files.writeString(file, "grams,colour\n1,red\n");
        assertReason("it is not in the safetensors format");
        SafetensorsWriter.write(file, weights, Map.of(), Map.of());
        assertReason("it has weights but no encoding; call experiment.startFrom(path).run(0).model()");
        SafetensorsWriter.write(file, weights, Map.of(), Map.of("grapevine.version", "2"));
        assertReason("it has the format 2, and this version of Grapevine reads 1");
        weights.get("1.bias").values()[0] = Float.NaN;
        write(description);
        assertReason("1.bias contains NaN");
    }

    private void write(String json) throws IOException {
        ModelFile.write(file, weights, Map.of(), json, Map.of());
    }

    private void assertReason(String reason) {
        String message = assertThrows(IllegalArgumentException.class, () -> TrainedModel.load(file))
                .getMessage();
        assertTrue(message.contains(reason), message);
    }
}
