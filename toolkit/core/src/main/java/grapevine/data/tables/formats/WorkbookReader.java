package grapevine.data.tables.formats;

import grapevine.base.Records;
import grapevine.base.tables.SheetRows;
import grapevine.base.tables.SheetSurvey;
import grapevine.base.tables.TypedCell;
import grapevine.base.tables.Workbook;
import grapevine.data.tables.Cells;
import grapevine.data.tables.RowDependence;
import grapevine.data.tables.TextTable;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.dhatim.fastexcel.reader.Sheet;

/** Reads the table in a sheet of an xlsx file. Titles, units, totals and footnotes are skipped as in a CSV file. */
record WorkbookReader(TableInput input) {
    private static final int TEXT_FACTOR = 5; // bytes of memory for a byte of XML, at most

    TextTable read() throws IOException {
        return Workbook.read(input.file(), input.name(), this::read);
    }

    private TextTable read(Workbook book) throws IOException {
        input.budget().requireBytes(input.name(), TEXT_FACTOR * book.textBytes(), "its texts", "save the sheet as CSV");
        HeaderRow header = new HeaderRow(input);
        SheetChoice choice = new SheetChoice(input, book, header);
        Sheet sheet = choice.sheet();
        SheetSurvey survey = new SheetSurvey(book, sheet);
        List<SheetRows.Row> head = SheetRows.head(book, sheet, survey, choice.skip());
        Records.require(
                !head.isEmpty(),
                input.name() + " needs a table in the sheet " + Cells.shown(sheet.getName()) + ", got no cells");
        int titles = choice.firstRow(head);
        SheetRows.Row first = head.get(titles);
        boolean named =
                header.matches(first.filled().stream().map(TypedCell::text).toList()) > 0;
        boolean hasHeader = named || input.dialect().hasHeader();
        int[] columns = survey.columns(first, !named);
        List<String[]> texts = head.stream().map(row -> row.texts(columns)).toList();
        List<String[]> body = texts.stream()
                .skip(titles + 1L)
                .filter(row -> !Arrays.equals(row, texts.get(titles)))
                .toList();
        String place = input.name() + " row " + first.number();
        List<String> top = List.of(texts.get(titles));
        List<String> names = header.names(
                hasHeader ? grouped(top, c -> survey.groupAbove(first.number(), columns[c], head)) : top,
                body,
                named,
                place);
        Records.require(
                names.size() == columns.length, place + " needs " + names.size() + " columns, got " + columns.length);
        TextTable table = input.table(names, "row");
        if (titles > 0)
            header.skipTitles(
                    table,
                    texts.subList(0, titles),
                    head.get(0).filled().get(0).text(),
                    first.number() - 1,
                    body,
                    named);
        int above = first.number() - (hasHeader ? 0 : 1);
        try (TypedRows typed = new TypedRows(table, place, header.remedy(names), input);
                SheetRows rows = new SheetRows(survey, above, input.selection().earlier())) {
            typed.expect(survey.rows(), 0);
            fill(
                    new RowFilter(table, hasHeader ? texts.get(titles) : null, input),
                    typed,
                    rows,
                    survey.rows(),
                    columns,
                    above);
            if (rows.firstFilled() > 0) {
                table.dependences.add(RowDependence.MERGED_CELLS);
                input.note("repeated the values of merged cells in their rows, first in row " + rows.firstFilled());
            }
            List<String> hidden = IntStream.range(0, columns.length)
                    .filter(c -> table.stores(c) && survey.hides(columns[c]))
                    .mapToObj(table.names()::get)
                    .toList();
            if (!hidden.isEmpty())
                input.guess("read the hidden columns " + Cells.listed(hidden) + " too", "leaveOut(columns)");
            typed.declareSheet(book.timeZero());
            return typed.finish("recalculate and save the workbook in Excel or LibreOffice");
        }
    }

    /** A name that occurs twice gets that of the merged cell above it, as in "2024 mean". */
    private static List<String> grouped(List<String> names, IntFunction<String> group) {
        Map<String, Long> counts = names.stream().collect(Collectors.groupingBy(name -> name, Collectors.counting()));
        return IntStream.range(0, names.size())
                .mapToObj(c -> names.get(c).isEmpty() || counts.get(names.get(c)) == 1
                        ? names.get(c)
                        : Cells.strip(group.apply(c) + " " + names.get(c)))
                .toList();
    }

    /** Adds the rows below the one with the number {@code above}, out of so many in all. */
    private void fill(RowFilter filter, TypedRows typed, SheetRows rows, int count, int[] columns, int above)
            throws IOException {
        String[] empty = Collections.nCopies(columns.length, "").toArray(String[]::new);
        int read = 0, hidden = 0, firstHidden = 0, next = above + 1;
        for (SheetRows.Row row = rows.next(); row != null; row = rows.next()) {
            if (row.number() <= above) continue;
            while (next < row.number()) filter.accept(next++, empty);
            TypedCell[] cells = new TypedCell[columns.length];
            for (int c = 0; c < cells.length; c++) cells[c] = row.cell(columns[c]);
            filter.accept(next++, typed.texts(cells, (double) ++read / count));
            if (row.hidden() && hidden++ == 0) firstHidden = row.number();
        }
        filter.finish();
        if (hidden > 0)
            input.note("read " + Cells.count(hidden, "hidden row") + " too, from row " + firstHidden + " on");
    }
}
