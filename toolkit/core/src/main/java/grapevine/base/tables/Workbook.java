package grapevine.base.tables;

import com.fasterxml.aalto.stax.InputFactoryImpl;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.zip.CRC32;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.io.FilenameUtils;
import org.apache.commons.io.function.IOFunction;
import org.apache.commons.io.input.BoundedInputStream;
import org.apache.commons.io.input.ChecksumInputStream;
import org.dhatim.fastexcel.reader.ExcelReaderException;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.dhatim.fastexcel.reader.Sheet;

/** An xlsx file, whose cells fastexcel reads. That library checks neither sizes nor checksums, so this class does. */
public final class Workbook {
    /** The days from which a cell that shows a time of day is no duration any more. */
    public static final int LONGEST_TIME = 10_000;

    private static final int TIMES = 100; // sheets compress to between a fifth and a thirtieth
    private static final long MEGABYTE = 1_000_000, LEAST = 10 * MEGABYTE, MOST = 2000 * MEGABYTE;

    /** Whether the program that wrote it asks Excel to compute the formulas. */
    boolean awaitsCalculation;

    private final ZipFile zip;
    private final Map<String, ZipArchiveEntry> parts = new HashMap<>(); // by their file names, in lower case
    private final Map<String, String> targets = new HashMap<>(); // the file names of sheets, by their ids
    private ReadableWorkbook cells;

    /** Looks at the start of an element. */
    interface Visitor {
        void visit(XMLStreamReader xml) throws XMLStreamException, IOException;
    }

    private Workbook(ZipFile zip) {
        this.zip = zip;
    }

    /** Makes something of a workbook, which errors call by this name. */
    public static <T> T read(Path file, String name, IOFunction<Workbook, T> use) throws IOException {
        try {
            return readUsual(file, name, use);
        } catch (IllegalArgumentException refused) {
            if (!(refused.getCause() instanceof StrictWorkbook.Found)) throw refused;
            Path copy = Files.createTempFile("workbook", ".xlsx");
            try {
                StrictWorkbook.convert(file, copy);
                return readUsual(copy, name, use);
            } finally {
                Files.delete(copy);
            }
        }
    }

    private static <T> T readUsual(Path file, String name, IOFunction<Workbook, T> use) throws IOException {
        try (ZipFile zip = ZipFile.builder().setPath(file).get()) {
            Workbook book = new Workbook(zip);
            book.checkParts(name, Math.min(MOST, Math.max(LEAST, TIMES * Files.size(file))));
            ReadingOptions options = new ReadingOptions(book.parts.containsKey("styles.xml"), false);
            try (ReadableWorkbook cells = new ReadableWorkbook(file.toFile(), options)) {
                book.cells = cells;
                if (book.sheets().isEmpty()) throw new IOException("no sheet");
                return use.apply(book);
            }
        } catch (InterruptedIOException | ClosedByInterruptException e) {
            throw e;
        } catch (OutOfMemoryError e) { // the library sets no limit to a tag, or to the columns of a row
            throw new IllegalArgumentException(
                    name + " needs more memory for its cells, got "
                            + (Runtime.getRuntime().maxMemory() >> 20)
                            + " MB in all; save the sheet as CSV, or give Java more memory with -Xmx",
                    e);
        } catch (IOException | ExcelReaderException | NumberFormatException e) {
            Throwable cause = e instanceof IOException || e.getCause() == null ? e : e.getCause();
            String got = cause instanceof XMLStreamException
                    ? "invalid XML"
                    : cause instanceof NumberFormatException ? "an invalid number" : String.valueOf(cause.getMessage());
            throw new IllegalArgumentException(
                    name + " needs to be a workbook as Excel writes it, got "
                            + (got.contains("Checksum") ? "damaged contents" : got)
                            + "; copy it again, or save the sheet as CSV",
                    e);
        }
    }

    static boolean isMain(String part) {
        return part.matches("(?i)(xl/)?workbook\\d*\\.xml");
    }

    private void checkParts(String name, long most) throws IOException {
        double size = 0;
        for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
            parts.put(fileName(entry.getName()), entry);
            size += (double) Math.max(0, entry.getSize());
        }
        if (size > (double) most)
            throw new IllegalArgumentException(name + " needs to unpack to at most " + most / MEGABYTE + " MB, got "
                    + (long) Math.ceil(size / MEGABYTE) + " MB; save the sheet as CSV");
        for (String part : parts.keySet())
            if (part.matches("(workbook\\d*|styles|sharedstrings)\\.xml(\\.rels)?")) scan(part, this::note);
    }

    private static String fileName(String part) {
        return FilenameUtils.getName(part).toLowerCase(Locale.ROOT);
    }

    private void note(XMLStreamReader xml) throws IOException {
        if (xml.getLocalName().equals("calcPr")) awaitsCalculation = flag(xml, "fullCalcOnLoad");
        if (attribute(xml, "Type").startsWith(StrictWorkbook.STRICT)) throw new StrictWorkbook.Found();
        if (attribute(xml, "Type").endsWith("/worksheet"))
            targets.put(attribute(xml, "Id"), fileName(attribute(xml, "Target")));
    }

    /** Goes through the XML of a sheet. */
    void scan(Sheet sheet, Visitor visitor) throws IOException {
        scan(targets.get(sheet.getId()), visitor);
    }

    private void scan(String part, Visitor visitor) throws IOException {
        ZipArchiveEntry entry = parts.get(part);
        if (entry == null) throw new IOException("no part " + part);
        XMLInputFactory factory = new InputFactoryImpl();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        try (InputStream checked = ChecksumInputStream.builder()
                .setInputStream(zip.getInputStream(entry))
                .setChecksum(new CRC32())
                .setExpectedChecksumValue(entry.getCrc())
                .setCountThreshold(entry.getSize())
                .get()) {
            XMLStreamReader xml = factory.createXMLStreamReader(BoundedInputStream.builder()
                    .setInputStream(checked)
                    .setMaxCount(entry.getSize())
                    .get());
            while (xml.hasNext()) {
                if (Thread.currentThread().isInterrupted()) throw new InterruptedIOException("reading was interrupted");
                if (xml.next() == XMLStreamConstants.DTD) throw new IOException("XML with a DOCTYPE");
                if (xml.isStartElement()) visitor.visit(xml);
            }
        } catch (XMLStreamException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException("invalid XML", e);
        }
    }

    static String attribute(XMLStreamReader xml, String name) {
        return Objects.requireNonNullElse(xml.getAttributeValue(null, name), "");
    }

    static boolean flag(XMLStreamReader xml, String name) {
        return attribute(xml, name).equals("1") || attribute(xml, name).equals("true");
    }

    /** Its sheets, without those that are only a chart. */
    public List<Sheet> sheets() {
        return cells.getSheets()
                .filter(sheet -> targets.containsKey(sheet.getId()))
                .toList();
    }

    /** The bytes of the texts that its sheets share, as XML. */
    public long textBytes() {
        return parts.containsKey("sharedstrings.xml")
                ? parts.get("sharedstrings.xml").getSize()
                : 0;
    }

    boolean countsFrom1904() {
        return cells.isDate1904();
    }

    /** The day at which its times begin, counted from 1970. */
    public long timeZero() {
        return NumberStyle.zero(countsFrom1904()).toEpochDay();
    }
}
