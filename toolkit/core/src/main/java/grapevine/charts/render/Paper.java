package grapevine.charts.render;

import de.rototor.pdfbox.graphics2d.PdfBoxGraphics2D;
import grapevine.base.files.WholeFile;
import grapevine.charts.figure.Panel;
import java.awt.Dimension;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.pdmodel.graphics.image.LosslessFactory;
import org.w3c.dom.Document;
import org.w3c.dom.Element;

/**
 * Still images as files: PDF and SVG, whose text can be searched and copied, and {@link Png}. Each may hold a text in its
 * metadata, which {@code PictureText} reads.
 */
public final class Paper {

    private static final float POINTS = 72; // per inch
    private static final String SVG = "http://www.w3.org/2000/svg";

    private Paper() {}

    public static BufferedImage image(List<Panel> panels, PageSize size) {
        int across = (int) Math.round(size.width() * size.dots()), down = (int) Math.round(size.height() * size.dots());
        BufferedImage image = new BufferedImage(across, down, BufferedImage.TYPE_INT_RGB);
        Graphics2D graphics = image.createGraphics();
        graphics.scale((double) across / size.across(), (double) down / size.down());
        Still.draw(Surface.outlines(graphics), panels, size.across(), size.down());
        graphics.dispose();
        return image;
    }

    /** Writes a file completely or not at all. */
    public static Path save(String need, Path file, byte[] bytes) {
        try {
            WholeFile.write(file, beside -> Files.write(beside, bytes));
            return file;
        } catch (IOException e) {
            throw new UncheckedIOException(need + " a place that can be written, got " + file + ": " + e, e);
        }
    }

    public static byte[] pdf(List<Panel> panels, PageSize size, String text) {
        float width = (float) size.width() * POINTS, height = (float) size.height() * POINTS;
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (PDDocument document = new PDDocument()) {
            PDPage page = new PDPage(new PDRectangle(width, height));
            document.addPage(page);
            PdfBoxGraphics2D graphics = new PdfBoxGraphics2D(document, width, height);
            PaperFont font = new PaperFont(document);
            graphics.setFontTextDrawer(font);
            graphics.scale(width / size.across(), height / size.down());
            Still.draw(new Surface(graphics, PaperFont.letters(graphics)), panels, size.across(), size.down());
            graphics.dispose();
            try (PDPageContentStream content = new PDPageContentStream(document, page)) {
                content.drawForm(graphics.getXFormObject());
            }
            if (!text.isEmpty()) document.getDocumentInformation().setCustomMetadataValue(Png.KEY, text);
            document.setDocumentId(0L); // equal charts give equal files
            document.save(bytes);
            MissingGlyphs.reportPdf(font.missing());
        } catch (IOException e) {
            throw new UncheckedIOException("Bug: writing to memory failed", e);
        }
        return bytes.toByteArray();
    }

    /** A page that is one image, at this many dots per inch. */
    public static byte[] pdf(BufferedImage image, int dots) {
        float width = image.getWidth() * POINTS / dots, height = image.getHeight() * POINTS / dots;
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (PDDocument document = new PDDocument()) {
            PDPage page = new PDPage(new PDRectangle(width, height));
            document.addPage(page);
            try (PDPageContentStream content = new PDPageContentStream(document, page)) {
                content.drawImage(LosslessFactory.createFromImage(document, image), 0, 0, width, height);
            }
            document.setDocumentId(0L);
            document.save(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException("Bug: writing to memory failed", e);
        }
        return bytes.toByteArray();
    }

    public static byte[] svg(List<Panel> panels, PageSize size, String text) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (Writer writer = new OutputStreamWriter(bytes, StandardCharsets.UTF_8)) {
            Document document = DocumentBuilderFactory.newInstance()
                    .newDocumentBuilder()
                    .getDOMImplementation()
                    .createDocument(SVG, "svg", null);
            SvgGraphics graphics = new SvgGraphics(document);
            graphics.setSVGCanvasSize(new Dimension(size.across(), size.down()));
            Still.draw(new Surface(graphics, graphics), panels, size.across(), size.down());
            Element root = graphics.getRoot(), metadata = document.createElementNS(SVG, "metadata");
            root.setAttribute("viewBox", "0 0 " + size.across() + " " + size.down());
            root.setAttribute("width", size.width() + "in");
            root.setAttribute("height", size.height() + "in");
            metadata.setAttribute("id", Png.KEY);
            metadata.setTextContent(text);
            root.insertBefore(graphics.fonts(), root.getFirstChild());
            if (!text.isEmpty()) root.insertBefore(metadata, root.getFirstChild());
            graphics.stream(root, writer);
        } catch (IOException | ParserConfigurationException e) {
            throw new IllegalStateException("Bug: writing to memory failed", e);
        }
        return bytes.toByteArray();
    }
}
