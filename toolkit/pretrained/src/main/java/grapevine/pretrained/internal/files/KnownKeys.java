package grapevine.pretrained.internal.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.commons.io.IOUtils;

/** The lists in keys.txt: the keys of a model's files that are followed or change nothing, and the tensors left unread. */
final class KnownKeys {
    private static final Map<String, List<Key>> LISTS = read();

    /** Keys, and the values that they may have; any if there are none. */
    record Key(Pattern name, List<String> values) {}

    private KnownKeys() {}

    /** The first entry of a list that matches a key. */
    static Optional<Key> find(String list, String key) {
        return LISTS.get(list).stream()
                .filter(known -> known.name().matcher(key).matches())
                .findFirst();
    }

    /** The text of a file in this package. */
    static String resource(String name) {
        try {
            return IOUtils.toString(KnownKeys.class.getResource(name), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Map<String, List<Key>> read() {
        Map<String, List<Key>> lists = new HashMap<>();
        List<String> heading = List.of();
        for (String line : resource("keys.txt").lines().toList()) {
            if (line.isEmpty() || line.startsWith("#")) continue;
            if (line.startsWith("[")) heading = words(line.substring(1, line.length() - 1), " ");
            else
                for (String word : words(line, " ")) {
                    List<String> parts = words(word, "=");
                    Key key = new Key(
                            Pattern.compile(parts.get(0)), parts.size() > 1 ? words(parts.get(1), "\\|") : List.of());
                    heading.forEach(list ->
                            lists.computeIfAbsent(list, _ -> new ArrayList<>()).add(key));
                }
        }
        return lists;
    }

    private static List<String> words(String text, String between) {
        return List.of(text.split(between));
    }
}
