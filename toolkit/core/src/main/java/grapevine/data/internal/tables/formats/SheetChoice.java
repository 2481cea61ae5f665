package grapevine.data.internal.tables.formats;

import grapevine.data.internal.tables.Cells;
import grapevine.data.internal.tables.Dialect;
import grapevine.data.internal.tables.Selection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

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

    Workbook.Sheet sheet() throws IOException {
        Dialect dialect = input.dialect();
        List<String> all = names(book.sheets);
        int named = dialect.sheet() == null ? -1 : Cells.find(all, dialect.sheet());
        if (dialect.sheet() != null && !dialect.hint()) {
            if (named >= 0) return book.sheets.get(named);
            throw new IllegalArgumentException("sheet(name) needs one of " + Cells.listed(all) + " in "
                    + input.file().getFileName() + ", got " + Cells.shown(dialect.sheet()));
        }
        if (all.size() == 1) return book.sheets.get(0);
        List<Workbook.Sheet> best = bestSheets();
        if (named >= 0 && best.contains(book.sheets.get(named))) {
            if (best.size() > 1)
                input.note("warning: read the sheet " + Cells.shown(all.get(named)) + ", as in training, out of "
                        + Cells.listed(names(best)) + "; to read another, save it as a workbook of its own");
            return book.sheets.get(named);
        }
        if (best.stream().anyMatch(sheet -> !sheet.hidden()))
            best = best.stream().filter(sheet -> !sheet.hidden()).toList();
        if (best.size() > 1)
            throw new IllegalArgumentException(input.name() + " needs one sheet with the column "
                    + Cells.shown(input.selection().needed().get(0)) + ", got the sheets " + Cells.listed(names(best))
                    + "; "
                    + (dialect.hint()
                            ? "save the right one as a workbook of its own"
                            : input.advice()
                                    .orRewrite("call sheet(name), such as "
                                            + Cells.call("sheet", best.get(0).name()))));
        List<String> others = new ArrayList<>(all);
        others.remove(best.get(0).name());
        input.guess(
                "read the " + (best.get(0).hidden() ? "hidden " : "") + "sheet "
                        + Cells.shown(best.get(0).name()) + ", not " + Cells.listed(others),
                "sheet(name)");
        return best.get(0);
    }

    private static List<String> names(List<Workbook.Sheet> sheets) {
        return sheets.stream().map(Workbook.Sheet::name).toList();
    }

    /** The sheets whose header fits best; the first sheet if all are empty. */
    private List<Workbook.Sheet> bestSheets() throws IOException {
        List<Workbook.Sheet> best = new ArrayList<>();
        Fit most = null;
        for (Workbook.Sheet sheet : book.sheets) {
            List<SheetRows.Row> head = head(sheet);
            if (head.isEmpty()) continue;
            Fit fit = fit(head, firstRow(head));
            int order = most == null ? 1 : Fit.ORDER.compare(fit, most);
            if (order > 0) best.clear();
            if (order < 0) continue;
            best.add(sheet);
            most = fit;
        }
        if (most != null
                && most.names() == 0
                && best.size() > 1
                && input.dialect().hasHeader()
                && input.dialect().columns().isEmpty())
            throw new IllegalArgumentException(input.name() + " needs a sheet with the column "
                    + Cells.shown(input.selection().needed().get(0)) + ", got it in none of "
                    + Cells.listed(names(best))
                    + "; correct the name");
        return best.isEmpty() ? book.sheets.subList(0, 1) : best;
    }

    private List<SheetRows.Row> head(Workbook.Sheet sheet) throws IOException {
        List<SheetRows.Row> head = new ArrayList<>();
        try (SheetRows rows = new SheetRows(book, sheet, true)) {
            for (SheetRows.Row row = rows.next(); row != null && head.size() < SheetSurvey.HEAD; row = rows.next())
                if (row.number() > skip()) head.add(row);
        }
        return head;
    }

    private Fit fit(List<SheetRows.Row> head, int at) {
        SheetRows.Row row = head.get(at), above = at == 0 ? null : head.get(at - 1);
        Selection selection = input.selection();
        boolean wideEnough = row.cells().size() > 1
                || (selection.leaveOut() == null && selection.needed().size() == 1);
        long names = wideEnough
                ? header.matches(row.cells().stream().map(TypedCell::text).toList())
                : 0;
        boolean begins = above == null
                || above.number() < row.number() - 1
                || above.cells().size() < row.cells().size();
        return new Fit(names, names > 0 && begins);
    }

    /** The position of the header among the first rows, or else of the first row that is no title. */
    int firstRow(List<SheetRows.Row> head) {
        if (input.dialect().skipLines() != null) return 0;
        int best = 0;
        Fit most = fit(head, 0);
        for (int at = 1; at < head.size(); at++) {
            List<TypedCell> cells = head.get(at).cells();
            boolean numbers = cells.stream().anyMatch(cell -> cell.kind() == TypedCell.Kind.NUMBER);
            if (numbers && most.beginsTable() && head.get(best).cells().size() + 1 >= cells.size()) break; // its rows
            Fit fit = fit(head, at);
            int order = Fit.ORDER.compare(fit, most);
            if (order < 0
                    || (order == 0 && cells.size() <= head.get(best).cells().size())) continue;
            best = at;
            most = fit;
        }
        if (most.names() > 0) return best;
        for (int at = 0; at < head.size(); at++) {
            List<TypedCell> cells = head.get(at).cells();
            if (cells.size() > 1 || cells.get(0).kind() == TypedCell.Kind.NUMBER) return at;
        }
        return 0;
    }
}
