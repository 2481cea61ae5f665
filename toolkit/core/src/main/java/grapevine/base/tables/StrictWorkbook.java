package grapevine.base.tables;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Scanner;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.apache.commons.io.input.BoundedInputStream;

/** Rewrites a workbook in Strict Open XML, or with dates in its form, since fastexcel reads neither. */
final class StrictWorkbook {
    /** Its name for the links between parts, and the usual one. */
    static final String STRICT = "http://purl.oclc.org/ooxml/officeDocument/relationships",
            USUAL = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";

    private static final Pattern AFTER_TAG = Pattern.compile("(?<=>)"),
            DATE = Pattern.compile("(<(?:\\w+:)?c\\s(?:[^<>]*\\s)?t=[\"'])d(?=[\"'])");

    /** Thrown where such a workbook shows itself. */
    static final class Found extends IOException {
        private static final long serialVersionUID = 1;

        Found() {
            super("Strict Open XML");
        }
    }

    private StrictWorkbook() {}

    /** Writes a copy in which dates are texts such as 2024-12-31T18:30:00. No part grows beyond the size that it declares. */
    static void convert(Path file, Path copy) throws IOException {
        try (ZipFile zip = new ZipFile(file.toFile());
                ZipOutputStream out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(copy)))) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                out.putNextEntry(new ZipEntry(entry.getName()));
                InputStream part = BoundedInputStream.builder()
                        .setInputStream(zip.getInputStream(entry))
                        .setMaxCount(entry.getSize())
                        .get();
                Scanner tags = new Scanner(part, StandardCharsets.ISO_8859_1)
                        .useDelimiter(AFTER_TAG); // which keeps every byte
                while (tags.hasNext())
                    out.write(DATE.matcher(tags.next().replace(STRICT, USUAL))
                            .replaceFirst("$1str")
                            .getBytes(StandardCharsets.ISO_8859_1));
                if (tags.ioException() != null) throw tags.ioException();
            }
        }
    }
}
