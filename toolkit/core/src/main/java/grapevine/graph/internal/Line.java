package grapevine.graph.internal;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A line of an edge list or a matrix, without its comment.
 *
 * @param number counted from 1
 * @param fields at least one; empty ones at the end are left out
 */
record Line(int number, String text, List<String> fields) {
    /** Quoted names and Python's tuples, in which separators do not count. */
    private static final Pattern GROUP = Pattern.compile("\"[^\"]*+\"|\\([^()]*+\\)");

    /** Where a comment or networkx's dictionary of attributes begins. */
    private static final Pattern TAIL = Pattern.compile("^[#%]|^sep=.$|\\s#(?!\\d)|\\{['}]");

    private static final Pattern BLANKS = Pattern.compile("\\s+");
    private static final Pattern DELIMITER = Pattern.compile("[\t;,|]");
    private static final Pattern DECIMAL_COMMA = Pattern.compile("\\d++,\\d[\\deE+-]*+([;\t])\\d");
    private static final int MOST_FIELDS = Matrix.MOST_CLIENTS + 1;
    private static final int WIDE = 20; // fields that no edge list has

    /** The lines that have fields. */
    static List<Line> all(String text, NamedGraph graph) {
        List<Line> all = new ArrayList<>();
        Iterator<String> lines = text.lines().iterator();
        long cells = 0;
        for (int number = 1; lines.hasNext(); number++) {
            String line = lines.next().replace('\u00A0', ' ');
            List<String> fields = fields(line, graph);
            if (fields.size() > WIDE) cells += fields.size();
            if (cells > (long) MOST_FIELDS * MOST_FIELDS) throw Matrix.tooLarge(graph);
            if (!fields.isEmpty()) all.add(new Line(number, line, fields));
        }
        return all;
    }

    private static List<String> fields(String line, NamedGraph graph) {
        String masked =
                GROUP.matcher(line).replaceAll(group -> "_".repeat(group.group().length()));
        Matcher tail = TAIL.matcher(masked);
        if (tail.find()) {
            if (tail.group().equals("{'")) graph.noteEdgeData();
            masked = masked.substring(0, tail.start());
        }
        Pattern delimiter = delimiter(masked.strip());
        boolean delimited = delimiter != null;
        Matcher cuts = (delimited ? delimiter : BLANKS).matcher(masked);
        List<String> fields = new ArrayList<>();
        int start = 0;
        while (cuts.find()) {
            String field = unquoted(line.substring(start, cuts.start()));
            if (fields.size() > MOST_FIELDS && !field.isEmpty()) throw Matrix.tooLarge(graph);
            if (fields.size() <= MOST_FIELDS && (delimited || cuts.start() > 0)) fields.add(field);
            start = cuts.end();
        }
        fields.add(unquoted(line.substring(start, masked.length())));
        while (!fields.isEmpty() && fields.get(fields.size() - 1).isEmpty()) fields.remove(fields.size() - 1);
        if (fields.size() > MOST_FIELDS) throw Matrix.tooLarge(graph);
        return List.copyOf(fields);
    }

    /** The first delimiter, unless it is a decimal comma; null if blanks separate the fields. */
    private static Pattern delimiter(String line) {
        Matcher decimal = DECIMAL_COMMA.matcher(line), first = DELIMITER.matcher(line);
        if (decimal.lookingAt()) return Pattern.compile(decimal.group(1), Pattern.LITERAL);
        return first.find() ? Pattern.compile(first.group(), Pattern.LITERAL) : null;
    }

    private static String unquoted(String field) {
        String text = field.strip();
        boolean quoted = text.length() >= 2 && text.startsWith("\"") && text.endsWith("\"");
        return quoted
                ? text.substring(1, text.length() - 1).replace("\"\"", "\"").strip()
                : text;
    }

    int width() {
        return fields.size();
    }

    /** The client that a field names. */
    String name(int field) {
        return NamedGraph.name(fields.get(field));
    }

    /** The field as a whole number >= 0; otherwise -1. */
    long count(int field) {
        return NamedGraph.count(name(field));
    }

    /** Whether the first two fields are numbers. */
    boolean linksNumbers() {
        return fields.stream().limit(2).allMatch(NamedGraph::isNumber);
    }
}
