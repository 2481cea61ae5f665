package grapevine.data.tables;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds sites that write the same categories in different ways, such as 0, 1 and no, yes. That sites have different
 * categories is not enough: the words must be synonyms or of different kinds, or the rows of two labels look alike.
 */
public final class CategoryMismatch {

    private static final int MAX_WORDS = 100, MAX_CODES = 6, MIN_SHIFTED_ROWS = 20;
    private static final double FREQUENT = 0.02;

    private final String name;
    private final List<String> words;
    private final Sites sites;
    private final ClassMeans means;
    private final int[][] counts;
    private boolean guessedOrder;

    /** Sites that have the same categories. */
    private record Group(BitSet words, List<Integer> sites, int[] counts) {
        int rows() {
            return Arrays.stream(counts).sum();
        }
    }

    private CategoryMismatch(TypedColumn column, Sites sites, List<TypedColumn> features) {
        this.sites = sites;
        name = column.encoding.name();
        words = column.encoding.words();
        means = features.isEmpty() ? null : new ClassMeans(column, features, sites);
        counts = new int[sites.count()][words.size()];
        for (int site = 0; site < counts.length; site++)
            for (double word : sites.values(column, List.of(site))) counts[site][(int) word]++;
    }

    /**
     * Refuses a column whose sites differ in this way.
     *
     * @param features those that can show two labels to be one; empty unless the column has the labels
     */
    public static void doubt(TypedColumn column, Sites sites, List<TypedColumn> features, Report report) {
        TypedColumn categories = column.isWords() ? column : column.asWords(MAX_CODES);
        if (sites.count() > 0 && categories != null && categories.encoding.width() <= MAX_WORDS)
            new CategoryMismatch(categories, sites, features).doubt(report);
    }

    /** Goes from the largest group to the smallest, and adds the words of each that merely differs to the usual ones. */
    private void doubt(Report report) {
        List<Group> groups = groups();
        if (groups.size() < 2) return;
        Group first = groups.get(0),
                usual = new Group((BitSet) first.words.clone(), new ArrayList<>(first.sites), first.counts.clone());
        List<Group> odd = new ArrayList<>();
        List<String> calls = new ArrayList<>();
        for (Group group : groups.subList(1, groups.size())) {
            List<String> remedy = remedy(group, usual);
            if (remedy.isEmpty()) {
                usual.words.or(group.words);
                usual.sites.addAll(group.sites);
                Arrays.setAll(usual.counts, k -> usual.counts[k] + group.counts[k]);
            } else odd.add(group);
            calls.addAll(remedy);
        }
        if (odd.isEmpty()) return;
        report.doubt(
                name,
                sites.place(odd.get(0).sites) + " needs the categories of other sites in " + Cells.shown(name) + ", "
                        + described(usual) + ", got "
                        + odd.stream().limit(3).map(this::described).collect(Collectors.joining(" and "))
                        + (guessedOrder ? "; check which code is which" : ""),
                calls.stream().distinct().collect(Collectors.joining(".")),
                "they mean the same");
    }

    private List<Group> groups() {
        Map<BitSet, Group> groups = new LinkedHashMap<>();
        for (int site = 0; site < counts.length; site++) {
            BitSet has = new BitSet();
            for (int k = 0; k < words.size(); k++) has.set(k, counts[site][k] > 0);
            Group group =
                    groups.computeIfAbsent(has, first -> new Group(has, new ArrayList<>(), new int[words.size()]));
            group.sites.add(site);
            for (int k = 0; k < words.size(); k++) group.counts[k] += counts[site][k];
        }
        return groups.values().stream()
                .filter(group -> !group.words.isEmpty())
                .sorted(Comparator.comparingInt((Group group) -> group.words.cardinality() > 1 ? 1 : 0)
                        .thenComparingInt(Group::rows)
                        .thenComparingInt(group ->
                                String.join("", texts(group.words).toList()).length())
                        .reversed())
                .toList();
    }

    private Stream<String> texts(BitSet some) {
        return some.stream().mapToObj(words::get);
    }

    private String described(Group group) {
        return Cells.listed(texts(group.words).sorted().toList()) + " at " + sites.listed(group.sites);
    }

    /** The calls that give a group the usual words; empty if it merely differs. */
    private List<String> remedy(Group group, Group usual) {
        int[] own = group.words.stream().filter(k -> !usual.words.get(k)).toArray(),
                lacking = usual.words.stream().filter(k -> !group.words.get(k)).toArray();
        if (own.length == 0 || lacking.length == 0) return List.of();
        Map<Integer, Integer> pairs = shifted(group, usual);
        if (!pairs.isEmpty()) return calls(pairs, sites.names(group.sites));
        for (int word : own) {
            int[] alike = Arrays.stream(lacking)
                    .filter(other -> neverTogether(word, other) && Synonyms.areAlike(words.get(word), words.get(other)))
                    .toArray();
            if (alike.length == 1) pairs.put(word, alike[0]);
        }
        if (pairs.size() == own.length || (2 * pairs.size() >= own.length && !areNumbers(group) && !areNumbers(usual)))
            return calls(pairs, List.of());
        if (group.words.intersects(usual.words) || usual.words.cardinality() < 2) return List.of();
        if (means != null && own.length == lacking.length) pairs = means.pairs(own, group.sites, lacking, usual.sites);
        else pairs.clear();
        if (!pairs.isEmpty()) return calls(pairs, List.of());
        boolean otherKind = (areNumbers(group) && areWords(usual))
                || (areWords(group) && areNumbers(usual))
                || (own.length == 2 && lacking.length == 2 && areYesAndNo(group) != areYesAndNo(usual));
        return otherKind && own.length > 1
                ? List.of(Cells.call("replace", name, words.get(own[0])).replaceFirst("\\)$", ", ...) and so on"))
                : List.of();
    }

    private List<String> calls(Map<Integer, Integer> pairs, List<String> where) {
        return pairs.entrySet().stream()
                .map(pair -> Stream.concat(
                        Stream.of(name, words.get(pair.getKey()), words.get(pair.getValue())), where.stream()))
                .map(arguments -> Cells.call("replace", arguments.toArray(String[]::new)))
                .sorted()
                .toList();
    }

    private boolean neverTogether(int word, int other) {
        return Arrays.stream(counts).noneMatch(site -> site[word] > 0 && site[other] > 0);
    }

    private boolean areNumbers(Group group) {
        return texts(group.words).allMatch(word -> WordColumn.key(word).matches("-?\\d{1,9}"));
    }

    private boolean areYesAndNo(Group group) {
        return Synonyms.areYesAndNo(texts(group.words).toList());
    }

    private boolean areWords(Group group) {
        return texts(group.words).noneMatch(NumberParser::hasDigit);
    }

    /** Codes from 1 beside the same number of codes from 0, or -1, 1 beside 0, 1, all of them frequent. */
    private Map<Integer, Integer> shifted(Group group, Group usual) {
        Map<Integer, Integer> pairs = new LinkedHashMap<>();
        if (!Stream.of(group, usual).allMatch(one -> areNumbers(one) && hasOnlyFrequentWords(one))) return pairs;
        List<Integer> from = byValue(group), to = byValue(usual);
        String both = Stream.of(from, to)
                .map(codes ->
                        codes.stream().map(k -> WordColumn.key(words.get(k))).collect(Collectors.joining()))
                .sorted()
                .collect(Collectors.joining(" "));
        if (!List.of("-11 01", "01 12", "012 123", "0123 1234", "01234 12345").contains(both)
                || words.size() != from.size() + 1) return pairs;
        if (!IntStream.range(0, counts.length)
                .allMatch(site -> Arrays.stream(counts[site]).anyMatch(count -> count == 0))) return pairs;
        int shared = from.stream().filter(to::contains).findFirst().orElseThrow();
        if (means != null && !both.startsWith("-") && means.nearest(shared, group.sites, to, usual.sites) == shared)
            return pairs;
        double here = (double) group.counts[shared] / group.rows(),
                there = (double) usual.counts[shared] / usual.rows();
        guessedOrder = !both.startsWith("-");
        if (means == null && both.equals("01 12") && (here - 0.5) * (there - 0.5) > FREQUENT) // 1 is as common in both
        return new TreeMap<>(Map.of(from.get(1 - from.indexOf(shared)), to.get(1 - to.indexOf(shared))));
        for (int k = 0; k < from.size(); k++) if (!from.get(k).equals(to.get(k))) pairs.put(from.get(k), to.get(k));
        return pairs;
    }

    private boolean hasOnlyFrequentWords(Group group) {
        return group.rows() >= MIN_SHIFTED_ROWS
                && group.words.stream().allMatch(k -> group.counts[k] >= FREQUENT * group.rows());
    }

    private List<Integer> byValue(Group group) {
        return group.words.stream()
                .boxed()
                .sorted(Comparator.comparingInt(k -> Integer.parseInt(WordColumn.key(words.get(k)))))
                .toList();
    }
}
