package grapevine.channel.internal;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Warns of names that are probably no clients of their own: totals, markup and other spellings. */
final class StrayClients {
    private static final Pattern SUMMARY = Pattern.compile(
            "((grand |sub)?totals?|sum|mean|average|avg|median|min(imum)?|max(imum)?|std|count|all|overall|summe|gesamt):?");
    private static final Pattern MARKUP = Pattern.compile("```.*|[\\p{Punct}\\p{P} ]++");
    private static final Pattern JOINS = Pattern.compile("(?<=.)[\\s\\p{Z}\\p{Pd}_]++");
    private static final Pattern IGNORED =
            Pattern.compile("[\\p{M}\\p{Cf}'’*]|(?<=.)\\.$|</?\\w++>|&nbsp;|\\e\\[[\\d;]*+m");

    private StrayClients() {}

    static void warn(CsvCells csv, List<String> names) {
        Set<String> alone = csv.filled().stream()
                .skip(1)
                .filter(row -> row.cells().size() == 1)
                .map(row -> row.cell(0))
                .collect(Collectors.toSet());
        Map<String, String> spellings = new HashMap<>();
        List<String> alike = new ArrayList<>(), strays = new ArrayList<>();
        for (String name : names) {
            String key = key(name), other = spellings.putIfAbsent(key, name);
            if (other != null) alike.add(other + " and " + name);
            if (alone.contains(name)
                    || SUMMARY.matcher(key).matches()
                    || MARKUP.matcher(name).matches()) strays.add(name);
        }
        if (!alike.isEmpty())
            csv.rule("warning: similar names are read as different clients: " + ClientOrder.listed(alike)
                    + "; if they are the same, spell them alike");
        if (!strays.isEmpty())
            csv.rule("warning: what looks like a summary or a remark is read as a client: " + ClientOrder.listed(strays)
                    + "; if it is none, remove it from the file");
    }

    /** Warns of the clients of a matrix that are missing on one of its sides. */
    static void warnOfOneSided(CsvCells csv, List<String> names, List<String> senders, List<String> receivers) {
        Set<String> both = new HashSet<>(senders);
        both.retainAll(new HashSet<>(receivers));
        List<String> others =
                names.stream().filter(name -> !both.contains(name)).toList();
        if (!others.isEmpty())
            csv.rule("warning: some clients have only a row or only a column: " + ClientOrder.listed(others)
                    + "; check their names");
    }

    private static String key(String name) {
        String plain = IGNORED.matcher(Normalizer.normalize(name, Normalizer.Form.NFKD))
                .replaceAll("");
        return JOINS.matcher(plain).replaceAll(" ").toLowerCase(Locale.ROOT);
    }
}
