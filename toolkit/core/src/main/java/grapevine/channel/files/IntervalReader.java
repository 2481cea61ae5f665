package grapevine.channel.files;

import grapevine.base.Quoted;
import grapevine.base.tables.CellRow;
import grapevine.base.tables.CellText;
import grapevine.core.text.NumberText;
import it.unimi.dsi.fastutil.doubles.DoubleArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Reads a trace with a line for each interval. Other columns are refused: a state would change what a line means. */
final class IntervalReader {
    private static final String CONTENTS =
            "the columns client, from, to, with a line for each time that a client is online";
    private static final String OTHER_LAYOUTS =
            "for a log, use a header such as time,client,online, and for a 0 or 1 at each step, time,a,b or client,0,1";
    private static final List<String> STARTS = List.of("from", "start", "begin", "join");
    private static final List<String> ENDS = List.of("to", "end", "until", "stop", "leave");
    private static final List<String> NEUTRAL = List.of("", "online", "available", "active", "session");
    private static final Pattern CAMEL = Pattern.compile("([a-z])([A-Z])"), NO_LETTERS = Pattern.compile("[^a-z]+");

    private final NetworkTable csv;
    private final Columns table;
    private final int client, from, to; // columns

    IntervalReader(NetworkTable csv) {
        this.csv = csv;
        Columns named = Columns.named(
                csv,
                comment -> comment.width() == 3
                        && namesBothEnds(comment)
                        && comment.cells().stream().anyMatch(ColumnNames::isClient));
        CellRow first = named.header();
        boolean header =
                first.cells().stream().skip(1).anyMatch(cell -> CellText.isWord(cell) && !NetworkTable.isDate(cell));
        table = header ? named : Columns.nameless(csv);
        from = header ? only(columns(first, STARTS)) : 1;
        to = header ? only(columns(first, ENDS)) : 2;
        client = header
                ? only(table.where(k -> k != from && k != to && !first.cell(k).isEmpty()))
                : 0;
        if (table.body().isEmpty() || from == to) throw csv.error(CONTENTS, "no such line");
    }

    /** Whether the header names intervals, or the file has none and begins with a client and two times. */
    static boolean fits(NetworkTable csv) {
        Columns table = Columns.named(
                csv, comment -> EventLogReader.namesClientAndTime(comment) || ColumnNames.isTime(comment.cell(0)));
        CellRow first = table.header();
        if (columns(first, STARTS).length > 0 && (namesBothEnds(first) || durations(first).length > 0)) return true;
        boolean steps = ColumnNames.isCorner(first.cell(0))
                && first.cell(1).equals("0")
                && first.cell(2).equals("1");
        return first.width() <= 3
                && first.cells().size() >= 3
                && !steps
                && !table.mostly(0, EventLogReader::isEvent)
                && first.cells().stream().skip(1).noneMatch(CellText::isWord);
    }

    private static boolean namesBothEnds(CellRow header) {
        return columns(header, STARTS).length > 0 && columns(header, ENDS).length > 0;
    }

    private static int[] durations(CellRow header) {
        return columns(header, List.of("duration", "length"));
    }

    Map<String, List<Double>> read() {
        boolean bits = !table.hasHeader() && table.cells(to).allMatch(NetworkTable::isBit);
        Map<String, DoubleArrayList> intervals = new HashMap<>();
        for (CellRow row : table.body())
            addInterval(row, intervals.computeIfAbsent(csv.name(row, client), name -> new DoubleArrayList(2)), bits);
        if (bits)
            throw csv.error(
                    table.body().get(0),
                    "a header",
                    "three columns that end in 0 or 1; for intervals, add the header client,from,to, " + OTHER_LAYOUTS);
        List<String> start = unit(from), end = unit(to);
        if (!start.isEmpty() && !end.isEmpty() && !start.equals(end))
            throw csv.error(
                    table.header(),
                    "one unit of time",
                    String.join(" ", start) + " and " + String.join(" ", end)
                            + "; convert one column, or name the same unit in both");
        Map<String, List<Double>> online = new HashMap<>();
        for (String name : List.copyOf(intervals.keySet()))
            online.put(
                    name,
                    Intervals.union(intervals.remove(name).toDoubleArray()).bounds());
        return online;
    }

    private List<String> unit(int column) {
        return ColumnNames.words(table.header().cell(column) + " " + csv.unit(column)).stream()
                .filter(ColumnNames::hasUnit)
                .toList();
    }

    /** The columns with one of these words in their name, as in start_time or sessionEnd, but not in offline_from. */
    private static int[] columns(CellRow header, List<String> words) {
        return IntStream.range(0, header.width())
                .filter(k -> has(header.cell(k), words) || has(ColumnNames.withoutUnit(header.cell(k)), words))
                .toArray();
    }

    private static boolean has(String name, List<String> words) {
        List<String> own = NO_LETTERS
                .splitAsStream(CAMEL.matcher(name).replaceAll("$1 $2").toLowerCase(Locale.ROOT))
                .toList();
        return !Collections.disjoint(words, own)
                && own.stream()
                        .allMatch(word ->
                                words.contains(word) || NEUTRAL.contains(word) || ColumnNames.isTimeOrUnit(word));
    }

    private int only(int[] columns) {
        if (columns.length == 1) return columns[0];
        throw csv.error(
                table.header(), CONTENTS, ClientOrder.listed(table.header().cells()) + "; " + remedy(table.header()));
    }

    private static String remedy(CellRow header) {
        if (namesBothEnds(header)) return "keep only these columns and lines";
        int[] starts = columns(header, STARTS), durations = durations(header);
        if (starts.length != 1 || durations.length != 1) return OTHER_LAYOUTS;
        return "for durations, in Python, run data = pandas.read_csv(file); data[\"to\"] = data[\""
                + Quoted.of(header.cell(starts[0])) + "\"] + data.pop(\"" + Quoted.of(header.cell(durations[0]))
                + "\"); data.to_csv(\"converted.csv\", index=False)";
    }

    private void addInterval(CellRow row, DoubleArrayList intervals, boolean bits) {
        int width = Math.max(client, Math.max(from, to)) + 1;
        if (row.width() > width || row.cells().size() < width)
            throw csv.error(
                    row,
                    CONTENTS,
                    NumberText.count(row.cells().size(), "cell") + (table.hasHeader() ? "" : "; " + OTHER_LAYOUTS));
        if (CellText.isMissing(row.cell(from)) && CellText.isMissing(row.cell(to))) return;
        double start = csv.time(row, from),
                end = CellText.isMissing(row.cell(to)) ? Intervals.NEVER : csv.time(row, to);
        if (end < start)
            throw csv.error(
                    row,
                    "0 <= from <= to",
                    "from " + row.cell(from) + " to " + row.cell(to) + (bits ? "; " + OTHER_LAYOUTS : ""));
        intervals.add(start);
        intervals.add(end);
    }
}
