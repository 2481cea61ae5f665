package grapevine.charts.internal.text;

import grapevine.charts.internal.BundledFiles;
import java.awt.Shape;
import java.awt.geom.AffineTransform;
import java.awt.geom.Path2D;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.fontbox.ttf.GlyphData;
import org.apache.fontbox.ttf.TTFParser;
import org.apache.fontbox.ttf.TTFSubsetter;
import org.apache.fontbox.ttf.TrueTypeFont;
import org.apache.pdfbox.io.RandomAccessReadBuffer;

/** The fonts in the jar. Their widths and outlines are read from the files, so they are the same on every system. */
public enum Typeface {
    SANS("DejaVu Sans", "Verdana, sans-serif", "DejaVuSans.ttf"),
    SERIF("Liberation Serif", "Times New Roman, Times, serif", "LiberationSerif-Regular.ttf");

    /** The tables that a browser needs. */
    private static final List<String> TABLES = List.of(
            "OS/2", "cmap", "cvt ", "fpgm", "glyf", "head", "hhea", "hmtx", "loca", "maxp", "name", "post", "prep");

    private final String family;
    private final String similar;
    private final String file;

    Typeface(String family, String similar, String file) {
        this.family = family;
        this.similar = similar;
        this.file = file;
    }

    /** A character at a font size of 1; its outline is null if the font lacks it. */
    private record Glyph(double advance, Shape outline) {}

    /** A font file, read when it is first needed. */
    private static final class Glyphs {
        private final Map<Integer, Glyph> known = new HashMap<>();
        private TrueTypeFont font;

        synchronized Glyph of(Typeface face, int character) {
            try {
                if (font == null) font = face.parse();
                if (!known.containsKey(character)) known.put(character, read(character));
                return known.get(character);
            } catch (IOException e) {
                throw face.unreadable(e);
            }
        }

        private Glyph read(int character) throws IOException {
            int id = font.getUnicodeCmapLookup().getGlyphId(character);
            if (id == 0) return new Glyph(1, null);
            double unit = 1.0 / font.getUnitsPerEm();
            GlyphData data = font.getGlyph().getGlyph(id);
            Shape outline = data == null ? new Path2D.Double() : data.getPath();
            return new Glyph(
                    unit * font.getAdvanceWidth(id),
                    AffineTransform.getScaleInstance(unit, -unit).createTransformedShape(outline));
        }
    }

    private static final List<Glyphs> GLYPHS = List.of(new Glyphs(), new Glyphs());

    private Glyph glyph(int character) {
        return GLYPHS.get(this == SANS ? 0 : 1).of(this, character);
    }

    public String family() {
        return family;
    }

    /** The family, and those that a browser takes where it is not installed. */
    public String css() {
        return family + ", " + similar;
    }

    public boolean has(int character) {
        return glyph(character).outline() != null;
    }

    /** The width of a text at a font size of 1. A character that the font lacks counts as 1. */
    public double width(String text) {
        return text.codePoints().mapToDouble(c -> glyph(c).advance()).sum();
    }

    /** The outlines of characters that the font has, beginning at a point of their baseline. */
    public Shape outline(String text, double size, double x, double y) {
        Path2D path = new Path2D.Double();
        AffineTransform place = new AffineTransform(size, 0, 0, size, x, y);
        for (int character : text.codePoints().toArray()) {
            path.append(glyph(character).outline().getPathIterator(place), false);
            place.translate(glyph(character).advance(), 0);
        }
        return path;
    }

    /** A font file with only the characters of this text. */
    public byte[] subset(String text) {
        try (TrueTypeFont font = parse()) {
            TTFSubsetter subset = new TTFSubsetter(font, TABLES);
            text.codePoints().filter(Character::isBmpCodePoint).forEach(subset::add);
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            subset.writeToStream(bytes);
            return bytes.toByteArray();
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** The font, without ligatures, which a search in a PDF may miss. */
    public TrueTypeFont parse() throws IOException {
        try (InputStream bytes = BundledFiles.find(Typeface.class, "/grapevine/charts/fonts/" + file)
                .openStream()) {
            TrueTypeFont font = new TTFParser().parse(new RandomAccessReadBuffer(bytes.readAllBytes()));
            font.setEnableGsub(false);
            return font;
        }
    }

    private UncheckedIOException unreadable(IOException cause) {
        return new UncheckedIOException("Bug: " + file + " cannot be read", cause);
    }
}
