package grapevine.graph.files;

import grapevine.base.tables.CellTable;
import java.text.Normalizer;
import java.util.Collection;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** Refuses names that are probably no clients of their own: totals, markup and other spellings. */
public final class StrayClients {
    private static final Pattern SUMMARY = Pattern.compile(
            "((grand |sub)?totals?|sum|mean|average|avg|median|minimum|maximum|all|overall|summe|gesamt):?");
    private static final Pattern MARKUP = Pattern.compile("```.*|[\\p{Punct}\\p{P} ]++");
    private static final Pattern JOINS = Pattern.compile("(?<=.)[\\s\\p{Z}\\p{Pd}_]++");
    private static final Pattern IGNORED =
            Pattern.compile("[\\p{M}\\p{Cf}'’*]|(?<=.)\\.$|</?\\w++>|&nbsp;|\\e\\[[\\d;]*+m");

    private StrayClients() {}

    /** Checks the names of the clients in a table. */
    public static void refuse(CellTable table, Collection<String> names) {
        Map<String, String> spellings = new HashMap<>();
        for (String name : names) {
            if (NamedGraph.count(name) >= 0) continue;
            String key = key(name), other = spellings.putIfAbsent(key, name);
            if (SUMMARY.matcher(key).matches() || MARKUP.matcher(name).matches())
                throw error(
                        table,
                        name,
                        "the name of a client",
                        ", which looks like a summary or a remark; remove it, or rename it if it is a client");
            if (other != null && key.length() > 2)
                throw error(
                        table,
                        name,
                        "one spelling for each client",
                        " beside " + other + "; spell them alike if they are the same, or else rename one");
        }
    }

    private static IllegalArgumentException error(CellTable table, String name, String needs, String remedy) {
        return table.filled().stream()
                .filter(row -> row.cells().contains(name))
                .findFirst()
                .map(row -> table.error(row, needs, name + remedy))
                .orElseGet(() -> table.error(needs, name + remedy));
    }

    private static String key(String name) {
        if (name.chars().allMatch(c -> c < 0x80 && Character.isLetterOrDigit(c))) return name.toLowerCase(Locale.ROOT);
        String plain = IGNORED.matcher(Normalizer.normalize(name, Normalizer.Form.NFKD))
                .replaceAll("");
        return JOINS.matcher(plain).replaceAll(" ").toLowerCase(Locale.ROOT);
    }
}
