package grapevine.channel.files;

import grapevine.base.Quoted;
import grapevine.base.tables.CellRow;
import grapevine.base.tables.CellText;
import it.unimi.dsi.fastutil.doubles.DoubleArrayList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads a log with a line for each time that a client joins or leaves, or that its state was recorded. */
record EventLogReader(Columns table, int time, int client, int event) {
    private static final Pattern STATE =
            Pattern.compile("(is ?)?(online|available|active|up|alive|connected|present)|availability|state|status");
    private static final Pattern LENGTH = Pattern.compile("(?i)duration|length|until|^end");

    private enum Event {
        JOIN(1, "(add|join|start|connect|recover)(ed)?|arriv(e|ed|al)|up|on|online|available|active|login"),
        LEAVE(
                -1,
                "removed?|leave|left|stop(ped)?|end|(disconnect|fail|crash|preempt)(ed)?|depart(ed|ure)?"
                        + "|down|off|offline|unavailable|inactive|logout"),
        FAULT(-1, "(fault|failure|outage)[-_ ]?(start|begin)"),
        REPAIR(1, "(fault|failure|outage)[-_ ]?end");

        private final int sign;
        private final Pattern words;

        Event(int sign, String words) {
            this.sign = sign;
            this.words = Pattern.compile(words, Pattern.CASE_INSENSITIVE);
        }

        static Optional<Event> of(String cell) {
            return Stream.of(values())
                    .filter(one -> one.words.matcher(cell).matches())
                    .findFirst();
        }
    }

    /** The events of a client at one time, as its joins less its departures. */
    private record Change(double time, int sign, boolean fault) {}

    /** Empty if the file is no such log. */
    static Optional<EventLogReader> of(NetworkTable csv) {
        Columns nameless = Columns.nameless(csv);
        if (nameless.width() < 3) return Optional.empty();
        boolean header = csv.filled().get(0).cells().stream().noneMatch(CellText::isNumber);
        Columns named = Columns.named(csv, EventLogReader::namesClientAndTime);
        if (namesClientAndTime(named.header())) return Optional.of(byNames(named));
        Columns table = header
                        && !isEvent(named.header().cell(1))
                        && !isEvent(named.header().cell(2))
                ? named
                : nameless;
        int[] events = table.where(k -> table.mostly(k, EventLogReader::isEvent));
        if (events.length != 1) return Optional.empty();
        int[] times = table.where(k -> table.mostly(k, cell -> CellText.isNumber(cell) || NetworkTable.isDate(cell)));
        if (table.width() != 3 || times.length != 1 || hasLength(table)) throw unclear(named);
        return Optional.of(new EventLogReader(table, times[0], 3 - times[0] - events[0], events[0]));
    }

    static boolean isEvent(String cell) {
        return Event.of(cell).isPresent();
    }

    static boolean namesClientAndTime(CellRow header) {
        return header.cells().stream().anyMatch(ColumnNames::isClient)
                && header.cells().stream().anyMatch(ColumnNames::isTime);
    }

    private static boolean hasLength(Columns table) {
        return table.header().cells().stream().anyMatch(LENGTH.asPredicate());
    }

    private static EventLogReader byNames(Columns table) {
        CellRow header = table.header();
        int[] times = table.where(k -> ColumnNames.isTime(header.cell(k)));
        int[] clients = table.where(k -> header.cell(k).equalsIgnoreCase("client"));
        if (clients.length == 0) clients = table.where(k -> ColumnNames.isClient(header.cell(k)));
        int[] events = table.where(k -> table.mostly(k, EventLogReader::isEvent));
        if (events.length == 0)
            events = table.where(k -> isState(header.cell(k)) || header.cell(k).equalsIgnoreCase("event"));
        if (times.length != 1 || clients.length != 1 || events.length != 1 || hasLength(table)) throw unclear(table);
        return new EventLogReader(table, times[0], clients[0], events[0]);
    }

    /** Under any other name, such as event or failed, 1 may mean offline. */
    private static boolean isState(String name) {
        return STATE.matcher(String.join(" ", ColumnNames.words(ColumnNames.withoutUnit(name))))
                .matches();
    }

    private static IllegalArgumentException unclear(Columns table) {
        return table.csv()
                .error(
                        table.header(),
                        "the columns of a log of events",
                        ClientOrder.listed(table.header().cells())
                                + "; keep three, and name them time, client and either event (join or leave) or online (1 or 0)");
    }

    Map<String, List<Double>> read() {
        NetworkTable csv = table.csv();
        table.requireFullLines();
        boolean states = isState(table.header().cell(event)) && table.mostly(event, NetworkTable::isBit);
        Map<String, List<Change>> logs = new HashMap<>();
        for (CellRow row : table.body())
            logs.computeIfAbsent(csv.name(row, client), name -> new ArrayList<>())
                    .add(change(row, states));
        csv.rule("a line is an event, with its time in " + table.shown(time) + " and its client in "
                + table.shown(client)
                + "; the state in " + table.shown(event) + (states ? ", where 1 is online," : "")
                + " holds until the client's next event");
        Map<String, List<Double>> online = new HashMap<>();
        logs.forEach((name, log) -> online.put(name, bounds(merged(name, log, states), states)));
        return online;
    }

    private Change change(CellRow row, boolean states) {
        NetworkTable csv = table.csv();
        double at = csv.time(row, time);
        if (states) return new Change(at, csv.bit(row, event) ? 1 : -1, false);
        Event kind = Event.of(row.cell(event))
                .orElseThrow(() -> csv.error(
                        row,
                        event,
                        "an event such as join or leave",
                        "; replace it, or name a column of 1 and 0 online"));
        return new Change(at, kind.sign, kind == Event.FAULT || kind == Event.REPAIR);
    }

    /** One change for each time, so that the order of the lines does not matter. */
    private List<Change> merged(String name, List<Change> log, boolean states) {
        Map<Double, Change> byTime = new TreeMap<>();
        for (Change change : log)
            byTime.merge(change.time(), change, (a, b) -> {
                if (a.sign() * b.sign() < 0) {
                    if (states)
                        throw table.csv()
                                .error(
                                        "one state of a client at a time",
                                        "0 and 1 for " + Quoted.of(name) + " at " + a.time() + "; remove one");
                    table.csv().rule("a client that joins and leaves at the same time stays as it was");
                }
                return new Change(a.time(), a.sign() + b.sign(), a.fault() || b.fault());
            });
        return List.copyOf(byTime.values());
    }

    private List<Double> bounds(List<Change> log, boolean states) {
        NetworkTable csv = table.csv();
        Change first =
                log.stream().filter(change -> change.sign() != 0).findFirst().orElse(log.get(0));
        boolean early = !states && (first.sign() < 0 || (first.sign() == 0 && first.fault()));
        if (first.time() > 0 && states) csv.rule("a client is offline before its first line");
        if (first.time() > 0 && early) csv.rule("a client whose first event is a departure is online from time 0");
        DoubleArrayList bounds = early ? DoubleArrayList.of(0) : new DoubleArrayList();
        boolean joined = early || first.fault();
        int faults = !early && first.fault() ? 1 : 0;
        for (Change change : log) {
            if (change.fault()) faults = Math.max(0, faults - change.sign());
            else if (change.sign() != 0) {
                if (!states && joined == (change.sign() > 0)) csv.rule("a repeated join or departure changes nothing");
                joined = change.sign() > 0;
            }
            if (faults > 1) csv.rule("a client with overlapping faults is offline until all have ended");
            if ((joined && faults == 0) == (bounds.size() % 2 == 0)) bounds.add(change.time());
        }
        if (bounds.size() % 2 == 1) bounds.add(Intervals.NEVER);
        return Intervals.union(bounds.toDoubleArray()).bounds();
    }
}
