package grapevine.data.internal.tables.formats;

import grapevine.data.internal.tables.Cells;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.zip.CRC32;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.io.input.BoundedInputStream;
import org.apache.commons.io.input.ChecksumInputStream;

/** The XML files in the zip file of a workbook. None unpacks to more than it declares. */
final class WorkbookParts implements AutoCloseable {
    private static final int TIMES = 100; // sheets compress to between a fifth and a thirtieth
    private static final long MEGABYTE = 1_000_000, LEAST = 10 * MEGABYTE, MOST = 2000 * MEGABYTE;

    private final ZipFile zip;
    private final Map<String, ZipArchiveEntry> entries = new HashMap<>();

    WorkbookParts(Path file, String name) throws IOException {
        long most = Math.min(MOST, Math.max(LEAST, TIMES * Files.size(file)));
        zip = open(file);
        double size = 0;
        for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
            entries.put(entry.getName().toLowerCase(Locale.ROOT), entry);
            size += (double) Math.max(0, entry.getSize());
        }
        if (size <= (double) most) return;
        zip.close();
        throw new IllegalArgumentException(name + " needs to unpack to at most " + most / MEGABYTE + " MB, got "
                + (long) Math.ceil(size / MEGABYTE) + " MB; save the sheet as CSV");
    }

    static ZipFile open(Path file) throws IOException {
        return ZipFile.builder().setPath(file).get();
    }

    static boolean isMain(String part) {
        return part.matches("(?i)(xl/)?workbook\\d*\\.xml");
    }

    /** The part that lists the sheets. */
    String main() throws IOException {
        return entries.keySet().stream()
                .filter(WorkbookParts::isMain)
                .sorted()
                .findFirst()
                .orElseThrow(() -> new IOException("no list of sheets"));
    }

    /** The number of bytes of a part when it is unpacked. */
    long size(String part) throws IOException {
        return entry(part).getSize();
    }

    private ZipArchiveEntry entry(String part) throws IOException {
        ZipArchiveEntry entry = entries.get(part.toLowerCase(Locale.ROOT));
        if (entry == null) throw new IOException("no part " + Cells.shown(part));
        return entry;
    }

    XmlPart xml(String part) throws IOException {
        ZipArchiveEntry entry = entry(part);
        InputStream checked = ChecksumInputStream.builder()
                .setInputStream(zip.getInputStream(entry))
                .setChecksum(new CRC32())
                .setExpectedChecksumValue(entry.getCrc())
                .setCountThreshold(entry.getSize())
                .get();
        return new XmlPart(
                BoundedInputStream.builder()
                        .setInputStream(checked)
                        .setMaxCount(entry.getSize())
                        .get(),
                entry.getSize());
    }

    @Override
    public void close() throws IOException {
        zip.close();
    }
}
