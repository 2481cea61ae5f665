package grapevine.base.files;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemLoopException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes files completely or not at all, even if the process or the machine crashes: to a temporary file in the same
 * folder, which is synced to disk and then renamed. The temporary name contains the process id, so that the next
 * process can delete what a killed one left.
 */
public final class WholeFile {
    private static final int MOST_LINKS = 40; // as many as Linux follows

    private WholeFile() {}

    /** Writes the contents of a file. */
    public interface Content {
        /** @param beside an empty temporary file */
        void write(Path beside) throws IOException;
    }

    /**
     * Writes a file, or the target of a symbolic link, and creates its folder if needed. A file that it replaces keeps
     * its permissions. Only one file is written at a time, so other temporary files with this process id are left over
     * from earlier writes.
     *
     * @throws IOException also if the file is read-only, or if another program keeps it open, as Windows lets it; the
     *     file is then unchanged
     */
    public static void write(Path path, Content content) throws IOException {
        write(
                path,
                content,
                (from, to) ->
                        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING));
    }

    /** How the system replaces one file with another. */
    interface Renaming {
        void rename(Path from, Path to) throws IOException;
    }

    static synchronized void write(Path path, Content content, Renaming system) throws IOException {
        Path target = end(path.toAbsolutePath()), folder = target.getParent();
        if (folder == null || Files.isDirectory(target)) throw new IOException("it is a folder");
        if (Files.exists(target) && !Files.isRegularFile(target)) throw new IOException("it is no plain file");
        if (FileAccess.isReadOnly(target)) throw new IOException("it is read-only");
        if (!Files.isDirectory(folder)) Files.createDirectories(folder);
        sweep(folder, target.getFileName().toString());
        String name = target.getFileName() + "." + ProcessHandle.current().pid() + ".";
        Path beside = folder.resolve(name + (System.nanoTime() & Long.MAX_VALUE) + ".part");
        try {
            FileAccess.createLike(beside, target);
            content.write(beside);
            try (RandomAccessFile file = new RandomAccessFile(beside.toFile(), "rw")) {
                file.getFD().sync();
            }
            HeldFiles.retry(target, () -> system.rename(beside, target));
            settle(folder);
        } finally {
            discard(beside);
        }
    }

    /** Follows a chain of symbolic links to its target, which need not exist. */
    static Path end(Path path) throws IOException {
        Path end = path;
        for (int links = 0; Files.isSymbolicLink(end); links++) {
            if (links == MOST_LINKS) throw new FileSystemLoopException(path.toString());
            end = end.resolveSibling(Files.readSymbolicLink(end));
        }
        return end;
    }

    /** Deletes temporary files that killed processes left for a file of this name. */
    private static void sweep(Path folder, String name) throws IOException {
        Pattern part = Pattern.compile(Pattern.quote(name) + "\\.(\\d{1,18})\\.\\d+\\.part");
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
            for (Path file : files) {
                Matcher left = part.matcher(file.getFileName().toString());
                if (left.matches() && !writing(Long.parseLong(left.group(1)))) discard(file);
            }
        }
    }

    /** A temporary file that another program holds must neither prevent a write nor hide why one failed. */
    private static void discard(Path temporary) {
        try {
            Files.deleteIfExists(temporary);
        } catch (IOException held) {
            return; // the next write of this file tries again
        }
    }

    private static boolean writing(long pid) {
        boolean self = pid == ProcessHandle.current().pid();
        return !self && ProcessHandle.of(pid).map(ProcessHandle::isAlive).orElse(false);
    }

    /** Syncs the renaming to disk, if the system can open folders for that. */
    private static void settle(Path folder) {
        try (FileChannel entries = FileChannel.open(folder, StandardOpenOption.READ)) {
            entries.force(true);
        } catch (IOException notHere) {
            return; // the file is complete in either case: the old one or the new one
        }
    }
}
