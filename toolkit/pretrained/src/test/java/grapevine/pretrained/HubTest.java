package grapevine.pretrained;

import static grapevine.pretrained.MockHub.FIRST;
import static grapevine.pretrained.MockHub.NAME;
import static grapevine.pretrained.MockHub.SECOND;
import static grapevine.pretrained.TinyModels.FOLDER;
import static grapevine.pretrained.TinyModels.assertContains;
import static grapevine.pretrained.TinyModels.printed;
import static grapevine.pretrained.TinyModels.refusal;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Downloads from a hub on this machine, and the cache. */
class HubTest {
    private static final String TOKEN = "hf_madeUpForThisTest", TENSORS = "model.safetensors";

    @RegisterExtension
    final OwnCaches caches = new OwnCaches();

    private MockHub hub;
    private Path cached;

    @BeforeEach
    void publish() throws IOException {
        hub = caches.startHub();
        hub.publish("main", FIRST, FOLDER.resolve("bert"));
        cached = caches.home().resolve("hub/models--owner--model");
    }

    /** Moves the cache, so that this process does not remember it. */
    private void asInANewProcess() throws IOException {
        Path moved = Files.createTempDirectory(caches.folder(), "cache");
        cached = Files.move(cached, moved.resolve(cached.getFileName()));
        caches.set("HF_HUB_CACHE", moved);
        hub.requests.clear();
    }

    private Path snapshot(String file) {
        return cached.resolve("snapshots").resolve(FIRST).resolve(file);
    }

    @Test
    void aModelIsDownloadedIntoTheLayoutOfThePythonClient() throws IOException {
        String progress = printed(() -> PretrainedModel.of(NAME));
        assertContains("Fetching owner/model from " + hub.address(), progress);
        assertContains("model.safetensors: 0.0 MB", progress);
        assertEquals(
                new PretrainedModel(NAME, FIRST, null, TinyModels.model("bert").sha256()), PretrainedModel.of(NAME));
        assertEquals(FIRST, Files.readString(cached.resolve("refs/main")));
        String blob =
                DigestUtils.sha256Hex(Files.readAllBytes(FOLDER.resolve("bert").resolve(TENSORS)));
        assertEquals(Path.of("../../blobs", blob), Files.readSymbolicLink(snapshot(TENSORS)));
        assertTrue(Files.isRegularFile(snapshot("1_Pooling/config.json")));
        assertTrue(Files.exists(cached.resolve(".no_exist").resolve(FIRST).resolve("generation_config.json")));
    }

    @Test
    void aCachedBranchCostsOneQuestionAndACachedCommitNone() throws IOException {
        PretrainedModel first = PretrainedModel.of(NAME);
        asInANewProcess();
        assertEquals(first, PretrainedModel.of(NAME, FIRST));
        assertEquals(List.of(), hub.requests);
        assertEquals("", printed(() -> assertEquals(first, PretrainedModel.of(NAME))));
        assertEquals(
                List.of("HEAD", "HEAD"), // with its redirect
                hub.requests.stream().map(MockHub.Request::method).toList());
    }

    @Test
    void revisionsHaveTheirOwnFilesAndAProcessKeepsItsCommit() throws IOException {
        hub.publish("refs/pr/1", SECOND, FOLDER.resolve("resnet-shards"));
        assertEquals(FIRST, PretrainedModel.of(NAME).commit());
        PretrainedModel shards = PretrainedModel.of(NAME, "refs/pr/1");
        assertEquals(TinyModels.model("resnet-shards").sha256(), shards.sha256());
        assertEquals("PretrainedModel.of(\"owner/model\", \"" + SECOND + "\")", shards.toString());
        hub.publish("main", SECOND, FOLDER.resolve("resnet-shards"));
        assertEquals(FIRST, PretrainedModel.of(NAME).commit());
        asInANewProcess();
        assertEquals(shards, PretrainedModel.of(NAME));
        assertContains("got none for owner/model at v9", refusal(() -> PretrainedModel.of(NAME, "v9")));
    }

    @Test
    void offlineOnlyTheCacheIsUsed() throws IOException {
        PretrainedModel model = PretrainedModel.of(NAME);
        for (String variable : List.of("HF_HUB_OFFLINE", "grapevine.offline")) {
            asInANewProcess();
            caches.set(variable, "1");
            assertEquals(model, PretrainedModel.of(NAME));
            assertContains(
                    "and " + variable + " is set; copy its files",
                    assertThrows(IllegalStateException.class, () -> PretrainedModel.of("owner/other"))
                            .getMessage());
            assertEquals(List.of(), hub.requests);
            caches.set(variable, "0");
        }
    }

    @Test
    void withoutANetworkTheCacheIsUsed() throws IOException {
        PretrainedModel model = PretrainedModel.of(NAME);
        asInANewProcess();
        hub.unreachable = true;
        assertContains("is taken from the cache", printed(() -> assertEquals(model, PretrainedModel.of(NAME))));
        assertContains(
                "owner/other needs to be downloaded, got no answer from " + hub.address(),
                assertThrows(UncheckedIOException.class, () -> PretrainedModel.of("owner/other"))
                        .getMessage());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aModelThatTheHubHasLostIsTakenFromTheCache(boolean explains) throws IOException {
        PretrainedModel model = PretrainedModel.of(NAME);
        asInANewProcess();
        hub.removed = true;
        hub.explains = explains;
        assertContains("is taken from the cache", printed(() -> assertEquals(model, PretrainedModel.of(NAME))));
        assertContains("check the spelling", refusal(() -> PretrainedModel.of("owner/other")));
    }

    @Test
    void aBranchThatTheHubNoLongerHasIsRefusedAsInPython() throws IOException {
        PretrainedModel.of(NAME);
        Files.copy(cached.resolve("refs/main"), cached.resolve("refs/old"));
        assertContains("got none for owner/model at old", refusal(() -> PretrainedModel.of(NAME, "old")));
    }

    @Test
    void variablesInPathsAreExpandedIfTheyAreSet() throws IOException {
        hub.token = TOKEN;
        Files.writeString(caches.folder().resolve("login"), TOKEN);
        caches.set("SCRATCH", caches.folder());
        caches.set("HF_TOKEN_PATH", "${SCRATCH}/login");
        caches.set("HF_HOME", "$SCRATCH/$NOT_SET");
        assertWhole();
        assertTrue(Files.isDirectory(caches.folder().resolve("$NOT_SET/hub/models--owner--model")));
        caches.set("HF_HUB_CACHE", "${SCRATCH}/models");
        assertWhole();
        assertTrue(Files.isDirectory(caches.folder().resolve("models/models--owner--model")));
    }

    @Test
    void aProfileOverrulesTheToken() throws IOException {
        hub.token = TOKEN;
        Files.writeString(
                Files.createDirectories(caches.home()).resolve("stored_tokens"),
                "[oauth-home]\nhf_token = hf_other\n\n[oauth-lab]\nexpires_at = 1\nhf_token = " + TOKEN + "\n");
        caches.set("HF_TOKEN", TOKEN);
        caches.set("HF_PROFILE", "missing");
        assertContains("HTTP status 401", refusal(() -> PretrainedModel.of(NAME)));
        caches.set("HF_TOKEN", "hf_other");
        caches.set("HF_PROFILE", "lab");
        assertWhole();
    }

    @Test
    void linksCanBeTurnedOff() {
        caches.set("HF_HUB_DISABLE_SYMLINKS", "1");
        assertWhole();
        assertFalse(Files.isSymbolicLink(snapshot(TENSORS)));
    }

    @Test
    void theTokenFilesOfEarlierVersionsAreDownloadedAndChecked() throws IOException {
        Path other = TinyModels.copy("bert", caches.folder().resolve("other"));
        Files.writeString(other.resolve("added_tokens.json"), "{\"<new>\": 68}");
        hub.publish("main", SECOND, other);
        assertContains("in added_tokens.json, got <new>", refusal(() -> new TextEmbedding(PretrainedModel.of(NAME))
                .apply("card")));
    }

    @Test
    void theFewerFilesThatPythonCachedAreRefusedOrCompleted() throws IOException {
        PretrainedModel whole = PretrainedModel.of(NAME);
        Files.delete(snapshot("modules.json"));
        PathUtils.deleteDirectory(cached.resolve(".no_exist"));
        asInANewProcess();
        hub.unreachable = true;
        assertContains("or call PretrainedModel.of(Path.of(", refusal(() -> PretrainedModel.of(NAME, FIRST)));
        hub.unreachable = false;
        asInANewProcess();
        assertEquals(whole, PretrainedModel.of(NAME, FIRST));
        assertEquals(List.of(), hub.tensorDownloads());
    }

    private Path mark(String file) {
        return cached.resolve(".no_exist").resolve(FIRST).resolve(file);
    }

    private static void assertWhole() {
        assertEquals(TinyModels.model("bert").sha256(), PretrainedModel.of(NAME).sha256());
    }

    @Test
    void aStray404IsAskedAgain() {
        hub.stray("HEAD modules.json", 404);
        hub.stray("HEAD config.json", 404);
        assertWhole();
        assertFalse(Files.exists(mark("modules.json")));
    }

    @Test
    void aMirrorWithoutTheHubsHeadersIsAskedForItsListOfFiles() throws IOException {
        hub.explains = false;
        assertFalse(printed(HubTest::assertWhole).contains("warning"));
        asInANewProcess();
        PretrainedModel.of(NAME, FIRST);
        assertEquals(List.of(), hub.requests);
    }

    @Test
    void a404ThatStaysInDoubtIsNeverRememberedOrSilent() {
        hub.stray("HEAD modules.json", 404, 404, 404, 404, 404, 404);
        assertContains(
                "HTTP status 404 for modules.json from " + hub.address() + ", which lists that file",
                assertThrows(UncheckedIOException.class, () -> PretrainedModel.of(NAME))
                        .getMessage());
        hub.lists = false;
        assertContains("modules.json, or the hub's word that it has none", refusal(() -> PretrainedModel.of(NAME)));
        assertFalse(Files.exists(mark("modules.json")));
    }

    @Test
    void aWrongMarkOfAnEarlierReleaseIsRefusedOfflineAndRemovedOnline() throws IOException {
        PretrainedModel whole = PretrainedModel.of(NAME);
        Files.delete(snapshot("modules.json"));
        Files.createFile(mark("modules.json"));
        asInANewProcess();
        caches.set("HF_HUB_OFFLINE", "1");
        assertContains("modules.json, or the hub's word", refusal(() -> PretrainedModel.of(NAME, FIRST)));
        asInANewProcess();
        caches.set("HF_HUB_OFFLINE", "0");
        assertEquals(whole, PretrainedModel.of(NAME, FIRST));
        assertFalse(Files.exists(mark("modules.json")));
    }

    @Test
    void aBusyHubIsAskedAgain() {
        hub.stray("HEAD config.json", 429);
        hub.stray("HEAD " + TENSORS, 503);
        assertWhole();
    }

    @Test
    void aPauseOfMoreThanAMinuteIsNotWaitedFor() {
        hub.retryAfter = "3600";
        for (String request : List.of("HEAD config.json", "GET " + TENSORS)) {
            hub.stray(request, 429);
            assertContains(
                    "(HTTP status 429; try again in 3600 s)",
                    assertThrows(UncheckedIOException.class, () -> PretrainedModel.of(NAME))
                            .getMessage());
        }
    }

    @Test
    void aTokenGoesOnlyToTheHubAndIntoNoFileOrMessage() throws IOException {
        hub.token = TOKEN;
        assertContains("for a private or gated model set HF_TOKEN", refusal(() -> PretrainedModel.of(NAME)));
        StringBuilder all = new StringBuilder();
        for (String wrong : List.of(TOKEN + "2", TOKEN + "\nmore")) {
            caches.set("HF_TOKEN", wrong);
            all.append(refusal(() -> PretrainedModel.of(NAME)));
        }
        caches.set("HF_TOKEN", TOKEN);
        all.append(printed(() -> all.append(PretrainedModel.of(NAME))));
        assertEquals(1, hub.tensorDownloads().size());
        assertNull(hub.tensorDownloads().get(0).authorization());
        try (Stream<Path> files = Files.walk(caches.folder())) {
            for (Path file : files.filter(Files::isRegularFile).toList())
                all.append(file).append(Files.readString(file, ISO_8859_1));
        }
        assertFalse(all.toString().contains(TOKEN));
    }

    @Test
    void theStoredTokenIsUsedUnlessThatIsTurnedOff() throws IOException {
        hub.token = TOKEN;
        Files.writeString(Files.createDirectories(caches.home()).resolve("token"), TOKEN + "\n");
        caches.set("HF_HUB_DISABLE_IMPLICIT_TOKEN", "1");
        assertContains("HTTP status 401", refusal(() -> PretrainedModel.of(NAME)));
        caches.set("HF_HUB_DISABLE_IMPLICIT_TOKEN", "0");
        assertEquals(FIRST, PretrainedModel.of(NAME).commit());
    }

    @Test
    void aMirrorThatRedirectsToTheHubIsFollowedWithoutTheToken() throws IOException {
        try (MockHub mirror = new MockHub()) {
            mirror.redirectsTo = hub.address();
            caches.set("HF_ENDPOINT", mirror.address());
            caches.set("HF_TOKEN", TOKEN);
            hub.token = TOKEN;
            assertContains(
                    "set HF_ENDPOINT to " + hub.address() + " if you trust it",
                    refusal(() -> PretrainedModel.of(NAME)));
            hub.token = null;
            assertWhole();
            mirror.requests.forEach(request -> assertEquals("Bearer " + TOKEN, request.authorization()));
            hub.requests.forEach(request -> assertNull(request.authorization()));
            assertEquals(1, hub.tensorDownloads().size());
        }
    }

    @Test
    void anExpiredLoginBlocksOnlyPrivateModels() throws IOException {
        Files.writeString(Files.createDirectories(caches.home()).resolve("token"), TOKEN);
        hub.expiredToken = TOKEN;
        hub.token = "hf_renewed";
        assertContains("hf auth login", refusal(() -> PretrainedModel.of(NAME)));
        hub.token = null;
        hub.requests.clear();
        String notes = printed(HubTest::assertWhole);
        assertContains("refused your token", notes);
        assertFalse(notes.contains(TOKEN));
        assertEquals(
                1,
                hub.requests.stream()
                        .filter(request -> request.authorization() != null)
                        .count());
    }

    @Test
    void tensorsInPythonsSharedStoreAreUsedAndStillChecked() throws IOException {
        assertWhole();
        Path blob = snapshot(TENSORS).toRealPath(), entry = Path.of("blobs", "ab", "ab".repeat(32));
        Path shared = cached.resolveSibling(entry);
        Files.createDirectories(shared.getParent());
        Files.move(blob, shared);
        Files.createSymbolicLink(blob, Path.of("../..").resolve(entry));
        assertWhole();
        assertEquals(1, hub.tensorDownloads().size());
        byte[] tensors = Files.readAllBytes(shared);
        tensors[tensors.length - 1] ^= 1;
        Files.write(shared, tensors);
        assertContains("another checksum", refusal(() -> PretrainedModel.of(NAME)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("long")
    void thePythonClientAndGrapevineUseEachOthersDownloads(boolean pythonFirst) throws Exception {
        assumeTrue("yes".equals(System.getenv("LAB_LONG")), "./lab test --long installs Hugging Face's client");
        if (!pythonFirst) assertWhole();
        Path log = caches.folder().resolve("python.log");
        ProcessBuilder python = new ProcessBuilder("python3", "src/test/python/hub_client.py", NAME);
        python.environment().keySet().removeIf(name -> name.matches("(?i)HF_.*|HUGGING.*|TRANSFORMERS.*|.*_proxy"));
        python.environment().put("HF_HOME", caches.home().toString());
        python.environment().put("HF_ENDPOINT", hub.address());
        python.environment().put("HF_HUB_DISABLE_TELEMETRY", "1");
        int status = python.redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start()
                .waitFor();
        assertEquals(0, status, Files.readString(log));
        assertWhole();
        assertEquals(1, hub.tensorDownloads().size());
    }

    @Test
    void aDownloadThatWasCutOffGoesOn() throws IOException {
        byte[] tensors = Files.readAllBytes(FOLDER.resolve("bert").resolve(TENSORS));
        Path blobs = Files.createDirectories(cached.resolve("blobs"));
        Files.write(blobs.resolve(DigestUtils.sha256Hex(tensors) + ".part"), Arrays.copyOf(tensors, 1000));
        hub.fault = MockHub.Fault.CUT;
        assertEquals(TinyModels.model("bert").sha256(), PretrainedModel.of(NAME).sha256());
        assertEquals(2, hub.tensorDownloads().size());
        assertEquals("bytes=1000-", hub.tensorDownloads().get(0).range());
    }

    @Test
    void tensorsThatChangeOnTheWayOrInTheCacheAreRefused() throws IOException {
        hub.fault = MockHub.Fault.CHANGED;
        assertContains(
                "a file with another checksum",
                assertThrows(UncheckedIOException.class, () -> PretrainedModel.of(NAME))
                        .getMessage());
        assertFalse(Files.exists(snapshot(TENSORS)));
        PretrainedModel.of(NAME);
        byte[] tensors = Files.readAllBytes(snapshot(TENSORS));
        tensors[tensors.length - 1] ^= 1;
        Files.write(snapshot(TENSORS), tensors);
        assertContains("another checksum; delete " + cached, refusal(() -> PretrainedModel.of(NAME)));
    }

    @Test
    void endlessRedirectsAreGivenUp() {
        hub.fault = MockHub.Fault.REDIRECT_LOOP;
        assertContains(
                "more than 10 redirects",
                assertThrows(UncheckedIOException.class, () -> PretrainedModel.of(NAME))
                        .getMessage());
    }

    @Test
    void otherArchitecturesAreRefusedBeforeTheirWeightsAreDownloaded() throws IOException {
        Path other = TinyModels.copy("bert", caches.folder().resolve("other"));
        TinyModels.edit(other.resolve("config.json"), json -> json.addProperty("model_type", "vit"));
        hub.publish("main", SECOND, other);
        assertEquals(
                "owner/model needs to be a ResNet, BERT, DistilBERT, Llama or GPT-2, got vit in config.json; export other"
                        + " models in Python for model(new Exported(file)). They get no tokenizer, so for texts save the"
                        + " token numbers and the labels for data(new Npz(file))",
                refusal(() -> PretrainedModel.of(NAME)));
        assertEquals(List.of(), hub.tensorDownloads());
    }

    @Test
    void badNamesAndSettingsAreRefusedWithoutARequest() {
        for (String name : new String[] {null, "", "../model", "a/b/c", "a--b", "/model", "my model"})
            assertContains("needs a name such as", refusal(() -> PretrainedModel.of(name)));
        for (String revision : new String[] {null, "", "../main", "main?x"})
            assertContains("needs a branch, a tag or a commit", refusal(() -> PretrainedModel.of(NAME, revision)));
        assertContains("needs a source", refusal(() -> new Features(null, NAME)));
        caches.set("HF_HUB_ETAG_TIMEOUT", "soon");
        assertEquals("HF_HUB_ETAG_TIMEOUT needs whole seconds >= 1, got soon", refusal(() -> PretrainedModel.of(NAME)));
        caches.set("HF_ENDPOINT", hub.address().replace("//", "//me:secret@"));
        assertFalse(refusal(() -> PretrainedModel.of(NAME)).contains("secret"));
        assertEquals(List.of(), hub.requests);
    }
}
