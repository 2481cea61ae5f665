package grapevine.charts.render;

import java.awt.image.BufferedImage;
import java.awt.image.IndexColorModel;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.zip.CRC32;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import javax.imageio.ImageIO;
import javax.imageio.stream.ImageOutputStream;
import javax.imageio.stream.MemoryCacheImageOutputStream;

/** Writes images as PNG files. */
public final class Png {
    public static final String KEY = "Grapevine";
    public static final String BEFORE = KEY + "\0\0\0\0\0"; // not compressed, in no language

    private static final byte[] SIGNATURE = HexFormat.of().parseHex("89504e470d0a1a0a");
    private static final byte[] INDEXED = {8, 3, 0, 0, 0
    }; // 8 bits, a palette, deflate, the usual filters, no interlace
    private static final int HEADER = 33; // bytes of the signature and of the chunk that has to be the first

    private Png() {}

    /** An image that says how large it is on paper, with a text for {@code PictureText} unless that is empty. */
    public static byte[] of(BufferedImage image, int perInch, String text) {
        return of(image, perInch, text, Deflater.DEFAULT_COMPRESSION);
    }

    /** An image with a palette in a seventh less room, which takes five times as long. */
    public static byte[] smallest(BufferedImage image, int perInch) {
        return of(image, perInch, "", Deflater.BEST_COMPRESSION);
    }

    private static byte[] of(BufferedImage image, int perInch, String text, int level) {
        int perMetre = (int) Math.round(perInch / 0.0254);
        ByteBuffer dots =
                ByteBuffer.allocate(9).putInt(perMetre).putInt(perMetre).put((byte) 1);
        byte[] plain = plain(image, level);
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        png.write(plain, 0, HEADER);
        if (!text.isEmpty()) png.writeBytes(chunk("iTXt", entry(text)));
        png.writeBytes(chunk("pHYs", dots.array()));
        png.write(plain, HEADER, plain.length - HEADER);
        return png.toByteArray();
    }

    private static byte[] plain(BufferedImage image, int level) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ImageOutputStream png = new MemoryCacheImageOutputStream(bytes)) { // the usual stream writes to the disk
            if (image.getColorModel() instanceof IndexColorModel palette) writeIndexed(image, palette, level, png);
            else ImageIO.write(image, "png", png);
        } catch (IOException e) {
            throw new UncheckedIOException("Bug: writing to memory failed", e);
        }
        return bytes.toByteArray();
    }

    /** ImageIO would try five filters on each row, which is slow and makes images with a palette larger. */
    private static void writeIndexed(BufferedImage image, IndexColorModel palette, int level, ImageOutputStream png)
            throws IOException {
        int width = image.getWidth(), height = image.getHeight();
        ByteBuffer header = ByteBuffer.allocate(13).putInt(width).putInt(height).put(INDEXED);
        ByteBuffer colors = ByteBuffer.allocate(3 * palette.getMapSize());
        for (int i = 0; i < palette.getMapSize(); i++)
            colors.put((byte) palette.getRed(i)).put((byte) palette.getGreen(i)).put((byte) palette.getBlue(i));
        ByteArrayOutputStream deflated = new ByteArrayOutputStream();
        try (Deflater deflater = new Deflater(level);
                OutputStream rows = new DeflaterOutputStream(deflated, deflater)) {
            for (int y = 0; y < height; y++) {
                rows.write(0); // no filter
                rows.write((byte[]) image.getRaster().getDataElements(0, y, width, 1, null));
            }
        }
        png.write(SIGNATURE);
        png.write(chunk("IHDR", header.array()));
        png.write(chunk("PLTE", colors.array()));
        png.write(chunk("IDAT", deflated.toByteArray()));
        png.write(chunk("IEND"));
    }

    /** The length of the content, four letters, the content, and a checksum of both. */
    private static byte[] chunk(String letters, byte... content) {
        byte[] name = letters.getBytes(StandardCharsets.US_ASCII);
        CRC32 sum = new CRC32();
        sum.update(name);
        sum.update(content);
        return ByteBuffer.allocate(12 + content.length)
                .putInt(content.length)
                .put(name)
                .put(content)
                .putInt((int) sum.getValue())
                .array();
    }

    /** The content of a chunk {@code iTXt}. */
    private static byte[] entry(String text) {
        return (BEFORE + text).getBytes(StandardCharsets.UTF_8);
    }
}
