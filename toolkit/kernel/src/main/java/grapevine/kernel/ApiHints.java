package grapevine.kernel;

import grapevine.kernel.internal.advice.Argument;
import grapevine.kernel.internal.advice.FailedCall;
import grapevine.kernel.internal.docs.LibraryApi;
import grapevine.kernel.internal.docs.MemberText;
import grapevine.kernel.internal.docs.Spelling;
import grapevine.kernel.internal.docs.Types;
import java.lang.reflect.Executable;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Words the answer to a wrong guess at a library's API: the call that was meant, its parameters, or values that fit. */
final class ApiHints {
    private static final Set<String> SHOWING = Set.of("show", "display", "print");
    private static final int CALLS = 5;
    private static final int VALUES = 12;

    private final Types types;
    private final LibraryApi api;

    ApiHints(Types types) {
        this.types = types;
        api = types.api();
    }

    /** The lines to show below the compiler's message; none if the API suggests nothing. */
    List<String> of(FailedCall call) {
        if (call.owner().isEmpty())
            return Character.isUpperCase(call.name().charAt(0)) ? missingType(call) : missingFunction(call);
        return api.load(call.owner())
                .map(owner -> overloads(call).isEmpty() ? missingMember(owner, call) : wrongArguments(owner, call))
                .orElse(List.of());
    }

    /** One line with the longest example in the Javadoc of a generic method, whose signatures would not help. */
    Optional<String> example(FailedCall call) {
        return overloads(call).stream()
                .filter(callee -> callee.getTypeParameters().length > 0)
                .flatMap(callee -> types.example(callee).stream())
                .max(Comparator.comparingInt(String::length))
                .map(code -> call.name() + " does not take these arguments; write it as in " + code);
    }

    private List<String> missingMember(Class<?> owner, FailedCall call) {
        if (call.name().equals(FailedCall.CONSTRUCTOR)) return values(List.of(owner), "");
        if (call.onType()
                && LibraryApi.methods(owner, false)
                        .anyMatch(method -> method.getName().equals(call.name())))
            return joined(List.of(call.name() + " is called on a value, not on the class"), values(List.of(owner), ""));
        if (SHOWING.contains(call.name()) && call.arguments().isEmpty() && !call.onType())
            return List.of("a cell shows its last value: leave " + call.name() + "() out, or use display(...)");
        List<String> calls = search(call).on(owner, call.onType());
        if (calls.isEmpty() && call.onType() && owner.isInterface())
            calls = search(call).among(api.values(List.of(owner)));
        return question(calls);
    }

    private List<String> wrongArguments(Class<?> owner, FailedCall call) {
        List<String> parameters = signatures(call);
        if (overloads(call).stream().anyMatch(callee -> Argument.allFit(call.arguments(), callee))) return parameters;
        if (call.onType() && !onFirstArgument(call).isEmpty())
            return joined(parameters, question(onFirstArgument(call)));
        for (int i = 0; i < call.arguments().size(); i++) {
            List<String> remedy = wrongArgument(owner, call, i);
            if (!remedy.isEmpty()) return joined(parameters, remedy);
        }
        return parameters;
    }

    private List<String> signatures(FailedCall call) {
        List<String> signatures =
                overloads(call).stream().map(MemberText::signature).distinct().toList();
        return signatures.size() == 1 ? List.of("the call is " + signatures.get(0)) : list("the calls are", signatures);
    }

    /** Nothing is said about an argument that some parameter takes, since the signatures show its place. */
    private List<String> wrongArgument(Class<?> owner, FailedCall call, int index) {
        Argument argument = call.arguments().get(index);
        List<Class<?>> parameters = overloads(call).stream()
                .flatMap(callee -> IntStream.range(0, callee.getParameterCount())
                        .<Class<?>>mapToObj(i -> Argument.expected(callee, i)))
                .distinct()
                .toList();
        if (argument.isLambda() || parameters.stream().anyMatch(argument::fits)) return List.of();
        List<String> meant = argument.text().matches("\"[^\"]+\"")
                ? valuesNamed(
                        new CallSearch(api, argument.text().replace("\"", ""), List.of()),
                        call,
                        parameters.stream().filter(api::offers).toList())
                : new CallSearch(api, call.name(), List.of(argument)).acceptingMethods(owner, call.onType());
        return meant.isEmpty() ? values(expected(call, index), argument.text().replace("\"", "")) : question(meant);
    }

    private List<String> missingFunction(FailedCall call) {
        List<String> meant = question(onFirstArgument(call));
        return meant.isEmpty() ? meant : joined(meant, declaration(call));
    }

    /** The call as a method of its first argument: {@code cart.pay(5)} for {@code pay(cart, 5)}. */
    private List<String> onFirstArgument(FailedCall call) {
        if (call.arguments().isEmpty()) return List.of();
        Argument first = call.arguments().get(0);
        CallSearch search = new CallSearch(
                api, call.name(), call.arguments().subList(1, call.arguments().size()));
        return api.load(first.type()).stream()
                .flatMap(type -> search.fittingMethods(type).stream())
                .map(method -> first.text() + "." + method)
                .toList();
    }

    /** Where a type is expected, a class that has the guessed name but another type is not worth importing. */
    private List<String> missingType(FailedCall call) {
        String guess = call.name();
        if (guess.length() < 3 && !call.onType()) return List.of(); // a matrix, such as X or W0
        List<Class<?>> expected =
                call.outer().map(outer -> expected(outer, call.index())).orElse(List.of());
        List<String> importable = types.worthImporting(guess);
        if (expected.isEmpty()) return call.onType() ? similarTypes(call, importable) : List.of();
        FailedCall outer = call.outer().orElseThrow();
        List<String> meant = valuesNamed(search(call), outer, expected);
        List<String> imports = importable.stream()
                .filter(name -> api.load(name)
                        .filter(type -> expected.stream().anyMatch(wanted -> wanted.isAssignableFrom(type)))
                        .isPresent())
                .toList();
        if (!imports.isEmpty() && api.types(guess::equals).findAny().isEmpty()) return Suggestions.importLines(imports);
        return meant.isEmpty() && call.onType()
                ? joined(joined(signatures(outer), values(expected, guess)), declaration(call))
                : question(meant);
    }

    /** The values of the expected types that are named like a guess, or else the call that takes a value of that name. */
    private List<String> valuesNamed(CallSearch search, FailedCall call, List<Class<?>> expected) {
        List<String> values = search.among(api.values(expected));
        if (values.isEmpty()) values = search.optionsOf(api.values(expected));
        if (!values.isEmpty() || call.onType()) return values;
        return api.load(call.owner()).map(search::methodsForValue).orElse(values);
    }

    private List<String> similarTypes(FailedCall call, List<String> importable) {
        String guess = call.name();
        boolean ofJdk = importable.stream().anyMatch(name -> name.startsWith("java."));
        if (ofJdk || api.types(guess::equals).findAny().isPresent()) return List.of();
        List<String> meant = search(call)
                .among(api.types(name -> Spelling.endsWithWords(name, guess)
                                || api.synonyms().meansType(guess, name))
                        .flatMap(LibraryApi::constructors)
                        .toList());
        if (meant.isEmpty()) return meant;
        return joined(question(meant), importable.isEmpty() ? declaration(call) : Suggestions.importLines(importable));
    }

    private static List<String> declaration(FailedCall call) {
        return List.of("if " + call.name() + " is your own, run the cell that makes it first");
    }

    private List<? extends Executable> overloads(FailedCall call) {
        return api.load(call.owner()).stream()
                .flatMap(owner -> call.name().equals(FailedCall.CONSTRUCTOR)
                        ? LibraryApi.constructors(owner)
                        : Stream.<Executable>concat(
                                        LibraryApi.methods(owner, call.onType()), LibraryApi.methods(owner, true))
                                .filter(method -> method.getName().equals(call.name())))
                .toList();
    }

    private List<Class<?>> expected(FailedCall call, int index) {
        return overloads(call).stream()
                .<Class<?>>map(callee -> Argument.expected(callee, index))
                .filter(api::offers)
                .distinct()
                .toList();
    }

    /** Lists the values of each type, beginning with those that share words with the guess. */
    private List<String> values(List<Class<?>> expected, String guess) {
        return expected.stream()
                .flatMap(type -> {
                    List<String> all = api.values(List.of(type)).stream()
                            .sorted(Comparator.comparingLong(
                                    value -> -Spelling.sharedWords(MemberText.name(value), guess)))
                            .map(MemberText::head)
                            .distinct()
                            .toList();
                    if (all.size() < 2) return Stream.empty(); // no choice to offer
                    return Stream.of("values of " + type.getSimpleName() + " come from "
                            + all.stream().limit(VALUES).collect(Collectors.joining(", "))
                            + (all.size() > VALUES ? " and " + (all.size() - VALUES) + " more, which Tab lists" : ""));
                })
                .toList();
    }

    private CallSearch search(FailedCall call) {
        return new CallSearch(api, call.name(), call.arguments());
    }

    private static List<String> question(List<String> calls) {
        if (calls.size() > 1) return list("did you mean one of these?", calls);
        return calls.stream().map(call -> "did you mean " + call + "?").toList();
    }

    private static List<String> list(String heading, List<String> calls) {
        List<String> lines = joined(
                List.of(heading),
                calls.stream().limit(CALLS).map(call -> "    " + call).toList());
        return calls.size() > CALLS ? joined(lines, List.of("    and " + (calls.size() - CALLS) + " more")) : lines;
    }

    private static List<String> joined(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
