package grapevine.kernel.internal.docs;

import java.lang.reflect.Constructor;
import java.lang.reflect.Member;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The words that users guess for a method or class. Libraries list them in {@code META-INF/grapevine/synonyms.txt}, as
 * {@code shop.Cart#pay shop.Order#pay: buy checkout} or {@code shop.Cart: basket}.
 */
public final class Synonyms {
    private static final String RESOURCE = "META-INF/grapevine/synonyms.txt";

    private final Map<String, Set<String>> meanings = new HashMap<>();

    private Synonyms() {}

    static Synonyms read(ClassLoader loader) {
        Synonyms synonyms = new Synonyms();
        for (String line : ListedNames.read(loader, RESOURCE)) {
            String[] sides = line.split("\\s*:\\s*", 2);
            if (sides.length < 2) continue;
            for (String word : sides[1].split("\\s+", -1))
                synonyms.meanings
                        .computeIfAbsent(Spelling.stem(word), stem -> new HashSet<>())
                        .addAll(List.of(sides[0].split("\\s+", -1)));
        }
        return synonyms;
    }

    /** Whether a word stands for a member; a constructor has the synonyms of its class. */
    public boolean means(String word, Member member) {
        String type = member.getDeclaringClass().getName();
        return of(word).contains(member instanceof Constructor ? type : type + "#" + member.getName());
    }

    /** Whether a word stands for a class with this simple name. */
    public boolean meansType(String word, String simpleName) {
        return of(word).stream().anyMatch(meaning -> meaning.endsWith("." + simpleName));
    }

    private Set<String> of(String word) {
        return meanings.getOrDefault(Spelling.stem(word), Set.of());
    }
}
