package grapevine.data.internal.tables;

import grapevine.internal.names.NaturalOrder;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Decides from all cells of a column what it holds. A column that cannot be used is reported as a problem. */
record ColumnTypes(String table, TableOptions options, Report report) {
    private static final int MAX_WORDS = 100, MAX_WORDS_ASKED_FOR = 1000, FEW = 20, MIN_IDS = 10;

    /** A float is precise enough if the range of a column has this many of its steps. */
    private static final double FLOAT_STEPS = 1e4;

    /** The column of a feature that the user declared as words. */
    TypedColumn literalWords(List<TextColumn> parts) {
        return words(new WordColumn(parts, options.format(), true), true);
    }

    /** The column of a feature, given the attempt to read it as numbers. */
    TypedColumn feature(List<TextColumn> parts, NumericColumn numbers) {
        if (numbers.isValid()) return numeric(numbers);
        NumericColumn dates = NumericColumn.dates(parts, options.format());
        if (dates.isMostlyValid() && !dates.hasMonths()) return numeric(dates);
        WordColumn words = new WordColumn(parts, options.format(), false);
        String name = parts.get(0).name();
        int count = words.words().size();
        if (dates.isMostlyValid() && (count > MAX_WORDS || hardlyRepeat(words)))
            return numeric(dates); // few months are categories
        boolean codes = numbers.bare() == 0 && count <= FEW && 2 * count <= words.known(); // 1st, 2nd, 3rd
        if (numbers.isMostlyValid() && !codes) return numeric(numbers);
        if (numbers.isMostlyValid()) report.note("read {} as words, since the numbers have no common unit", name);
        if (count <= MAX_WORDS)
            for (ParsedColumn part : numbers.parts())
                if (part.bare > 0)
                    report.problem(part.text.problem(part.firstBare, "only words", wordsOrLeaveOut(name)));
        return words(words.merged(report), false);
    }

    private static boolean hardlyRepeat(WordColumn column) {
        return column.words().size() >= MIN_IDS && column.words().size() >= 0.9 * column.known();
    }

    private static String wordsOrLeaveOut(String name) {
        return "call " + Cells.call("words", name) + " if all are words, or " + Cells.call("leaveOut", name);
    }

    private static String fillOrLeaveOut(String name) {
        return "call fillMissing(true) or " + Cells.call("leaveOut", name);
    }

    private TypedColumn numeric(NumericColumn column) {
        double[] values = column.values();
        ColumnEncoding encoding = column.encoding(column.type() == ColumnEncoding.Type.NUMBER && fitsFloat(values));
        String name = encoding.name();
        column.report(
                report,
                wordsOrLeaveOut(name)
                        + (column.invalid() == 0
                                        && column.type() == ColumnEncoding.Type.NUMBER
                                        && (options.clients() != null
                                                || column.parts().size() > 1)
                                ? ", or rescale(column, factor, clients) if some sites have another unit"
                                : "")
                        + (column.invalid() > 0 && column.valid() > column.invalid()
                                ? ", or missing(marks) if it marks a gap"
                                : ""));
        if (!options.fillMissing()) column.reportMissing(report, "a value", cell -> fillOrLeaveOut(name));
        if (!encoding.unit().isEmpty())
            report.note("read {} as numbers in " + encoding.unit() + "; words(columns) overrules", name);
        if (column.type() == ColumnEncoding.Type.DATE)
            report.note("read {} as dates or times, one number each; words(columns) overrules", name);
        else if (column.isValid()) ColumnWarnings.leadingZeros(column.parts().get(0).text, report);
        if (encoding.single()) for (int i = 0; i < values.length; i++) values[i] = (float) values[i];
        return new TypedColumn(encoding, values);
    }

    /** Rounding to float, where it does no harm, keeps the checksums that saved sweeps and pictures hold. */
    private static boolean fitsFloat(double[] values) {
        double min = Double.POSITIVE_INFINITY, max = Double.NEGATIVE_INFINITY, error = 0;
        for (double value : values) {
            if (value < min) min = value;
            if (value > max) max = value;
            if (Math.abs(value - (float) value) > error) error = Math.abs(value - (float) value);
        }
        return min == max || FLOAT_STEPS * error <= max - min;
    }

    private TypedColumn words(WordColumn column, boolean askedFor) {
        TypedColumn typed = new TypedColumn(column);
        String name = typed.encoding.name(), asWords = Cells.call("words", name);
        int count = column.words().size(), most = askedFor ? MAX_WORDS_ASKED_FOR : MAX_WORDS;
        String remedy = "; call " + Cells.call("leaveOut", name)
                + (count <= MAX_WORDS_ASKED_FOR ? ", or " + asWords + " for a feature each" : "");
        if (count > most)
            report.problem(table + " needs at most " + most + " different words in " + name + ", got "
                    + column.counted() + remedy);
        else if (!askedFor && hardlyRepeat(column))
            report.problem(table + " needs words that repeat in " + name + ", got " + count + " different ones in "
                    + column.known() + " rows, such as "
                    + Cells.shown(column.words().get(0)) + remedy);
        else if (!options.fillMissing())
            column.reportMissing(
                    report,
                    "a value",
                    cell -> fillOrLeaveOut(name)
                            + (cell.isEmpty() || askedFor ? "" : ", or " + asWords + " if it is a word"));
        else if (!column.guessedMissing.isEmpty())
            report.note(
                    "read " + Cells.listed(column.guessedMissing) + " as missing in {}; words(columns) overrules",
                    name);
        return typed;
    }

    /** The column of labels: sorted classes, or numbers to predict. */
    TypedColumn label(List<TextColumn> parts, boolean literal) {
        String name = parts.get(0).name();
        NumericColumn numbers = NumericColumn.numbers(parts, options.format());
        boolean guessed = options.numeric() == null
                && !literal
                && numbers.isMostlyValid()
                && (numbers.isValid() || numbers.bare() > 0)
                && Labels.areMeasurements(
                        Arrays.stream(numbers.values()).filter(Double::isFinite).toArray());
        if (guessed) report.note("read " + name + " as a number to predict; target(Target.CLASSES) overrules");
        if (guessed || Boolean.TRUE.equals(options.numeric())) {
            numbers.report(report, "correct it, or call target(Target.CLASSES)");
            if (!options.dropUnlabelled())
                numbers.reportMissing(report, "a number to predict", cell -> drop(parts, false));
            return new TypedColumn(numbers.encoding(false), numbers.values());
        }
        WordColumn classes = new WordColumn(parts, options.format(), literal).merged(report);
        if (!literal && classes.words().size() <= Labels.MAX_CLASSES)
            ColumnWarnings.similarWords(name, classes.words(), report);
        UnaryOperator<String> remedy = cell -> drop(parts, literal)
                + (cell.isEmpty() || literal ? "" : ", or " + Cells.call("words", name) + " if it is one");
        if (options.dropUnlabelled())
            classes.clear(parts.stream()
                    .map(part -> UnlabelledRows.of(part, options.format(), literal))
                    .toList());
        else if (numbers.isValid() && !literal) numbers.reportMissing(report, "a label", remedy);
        else classes.reportMissing(report, "a label", remedy);
        int count = classes.words().size();
        if (count > Labels.MAX_CLASSES)
            report.problem(table + " needs at most " + Labels.MAX_CLASSES + " different labels in " + name + ", got "
                    + classes.counted() + "; name a column of classes");
        else classes.sorted();
        if (options.numeric() == null
                && !literal
                && count > MIN_IDS
                && (2 * count > classes.known() || numbers.isMostlyValid()))
            report.note("read " + name + " as " + count + " classes; target(Target.NUMBER) overrules");
        List<String> single = classes.singletons();
        if (!single.isEmpty() && classes.known() >= MIN_IDS * count)
            report.note("warning: only one row has the label " + Cells.listed(single)
                    + "; correct it if it is a typing error");
        return new TypedColumn(classes);
    }

    private String drop(List<TextColumn> labels, boolean literal) {
        return UnlabelledRows.remedy(labels.stream()
                .mapToLong(part ->
                        UnlabelledRows.of(part, options.format(), literal).cardinality())
                .sum());
    }

    /** The client of each row, by a column or else by its file; null if there are none. */
    TypedColumn clients(List<TextTable> tables) {
        if (options.clients() != null)
            return clients(
                    TextTable.parts(tables, options.clients()), options.isWords(tables.get(0), options.clients()));
        List<String> names = tables.stream().map(TextTable::site).distinct().toList();
        if (names.equals(List.of(""))) return null;
        Map<String, Integer> numbers = new HashMap<>();
        for (String name : names) numbers.put(name, numbers.size());
        return new TypedColumn(
                ColumnEncoding.ofWords("file", names, true),
                tables.stream()
                        .flatMapToDouble(
                                part -> IntStream.range(0, part.rows()).mapToDouble(row -> numbers.get(part.site())))
                        .toArray());
    }

    private TypedColumn clients(List<TextColumn> parts, boolean literal) {
        String name = parts.get(0).name();
        WordColumn clients = new WordColumn(parts, options.format(), literal).merged(report);
        clients.reportMissing(report, "a client", ifUnnamed(name));
        if (!literal) ColumnWarnings.similarWords(name, clients.words(), report);
        if (clients.words().size() < WordColumn.MAX_COUNTED) clients.sorted(NaturalOrder.comparator());
        else
            report.problem(table + " needs fewer than " + WordColumn.MAX_COUNTED + " clients in " + name + ", got "
                    + clients.counted());
        return new TypedColumn(clients);
    }

    /** The remedy for a cell that names no client. */
    private static UnaryOperator<String> ifUnnamed(String name) {
        return cell ->
                cell.isEmpty() ? "name one, or remove the row" : "call " + Cells.call("words", name) + " if it is one";
    }
}
