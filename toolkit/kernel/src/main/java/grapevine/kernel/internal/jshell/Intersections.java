package grapevine.kernel.internal.jshell;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import jdk.jshell.JShell;
import jdk.jshell.VarSnippet;

/**
 * Shortens each intersection in the type of a {@code var} to two members. JShell 25 cannot read a longer one back, as
 * that of {@code List.of(1, 2.5)}, and its compiler then crashes on the code that uses the variable.
 */
final class Intersections {
    private static final Pattern LEAST_USEFUL = Pattern.compile(
            "java\\.(lang\\.(Record|Cloneable|Comparable<.*|constant\\..*)|io\\.Serializable|util\\.RandomAccess)");

    private final String type;
    private int at;

    private Intersections(String type) {
        this.type = type;
    }

    /** It needs the same option as {@link ClassFiles}. */
    static void shorten(VarSnippet variable) {
        if (!JShell.class.getModule().isOpen("jdk.jshell", Intersections.class.getModule())) return;
        try {
            Field name = VarSnippet.class.getDeclaredField("fullTypeName");
            name.setAccessible(true);
            if (name.get(variable) instanceof String full && full.contains("&"))
                name.set(variable, new Intersections(full).next(true));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Bug: the JShell of this JDK keeps the type of a variable elsewhere", e);
        }
    }

    /** Reads a type or a type argument. The first member of a whole type stays, since it is that of the variable's field. */
    private String next(boolean whole) {
        String bound = Stream.of("? extends ", "? super ")
                .filter(words -> type.startsWith(words, at))
                .findFirst()
                .orElse("");
        at += bound.length();
        List<String> members = new ArrayList<>(List.of(member()));
        while (skips('&')) members.add(member());
        List<String> kept = members.stream()
                .sorted(Comparator.comparing(member -> !(whole && member.equals(members.getFirst()))
                        && LEAST_USEFUL.matcher(member).matches()))
                .limit(2)
                .toList();
        members.retainAll(kept);
        return bound + String.join("&", members);
    }

    private String member() {
        StringBuilder member = new StringBuilder();
        while (at < type.length() && "&,>".indexOf(type.charAt(at)) < 0) {
            if (skips('<')) {
                List<String> arguments = new ArrayList<>(List.of(next(false)));
                while (skips(',')) arguments.add(next(false));
                skips('>');
                member.append('<').append(String.join(",", arguments)).append('>');
            } else member.append(type.charAt(at++));
        }
        return member.toString();
    }

    private boolean skips(char sign) {
        boolean there = at < type.length() && type.charAt(at) == sign;
        if (there) at++;
        return there;
    }
}
