package grapevine.pretrained.internal.hub;

import grapevine.base.files.HeldFiles;
import grapevine.pretrained.internal.files.ModelFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.UUID;

/**
 * One model in the cache, in the layout of the hub's Python client.
 *
 * <pre>
 *   models--OWNER--NAME/blobs/ETAG                 the contents of a file, or Python's link into its shared store
 *                       snapshots/COMMIT/FILE      a link to them
 *                       .no_exist/COMMIT/FILE      the commit has no such file
 *                       refs/BRANCH                its commit
 * </pre>
 *
 * <p>Python reads only whether a mark of absence exists. An empty one may stem from any 404, so here only
 * marks with a text are believed.
 */
public final class HubCache {
    /** The pattern of a commit. */
    public static final String COMMIT = "[0-9a-f]{40}";

    private final String name;
    private final Path root;
    private final boolean links;

    public HubCache(HubSettings settings, String name) {
        this.name = name;
        links = !settings.isTrue("HF_HUB_DISABLE_SYMLINKS");
        root = settings.cache().toAbsolutePath().resolve("models--" + name.replace("/", "--"));
    }

    /** The folder of all revisions. */
    public Path root() {
        return root;
    }

    /** The files of a commit, which need not exist. */
    public ModelFolder snapshot(String commit) {
        return new ModelFolder(name, root.resolve("snapshots").resolve(commit));
    }

    /** The commit that a revision named when the hub was last asked. */
    Optional<String> commit(String revision) throws IOException {
        if (revision.matches(COMMIT)) return Optional.of(revision);
        Path ref = root.resolve("refs").resolve(revision);
        if (!Files.isRegularFile(ref)) return Optional.empty();
        return Optional.of(new String(Files.readAllBytes(ref), StandardCharsets.UTF_8).strip())
                .filter(commit -> commit.matches(COMMIT));
    }

    void remember(String revision, String commit) throws IOException {
        if (commit(revision).equals(Optional.of(commit))) return;
        Path ref = inFolder(root.resolve("refs").resolve(revision)), draft = root.resolve(UUID.randomUUID() + ".part");
        Files.writeString(draft, commit);
        HeldFiles.move(draft, ref, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Whether the file is there, or known not to exist. */
    boolean knows(String commit, String file) {
        return snapshot(commit).has(file) || absence(commit, file).toFile().length() > 0;
    }

    /** Whether nothing of a commit is left to download. */
    boolean knowsAll(String commit) {
        return snapshot(commit).isComplete() && ModelFolder.OPTIONAL.stream().allMatch(file -> knows(commit, file));
    }

    /** Refuses tensors that have changed since their download. The blob of a large file is named by its SHA-256. */
    public void requireIntact(String commit) {
        ModelFolder files = snapshot(commit);
        for (String shard : files.shards()) {
            String sha256 = files.sha256(shard), blob = blobName(files.path().resolve(shard));
            if (blob.matches("[0-9a-f]{64}") && !blob.equals(sha256))
                throw new IllegalArgumentException(name + " needs " + shard + " as it was downloaded, got a file with"
                        + " another checksum; delete " + root + " and call it again");
        }
    }

    /** Follows only the snapshot's own link, since the shared store names its files by another hash of 64 digits. */
    private String blobName(Path file) {
        try {
            return (Files.isSymbolicLink(file) ? Files.readSymbolicLink(file) : file)
                    .getFileName()
                    .toString();
        } catch (IOException e) {
            throw new UncheckedIOException(name + " needs a link that can be read, got " + file, e);
        }
    }

    void markAbsent(String commit, String file) throws IOException {
        Path mark = absence(commit, file);
        if (Files.exists(mark) && !Files.isWritable(mark)) return; // a shared cache that is complete may be read-only
        Files.writeString(inFolder(mark), "confirmed\n");
    }

    /** Removes the mark of a file that exists after all. */
    void unmarkAbsent(String commit, String file) throws IOException {
        Files.deleteIfExists(absence(commit, file));
    }

    private Path absence(String commit, String file) {
        return root.resolve(".no_exist").resolve(commit).resolve(file);
    }

    Path blob(String etag) throws IOException {
        return inFolder(root.resolve("blobs").resolve(etag));
    }

    Path lock(String etag) {
        return root.resolveSibling(".locks").resolve(root.getFileName()).resolve(etag + ".lock");
    }

    /** Puts a blob into a snapshot. Where links are turned off or cannot be made, as on Windows by default, it is moved there. */
    void link(String commit, String file, Path blob) throws IOException {
        Path link = inFolder(snapshot(commit).path().resolve(file));
        HeldFiles.delete(link); // a link whose blob was deleted
        try {
            if (links) Files.createSymbolicLink(link, link.getParent().relativize(blob));
            else HeldFiles.move(blob, link, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException | UnsupportedOperationException noLinks) {
            if (!Files.isRegularFile(link)) HeldFiles.move(blob, link, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private static Path inFolder(Path file) throws IOException {
        if (!Files.isDirectory(file.getParent())) Files.createDirectories(file.getParent());
        return file;
    }
}
