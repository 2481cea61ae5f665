package grapevine.kernel;

import grapevine.kernel.Completion.Proposal;
import grapevine.kernel.internal.advice.Argument;
import grapevine.kernel.internal.docs.CompletionFilter;
import grapevine.kernel.internal.docs.LibraryApi;
import grapevine.kernel.internal.docs.MemberText;
import grapevine.kernel.internal.docs.Types;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Member;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Puts the values of a library's type first among Tab's proposals, where an argument or a declaration expects it.
 *
 * <p>JupyterLab sorts proposals alphabetically if they all begin alike. So after {@code new}, the classes that do not
 * fit are left out. Any other name may begin a longer expression and stays; there, the list ends with the type's
 * remaining values, which begin differently.
 */
final class ExpectedValues {
    private static final Pattern NEW = Pattern.compile("\\bnew\\s+$");
    private static final Pattern DECLARATION = Pattern.compile("(?<![\\w.])([\\w.]++)(?:<[^=;]*>)?\\s+\\w+\\s*=\\s*$");

    private final boolean afterNew;
    private final String prefix;
    private final List<Member> values;

    /** Finds the values that can replace the name at the end of some code. */
    ExpectedValues(Types types, CompletionFilter filter, String typed) {
        prefix = Cursor.name(typed, typed.length());
        String before = typed.substring(0, typed.length() - prefix.length());
        String code = NEW.matcher(before).replaceFirst("");
        afterNew = code.length() < before.length();
        List<Class<?>> expected = expected(filter, code)
                .filter(LibraryApi::isLibraryType)
                .distinct()
                .toList();
        if (expected.isEmpty()) values = List.of();
        else if (afterNew)
            values = types.api().implementations(expected, prefix).toList();
        else values = types.api().values(expected);
    }

    private static Stream<Class<?>> expected(CompletionFilter filter, String code) {
        Matcher declaration = DECLARATION.matcher(code);
        if (declaration.find()) return filter.load(declaration.group(1)).stream();
        return CallSite.around(code, code.length()).stream()
                .filter(call -> call.arguments().get(call.index()).isEmpty())
                .flatMap(call -> filter.overloads(call.head(), call.name())
                        .filter(callee -> !callee.isAnnotationPresent(Deprecated.class))
                        .map(callee -> Argument.expected(callee, call.index())));
    }

    /** After {@code new}, the constructors that fit, which are then the only proposals; elsewhere none. */
    List<Proposal> constructors() {
        return afterNew ? proposals(value -> true) : List.of();
    }

    /**
     * Reorders the proposals, and adds the values that the typed letters may mean.
     *
     * @param fitting the texts of the proposals to which JShell gives the expected type, such as variables
     */
    List<Proposal> first(List<Proposal> proposals, Set<String> fitting) {
        if (values.isEmpty()) return proposals;
        Predicate<Member> begun = value -> MemberText.name(value).regionMatches(true, 0, prefix, 0, prefix.length());
        List<Proposal> ordered = new ArrayList<>();
        proposals.stream().filter(proposal -> fitting.contains(proposal.text())).forEach(ordered::add);
        ordered.addAll(proposals(begun));
        List<Proposal> others = proposals.stream()
                .filter(proposal -> !fitting.contains(proposal.text()))
                .toList();
        boolean mixed = !ordered.isEmpty() && !others.isEmpty();
        ordered.addAll(others);
        if (mixed && ordered.stream().allMatch(proposal -> proposal.text().startsWith(prefix)))
            ordered.addAll(proposals(begun.negate()));
        return ordered;
    }

    private List<Proposal> proposals(Predicate<Member> wanted) {
        Map<String, List<Member>> overloads = values.stream()
                .filter(wanted)
                .collect(Collectors.groupingBy(MemberText::head, LinkedHashMap::new, Collectors.toList()));
        return overloads.values().stream().map(this::proposal).toList();
    }

    private Proposal proposal(List<Member> overloads) {
        Member first = overloads.get(0);
        String head = MemberText.head(first);
        if (!(first instanceof Executable)) return new Proposal(head, "property", "");
        String parameters = MemberText.signature(first).substring(head.length())
                + (overloads.size() == 1 ? "" : " and " + (overloads.size() - 1) + " more");
        String diamond =
                first instanceof Constructor && first.getDeclaringClass().getTypeParameters().length > 0 ? "<>" : "";
        String text = (afterNew ? MemberText.name(first) : head) + diamond + (parameters.equals("()") ? "()" : "(");
        return new Proposal(text, "function", parameters);
    }
}
