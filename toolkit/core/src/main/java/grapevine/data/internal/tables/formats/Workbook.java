package grapevine.data.internal.tables.formats;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.io.FilenameUtils;

/** What the sheets of an xlsx file share: their list, the texts, the number formats and the date system. */
final class Workbook {
    private static final int MAX_SHEETS = 1000;
    private static final int TEXT_FACTOR = 5, STYLE_FACTOR = 4; // bytes of memory for a byte of XML, at most

    record Sheet(String name, String part, boolean hidden) {}

    final WorkbookParts parts;
    final List<Sheet> sheets = new ArrayList<>();

    /** Whether the program that wrote it asks Excel to compute the formulas. */
    boolean awaitsCalculation;

    private final List<TypedCell> texts = new ArrayList<>();
    private final List<NumberStyle> styles = new ArrayList<>();
    private final TableInput input;
    private boolean from1904;

    Workbook(TableInput input, WorkbookParts parts) throws IOException {
        this.parts = parts;
        this.input = input;
        String main = parts.main(), folder = FilenameUtils.getPath(main);
        String links = folder + "_rels/" + FilenameUtils.getName(main) + ".rels";
        requireRoom(links, STYLE_FACTOR, "its list of parts");
        Map<String, String> worksheets = new HashMap<>(), shared = new HashMap<>();
        try (XmlPart xml = parts.xml(links)) {
            while (xml.nextWithin(0)) {
                String type = FilenameUtils.getName(xml.attribute("Type")), target = xml.attribute("Target");
                String part =
                        target.startsWith("/") ? target.substring(1) : FilenameUtils.normalize(folder + target, true);
                if (type.equals("worksheet")) worksheets.put(xml.attribute("Id"), String.valueOf(part));
                else shared.put(type, String.valueOf(part));
            }
        }
        readSheets(main, worksheets);
        if (shared.containsKey("styles")) readStyles(shared.get("styles"));
        if (shared.containsKey("sharedStrings")) {
            String part = shared.get("sharedStrings");
            requireRoom(part, TEXT_FACTOR, "its texts");
            try (XmlPart xml = parts.xml(part)) {
                while (xml.nextWithin(0)) if (xml.is("si")) texts.add(TypedCell.of(xml.richText()));
            }
        }
    }

    private void requireRoom(String part, int factor, String what) throws IOException {
        input.budget().requireBytes(input.name(), factor * parts.size(part), what, "save the sheet as CSV");
    }

    private void readSheets(String main, Map<String, String> worksheets) throws IOException {
        try (XmlPart xml = parts.xml(main)) {
            while (xml.nextWithin(0)) {
                if (xml.is("workbookPr")) from1904 |= xml.flag("date1904");
                else if (xml.is("calcPr")) awaitsCalculation = xml.flag("fullCalcOnLoad");
                else if (xml.is("sheet") && worksheets.containsKey(xml.attribute("id"))) // not a chart
                sheets.add(new Sheet(
                        XmlPart.unescaped(xml.attribute("name")),
                        worksheets.get(xml.attribute("id")),
                        xml.attribute("state").matches("hidden|veryHidden")));
                if (sheets.size() > MAX_SHEETS) throw new IOException("more than " + MAX_SHEETS + " sheets");
            }
        }
        if (sheets.isEmpty()) throw new IOException("no sheet with cells");
        if (sheets.stream().map(Sheet::part).distinct().count() < sheets.size())
            throw new IOException("sheets that share their cells");
    }

    private void readStyles(String part) throws IOException {
        requireRoom(part, STYLE_FACTOR, "its styles");
        Map<String, NumberStyle> formats = new HashMap<>();
        try (XmlPart xml = parts.xml(part)) {
            while (xml.nextWithin(0)) {
                int own = xml.depth();
                if (xml.is("numFmts"))
                    while (xml.nextWithin(own))
                        formats.put(xml.attribute("numFmtId"), NumberStyle.of(xml.attribute("formatCode")));
                else if (xml.is("cellXfs"))
                    while (xml.nextWithin(own))
                        if (xml.is("xf"))
                            styles.add(formats.computeIfAbsent(
                                    xml.attribute("numFmtId"),
                                    id -> NumberStyle.builtIn(id.isEmpty() ? 0 : Integer.parseInt(id))));
            }
        }
    }

    /** The cell with these attributes and this value. Every error is a missing value, also among words. */
    TypedCell cell(String type, String style, String value) throws IOException {
        if (value.isEmpty()) return TypedCell.EMPTY;
        return switch (type) {
            case "s" -> text(Integer.parseInt(value.strip()));
            case "b" -> TypedCell.of(value.equals("0") || value.equals("false") ? "FALSE" : "TRUE");
            case "e" -> TypedCell.of("#N/A");
            case "str", "inlineStr", "d" -> TypedCell.of(XmlPart.unescaped(value));
            default ->
                style(style.isEmpty() ? 0 : Integer.parseInt(style))
                        .cell(value.strip(), from1904, input.selection().earlier());
        };
    }

    /** The day at which its times begin, counted from 1970. */
    long timeZero() {
        return NumberStyle.zero(from1904).toEpochDay();
    }

    private TypedCell text(int index) throws IOException {
        if (index < 0 || index >= texts.size()) throw new IOException("a cell whose text is missing");
        return texts.get(index);
    }

    private NumberStyle style(int index) {
        return index >= 0 && index < styles.size() ? styles.get(index) : NumberStyle.PLAIN;
    }
}
