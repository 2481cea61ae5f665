package grapevine.graph.files;

import grapevine.base.files.NaturalOrder;
import grapevine.base.tables.CellRow;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A graph whose clients have the names that a file gives them. They are numbered in the order of these names. */
public final class NamedGraph {
    static final int MOST_CLIENTS = 1_000_000;

    private static final int LISTED = 8;
    private static final int LONGEST_QUOTE = 80;
    private static final Pattern NUMBER =
            Pattern.compile("[-+]?(\\d{1,30}(\\.\\d{0,30})?|\\.\\d{1,30})([eE][-+]?\\d{1,2})?");

    private static final String MIXING_MATRIX = "this is a mixing matrix, and a graph has only its links;"
            + " mixing(MixingMatrix.read(file)) uses its weights";

    private final String file;
    private final String formats; // that the file may have
    private final Map<String, List<String>> senders = new HashMap<>();
    private final Set<String> notes = new LinkedHashSet<>();
    private Matrix matrix; // null: the file has none

    NamedGraph(String file, String formats) {
        this.formats = formats;
        this.file = file;
    }

    static boolean isNumber(String text) {
        return count(text) >= 0 || NUMBER.matcher(text).matches();
    }

    /** Equal whole numbers are one client: NumPy writes 1 as 1.000e+00. */
    public static String name(String field) {
        if ((count(field) > 0 && field.charAt(0) != '0') || !isNumber(field)) return field;
        BigDecimal number = new BigDecimal(field).stripTrailingZeros();
        return number.scale() <= 0 ? number.toPlainString() : field;
    }

    /** A name as a whole number >= 0; otherwise -1. */
    static long count(String name) {
        for (int i = 0; i < name.length(); i++) if (name.charAt(i) < '0' || name.charAt(i) > '9') return -1;
        return name.isEmpty() || name.length() > 18 ? -1 : Long.parseLong(name);
    }

    /** The client that a cell names. */
    static String name(CellRow row, int column) {
        return name(row.cell(column));
    }

    /** A cell as a whole number >= 0; otherwise -1. */
    static long count(CellRow row, int column) {
        return count(name(row, column));
    }

    Set<String> clients() {
        return senders.keySet();
    }

    /** Whether the names are 0, 1, 2, ... or 1, 2, 3, ... */
    public static boolean counts(List<String> names) {
        long first = names.isEmpty() ? -1 : count(names.get(0));
        return (first == 0 || first == 1)
                && IntStream.range(0, names.size()).allMatch(k -> count(names.get(k)) == first + k);
    }

    /** Adds a client, and returns whether it is new. */
    boolean addClient(String name) {
        if (senders.containsKey(name)) return false;
        if (senders.size() == MOST_CLIENTS) throw error("at most " + MOST_CLIENTS + " clients", "more");
        senders.put(name, new ArrayList<>());
        return true;
    }

    void addLink(String from, String to, boolean directed) {
        addClient(from);
        addClient(to);
        if (from.equals(to)) {
            note("links of a client to itself are left out");
            return;
        }
        senders.get(to).add(from);
        if (!directed) senders.get(from).add(to);
    }

    boolean hasLinks() {
        return senders.values().stream().anyMatch(some -> !some.isEmpty());
    }

    void note(String note) {
        notes.add(note);
    }

    void noteEdgeData() {
        note("weights and other data of links are not used, mixing(weights) chooses the weights");
    }

    void noteMixingMatrix() {
        note(MIXING_MATRIX);
    }

    void matrix(Matrix entries) {
        matrix = entries;
    }

    /** The file's mixing matrix, shape (n, n); rejects a file that has none. */
    public double[][] weights() {
        if (matrix == null || !matrix.mixes())
            throw new IllegalArgumentException("MixingMatrix.read(file) needs a matrix of weights whose rows or columns"
                    + " sum to 1, got " + (matrix == null ? "a list of links" : matrix.whyNotMixing()) + " in " + file
                    + "; Topology.read(file) reads the graph, which then gets the default weights");

        return matrix.weights(this);
    }

    /** The refusal of a file in another format, or in one that cannot be told. */
    IllegalArgumentException unclear(String got, String remedy) {
        return new IllegalArgumentException(file + " needs " + formats + ", got " + got + "; " + remedy);
    }

    IllegalArgumentException error(String needs, String got) {
        return new IllegalArgumentException(file + " needs " + needs + ", got " + shortened(got));
    }

    IllegalArgumentException error(long line, String needs, String got) {
        return new IllegalArgumentException(file + " line " + line + " needs " + needs + ", got " + shortened(got));
    }

    private static String shortened(String text) {
        return text.length() <= LONGEST_QUOTE ? text : text.substring(0, LONGEST_QUOTE) + "...";
    }

    /** The name of each client. Numbers sort by value, also within names: n2 comes before n10. */
    public List<String> names() {
        return senders.keySet().stream().sorted(NaturalOrder.comparator()).toList();
    }

    /** For each client, the clients that it receives from. */
    public List<List<Integer>> neighbors() {
        List<String> names = names();
        Map<String, Integer> numbers = new HashMap<>();
        for (String name : names) numbers.put(name, numbers.size());
        return names.stream()
                .map(name -> senders.get(name).stream().map(numbers::get).toList())
                .toList();
    }

    /** What was renumbered, guessed or left out, a line each. */
    public List<String> notes() {
        List<String> names = names(), all = new ArrayList<>(notes);
        if (IntStream.range(0, names.size()).anyMatch(i -> !names.get(i).equals(Integer.toString(i))))
            all.add("clients 0 .. " + (names.size() - 1) + " are the file's "
                    + names.stream().limit(LISTED).map(NamedGraph::shortened).collect(Collectors.joining(", "))
                    + (names.size() > LISTED ? ", ...; Topology.readNames(file) lists all" : ""));
        return all.stream().map(note -> file + ": " + note).toList();
    }
}
