package grapevine.pretrained;

import grapevine.data.io.Retries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Gives each test an empty cache of features, and on request a hub of its own instead of the user's settings. */
final class OwnCaches implements BeforeEachCallback, AfterEachCallback {
    private static final List<String> HUB_VARIABLES = List.of(
            "HF_HUB_CACHE",
            "HUGGINGFACE_HUB_CACHE",
            "HF_HUB_OFFLINE",
            "TRANSFORMERS_OFFLINE",
            "HF_TOKEN",
            "HF_TOKEN_PATH",
            "HF_PROFILE",
            "HF_HUB_DISABLE_SYMLINKS",
            "HUGGING_FACE_HUB_TOKEN",
            "HF_HUB_DISABLE_IMPLICIT_TOKEN",
            "HF_HUB_ETAG_TIMEOUT",
            "HF_HUB_DOWNLOAD_TIMEOUT",
            "grapevine.offline");

    private final Set<String> changed = new HashSet<>();
    private Path folder;
    private MockHub hub;

    @Override
    public void beforeEach(ExtensionContext context) throws IOException {
        folder = Files.createTempDirectory("caches");
        set("grapevine.features", features());
    }

    @Override
    public void afterEach(ExtensionContext context) throws IOException {
        changed.forEach(System::clearProperty);
        Retries.setFirstPause(Retries.PAUSE);
        if (hub != null) hub.close();
        PathUtils.deleteDirectory(folder);
    }

    /** Starts a hub, with an empty cache, and without a token, time limits or pauses between attempts. */
    MockHub startHub() throws IOException {
        hub = new MockHub();
        Retries.setFirstPause(Duration.ZERO);
        HUB_VARIABLES.forEach(name -> set(name, ""));
        for (String limit : List.of("HF_HUB_ETAG_TIMEOUT", "HF_HUB_DOWNLOAD_TIMEOUT")) set(limit, 86_400); // seconds
        set("HF_HOME", home());
        set("HF_ENDPOINT", hub.address());
        return hub;
    }

    /** Overrides a variable for this test. */
    void set(String name, Object value) {
        changed.add(name);
        System.setProperty(name, value.toString());
    }

    Path folder() {
        return folder;
    }

    Path features() {
        return folder.resolve("features");
    }

    Path home() {
        return folder.resolve("home");
    }
}
