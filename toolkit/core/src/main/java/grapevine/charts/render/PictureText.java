package grapevine.charts.render;

import grapevine.base.files.XmlLimits;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;

/**
 * The text that a chart leaves in the metadata of its picture: a chunk {@code iTXt} of a PNG, an entry of a PDF's
 * document information, {@code <metadata>} of an SVG.
 */
public final class PictureText {
    private static final String PNG = "\u0089PNG\r\n\u001a\n";

    private PictureText() {}

    /** The text of a picture, whatever its file is called; null if there is none, or the file is no picture. */
    public static String read(byte[] file) {
        try {
            if (begins(file, 0, PNG)) return png(file);
            return begins(file, 0, "%PDF-") ? pdf(file) : svg(file);
        } catch (IOException | XMLStreamException damaged) {
            return null;
        }
    }

    private static boolean begins(byte[] file, int at, String start) {
        int end = Math.min(file.length, at + start.length());
        return new String(file, at, end - at, StandardCharsets.ISO_8859_1).equals(start);
    }

    /** Looks at one chunk after the other: the length of its content, four letters, the content, and a checksum. */
    private static String png(byte[] file) {
        int at = PNG.length();
        while (file.length - at >= 12) {
            int length = ByteBuffer.wrap(file).getInt(at), content = at + 8;
            if (length < 0 || length > file.length - at - 12) return null;
            if (length >= Png.BEFORE.length() && begins(file, at + 4, "iTXt" + Png.BEFORE)) {
                int text = content + Png.BEFORE.length();
                return new String(file, text, content + length - text, StandardCharsets.UTF_8);
            }
            at = content + length + 4;
        }
        return null;
    }

    private static String pdf(byte[] file) throws IOException {
        try (PDDocument document = Loader.loadPDF(file)) {
            return document.getDocumentInformation().getCustomMetadataValue(Png.KEY);
        }
    }

    /** Opens no other file, whatever the picture names. */
    private static String svg(byte[] file) throws XMLStreamException {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        XmlLimits.OF_ENTITIES.forEach(limit -> factory.setProperty(limit, 0));
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        XMLStreamReader svg = factory.createXMLStreamReader(new ByteArrayInputStream(file));
        while (svg.hasNext())
            if (svg.next() == XMLStreamReader.START_ELEMENT && Png.KEY.equals(svg.getAttributeValue(null, "id")))
                return svg.getElementText();
        return null;
    }
}
