package grapevine.pretrained;

import static grapevine.pretrained.TinyModels.assertContains;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import grapevine.data.DataFolder;
import grapevine.pretrained.internal.encoders.FeatureCache;
import grapevine.pretrained.internal.encoders.Inputs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Features on disk are computed once, whatever happens to the computation or the file. */
class FeatureCacheTest {
    private static final int COUNT = 19, CHUNK = 4, CHUNK_BYTES = 8 + 4 * CHUNK;

    @RegisterExtension
    final OwnCaches caches = new OwnCaches();

    private final PretrainedModel model = TinyModels.model("bert");
    private final AtomicInteger encoded = new AtomicInteger();

    /** The one feature of input k is k. */
    private FeatureCache cache(IntConsumer before) {
        Inputs inputs = new Inputs("texts", COUNT, CHUNK, digest -> {}, (files, manager) -> (from, to) -> {
            before.accept(from);
            encoded.addAndGet(to - from);
            return numbers(from, to);
        });
        return new FeatureCache("own", model.sha256(), model::open, inputs);
    }

    private static float[] numbers(int from, int to) {
        float[] numbers = new float[to - from];
        for (int k = from; k < to; k++) numbers[k - from] = (float) k;
        return numbers;
    }

    /** Loads the right features, and returns how many had to be computed. */
    private int load() {
        encoded.set(0);
        assertArrayEquals(numbers(0, COUNT), cache(from -> {}).load());
        return encoded.get();
    }

    @Test
    void afterAnInterruptOnlyTheRestIsComputed() {
        caches.set("grapevine.threads", 1);
        Thread user = Thread.currentThread();
        FeatureCache interrupted = cache(from -> {
            if (from == CHUNK) user.interrupt();
        });
        CancellationException stopped = assertThrows(CancellationException.class, interrupted::load);
        assertTrue(Thread.interrupted());
        assertContains("load them again, and it goes on from there", stopped.getMessage());
        caches.set("grapevine.threads", 2);
        assertEquals(COUNT - 2 * CHUNK, load());
        assertEquals(0, load());
    }

    @Test
    void aCutOrChangedFileIsRepairedFromTheDamageOn() throws IOException {
        assertEquals(COUNT, load());
        Path file = caches.features().resolve(cache(from -> {}).key() + ".features");
        byte[] intact = Files.readAllBytes(file);
        SplittableRandom random = new SplittableRandom(0);
        for (int trial = 0; trial < 60; trial++) {
            int at = random.nextInt(intact.length);
            byte[] damaged = Arrays.copyOf(intact, trial % 2 == 0 ? at : intact.length);
            if (at < damaged.length) damaged[at] ^= (byte) (1 << random.nextInt(8));
            Files.write(file, damaged);
            assertEquals(COUNT - at / CHUNK_BYTES * CHUNK, load());
            assertArrayEquals(intact, Files.readAllBytes(file));
        }
    }

    @Test
    void aFolderThatCannotBeWrittenCostsOnlyTime() throws IOException {
        Files.writeString(caches.features(), "a file in its place");
        assertContains("are not kept on disk", TinyModels.printed(() -> assertEquals(COUNT, load())));
    }

    @Test
    void featuresOnDiskNeedNoModel() {
        load();
        Inputs same = new Inputs("texts", COUNT, CHUNK, digest -> {}, (files, manager) -> fail("encodes"));
        assertArrayEquals(numbers(0, COUNT), new FeatureCache("own", model.sha256(), () -> fail("opens"), same).load());
    }

    @Test
    void aPictureWritesNoFeatures() {
        assertEquals(COUNT, DataFolder.readOnly(this::load));
        assertFalse(Files.exists(caches.features()));
    }

    /** Saved runs and sweeps have these keys in the checksum of their data. */
    @Test
    void keysStayTheSame() {
        assertEquals(
                "ada1445b8d11c6dbf38d046f093b9a854ce08221381e3d92b70707a07686b6b3",
                key(Inputs.texts(List.of("a", "bc"), true)));
        assertEquals(
                "bc62d4583470c2e8a647e9c8df54919c68a22992dbbf632d2d3f84a890ea181c",
                key(Inputs.images(new float[] {0, 0.5f}, List.of(1, 1, 2), 96)));
    }

    private String key(Inputs inputs) {
        return new FeatureCache("own", "0".repeat(64), model::open, inputs).key();
    }
}
