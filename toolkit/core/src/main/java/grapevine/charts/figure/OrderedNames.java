package grapevine.charts.figure;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the curves of one method whose names differ in one number only, such as "p = 0.5", "p = 1" and "p = 2". */
final class OrderedNames {
    private static final int FEWEST = 3;

    /** A number that is no part of a word, as the 2 of D2 is. */
    private static final Pattern NUMBER = Pattern.compile("(?<![\\p{L}\\d.])-?\\d+(\\.\\d+)?([eE]-?\\d+)?");

    /** The text before a number that only tells things apart. */
    private static final Pattern IDENTIFIER = Pattern.compile("(?i)\\b(seed|client|run)[ =(]*$");

    private record Member(int curve, double number) {}

    private OrderedNames() {}

    /** The indices of these curves, by increasing number; none unless there is exactly one such family. */
    static List<Integer> of(List<String> names, List<String> methods) {
        Map<List<String>, List<Member>> families = new LinkedHashMap<>(); // by method and the text around the number
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            Matcher number = NUMBER.matcher(name);
            while (number.find()) {
                String before = name.substring(0, number.start());
                if (IDENTIFIER.matcher(before).find()) continue;
                families.computeIfAbsent(
                                List.of(methods.get(i), before, name.substring(number.end())),
                                family -> new ArrayList<>())
                        .add(new Member(i, Double.parseDouble(number.group())));
            }
        }
        families.values().removeIf(family -> family.size() < FEWEST);
        if (families.size() != 1) return List.of();
        return families.values().iterator().next().stream()
                .sorted(Comparator.comparingDouble(Member::number))
                .map(Member::curve)
                .toList();
    }
}
