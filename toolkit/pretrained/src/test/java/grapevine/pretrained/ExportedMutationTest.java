package grapevine.pretrained;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Block;
import ai.djl.training.GradientCollector;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import grapevine.core.Engines;
import grapevine.machine.Parallel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A changed file either computes a gradient or is refused in one line. The JVM survives both. */
class ExportedMutationTest {
    private static final boolean LONG = "yes".equals(System.getenv("LAB_LONG"));
    private static final Map<String, Shape> INPUTS = Map.of(
            "cnn", new Shape(3, 1, 28, 28),
            "tied", new Shape(3, 1, 28, 28),
            "unet", new Shape(3, 1, 8, 8),
            "lstm", new Shape(3, 6),
            "transformer", new Shape(3, 5, 4));
    private static final List<JsonElement> ODD = JsonParser.parseString(
                    """
                    [0, -1, 1, 2, 3, 7, 2147483648, 4611686018427387904, -9223372036854775808, 1e400, 0.5, "NaN", "",
                     "../x\\n", null, true, false, [], {}, [0, 0], {"as_none": true}, {"as_int": 0}, {"as_ints": []}]""")
            .getAsJsonArray()
            .asList();

    @TempDir
    Path folder;

    @Test
    void cutFilesAndChangedBytesAreRefusedOrHarmless() throws IOException {
        byte[] whole = Files.readAllBytes(ExportedFixtures.file("cnn"));
        SplittableRandom random = new SplittableRandom(1);
        int trials = LONG ? 4000 : 80, refused = 0;
        for (int trial = 0; trial < trials; trial++) {
            byte[] changed = Arrays.copyOf(whole, trial % 4 == 0 ? random.nextInt(whole.length) : whole.length);
            for (int k = 0; k < trial % 4; k++) changed[random.nextInt(changed.length)] = (byte) random.nextInt();
            if (isRefused(Files.write(folder.resolve("model.pt2"), changed), "cnn", trial)) refused++;
        }
        assertTrue(refused > trials / 2 && refused < trials, refused + " refused");
    }

    @Test
    void anArchiveThatEndsBeforeItsCommentIsCalledDamaged() throws IOException {
        byte[] bytes = Files.readAllBytes(ExportedFixtures.file("cnn"));
        bytes[bytes.length - 2] = 9; // the length of the comment
        Path file = Files.write(folder.resolve("cut.pt2"), bytes);
        String message = assertThrows(IllegalArgumentException.class, () -> new Exported(file).get())
                .getMessage();
        assertTrue(message.contains("it is cut off or damaged"), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"cnn", "tied", "unet", "lstm", "transformer"})
    @Tag("slow")
    void changedGraphsAndTensorDescriptionsAreRefusedOrComputed(String name) {
        Map<String, byte[]> original = ExportedFixtures.entries(name);
        SplittableRandom random = new SplittableRandom(name.hashCode());
        int trials = LONG ? 560 : 12, refused = 0;
        for (int trial = 0; trial < trials; trial++) {
            String entry = trial % 4 == 0 ? ExportedFixtures.WEIGHTS : ExportedFixtures.GRAPH;
            JsonObject json = JsonParser.parseString(new String(original.get(entry), UTF_8))
                    .getAsJsonObject();
            JsonObject graph = trial % 2 == 0 ? null : json.getAsJsonObject("graph_module");
            mutate(graph == null ? json : graph.getAsJsonObject("graph").get("nodes"), random);
            Map<String, byte[]> entries = new LinkedHashMap<>(original);
            entries.put(entry, json.toString().getBytes(UTF_8));
            if (isRefused(ExportedFixtures.write(folder.resolve("model.pt2"), entries), name, trial)) refused++;
        }
        assertTrue(refused > trials / 4 && refused < trials, refused + " refused");
    }

    /** A place in a JSON text. */
    private record Place(String key, JsonElement value, Consumer<JsonElement> set) {}

    /** Puts an odd value into one place, or the value of another place with the same key. */
    private static void mutate(JsonElement json, SplittableRandom random) {
        List<Place> places = new ArrayList<>();
        collect("", json, places);
        Place place = places.get(random.nextInt(places.size()));
        List<JsonElement> alike = places.stream()
                .filter(other -> other.key().equals(place.key()))
                .map(Place::value)
                .filter(value -> !value.equals(place.value()))
                .toList();
        List<JsonElement> values = alike.isEmpty() || random.nextBoolean() ? ODD : alike;
        place.set().accept(values.get(random.nextInt(values.size())).deepCopy());
    }

    private static void collect(String key, JsonElement json, List<Place> places) {
        if (json instanceof JsonObject object)
            for (Map.Entry<String, JsonElement> member : object.entrySet()) {
                places.add(new Place(member.getKey(), member.getValue(), member::setValue));
                collect(member.getKey(), member.getValue(), places);
            }
        if (json instanceof JsonArray array)
            for (int k = 0; k < array.size(); k++) {
                int index = k;
                places.add(new Place(key + "[]", array.get(k), value -> array.set(index, value)));
                collect(key, array.get(k), places);
            }
    }

    private static boolean isRefused(Path file, String name, int trial) {
        try (NDManager manager = Engines.manager("PyTorch")) {
            Block block = new Exported(file).get();
            block.initialize(manager, DataType.FLOAT32, INPUTS.get(name));
            Parallel.alone("PyTorch", 0, () -> differentiate(block, manager.ones(INPUTS.get(name))));
            return false;
        } catch (IllegalArgumentException refused) {
            String message = refused.getMessage();
            assertEquals(1, message.lines().count(), "trial " + trial + ": " + message);
            assertTrue(message.contains("Exported(") && message.length() < 1000, "trial " + trial + ": " + message);
            return true;
        }
    }

    private static void differentiate(Block block, NDArray examples) {
        try (GradientCollector collector = examples.getManager().getEngine().newGradientCollector()) {
            NDArray output = new ExportedFixtures.Store(block, examples.getManager()).forward(examples, true);
            assertEquals(block.getOutputShapes(new Shape[] {examples.getShape()})[0], output.getShape());
            if (output.hasGradient()) collector.backward(output.sum());
        }
    }
}
