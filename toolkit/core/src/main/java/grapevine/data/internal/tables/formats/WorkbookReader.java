package grapevine.data.internal.tables.formats;

import grapevine.data.internal.tables.Cells;
import grapevine.data.internal.tables.RowDependence;
import grapevine.data.internal.tables.TextTable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Reads the table in a sheet of an xlsx file. Titles, units, totals and footnotes are skipped as in a CSV file. */
record WorkbookReader(TableInput input) {

    TextTable read() throws IOException {
        try (WorkbookParts parts = new WorkbookParts(input.file(), input.name())) {
            SheetChoice choice = new SheetChoice(
                    input, new Workbook(input, parts), new HeaderRow(input.dialect(), input.selection()));
            return read(choice, choice.sheet());
        } catch (InterruptedIOException | ClosedByInterruptException e) {
            throw e;
        } catch (IOException | NumberFormatException e) {
            String got = e instanceof IOException ? String.valueOf(e.getMessage()) : "an invalid number";
            throw new IllegalArgumentException(
                    input.name() + " needs to be a workbook as Excel writes it, got "
                            + (got.contains("Checksum") ? "damaged contents" : got)
                            + "; copy it again, or save the sheet as CSV",
                    e);
        }
    }

    private TextTable read(SheetChoice choice, Workbook.Sheet sheet) throws IOException {
        SheetSurvey survey = new SheetSurvey(choice, sheet);
        if (survey.head.isEmpty())
            throw new IllegalArgumentException(
                    input.name() + " needs a table in the sheet " + Cells.shown(sheet.name()) + ", got no cells");
        int titles = choice.firstRow(survey.head);
        SheetRows.Row first = survey.head.get(titles);
        HeaderRow header = choice.header();
        boolean named =
                header.matches(first.cells().stream().map(TypedCell::text).toList()) > 0;
        int[] columns = survey.columns(first, !named);
        List<String> top = Arrays.stream(SheetSurvey.cells(first, columns))
                .map(cell -> cell == null ? "" : cell.text())
                .toList();
        String place = input.name() + " row " + first.number();
        List<String> names = header.names(named ? grouped(top, survey, first.number(), columns) : top, place);
        TextTable table = input.table(names, "row");
        if (titles > 0 && (!named || !input.dialect().hasHeader())) table.dependences.add(RowDependence.TITLES);
        if (titles > 0)
            input.guess(
                    "skipped " + Cells.count(titles, "row") + " above the table, from \""
                            + Cells.shown(survey.head.get(0).cells().get(0).text()) + "\"",
                    "skipLines(lines)");
        try (TypedRows typed = new TypedRows(table, place, header.remedy(names), input);
                SheetRows rows = new SheetRows(choice.book(), sheet, survey.zeroIsResult)) {
            typed.expect(survey.rows, 0);
            String[] headerCells = header.isHeader(top) ? top.toArray(String[]::new) : null;
            fill(table, typed, rows, survey, columns, headerCells, first.number() - (headerCells == null ? 1 : 0));
            List<String> hidden = IntStream.range(0, columns.length)
                    .filter(c -> table.stores(c) && survey.hiddenColumns.get(columns[c]))
                    .mapToObj(table.names()::get)
                    .toList();
            if (!hidden.isEmpty() && input.selection().leaveOut() != null)
                input.note("warning: the hidden columns " + Cells.listed(hidden)
                        + " are read too; call leaveOut(columns) if they are no features");
            typed.declareSheet(choice.book().timeZero());
            return typed.finish("recalculate and save the workbook in Excel or LibreOffice");
        }
    }

    /** A name that occurs twice gets that of the merged cell above it, as in "2024 mean". */
    private static List<String> grouped(List<String> names, SheetSurvey survey, int row, int[] columns) {
        Map<String, Integer> counts = new HashMap<>();
        for (String name : names) counts.merge(name, 1, Integer::sum);
        List<String> grouped = new ArrayList<>(names);
        for (int c = 0; c < columns.length; c++)
            if (!names.get(c).isEmpty() && counts.get(names.get(c)) > 1)
                grouped.set(c, Cells.strip(survey.groupAbove(row, columns[c]) + " " + names.get(c)));
        return grouped;
    }

    /** Adds the rows below the one with the number {@code above}. */
    private void fill(
            TextTable table,
            TypedRows typed,
            SheetRows rows,
            SheetSurvey survey,
            int[] columns,
            String[] header,
            int above)
            throws IOException {
        RowFilter filter = new RowFilter(table, header, input);
        SheetSurvey.Filler filler = survey.new Filler(above);
        int read = 0, hidden = 0, firstHidden = 0, firstGap = 0, previous = above;
        for (SheetRows.Row row = rows.next(); row != null; row = rows.next()) {
            if (row.number() <= above) continue;
            String[] cells = typed.texts(SheetSurvey.cells(filler.filled(row), columns), (double) ++read / survey.rows);
            filter.accept(row.number(), cells);
            if (row.hidden() && hidden++ == 0) firstHidden = row.number();
            if (firstGap == 0 && row.number() > previous + 1) firstGap = previous + 1;
            previous = row.number();
        }
        filter.finish();
        if (filler.firstFilled > 0) {
            table.dependences.add(RowDependence.MERGED_CELLS);
            input.note("repeated the values of merged cells in their rows, first in row " + filler.firstFilled);
        }
        if (hidden > 0)
            input.note("warning: rows that are hidden or filtered out are read too, " + hidden + " from row "
                    + firstHidden + " on; delete them if they are no examples");
        filter.warnOfGap(firstGap);
    }
}
