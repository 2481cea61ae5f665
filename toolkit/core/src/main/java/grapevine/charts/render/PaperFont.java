package grapevine.charts.render;

import de.rototor.pdfbox.graphics2d.PdfBoxGraphics2DFontTextDrawer;
import grapevine.charts.internal.text.Typeface;
import java.awt.Font;
import java.awt.FontFormatException;
import java.awt.Graphics2D;
import java.awt.font.TextAttribute;
import java.io.IOException;
import java.text.AttributedCharacterIterator;
import java.util.EnumMap;
import java.util.Map;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.font.PDFont;
import org.apache.pdfbox.pdmodel.font.PDType0Font;

/** The fonts of a PDF, which includes the letters that it uses. Letters that they lack are drawn as outlines. */
final class PaperFont extends PdfBoxGraphics2DFontTextDrawer {

    private final PDDocument document;
    private final Map<Typeface, PDFont> fonts = new EnumMap<>(Typeface.class);
    private final StringBuilder missing = new StringBuilder();

    PaperFont(PDDocument document) {
        this.document = document;
    }

    /** Writes on graphics that have this drawer. Java's font only carries the name and the size. */
    static Surface.Letters letters(Graphics2D graphics) {
        return (face, text, size, x, y) -> {
            graphics.setFont(new Font(face.family(), Font.PLAIN, 1).deriveFont(size));
            graphics.drawString(text, x, y);
        };
    }

    private static Typeface face(Object font) {
        boolean serif = font instanceof Font asked && asked.getName().equals(Typeface.SERIF.family());
        return serif ? Typeface.SERIF : Typeface.SANS;
    }

    @Override
    protected PDFont mapFont(Font asked, IFontTextDrawerEnv environment) throws IOException {
        Typeface face = face(asked);
        if (!fonts.containsKey(face)) fonts.put(face, PDType0Font.load(document, face.parse(), true));
        return fonts.get(face);
    }

    @Override
    public boolean canDrawText(AttributedCharacterIterator text, IFontTextDrawerEnv environment)
            throws IOException, FontFormatException {
        StringBuilder letters = new StringBuilder();
        for (char c = text.first(); c != AttributedCharacterIterator.DONE; c = text.next()) letters.append(c);
        text.first();
        Typeface face = face(text.getAttribute(TextAttribute.FONT));
        int before = missing.length();
        letters.codePoints().filter(letter -> !face.has(letter)).forEach(missing::appendCodePoint);
        return missing.length() == before && super.canDrawText(text, environment);
    }

    /** The letters drawn so far that the fonts lack. */
    String missing() {
        return missing.toString();
    }
}
