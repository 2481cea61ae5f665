package grapevine.data.tables.formats;

import grapevine.base.Records;
import grapevine.base.tables.SheetRows;
import grapevine.base.tables.TypedCell;
import grapevine.base.tables.Workbook;
import grapevine.data.tables.Advice;
import grapevine.data.tables.Cells;
import grapevine.data.tables.Dialect;
import grapevine.data.tables.Selection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.dhatim.fastexcel.reader.Sheet;
import org.dhatim.fastexcel.reader.SheetVisibility;

/** Finds the sheet of a workbook that holds the table, and its first row. */
record SheetChoice(TableInput input, Workbook book, HeaderRow header) {
    /** How well a row serves as the header. In a sheet that explains the columns, the label is a row among others. */
    private record Fit(long names, boolean beginsTable) {
        static final Comparator<Fit> ORDER =
                Comparator.comparingLong(Fit::names).thenComparing(Fit::beginsTable);
    }

    int skip() {
        return input.dialect().skipLines() == null ? 0 : input.dialect().skipLines();
    }

    Sheet sheet() throws IOException {
        Dialect dialect = input.dialect();
        List<Sheet> sheets = book.sheets();
        List<String> all = names(sheets);
        int named = dialect.sheet() == null ? -1 : Cells.find(all, dialect.sheet());
        if (dialect.sheet() != null && !dialect.hint()) {
            if (named >= 0) return sheets.get(named);
            throw new IllegalArgumentException("sheet(name) needs one of " + Cells.listed(all) + " in "
                    + input.file().getFileName() + ", got " + Cells.shown(dialect.sheet()));
        }
        if (all.size() == 1) return sheets.get(0);
        List<Sheet> best = bestSheets(sheets);
        // The option names the sheet of a test file too. New rows are seldom in the sheet that was trained on.
        if (named >= 0 && best.contains(sheets.get(named)) && input.advice() != Advice.NONE)
            best = List.of(sheets.get(named));
        if (best.size() > 1) {
            String doubt = input.name() + " needs one sheet with " + sought() + ", got the sheets "
                    + Cells.listed(names(best)) + "; "
                    + (dialect.hint() || input.advice() == Advice.NONE
                            ? "save the right one as a workbook of its own"
                            : "call sheet(name), such as "
                                    + Cells.call("sheet", best.get(0).getName()));
            input.doubt(doubt);
            best = best.stream()
                    .filter(sheet -> sheet.getVisibility() == SheetVisibility.VISIBLE)
                    .toList();
            Records.require(best.size() == 1, doubt);
        }
        String chosen = best.get(0).getName();
        input.guess(
                "read the sheet " + Cells.shown(chosen) + ", not "
                        + Cells.listed(all.stream()
                                .filter(name -> !name.equals(chosen))
                                .toList()),
                "sheet(name)");
        return best.get(0);
    }

    private String sought() {
        List<String> needed = input.selection().needed();
        return needed.isEmpty() ? "a table" : "the column " + Cells.shown(needed.get(0));
    }

    private static List<String> names(List<Sheet> sheets) {
        return sheets.stream().map(Sheet::getName).toList();
    }

    /** The sheets whose header fits best; the first sheet if all are empty. */
    private List<Sheet> bestSheets(List<Sheet> sheets) throws IOException {
        boolean any = input.selection().needed().isEmpty();
        NavigableMap<Fit, List<Sheet>> byFit = new TreeMap<>(Fit.ORDER);
        for (Sheet sheet : sheets) {
            List<SheetRows.Row> head = SheetRows.head(book, sheet, null, skip());
            if (head.isEmpty()) continue;
            Fit fit = any ? new Fit(0, SheetRows.isTable(head)) : fit(head, firstRow(head));
            byFit.computeIfAbsent(fit, first -> new ArrayList<>()).add(sheet);
        }
        if (byFit.isEmpty()) return sheets.subList(0, 1);
        List<Sheet> best = byFit.lastEntry().getValue();
        if (!any
                && byFit.lastKey().names() == 0
                && best.size() > 1
                && input.dialect().hasHeader()
                && input.dialect().columns().isEmpty())
            throw new IllegalArgumentException(input.name() + " needs a sheet with " + sought() + ", got it in none of "
                    + Cells.listed(names(best)) + "; correct the name");
        return best;
    }

    private Fit fit(List<SheetRows.Row> head, int at) {
        SheetRows.Row row = head.get(at), above = at == 0 ? null : head.get(at - 1);
        Selection selection = input.selection();
        List<TypedCell> cells = row.filled();
        boolean single = selection.needed().size() == 1 && (selection.leaveOut() == null || selection.label() == null);
        long names = cells.size() > 1 || single
                ? header.matches(cells.stream().map(TypedCell::text).toList())
                : 0;
        boolean begins = above == null
                || above.number() < row.number() - 1
                || above.filled().size() < cells.size();
        return new Fit(names, names > 0 && begins);
    }

    /** The position of the header among the first rows, or else of the first row that is no title. */
    int firstRow(List<SheetRows.Row> head) {
        if (input.dialect().skipLines() != null) return 0;
        int best = 0;
        Fit most = fit(head, 0);
        for (int at = 1; at < head.size(); at++) {
            int width = head.get(at).filled().size(),
                    widest = head.get(best).filled().size();
            if (hasNumber(head.get(at)) && most.beginsTable() && widest + 1 >= width) break; // its rows
            Fit fit = fit(head, at);
            int order = Fit.ORDER.compare(fit, most);
            if (order < 0 || (order == 0 && width <= widest)) continue;
            best = at;
            most = fit;
        }
        if (most.names() > 0) return best;
        // Without a known name, a header has nearly all cells of the rows below it.
        boolean sought = input.selection().needed().isEmpty() && input.dialect().hasHeader();
        int usual = sought ? head.get(head.size() / 2).filled().size() : 2;
        for (int at = 0; at < head.size(); at++) {
            SheetRows.Row row = head.get(at);
            int width = row.filled().size()
                    + (sought
                                    && row.cell(0).isEmpty()
                                    && !head.get(head.size() / 2).cell(0).isEmpty()
                            ? 1
                            : 0);
            if (width >= usual || (hasNumber(row) && !sought)) return at;
        }
        return 0;
    }

    private static boolean hasNumber(SheetRows.Row row) {
        return row.cells().stream().anyMatch(cell -> cell.kind() == TypedCell.Kind.NUMBER);
    }
}
