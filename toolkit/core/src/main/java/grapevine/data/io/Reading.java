package grapevine.data.io;

import grapevine.base.files.LfsPointer;
import grapevine.base.files.TextDecoder;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipException;

/** Reads files, gzip'ed or not; errors name the line of a bad field. */
public final class Reading {
    private Reading() {}

    /** What to do with each line; lines count from 1. */
    public interface LineUse {
        void accept(int number, String line);
    }

    /** All bytes of a file. */
    public static byte[] bytes(Path file) {
        try (InputStream in = open(file)) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    /** Goes through the lines of a file that are not empty. */
    public static void lines(Path file, LineUse use) {
        try (BufferedReader reader = reader(file)) {
            int number = 0;
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                number++;
                if (!line.isBlank()) use.accept(number, line);
            }
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    /** The lines of a file that are not empty. */
    public static List<String> lines(Path file) {
        List<String> lines = new ArrayList<>();
        lines(file, (number, line) -> lines.add(line));
        return lines;
    }

    /** The text of a file, gzip'ed or not, in the encoding that {@link TextDecoder} finds. Invalid bytes are refused. */
    public static BufferedReader reader(Path file) throws IOException {
        return TextDecoder.reader(open(file), String.valueOf(file.getFileName()));
    }

    /** The whole text of a file, gzip'ed or not, as {@link #reader} gives it. Errors call the file by this name. */
    public static String text(Path file, String name) {
        try (InputStream in = open(file)) {
            String text = TextDecoder.text(in.readAllBytes(), name);
            if (text.indexOf(0) >= 0)
                throw new IllegalArgumentException(name + " needs text, got other bytes; " + TextDecoder.SAVE_AS_UTF_8);
            return text;
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    /** The number in a field. */
    public static float number(Path file, long line, String column, String text) {
        float number = parse(text.strip());
        if (Float.isFinite(number)) return number;
        throw bad(file, line, "a finite number in " + column, text.isBlank() ? "none" : text);
    }

    /** NaN if the text is not a number; Java's own notations, such as 12d and 0x1p3, do not count. */
    public static float parse(String text) {
        for (int i = 0; i < text.length(); i++) if ("+-.0123456789eE".indexOf(text.charAt(i)) < 0) return Float.NaN;
        try {
            return Float.parseFloat(text);
        } catch (NumberFormatException e) {
            return Float.NaN;
        }
    }

    /**
     * Rejects data that cannot fit into memory, before they are read.
     *
     * @param bytes of memory that Java may use
     */
    public static void requireMemory(String what, long examples, long features, long bytes) {
        long most = Math.min(bytes / Float.BYTES, Integer.MAX_VALUE);
        if (examples * features > most)
            throw new IllegalArgumentException(what + " needs room for at most " + most + " numbers, got " + examples
                    + " examples x " + features + "; take fewer, or give Java more memory with -Xmx");
    }

    /** The error about one line of a file. */
    public static IllegalArgumentException bad(Path file, long line, String needs, Object got) {
        return new IllegalArgumentException(file.getFileName() + " line " + line + " needs " + needs + ", got " + got);
    }

    public static UncheckedIOException unreadable(Path file, IOException e) {
        boolean cut = e instanceof EOFException || e instanceof ZipException;
        return new UncheckedIOException(
                cut
                        ? file
                                + " needs to be a complete .gz file, got a cut or damaged one; copy it again, or delete it if it was downloaded"
                        : "a data set needs the readable file " + file + ", got " + reason(e),
                e);
    }

    static InputStream open(Path file) throws IOException {
        LfsPointer.refuse(file);
        InputStream in = Files.newInputStream(file);
        if (!file.toString().endsWith(".gz")) return in;
        try {
            return Archive.gunzip(file, in);
        } catch (IOException e) {
            in.close();
            throw e;
        }
    }

    /** The message of an exception, with the exception's name if the message is empty or only a file name. */
    public static String reason(IOException e) {
        return e instanceof FileSystemException || e.getMessage() == null ? e.toString() : e.getMessage();
    }
}
