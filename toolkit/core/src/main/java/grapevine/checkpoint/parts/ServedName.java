package grapevine.checkpoint.parts;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the name of a graph from {@code Topology.served} says, such as {@code served(4, [0, 1])}. */
public record ServedName(int clients, List<Integer> senders) {
    private static final Pattern NAME = Pattern.compile("served\\((\\d{1,7}), \\[((?:\\d{1,7}(?:, \\d{1,7})*+)?)]\\)");

    /** Empty for the name of another graph. */
    public static Optional<ServedName> of(String name) {
        Matcher parts = NAME.matcher(name);
        if (!parts.matches()) return Optional.empty();
        List<Integer> senders = Arrays.stream(parts.group(2).split(", "))
                .filter(number -> !number.isEmpty())
                .map(Integer::valueOf)
                .sorted()
                .toList();
        return Optional.of(new ServedName(Integer.parseInt(parts.group(1)), senders));
    }

    /** The clients from which one receives, as a list in JSON. */
    public String listOf(int client) {
        return senders.stream()
                .filter(sender -> sender != client)
                .toList()
                .toString()
                .replace(" ", "");
    }
}
