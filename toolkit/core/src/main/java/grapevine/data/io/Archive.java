package grapevine.data.io;

import grapevine.base.files.HeldFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.ArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.io.file.PathUtils;
import org.apache.commons.io.input.BoundedInputStream;
import org.apache.commons.io.input.ChecksumInputStream;

/** Unpacks .zip and .tar.gz files: all of their files or none, and never outside their folder. */
public final class Archive {
    private static final long LEAST = 10_000_000; // bytes
    private static final int TIMES = 20; // data sets compress to no less than a tenth
    private static final int TABLE_TIMES = 250; // but JSON repeats its keys in each row, and flags repeat in any table
    private static final long LARGEST_TABLE = 2_000_000_000; // bytes, beyond which TIMES holds for tables too

    private Archive() {}

    /**
     * Unpacks all files into a folder, beside those that are there.
     *
     * @param sums published checksums by file name
     */
    public static void unpack(Path archive, Path folder, Map<String, String> sums) throws IOException {
        Path unpacked = folder.resolve(archive.getFileName() + ".unpacking");
        try {
            if (Files.exists(unpacked)) PathUtils.deleteDirectory(unpacked); // left by a process that was killed
            Files.createDirectory(unpacked);
            if (archive.toString().endsWith(".zip")) unzip(archive, unpacked, sums);
            else untar(archive, unpacked, sums);
            move(unpacked, folder);
        } catch (RuntimeException e) { // the library throws these at damaged archives
            throw new IOException("a damaged archive (" + e + ")", e);
        } finally {
            if (Files.exists(unpacked)) PathUtils.deleteDirectory(unpacked);
        }
    }

    private static void unzip(Path archive, Path folder, Map<String, String> sums) throws IOException {
        try (ZipFile zip = ZipFile.builder().setPath(archive).get()) {
            List<ZipArchiveEntry> entries = Collections.list(zip.getEntries());
            if (entries.stream().mapToLong(ZipArchiveEntry::getSize).sum() > most(archive))
                throw tooLarge(most(archive), TIMES);
            for (ZipArchiveEntry entry : entries)
                try (InputStream content = ChecksumInputStream.builder()
                        .setInputStream(zip.getInputStream(entry))
                        .setChecksum(new CRC32())
                        .setExpectedChecksumValue(entry.getCrc())
                        .setCountThreshold(entry.getSize()) // so files larger than declared fail too
                        .get()) {
                    write(entry, content, folder, sums);
                }
        }
    }

    private static void untar(Path archive, Path folder, Map<String, String> sums) throws IOException {
        try (InputStream file = Files.newInputStream(archive);
                InputStream content = gunzip(archive, file);
                TarArchiveInputStream tar = new TarArchiveInputStream(content)) {
            for (TarArchiveEntry entry; (entry = tar.getNextEntry()) != null; ) write(entry, tar, folder, sums);
            content.transferTo(OutputStream.nullOutputStream()); // reads on to the checksum at the end
        }
    }

    private static void write(ArchiveEntry entry, InputStream content, Path folder, Map<String, String> sums)
            throws IOException {
        Path target = entry.resolveIn(folder); // rejects names that lead out of it
        Files.createDirectories(entry.isDirectory() ? target : target.getParent());
        if (entry.isDirectory()) return;
        Files.copy(content, target);
        Remote.check(target, sums.getOrDefault(target.getFileName().toString(), ""));
    }

    /** Moves a folder in one step or, if the target exists, file by file. */
    public static void move(Path from, Path to) throws IOException {
        if (!Files.isDirectory(from) || !Files.isDirectory(to)) {
            HeldFiles.move(from, to, StandardCopyOption.ATOMIC_MOVE);
            return;
        }
        try (Stream<Path> files = Files.list(from)) {
            for (Path file : files.sorted().toList()) move(file, to.resolve(file.getFileName()));
        }
    }

    /** Unpacks a gzip'ed file, but not one that grows suspiciously large. */
    public static InputStream gunzip(Path file, InputStream content) throws IOException {
        return gunzip(content, most(file), TIMES);
    }

    /** The same for a table, which may grow more. */
    public static InputStream gunzipTable(Path file, InputStream content) throws IOException {
        long size = Files.size(file), times = Math.max(TIMES, Math.min(TABLE_TIMES, LARGEST_TABLE / Math.max(1, size)));
        return gunzip(content, Math.max(LEAST, times * size), times);
    }

    private static InputStream gunzip(InputStream content, long most, long times) throws IOException {
        return BoundedInputStream.builder()
                .setInputStream(new GZIPInputStream(content, 1 << 16))
                .setMaxCount(most)
                .setOnMaxCount((limit, count) -> {
                    throw tooLarge(most, times);
                })
                .get();
    }

    private static long most(Path packed) throws IOException {
        return Math.max(LEAST, TIMES * Files.size(packed));
    }

    private static IOException tooLarge(long most, long times) {
        return new IOException("more than " + most / 1_000_000 + " MB when unpacked, " + times
                + " times its size; unpack it yourself if that is right");
    }
}
