package grapevine.studies;

import static grapevine.studies.TrustRecommenderTest.refuses;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import grapevine.core.History;
import grapevine.data.Dataset;
import grapevine.data.Samples;
import grapevine.inference.TrainedModel;
import grapevine.inference.models.StudyFile;
import grapevine.inference.safetensors.SafetensorsWriter;
import grapevine.inference.safetensors.Tensor;
import grapevine.studies.Environment.Observation;
import grapevine.studies.Gbrl.Learner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Diffusion models and GBRL policies in files. */
class StoredStudyModelsTest {
    /** The first files of their format; never rewrite them. They are {@link #policy} and {@link #model} for seed 0. */
    private static final Path STORED = Path.of("src/test/resources/stored/format-1");

    private static final Path TREES = STORED.resolve("trees.safetensors"),
            NETWORKS = STORED.resolve("networks.safetensors"),
            DIFFUSION = STORED.resolve("diffusion.safetensors");
    private static final String POLICY_NEEDS = "GbrlPolicy.load(path) needs a file from GbrlPolicy's save(path), got ";
    private static final List<String> LABELS = List.of("", "a", "A", "Zoë", "\"\\\n", "\ud83c\udf47", "\ud83c", "?");

    @TempDir
    Path folder;

    /** Random observations, whose numbers have this size; the reward depends on them. */
    private static final class Noise implements Environment {
        private final int actions, numbers, fields;
        private final double size;
        private RandomGenerator random;
        private Observation seen;

        Noise(int actions, int numbers, int fields, double size) {
            this.actions = actions;
            this.numbers = numbers;
            this.fields = fields;
            this.size = size;
        }

        @Override
        public int actions() {
            return actions;
        }

        @Override
        public Observation reset(RandomGenerator generator) {
            random = generator;
            seen = new Observation(
                    random.doubles(numbers, -size, size).toArray(),
                    random.ints(fields, 0, LABELS.size()).mapToObj(LABELS::get).toList());
            return seen;
        }

        @Override
        public Step step(int action) {
            int best = fields > 0 ? LABELS.indexOf(seen.labels().get(0)) % actions : seen.numbers()[0] > 0 ? 1 : 0;
            return new Step(reset(random), action == best ? 3 : 0, random.nextInt(3) == 0, false);
        }
    }

    static GbrlPolicy policy(Environment environment, Learner learner, long seed) {
        return Gbrl.on(environment, learner).rollout(8).epochs(1).depth(3).train(32, seed);
    }

    static DiffusionExperts model(List<Integer> shape, int experts, int units, int dimensions, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        float[] features = new float[20 * shape.stream().reduce(1, Math::multiplyExact)];
        for (int k = 0; k < features.length; k++) features[k] = random.nextFloat();
        Samples all = new Samples(features, random.ints(20, 0, 2).toArray());
        return new DecentralizedDiffusion(experts, units, true, dimensions, 0.05, 8, 0)
                .fit(() -> new Dataset("noise", shape, List.of("a", "ü"), all, all), 3, seed);
    }

    private static List<String> rows(History history, String metric) {
        return history.rows().stream()
                .map(row -> row.round() + " " + row.mean(metric))
                .toList();
    }

    @Test
    void aLoadedPolicyActsBitForBitLikeTheSavedOne() {
        List<Learner> learners = List.of(Learner.values());
        for (int seed = 0; seed < 18; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            int numbers = random.nextInt(3), fields = random.nextInt(numbers == 0 ? 1 : 0, 3);
            var noise = new Noise(random.nextInt(2, 5), numbers, fields, Math.pow(10, random.nextInt(-100, 100)));
            GbrlPolicy trained = policy(noise, learners.get(seed % learners.size()), seed);
            GbrlPolicy saved = random.nextInt(4) == 0 ? trained.greedy() : trained;
            GbrlPolicy loaded = GbrlPolicy.load(saved.save(folder.resolve("policy")));
            for (int k = 0; k < 20; k++) {
                Observation seen = noise.reset(random);
                assertArrayEquals(saved.probabilities(seen), loaded.probabilities(seen), "seed " + seed);
                assertEquals(saved.value(seen), loaded.value(seen), "seed " + seed);
            }
            assertEquals(saved.evaluate(noise, 3, seed), loaded.evaluate(noise, 3, seed));
            assertEquals(rows(saved.history(), "return"), rows(loaded.history(), "return"));
            assertEquals(saved.toString(), loaded.toString());
        }
    }

    @Test
    void aLoadedDiffusionModelGeneratesBitForBitLikeTheSavedOne() {
        for (int seed = 0; seed < 6; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            List<Integer> shape = seed % 2 == 0 ? List.of(1, 2, 3) : List.of(random.nextInt(1, 6));
            int experts = 1 + seed / 2, units = seed == 5 ? 65 : random.nextInt(1, 10);
            DiffusionExperts trained = model(shape, experts, units, random.nextInt(1, 8), seed);
            for (DiffusionExperts saved :
                    List.of(trained, trained.topK(1), trained.byClusterSize(), trained.expert(experts - 1))) {
                DiffusionExperts loaded = DiffusionExperts.load(saved.save(folder.resolve("model")));
                Samples made = saved.sample(5, seed), again = loaded.sample(5, seed);
                assertArrayEquals(made.features(), again.features(), "seed " + seed);
                assertArrayEquals(made.labels(), again.labels());
                assertArrayEquals(saved.router(made), loaded.router(made));
                assertArrayEquals(saved.clusters(), loaded.clusters());
                assertEquals(rows(saved.history(), "loss"), rows(loaded.history(), "loss"));
                assertEquals(saved.flops(), loaded.flops());
                assertEquals(
                        saved + saved.table().print(), loaded + loaded.table().print());
            }
        }
    }

    @Test
    void storedFilesGiveWhatTheyGaveWhenTheyWereSaved() {
        Observation seen = new Observation(new double[] {0.3, -0.6}, List.of("Zoë"));
        GbrlPolicy trees = GbrlPolicy.load(TREES), networks = GbrlPolicy.load(NETWORKS);
        assertArrayEquals(new double[] {0.5427964832267502, 0.4572035167732497}, trees.probabilities(seen), 1e-12);
        assertEquals(1.4730178219877037, trees.value(seen), 1e-12);
        assertArrayEquals(new double[] {0.41038530660929734, 0.5896146933907026}, networks.probabilities(seen), 1e-6);
        assertEquals(1.2464053868160379, networks.value(seen), 1e-6);
        DiffusionExperts model = DiffusionExperts.load(DIFFUSION);
        assertArrayEquals(
                new float[] {0.65057063f, 0.44385245f, 0.6781332f, 0.43594837f},
                model.sample(1, 0).features(),
                1e-5f);
        assertEquals("2 x 67 weights that generate noise in 3 dimensions, by all experts", model.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"7711a0ec", "0.5.0", "0.6.0", "0.7.0"})
    void modelsOfAReleaseComputeWhatTheyDidThere(String folderName) throws IOException {
        Path release = STORED.resolveSibling(folderName);
        Gson gson = new Gson();
        JsonObject noted = gson.fromJson(Files.readString(release.resolve("noted.json")), JsonObject.class);
        Observation seen = new CartPole().reset(new Random(0));
        for (String name : List.of("trees.safetensors", "random-trees.safetensors", "network.safetensors")) {
            GbrlPolicy policy = GbrlPolicy.load(release.resolve(name));
            double[] computed = {policy.probabilities(seen)[0], policy.value(seen)};
            assertArrayEquals(gson.fromJson(noted.get(name), double[].class), computed, 1e-5, name);
        }
        assertArrayEquals(
                gson.fromJson(noted.get("diffusion.safetensors"), float[].class),
                DiffusionExperts.load(release.resolve("diffusion.safetensors"))
                        .sample(2, 0)
                        .features(),
                1e-5f);
    }

    @Test
    void continuousPoliciesAndAModelWithAnAutoencoderComputeWhatTheyDid() throws IOException {
        Path release = STORED.resolveSibling("0.9.0");
        Gson gson = new Gson();
        JsonObject noted = gson.fromJson(Files.readString(release.resolve("noted.json")), JsonObject.class);
        Observation seen = new Observation(new double[] {0.5}, List.of());
        for (String name : List.of("continuous-trees.safetensors", "continuous-network.safetensors")) {
            GbrlPolicy policy = GbrlPolicy.load(release.resolve(name));
            double[] computed = {policy.continuousAction(seen)[0], policy.value(seen)};
            assertArrayEquals(gson.fromJson(noted.get(name), double[].class), computed, 1e-5, name);
        }
        Path diffusion = release.resolve("encoded-diffusion.safetensors");
        assertTrue(Files.readString(diffusion, ISO_8859_1).contains("decoder.0"));
        assertArrayEquals(
                gson.fromJson(noted.get("encoded-diffusion.safetensors"), float[].class),
                DiffusionExperts.load(diffusion).sample(2, 0).features(),
                1e-5f);
    }

    @Test
    void aLoadedModelIsSavedAsTheSameBytes() throws IOException {
        Path copy = folder.resolve("copy");
        for (Path file : List.of(TREES, NETWORKS))
            assertEquals(-1, Files.mismatch(file, GbrlPolicy.load(file).save(copy)));
        assertEquals(
                -1, Files.mismatch(DIFFUSION, DiffusionExperts.load(DIFFUSION).save(copy)));
    }

    @Test
    void aDamagedFileIsRefusedOrMeansTheSame() throws IOException {
        Function<Path, Path> policy = file -> GbrlPolicy.load(file).save(folder.resolve("copy"));
        damage(TREES, policy);
        damage(NETWORKS, policy);
        damage(DIFFUSION, file -> DiffusionExperts.load(file).save(folder.resolve("copy")));
    }

    /** Cuts the file off, or flips a bit. Some flips in the header change nothing that is read. */
    private void damage(Path original, Function<Path, Path> loadAndSave) throws IOException {
        SplittableRandom random = new SplittableRandom(0);
        byte[] whole = Files.readAllBytes(original);
        for (int k = 0; k < 100; k++) {
            int place = random.nextInt(whole.length);
            byte[] bytes = Arrays.copyOf(whole, k % 5 == 0 ? place : whole.length);
            if (place < bytes.length) bytes[place] ^= (byte) (1 << random.nextInt(8));
            Path file = Files.write(folder.resolve("damaged"), bytes);
            try {
                assertEquals(-1, Files.mismatch(original, loadAndSave.apply(file)), "byte " + place);
            } catch (IllegalArgumentException refused) {
                assertTrue(refused.getMessage().contains("save(path), got " + file + ": "), refused.getMessage());
            }
        }
    }

    @Test
    void otherFilesAreNamed() throws IOException {
        refuses(
                POLICY_NEEDS + DIFFUSION + ": it is for DiffusionExperts; call DiffusionExperts.load(path)",
                () -> GbrlPolicy.load(DIFFUSION));
        String message = assertThrows(IllegalArgumentException.class, () -> TrainedModel.load(TREES))
                .getMessage();
        assertTrue(message.endsWith(": it is for GbrlPolicy; call GbrlPolicy.load(path)"), message);
        Path file = folder.resolve("other");
        refuses(POLICY_NEEDS + file + ": there is no such file", () -> GbrlPolicy.load(file));
        SafetensorsWriter.write(file, Map.of("w", new Tensor(List.of(1L), 1f)), Map.of(), Map.of());
        refuses(POLICY_NEEDS + file + ": another program wrote it", () -> GbrlPolicy.load(file));
        SafetensorsWriter.write(file, Map.of(), Map.of(), Map.of("grapevine.version", "1"));
        refuses(
                POLICY_NEEDS + file + ": it is for TrainedModel; call TrainedModel.load(path)",
                () -> GbrlPolicy.load(file));
        SafetensorsWriter.write(
                file, Map.of(), Map.of(), Map.of("grapevine.version", "2", "grapevine.kind", "GbrlPolicy"));
        refuses(
                POLICY_NEEDS + file + ": it has the format 2, and this version of Grapevine reads 1",
                () -> GbrlPolicy.load(file));
        refuses(POLICY_NEEDS + "null", () -> GbrlPolicy.load(null));
    }

    private record Described(String learner, int actions, int numbers, List<List<String>> labels) {}

    /** The reason for refusing a file with a right checksum, for a policy of one number and two actions. */
    private String reason(String learner, int numbers, double... fields) {
        StudyFile arrays = new StudyFile();
        arrays.put("trees.fields", fields);
        arrays.put("trees.numbers", new double[numbers]);
        Path file = arrays.save(folder.resolve("made"), GbrlPolicy.class, new Described(learner, 2, 1, List.of()));
        return assertThrows(IllegalArgumentException.class, () -> GbrlPolicy.load(file))
                .getMessage()
                .replace(POLICY_NEEDS + file + ": ", "");
    }

    @Test
    void arraysThatDoNotFitTheirDescriptionAreRefused() {
        assertEquals("its description of the model is invalid", reason("FORESTS", 3, -1));
        assertEquals("it has no array means of the right type", reason("NETWORK", 3, -1));
        assertEquals("trees.fields contains 1.0 instead of a whole number from -1 to 0", reason("TREES", 8, 1, -1, -1));
        assertEquals("trees.numbers has 7 numbers instead of 8", reason("TREES", 7, 0, -1, -1));
        assertEquals("one of its trees is incomplete or too deep", reason("TREES", 5, 0, -1));
        assertEquals("one of its trees is incomplete or too deep", reason("TREES", 200_000, new double[100_000]));
    }

    @Test
    void whatCannotBeSavedLeavesTheFileAsItWas() throws IOException {
        Path file = Files.copy(TREES, folder.resolve("kept"));
        StudyFile diverged = new StudyFile();
        diverged.put("actor.0", 1, 1, new float[] {Float.NaN});
        refuses(
                "save(path) needs finite weights, but actor.0 contains NaN; train with a lower learning rate",
                () -> diverged.save(file, GbrlPolicy.class, new Described("NETWORK", 2, 1, List.of())));
        GbrlPolicy policy = GbrlPolicy.load(file);
        refuses("save(path) needs a file, got null", () -> policy.save(null));
        assertThrows(UncheckedIOException.class, () -> policy.save(folder));
        try (Stream<Path> files = Files.list(folder)) {
            assertEquals(List.of(file), files.toList());
        }
    }
}
