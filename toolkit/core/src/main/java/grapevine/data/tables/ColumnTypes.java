package grapevine.data.tables;

import grapevine.base.files.NaturalOrder;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Decides from all cells of a column what it holds. A column that cannot be used is reported as a problem. */
public record ColumnTypes(String table, TableOptions options, Report report) {
    private static final int MAX_WORDS = 100, MAX_WORDS_ASKED_FOR = 1000, FEW = 20, MIN_IDS = 10;

    /** A float is precise enough if the range of a column has this many of its steps. */
    private static final double FLOAT_STEPS = 1e4;

    /** The column of a feature that the user declared as words. */
    TypedColumn literalWords(List<TextColumn> parts) {
        return words(new WordColumn(parts, options.format(), true), true);
    }

    /** The column of a feature, given the attempt to read it as numbers. */
    TypedColumn feature(List<TextColumn> parts, NumericColumn numbers) {
        String name = parts.get(0).name();
        boolean codes = Declared.of(parts) == Declared.TEXT && hasBareNumbers(numbers) && !asksForNumbers(name);
        if (numbers.isValid() && !codes) return withLeadingZeros(parts).orElseGet(() -> numeric(numbers));
        NumericColumn dates = NumericColumn.dates(parts, options.format());
        Optional<String> unread = options.earlier() ? Optional.empty() : dates.unreadTime();
        if (unread.isPresent()) {
            WordColumn cells = new WordColumn(parts, options.format(), true);
            if (dates.isMostlyValid()
                    || !dates.fullTimes().isEmpty()
                    || cells.words().size() > MAX_WORDS
                    || hardlyRepeat(cells)) {
                report.problem(unread.get());
                return new TypedColumn(cells);
            }
            report.note("read {} as words; if they are times, write them as numbers, or like 0:42:10", name);
        }
        if (dates.isMostlyValid() && !dates.hasMonths()) return numeric(dates);
        if (codes) return codes(parts, numbers);
        WordColumn words = new WordColumn(parts, options.format(), Declared.needsLiteralWords(parts));
        int count = words.words().size();
        if (dates.isMostlyValid() && (count > MAX_WORDS || hardlyRepeat(words)))
            return numeric(dates); // few months are categories
        boolean ranks = numbers.bare() == 0 && count <= FEW && 2 * count <= words.known(); // 1st, 2nd, 3rd
        if (numbers.isMostlyValid() && !ranks) return numeric(numbers);
        if (numbers.isMostlyValid()) report.note("read {} as words, since the numbers have no common unit", name);
        if (count <= MAX_WORDS)
            for (ParsedColumn part : numbers.parts())
                if (part.bare > 0)
                    report.problem(part.text.problem(part.firstBare, "only words", wordsOrLeaveOut(name)));
        if (words.encoding().literal()) Declared.noteKept(parts, words, report);
        return words(words.merged(report), false);
    }

    /** Codes such as the postcode 01067 are categories if they repeat, and doubtful otherwise. */
    private Optional<TypedColumn> withLeadingZeros(List<TextColumn> parts) {
        TextColumn first = parts.get(0);
        int row = first.firstCode();
        if (row < 0 || options.settled().trusts(first.name()) || asksForNumbers(first.name())) return Optional.empty();
        WordColumn codes = new WordColumn(parts, options.format(), false);
        if (codes.words().size() > MAX_WORDS || hardlyRepeat(codes)) {
            report.doubt(
                    first.name(),
                    first.finding(row, "a quantity") + ", which looks like a code",
                    Cells.call(
                            codes.words().size() > MAX_WORDS_ASKED_FOR || hardlyRepeat(codes) ? "leaveOut" : "words",
                            first.name()),
                    "it is one");
            return Optional.empty();
        }
        report.note("read {} as words, since its numbers begin with 0; asWritten(columns) overrules", first.name());
        return Optional.of(words(codes.merged(report), false));
    }

    /** A quantity with a unit, such as 5 g, can only be written as text. */
    private static boolean hasBareNumbers(NumericColumn numbers) {
        return numbers.bare() > 0 && (!numbers.isMostlyValid() || numbers.unit().isEmpty());
    }

    /** Whether the user's options treat the cells of this column as numbers. */
    private boolean asksForNumbers(String name) {
        return options.format().decimal() != null
                || options.edits().all().stream()
                        .filter(edit -> Cells.nameKey(edit.column()).equals(Cells.nameKey(name)))
                        .anyMatch(edit -> edit instanceof CellEdits.Rescaling
                                || (edit instanceof CellEdits.Replacement change
                                        && NumberParser.isNumber(change.to())
                                        && !NumberParser.isNumber(change.from())));
    }

    /** Declared texts that look like numbers, such as the diagnosis 401.9. */
    private TypedColumn codes(List<TextColumn> parts, NumericColumn numbers) {
        WordColumn words = new WordColumn(parts, options.format(), true);
        String name = parts.get(0).name();
        String asNumbers = Cells.call("decimal", String.valueOf(numbers.parts().get(0).mark));
        if (numbers.isMostlyValid() && (words.words().size() > MAX_WORDS || hardlyRepeat(words))) {
            report.problem(table + " needs numbers or words that repeat in " + name + ", got " + words.counted()
                    + " different texts such as " + Cells.shown(words.words().get(0)) + "; call " + asNumbers
                    + " if they are numbers, or " + Cells.call("words", name) + " if they are codes");
            return new TypedColumn(words);
        }
        if (numbers.isMostlyValid())
            report.note("read {} as words, since the file has them as texts; " + asNumbers + " overrules", name);
        Declared.noteKept(parts, words, report);
        return words(words, false);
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
        if (!options.columns().fillMissing()) column.reportMissing(report, "a value", cell -> fillOrLeaveOut(name));
        if (!column.unit().isEmpty())
            report.note("read {} as numbers in " + column.unit() + "; words(columns) overrules", name);
        if (column.type() == ColumnEncoding.Type.NUMBER
                && encoding.unit().isEmpty()
                && column.parts().stream().anyMatch(part -> part.valid > 0 && part.text.declared != Declared.NOTHING)
                && !asksForNumbers(name))
            report.note("read the texts in {} as numbers; words(columns) overrules", name);
        if (!options.earlier()) column.mixedScales().ifPresent(report::problem);
        if (column.type() == ColumnEncoding.Type.DATE)
            report.note("read {} as dates or times, one number each; words(columns) overrules", name);
        column.doubt(report);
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
        else if (!options.columns().fillMissing())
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

    private static boolean areMeasurements(NumericColumn numbers) {
        return numbers.isMostlyValid()
                && (numbers.isValid() || numbers.bare() > 0)
                && Labels.areMeasurements(
                        Arrays.stream(numbers.values()).filter(Double::isFinite).toArray());
    }

    /** Whether the files declare labels that would not stay the classes that they are, unless they are read as written. */
    public boolean hasDeclaredClasses(List<TextColumn> parts) {
        if (Boolean.TRUE.equals(options.numeric()) || !Declared.needsLiteralWords(parts)) return false;
        if (options.numeric() != null || Declared.of(parts) == Declared.CATEGORIES) return true;
        NumericColumn numbers = NumericColumn.numbers(parts, options.format());
        return !areMeasurements(numbers) || (Declared.of(parts) == Declared.TEXT && hasBareNumbers(numbers));
    }

    /** The column of labels: sorted classes, or numbers to predict. */
    public TypedColumn label(List<TextColumn> parts, boolean askedForWords) {
        String name = parts.get(0).name();
        NumericColumn numbers = NumericColumn.numbers(parts, options.format());
        boolean declared = !askedForWords && hasDeclaredClasses(parts), literal = askedForWords || declared;
        boolean guessed = options.numeric() == null && !literal && areMeasurements(numbers);
        if (guessed) report.note("read " + name + " as a number to predict; target(Target.CLASSES) overrules");
        if (guessed || Boolean.TRUE.equals(options.numeric())) {
            numbers.report(report, "correct it, or call target(Target.CLASSES)");
            numbers.doubt(report);
            if (!options.dropUnlabelled())
                numbers.reportMissing(report, "a number to predict", cell -> drop(parts, false));
            return new TypedColumn(numbers.encoding(false), numbers.values());
        }
        WordColumn classes = new WordColumn(parts, options.format(), literal).merged(report);
        boolean texts = declared && Declared.of(parts) != Declared.CATEGORIES;
        if (texts) Declared.noteKept(parts, classes, report);
        if ((!literal || texts) && classes.words().size() <= Labels.MAX_CLASSES)
            Spellings.doubt(parts, classes, true, report);
        UnaryOperator<String> remedy = cell -> drop(parts, literal)
                + (cell.isEmpty() || literal ? "" : ", or " + Cells.call("words", name) + " if it is one");
        if (options.dropUnlabelled())
            classes.clear(parts.stream()
                    .map(part -> UnlabelledRows.of(part, options.format(), literal))
                    .toList());
        else if (numbers.isValid() && !literal) numbers.reportMissing(report, "a label", remedy);
        else classes.reportMissing(report, "a label", remedy);
        int count = classes.words().size();
        if (texts && options.numeric() == null && 2 * count > classes.known() && areMeasurements(numbers))
            report.problem(table + " needs numbers or labels that repeat in " + name + ", got " + classes.counted()
                    + " different texts such as " + Cells.shown(classes.words().get(0))
                    + "; call target(Target.NUMBER) or target(Target.CLASSES)");
        else if (count > Labels.MAX_CLASSES)
            report.problem(table + " needs at most " + Labels.MAX_CLASSES + " different labels in " + name + ", got "
                    + classes.counted() + "; name a column of classes");
        else classes.sort(WordColumn.ORDER);
        if (options.numeric() == null
                && (!literal || texts)
                && count > MIN_IDS
                && (2 * count > classes.known() || numbers.isMostlyValid()))
            report.note("read " + name + " as " + count + " classes"
                    + (numbers.valid() > 0 ? "; target(Target.NUMBER) overrules" : ""));
        List<String> single = classes.singletons();
        if (!single.isEmpty() && classes.known() >= MIN_IDS * count)
            report.note("only one row has the label " + Cells.listed(single));
        return new TypedColumn(classes);
    }

    private String drop(List<TextColumn> labels, boolean literal) {
        return UnlabelledRows.remedy(labels.stream()
                .mapToLong(part ->
                        UnlabelledRows.of(part, options.format(), literal).cardinality())
                .sum());
    }

    /** The client of each row, by a column or else by its file; null if there are none. */
    public TypedColumn clients(List<TextTable> tables) {
        if (options.clients() != null)
            return clients(
                    TextTable.parts(tables, options.clients()), options.isWords(tables.get(0), options.clients()));
        List<String> names = tables.stream().map(table -> table.site).distinct().toList();
        if (names.equals(List.of(""))) return null;
        Map<String, Integer> numbers = new HashMap<>();
        for (String name : names) numbers.put(name, numbers.size());
        return new TypedColumn(
                ColumnEncoding.ofWords("file", names, true),
                tables.stream()
                        .flatMapToDouble(
                                part -> IntStream.range(0, part.rows()).mapToDouble(row -> numbers.get(part.site)))
                        .toArray());
    }

    private TypedColumn clients(List<TextColumn> parts, boolean askedForWords) {
        String name = parts.get(0).name();
        boolean literal = askedForWords || Declared.needsLiteralWords(parts);
        WordColumn clients = new WordColumn(parts, options.format(), literal).merged(report);
        if (literal && !askedForWords) Declared.noteKept(parts, clients, report);
        clients.reportMissing(report, "a client", ifUnnamed(name));
        if (!literal) Spellings.doubt(parts, clients, false, report);
        if (clients.words().size() < WordColumn.MAX_COUNTED) clients.sort(NaturalOrder.comparator());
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
