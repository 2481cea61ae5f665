package grapevine.kernel.internal.docs;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import jdk.jshell.DeclarationSnippet;
import jdk.jshell.ImportSnippet;
import jdk.jshell.JShell;

/**
 * Keeps deprecated members and {@link HiddenNames} out of one completion request, and shortens it to the
 * {@link EverydayMethods}. JShell suggests bare names, so their declarations are found here; a name whose declaration is
 * unknown is offered.
 */
public final class CompletionFilter {
    private static final Pattern QUALIFIER = Pattern.compile("(?<![\\w$.])([\\w$.]*)\\.\\s*$");
    private static final Pattern MEMBER_OF_TYPE = Pattern.compile("(?<![\\w$.])([\\w$.]+)\\s*(?:::|\\.)\\s*$");
    private static final int MAX_LOOKUPS = 6; // each compiles the statement
    private static final int LETTERS_THAT_ASK = 2;
    static final Set<String> OF_EVERY_OBJECT =
            Stream.of(Object.class.getMethods()).map(Method::getName).collect(Collectors.toSet());
    private static final Set<String> PROTECTED_IN_OBJECT = Set.of("clone", "finalize");

    private final JShell shell;
    private final ClassLoader loader;
    private final HiddenNames hidden;
    private final List<String> imports;
    private final Set<String> declared;

    CompletionFilter(JShell shell, ClassLoader loader) {
        this.shell = shell;
        this.loader = loader;
        hidden = HiddenNames.read(loader);
        imports = shell.imports().map(ImportSnippet::fullname).toList();
        declared = Stream.<DeclarationSnippet>concat(shell.types(), shell.variables())
                .map(DeclarationSnippet::name)
                .collect(Collectors.toSet());
    }

    /** Those of JShell's suggestions for the text after {@code before} that are neither deprecated nor hidden. */
    public List<String> offered(String before, List<String> suggestions) {
        return offered(before, suggestions, new LinkedHashSet<>());
    }

    /** For code that ends with a library's class and {@code ::} or a dot: code that ends with a value of it and a dot. */
    public Optional<String> onValue(String before) {
        Matcher type = MEMBER_OF_TYPE.matcher(before);
        return type.find() ? load(type.group(1)).map(any -> "((" + type.group(1) + ") null).") : Optional.empty();
    }

    /**
     * Those of the {@link #offered} suggestions that Tab shows when this much of the name is typed.
     *
     * @param receivers the classes of the value before the dot, as far as the compiler knows them
     */
    public List<String> shown(String before, String prefix, List<String> suggestions, Stream<String> receivers) {
        Matcher qualified = QUALIFIER.matcher(before);
        boolean ofType = qualified.find() && load(qualified.group(1)).isPresent();
        Set<Class<?>> owners = new LinkedHashSet<>();
        receivers.distinct().flatMap(name -> load(name).stream()).forEach(owners::add);
        List<String> shown = offered(before, suggestions, owners);
        if (!ofType && prefix.length() < LETTERS_THAT_ASK) shown = withoutObjectMethods(shown);
        return prefix.isEmpty() && !owners.isEmpty() ? everyday(shown, owners, ofType) : shown;
    }

    /** Also adds the library classes that declare the suggested members to {@code owners}. */
    private List<String> offered(String before, List<String> suggestions, Set<Class<?>> owners) {
        Matcher qualified = QUALIFIER.matcher(before);
        if (!qualified.find())
            return suggestions.stream()
                    .filter(text -> !isHiddenImport(name(text)))
                    .toList();
        String qualifier = qualified.group(1);
        Optional<Class<?>> type = load(qualifier);
        if (type.isPresent()) owners.add(type.get());
        else owners.addAll(ownersOfMethods(before, suggestions));
        Map<String, Boolean> deprecated = members(owners);
        return suggestions.stream()
                .filter(text -> !deprecated.getOrDefault(name(text), false))
                .filter(text -> type.isPresent() || !isPackageOrType(text) || offersType(qualifier + "." + name(text)))
                .toList();
    }

    /** Leaves out {@code wait}, {@code hashCode} and the other methods of every object, unless nothing else fits. */
    private static List<String> withoutObjectMethods(List<String> suggestions) {
        boolean withProtected = suggestions.contains("finalize()"); // else clone is the type's own
        List<String> own = suggestions.stream()
                .filter(text -> !OF_EVERY_OBJECT.contains(name(text)))
                .filter(text -> !withProtected || !PROTECTED_IN_OBJECT.contains(name(text)))
                .toList();
        return own.isEmpty() ? suggestions : own;
    }

    /** Leaves out the other members of classes that list their everyday methods; what a subclass adds stays. */
    private List<String> everyday(List<String> suggestions, Set<Class<?>> owners, boolean statics) {
        EverydayMethods lists = EverydayMethods.read(loader);
        Set<String> everyday = new HashSet<>(), members = new HashSet<>();
        for (Class<?> owner : owners) {
            Set<String> listed = lists.of(owner, statics);
            if (listed.isEmpty()) continue;
            everyday.addAll(listed);
            members.addAll(members(Set.of(owner)).keySet());
            members.add("class");
        }
        return suggestions.stream()
                .filter(text -> everyday.contains(name(text)) || !members.contains(name(text)))
                .toList();
    }

    /** The library classes that declare the method or constructor called by code that ends with an opening parenthesis. */
    private Stream<Class<?>> declaring(String call) {
        return shell.sourceCodeAnalysis().documentation(call, call.length(), false).stream()
                .flatMap(overload -> load(Signature.of(overload.signature()).type()).stream());
    }

    /** The libraries' methods or constructors that code may call which ends with their name. */
    public Stream<Executable> overloads(String code, String name) {
        return declaring(code + "(")
                .distinct()
                .flatMap(type -> name.equals(type.getSimpleName())
                        ? Stream.<Executable>of(type.getConstructors())
                        : Stream.<Executable>of(type.getMethods())
                                .filter(method -> method.getName().equals(name)));
    }

    /** Whether a type or package is offered by its qualified name. */
    public boolean offersType(String name) {
        return !hidden.covers(name);
    }

    /** Whether the overload with this signature, as JShell writes it, is shown beside a suggestion. */
    public boolean offersOverload(String text) {
        Signature signature = Signature.of(text);
        return load(signature.type()).stream()
                .<Executable>flatMap(type -> signature.member().isEmpty()
                        ? Stream.of(type.getConstructors())
                        : Stream.of(type.getMethods())
                                .filter(method -> method.getName().equals(signature.member())))
                .filter(CompletionFilter::isDeprecated)
                .noneMatch(call -> Stream.of(call.getParameterTypes())
                        .map(Class::getSimpleName)
                        .toList()
                        .equals(signature.parameters()));
    }

    /** A name that a cell declared or imported singly is the user's choice. */
    private boolean isHiddenImport(String name) {
        return !declared.contains(name)
                && singleImport(name).isEmpty()
                && wildcardImports(name).anyMatch(hidden.listed()::contains);
    }

    /** Asks JShell which class declares a suggested method; that class then answers for its other methods too. */
    private Set<Class<?>> ownersOfMethods(String before, List<String> suggestions) {
        Set<Class<?>> owners = new LinkedHashSet<>();
        Set<String> known = Set.of();
        int lookups = 0;
        for (String text : suggestions) {
            if (!text.contains("(") || isPackageOrType(text) || known.contains(name(text))) continue;
            if (++lookups > MAX_LOOKUPS) break;
            declaring(before + name(text) + "(").forEach(owners::add);
            known = members(owners).keySet();
        }
        return owners;
    }

    /** The names of the members of these classes, and whether each is deprecated. */
    private static Map<String, Boolean> members(Set<Class<?>> types) {
        Map<String, Boolean> deprecated = new LinkedHashMap<>();
        for (Class<?> type : types) addMembers(type, deprecated);
        return deprecated;
    }

    /** A name counts as deprecated only if all its overloads are. */
    private static void addMembers(Class<?> type, Map<String, Boolean> deprecated) {
        for (Method method : type.getMethods())
            deprecated.merge(method.getName(), isDeprecated(method), Boolean::logicalAnd);
        for (var field : type.getFields()) deprecated.merge(field.getName(), isDeprecated(field), Boolean::logicalAnd);
        memberTypes(type).forEach(member -> deprecated.putIfAbsent(member.getSimpleName(), isDeprecated(member)));
    }

    private static Stream<Class<?>> memberTypes(Class<?> type) {
        return Stream.concat(
                Stream.of(type.getClasses()), Stream.of(type.getInterfaces()).flatMap(CompletionFilter::memberTypes));
    }

    /** The library class that a name means in a cell. */
    public Optional<Class<?>> load(String name) {
        String first = name.replaceFirst("\\..*", "");
        if (first.isEmpty() || declared.contains(first)) return Optional.empty();
        return Stream.of(singleImport(first).stream(), Stream.of(first, "java.lang." + first), wildcardImports(first))
                .flatMap(names -> names)
                .flatMap(outer -> loadQualified(outer + name.substring(first.length())).stream())
                .findFirst();
    }

    private Optional<Class<?>> loadQualified(String name) {
        try {
            Class<?> type = Class.forName(name.replaceAll("(\\b[A-Z]\\w*)\\.", "$1\\$"), false, loader);
            addMembers(type, new LinkedHashMap<>()); // fails here if a member needs a missing class
            return Modifier.isPublic(type.getModifiers()) ? Optional.of(type) : Optional.empty();
        } catch (ClassNotFoundException | LinkageError notUsable) {
            return Optional.empty();
        }
    }

    private Optional<String> singleImport(String name) {
        return imports.stream().filter(line -> line.endsWith("." + name)).findFirst();
    }

    private Stream<String> wildcardImports(String name) {
        return imports.stream().filter(line -> line.endsWith("*")).map(line -> line.replace("*", name));
    }

    private static boolean isDeprecated(AnnotatedElement element) {
        return element.isAnnotationPresent(Deprecated.class);
    }

    private static boolean isPackageOrType(String suggestion) {
        return suggestion.matches("[A-Z].*|.*\\.");
    }

    private static String name(String suggestion) {
        return suggestion.replaceFirst("[(<. ].*", "");
    }
}
