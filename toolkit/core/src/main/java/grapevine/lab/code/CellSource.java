package grapevine.lab.code;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Identifies code by what was typed, so that no compiler has a say: by its {@link Snippet} and those of all that it
 * uses. JShell compiles each of these into a wrapper class.
 * The compiled code only tells which variables and methods of the notebook are used, which the language prescribes.
 * Classes are followed by their names, since a constant leaves no trace of its class.
 */
final class CellSource {
    private static final Pattern WRAPPER = Pattern.compile("REPL[./]\\$JShell\\$\\d+[A-Z]*");
    private static final Pattern NUMBERS = Pattern.compile(WRAPPER + "|(?<=anonymous\\$\\$)\\d+");

    /** Parsing and resolving take milliseconds, and every statement of a notebook renews the summaries. */
    private static final ClassValue<Map<List<String>, Optional<Snippet>>> SNIPPETS = new ClassValue<>() {
        @Override
        protected Map<List<String>, Optional<Snippet>> computeValue(Class<?> wrapper) {
            return new ConcurrentHashMap<>();
        }
    };

    private final CellCode compiled = new CellCode(true);
    private final Map<Class<?>, SortedSet<String>> wrappers = new HashMap<>(); // the hashes of their snippets
    private final Set<Class<?>> whole = new HashSet<>(); // the wrappers of which more than their lambdas count
    private final SortedSet<String> parts = new TreeSet<>();
    private final Set<Field> fields = new LinkedHashSet<>();

    private CellSource() {}

    /** Empty if the kernel hides the source, or if the code uses classes from a folder. */
    static Optional<CodeSummary> read(Class<?> type, boolean wholeStatement) {
        try {
            return new CellSource().summary(type, wholeStatement);
        } catch (IllegalArgumentException kernelHidesItsCode) {
            return Optional.empty();
        }
    }

    private Optional<CodeSummary> summary(Class<?> type, boolean wholeStatement) {
        // Only its statement tells a lambda from another of the same interface.
        boolean alone = type.isHidden()
                && LambdaSites.of(type).writtenIn().equals(type.getNestHost())
                && LambdaSites.of(type).targets().size() == 1;
        add(type.getNestHost(), alone && !wholeStatement);
        for (Class<?> implemented : type.getInterfaces()) // a lambda does not name it
        if (CellBytecode.isFromCell(implemented)) add(implemented.getNestHost());
        if (type.isHidden()) compiled.addAround(type, !whole.contains(type.getNestHost()));
        else compiled.add(type);
        wrappers.keySet().forEach(compiled::add);
        for (Class<?> added : compiled.fromAddedJars) {
            Optional<byte[]> jar = CellBytecode.hashOfJar(added);
            if (jar.isEmpty()) return Optional.empty();
            parts.add(HexFormat.of().formatHex(jar.get()));
        }
        List<Field> sorted =
                fields.stream().sorted(Comparator.comparing(CellSource::label)).toList();
        String text = wrappers.get(type.getNestHost())
                + place(type)
                + parts
                + sorted.stream().map(CellSource::label).toList();
        return Optional.of(new CodeSummary(DigestUtils.sha256Hex(text), sorted, compiled.texts, compiled.fileUses));
    }

    /** Tells a class or a lambda from the others of its wrapper. */
    private static String place(Class<?> type) {
        if (type.isHidden()) {
            LambdaSites sites = LambdaSites.of(type);
            return place(sites.writtenIn()) + " -> " + sites.implemented().getSimpleName();
        }
        // JShell turns the anonymous classes of a var into members, which it numbers throughout the session.
        List<String> members = Stream.of(type.getNestHost().getDeclaredClasses())
                .map(member -> member.getName() + "$")
                .sorted(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
                .toList();
        return plain(type.getName())
                + members.stream().map((type.getName() + "$")::startsWith).toList();
    }

    private static String label(Field field) {
        return plain(field.getDeclaringClass().getName() + "." + field.getName() + " "
                + field.getType().getName());
    }

    /** Without the numbers that differ from session to session. */
    private static String plain(String text) {
        return NUMBERS.matcher(text).replaceAll("");
    }

    private void add(Class<?> wrapper) {
        add(wrapper, false);
    }

    @SuppressWarnings("ReferenceEquality")
    private void add(Class<?> wrapper, boolean onlyFunctions) {
        if (!onlyFunctions && !whole.add(wrapper)) return;
        wrappers.putIfAbsent(wrapper, new TreeSet<>());
        CellTypes.Source source = CellTypes.source(wrapper);
        Function<String, Snippet> parsed = code -> SNIPPETS.get(wrapper)
                .computeIfAbsent(List.of(code, source.wrapped()), any -> SourceTokens.of(code)
                        .map(tokens -> Snippet.of(tokens, source.wrapped(), wrapper.getClassLoader())))
                .orElseThrow(IllegalArgumentException::new);
        List<Snippet> snippets = source.snippets().stream().map(parsed).toList();
        if (snippets.stream().anyMatch(snippet -> snippet.tokens().several()))
            Stream.of(wrapper.getDeclaredFields())
                    .filter(variable -> !variable.isSynthetic())
                    .forEach(variable -> wrappers.get(wrapper).add(variable.getName()));
        if (onlyFunctions)
            snippets = snippets.stream()
                    .flatMap(all -> all.tokens().functions().stream().map(parsed))
                    .toList();
        for (Snippet snippet : snippets) {
            wrappers.get(wrapper).add(snippet.hash());
            parts.add(snippet.hash());
            for (Class<?> named : snippet.classes())
                if (CellBytecode.isFromCell(named)) add(named.getNestHost());
                else if (named.getClassLoader() == wrapper.getClassLoader()) compiled.fromAddedJars.add(named);
        }
        // Some versions of JShell give all methods of a name one wrapper, so these count together.
        if (!onlyFunctions) source.overloads().forEach(other -> add(CellCode.load(other, wrapper.getClassLoader())));
        for (Class<?> member : wrapper.getNestMembers()) {
            if (member != wrapper)
                Stream.of(member.getDeclaredFields())
                        .filter(field -> Modifier.isStatic(field.getModifiers()) && !field.isSynthetic())
                        .forEach(fields::add);
            instructions(member, onlyFunctions && member == wrapper)
                    .forEach(instruction -> follow(instruction, wrapper.getClassLoader()));
        }
    }

    /** Without what has computed a variable, which may refer to anything. */
    private static Stream<AbstractInsnNode> instructions(Class<?> type, boolean onlyLambdas) {
        ClassNode code = new ClassNode();
        new ClassReader(CellCode.bytes(type)).accept(code, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        return code.methods.stream()
                .filter(method -> onlyLambdas
                        ? method.name.startsWith(CellCode.LAMBDA)
                        : !method.name.startsWith(CellCode.COMPUTES))
                .flatMap(method -> Arrays.stream(method.instructions.toArray()));
    }

    private void follow(AbstractInsnNode instruction, ClassLoader loader) {
        if (instruction instanceof MethodInsnNode call
                && WRAPPER.matcher(call.owner).matches()) {
            parts.add(plain(call.name + call.desc));
            add(CellCode.load(call.owner.replace('/', '.'), loader));
        }
        if (instruction instanceof FieldInsnNode use
                && WRAPPER.matcher(use.owner).matches())
            for (Field variable :
                    CellCode.load(use.owner.replace('/', '.'), loader).getDeclaredFields())
                if (variable.getName().equals(use.name) && !variable.isSynthetic()) {
                    fields.add(variable);
                    if (CellBytecode.isFromCell(variable.getType()))
                        add(variable.getType().getNestHost());
                }
    }

    /**
     * The fields of an object, whichever of them its compiler has added and in whatever order. Only some keep the
     * enclosing object if nothing reads it.
     */
    static List<Field> fieldsOf(Class<?> type) {
        return Fields.ofCells(type)
                .filter(field -> !field.isSynthetic() || !field.getName().startsWith("this$") || isRead(field))
                .sorted(Comparator.comparing(field -> field.isSynthetic() ? field.getName() : ""))
                .toList();
    }

    private static boolean isRead(Field field) {
        String owner = field.getDeclaringClass().getName().replace('.', '/');
        return Stream.of(field.getDeclaringClass().getNestMembers())
                .flatMap(member -> instructions(member, false))
                .anyMatch(instruction -> instruction instanceof FieldInsnNode use
                        && use.getOpcode() == Opcodes.GETFIELD
                        && use.owner.equals(owner)
                        && use.name.equals(field.getName()));
    }
}
