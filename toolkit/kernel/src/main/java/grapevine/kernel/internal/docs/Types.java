package grapevine.kernel.internal.docs;

import java.lang.reflect.Executable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import jdk.jshell.ImportSnippet;
import jdk.jshell.JShell;

/** Finds what the simple name of a type can mean: first what the cells import, then everything they could import. */
public final class Types {

    /** How long to wait for the names of all types, if they would only add to an answer. */
    private static final Duration IF_OPTIONAL = Duration.ofMillis(150);

    /** How long to wait for them, if the answer would be wrong without them. */
    private static final Duration IF_NEEDED = Duration.ofSeconds(3);

    private static final Pattern EXAMPLE = Pattern.compile("(?s)<pre>\\{@code(.*?)}</pre>");

    private final JShell shell;
    private final ClassLoader loader;
    private final TypeIndex index;
    private final Supplier<List<Path>> added;
    private final UnaryOperator<Duration> limits;

    /** The limits turn the usual time to wait for the names of all types into the one that applies. */
    public Types(JShell shell, ClassLoader loader, Supplier<List<Path>> added, UnaryOperator<Duration> limits) {
        this.shell = shell;
        this.loader = loader;
        this.added = added;
        this.limits = limits;
        index = new TypeIndex(loader);
    }

    /** The qualified names that {@code Outer.Inner} can have, the most likely first. */
    public List<String> meanings(String name) {
        String first = name.replaceFirst("\\..*", "");
        if (first.isEmpty() || Character.isLowerCase(first.charAt(0))) return List.of(name);
        String rest = name.substring(first.length());
        List<String> names = new ArrayList<>();
        shell.imports().map(i -> imported(i, first)).filter(n -> !n.isEmpty()).forEach(names::add);
        names.add("java.lang." + first);
        names.addAll(index.named(first, added.get(), limits.apply(IF_OPTIONAL)));
        return names.stream().distinct().map(n -> n + rest).toList();
    }

    private static String imported(ImportSnippet line, String name) {
        String all = line.fullname();
        if (line.isStatic()) all = all.substring(0, all.lastIndexOf('.'));
        else if (all.endsWith(".*")) return all.replaceFirst("\\*$", name);
        return all.endsWith("." + name) ? all : "";
    }

    /** Starts to read the names of all types in the background. */
    public void prepare() {
        index.named("", added.get(), Duration.ZERO);
    }

    /** The types with this simple name that could be imported. */
    public List<String> importable(String simple) {
        return index.named(simple, added.get(), limits.apply(IF_NEEDED));
    }

    /**
     * Those of them that a user may mean: of the JDK, of a jar that a cell has added, or of a library that the cells import
     * from. What such a library only depends on is left out, and so are hidden types and the insides of Swing.
     */
    public List<String> worthImporting(String simple) {
        HiddenNames hidden = HiddenNames.read(loader);
        Set<String> roots = shell.imports().map(line -> root(line.fullname())).collect(Collectors.toSet());
        return importable(simple).stream()
                .filter(name -> name.matches("javax?\\..*")
                        || roots.contains(root(name))
                        || ClassLoader.getSystemResource(name.replace('.', '/') + ".class") == null)
                .filter(name -> !hidden.covers(name) && !name.matches("javax\\.swing\\.[a-z].*"))
                .toList();
    }

    private static String root(String name) {
        return name.replaceFirst("\\..*", "");
    }

    /** The types whose simple names begin with the prefix. */
    public List<String> beginningWith(String prefix) {
        return index.beginningWith(prefix, added.get(), limits.apply(IF_OPTIONAL));
    }

    /** What completion offers, given the present imports and libraries. */
    public CompletionFilter filter() {
        return new CompletionFilter(shell, loader);
    }

    /** The first block of code in a library method's Javadoc, on one line. */
    public Optional<String> example(Executable method) {
        String owner = method.getDeclaringClass().getName();
        List<String> parameters = Stream.of(method.getGenericParameterTypes())
                .map(type -> Signature.simple(type.getTypeName()))
                .toList();
        return new Sources(loader)
                .find(List.of(owner), new Signature(owner, method.getName(), parameters))
                .flatMap(found -> EXAMPLE.matcher(found.comment()).results().findFirst())
                .map(code -> code.group(1).strip().replaceAll("\\s*\n\\s*", " "));
    }

    /** The API that cells see, for completion and for the hints below an error. */
    public LibraryApi api() {
        return new LibraryApi(loader, this::inScope);
    }

    /** The binary names of the types that cells declare, and of those that they import from libraries. */
    private List<String> inScope() {
        Set<String> imports = shell.imports().map(ImportSnippet::fullname).collect(Collectors.toSet());
        Stream<String> declared = shell.types()
                .filter(type -> shell.status(type).isDefined())
                .map(type -> shell.sourceCodeAnalysis().wrapper(type).fullClassName() + "$" + type.name());
        return Stream.concat(declared, index.imported(imports, added.get(), limits.apply(IF_NEEDED)))
                .toList();
    }
}
