package grapevine.core.arrays;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What stands before the numbers in NumPy's file format for one array.
 *
 * @param text as it is written
 * @param type in NumPy's notation, such as {@code <f4}; empty unless the array has real numbers or strings
 * @param fortran whether the items follow column by column
 */
public record NpyHeader(String text, String type, boolean fortran, List<Integer> shape) {
    /** The first bytes, in ISO 8859-1. */
    public static final String MAGIC = "\u0093NUMPY";

    private static final int ALIGNMENT = 64, LONGEST = 10_000; // the numbers begin at a multiple of the first
    private static final Pattern TYPE = Pattern.compile("'descr': *'([<>|=](b1|[iu][1248]|f[248]|[US][1-9]\\d{0,3}))'");
    private static final Pattern SHAPE = Pattern.compile("'shape': *\\(((?:\\d{1,9}L?, *){0,31}(?:\\d{1,9}L?)?)\\)");
    private static final Pattern FORTRAN = Pattern.compile("'fortran_order': *(True|False)");
    private static final Pattern DIGITS = Pattern.compile("\\d+");

    /** Reads it; the error is made of what was needed and what was there. */
    public static NpyHeader read(InputStream stream, BiFunction<String, String, IllegalArgumentException> error)
            throws IOException {
        DataInputStream in = new DataInputStream(stream);
        if (!new String(in.readNBytes(MAGIC.length()), StandardCharsets.ISO_8859_1).equals(MAGIC))
            throw error.apply("an array that NumPy saved", "something else");
        int version = in.readUnsignedShort() >> 8;
        int length = version == 1 ? Character.reverseBytes(in.readChar()) : Integer.reverseBytes(in.readInt());
        if (length < 0 || length > LONGEST)
            throw error.apply("a header of at most " + LONGEST + " bytes", Integer.toUnsignedString(length));
        String text = new String(in.readNBytes(length), StandardCharsets.ISO_8859_1).strip();
        Matcher type = TYPE.matcher(text), sizes = SHAPE.matcher(text), layout = FORTRAN.matcher(text);
        if (!type.find() || !sizes.find() || !layout.find()) return new NpyHeader(text, "", false, List.of());
        return new NpyHeader(
                text,
                type.group(1),
                layout.group(1).equals("True"),
                DIGITS.matcher(sizes.group(1))
                        .results()
                        .map(size -> Integer.valueOf(size.group()))
                        .toList());
    }

    /** Writes it for a type in NumPy's notation, and numbers that follow row by row. */
    public static void write(OutputStream out, String type, long... shape) throws IOException {
        String start = MAGIC + "\1\0"; // version 1.0
        String sizes = Arrays.stream(shape).mapToObj(Long::toString).collect(Collectors.joining(", "));
        String header = "{'descr': '" + type + "', 'fortran_order': False, 'shape': (" + sizes
                + (shape.length == 1 ? "," : "") + "), }";
        header += " ".repeat(Math.floorMod(-start.length() - Short.BYTES - header.length() - 1, ALIGNMENT)) + "\n";
        out.write(start.getBytes(StandardCharsets.ISO_8859_1));
        out.write(header.length());
        out.write(header.length() >> 8);
        out.write(header.getBytes(StandardCharsets.ISO_8859_1));
    }
}
