package grapevine.data;

import grapevine.base.files.HeldFiles;
import grapevine.base.files.UserCache;
import grapevine.data.io.Archive;
import grapevine.data.io.Download;
import grapevine.data.io.FileLocks;
import grapevine.data.io.MissingDownload;
import grapevine.data.io.Reading;
import grapevine.data.io.Remote;
import grapevine.data.io.TimeBudget;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The folder of the data sets: one subfolder each, with the original files or gzip'ed ones.
 *
 * <p>It is named by the property {@code grapevine.datasets} or the environment variable {@code GRAPEVINE_DATASETS};
 * otherwise it is {@code grapevine/datasets} in the user's cache folder. Missing files are downloaded, unless the
 * property {@code grapevine.offline} or the variable {@code GRAPEVINE_OFFLINE} is {@code true} or {@code 1}.
 */
public final class DataFolder {
    private static final String LOCK = ".lock";

    /** Whether this thread loads data named in a stranger's file. */
    private static final ThreadLocal<Boolean> READ_ONLY = ThreadLocal.withInitial(() -> false);

    private DataFolder() {}

    /** The folder in use. */
    public static Path path() {
        String named = setting("grapevine.datasets", "GRAPEVINE_DATASETS");
        return named.isBlank() ? UserCache.folder("datasets") : Path.of(named);
    }

    /** Whether downloads are disabled. */
    public static boolean offline() {
        String said = setting("grapevine.offline", "GRAPEVINE_OFFLINE");
        return said.equalsIgnoreCase("true") || said.equals("1");
    }

    private static String setting(String property, String variable) {
        return System.getProperty(property, System.getenv().getOrDefault(variable, ""));
    }

    /** Loads data on this thread without downloading or unpacking anything. */
    public static <T> T readOnly(Supplier<T> load) {
        READ_ONLY.set(true);
        try {
            return load.get();
        } finally {
            READ_ONLY.remove();
        }
    }

    /** Whether this thread is within {@link #readOnly}, where sources must not write to caches. */
    public static boolean isReadOnly() {
        return READ_ONLY.get();
    }

    /** Whether there is such a folder, such as {@code mnist}, with more in it than a failed download leaves. */
    public static boolean has(String folder) {
        Path place = path().resolve(folder);
        if (!Files.exists(place.resolve(LOCK))) return Files.isDirectory(place);
        try (Stream<Path> files = Files.list(place)) {
            return files.map(file -> file.getFileName().toString())
                    .anyMatch(name -> !name.equals(LOCK) && !name.endsWith(".part"));
        } catch (IOException e) {
            throw new UncheckedIOException("has(folder) needs a folder that can be read, got " + place + ": " + e, e);
        }
    }

    /** The first of some files that exists, as it is or gzip'ed. */
    static Optional<Path> find(String... files) {
        return Arrays.stream(files)
                .map(path()::resolve)
                .flatMap(file -> Stream.of(file, file.resolveSibling(file.getFileName() + ".gz")))
                .filter(Files::isRegularFile)
                .findFirst();
    }

    /** The first of some files that exists; fails if none does. */
    static Path require(String... files) {
        return find(files).orElseThrow(() -> none(files[0]));
    }

    /** The error about a file or folder that an archive should have held. */
    static IllegalArgumentException none(String file) {
        return broken("the data folder", file, "none in " + path());
    }

    /** The error about a data set whose files are not as they were published. */
    static IllegalArgumentException broken(Object what, String needs, Object got) {
        return new IllegalArgumentException(
                what + " needs " + needs + ", got " + got + "; delete the folder of this data set and load it again");
    }

    /** The file, downloaded if it is missing. */
    static Path fetch(String file, Remote remote) {
        Path target = path().resolve(file + (remote.file().endsWith(".gz") ? ".gz" : ""));
        provide(remote, target, () -> find(file).isPresent(), () -> new Download(remote).to(target));
        return require(file);
    }

    /**
     * Unpacks an archive in a subfolder. It is downloaded if it is not there, and then deleted.
     *
     * @param sums the checksums of files in the archive, by file name
     * @param complete whether all files are there, so that nothing needs to be done
     */
    static void unpack(String folder, Remote remote, Map<String, String> sums, BooleanSupplier complete) {
        Path archive = path().resolve(folder).resolve(remote.file());
        provide(remote, archive, complete, () -> fetchAndUnpack(remote, archive, sums, TimeBudget.UNLIMITED));
    }

    /** Unpacks an archive where it lies, after a download if it is missing. The caller holds the folder's lock. */
    static void fetchAndUnpack(Remote remote, Path archive, Map<String, String> sums, TimeBudget budget)
            throws IOException {
        boolean given = Files.exists(archive);
        if (given) Remote.check(archive, remote.checksum());
        else new Download(remote).to(archive, budget);
        try {
            Archive.unpack(archive, archive.getParent(), sums);
        } finally {
            if (!given) HeldFiles.delete(archive);
        }
    }

    /** The first of some files that exists; if none does, the archive is unpacked first. */
    static Path unpack(Remote remote, Map<String, String> sums, String... files) {
        String folder = files[0].substring(0, files[0].indexOf('/'));
        unpack(folder, remote, sums, () -> find(files).isPresent());
        return require(files);
    }

    /** Completes a data set's folder, one thread of one process at a time. */
    static void provide(Remote remote, Path target, BooleanSupplier complete, FileLocks.Work work) {
        if (complete.getAsBoolean()) return;
        if (READ_ONLY.get())
            throw new IllegalArgumentException(remote.missing(target, "none that can be read as it is"));
        if (offline() && !Files.exists(target))
            throw new MissingDownload(remote.missing(target, "no such file, and grapevine.offline is true"));
        try {
            FileLocks.hold(target.resolveSibling(LOCK), "loads " + remote.name(), () -> {
                if (!complete.getAsBoolean()) work.run();
            });
        } catch (IOException e) {
            if (Thread.currentThread().isInterrupted())
                throw new CancellationException(remote.name() + " needs to be downloaded, got an interrupt; load it"
                        + " again, and it goes on from there");
            throw new UncheckedIOException(remote.missing(target, Reading.reason(e)), e);
        }
    }
}
