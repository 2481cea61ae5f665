package grapevine.lab.code;

import grapevine.base.Facades;
import grapevine.base.Records;
import grapevine.base.files.StoredPaths;
import grapevine.base.stored.StoredComponents;
import grapevine.data.Source;
import grapevine.lab.formats.StoredGraphs;
import grapevine.lab.formats.StoredNames;
import java.io.File;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * Identifies what a user's values do: their {@link CellSource code} and their fields, the variables and constants that
 * this code reads, with all that these hold, and the {@link NamedFiles files that it names}. A value that cannot be read
 * whole is never guessed.
 *
 * <p>The hash covers the source of records and lambdas, of the notebook's methods and classes that they use, what their
 * names import, and the added jars that they use. A lambda counts with the other lambdas of its statement or method,
 * and with all of that if one of them has the same interface. An anonymous class counts with its statement, and a method with
 * all others of its name. Names of files that a {@code StringBuilder} or calls such as {@code replace} make
 * are not seen.
 *
 * <p>Comments, layout, the order of cells and unused imports do not change it. Nor does another name for a local
 * variable, unless a pattern declares it or an inner class reads it. Any other edit does, even 0.10 for 0.1. One of
 * several lambdas of a statement, as in {@code flag ? x -> 2 * x : x -> x}, cannot be identified.
 */
public final class CodeHash {
    private static final int DIGITS = 24;
    private static final int DEEPEST = 32; // values within values; a deeper one contains itself
    private static final Pattern MODULES = Pattern.compile("grapevine\\.(pretrained|studies|peers|spark)\\..*");

    /** Classes of libraries whose text is their whole value. */
    private static final Pattern PRINTED = Pattern.compile("java\\.lang\\.(Boolean|Character|Byte|Short|Integer|Long"
            + "|StringBuilder)|java\\.math\\.\\w+|java\\.time\\.(Duration|Instant|Local\\w+)|java\\.util\\.(BitSet|Locale"
            + "|UUID|concurrent\\.atomic\\.Atomic(Boolean|Integer|Long))|ai\\.djl\\.ndarray\\.types\\.Shape");

    private static final Map<Basis, CodeSummary.Cache> CODE = Map.of(
            Basis.SOURCE, new CodeSummary.Cache(type -> CellSource.read(type, false)),
            Basis.STATEMENTS, new CodeSummary.Cache(type -> CellSource.read(type, true)),
            Basis.BYTECODE, new CodeSummary.Cache(CellBytecode::read));

    /** What the hash of code is computed from. */
    public enum Basis {
        /** The source; for code without it, as in a job or in plain JShell, the bytecode. */
        SOURCE,
        /** The source, with the whole statement around each lambda. */
        STATEMENTS,
        /** The bytecode, which depends on the version of Java. */
        BYTECODE
    }

    /**
     * What identifies some values.
     *
     * @param hash null if a change of them could go unnoticed
     * @param obstacle why, in words that follow "since"; else null
     * @param coversState whether it covers a file, or the fields of an object in a variable, a constant or an enum
     * @param files the hash of each file whose contents it covers, by its name
     */
    public record Fingerprint(String hash, String obstacle, boolean coversState, Map<String, String> files) {
        /** That of no values at all. */
        public static final Fingerprint NONE = new Fingerprint("", null, false, Map.of());

        private static Fingerprint unknown(String obstacle) {
            return new Fingerprint(null, obstacle, false, Map.of());
        }

        /** The fingerprint of these values and of others. */
        public Fingerprint and(Fingerprint other) {
            if (hash == null || other.hash == null) return hash == null ? this : other;
            Map<String, String> all = new TreeMap<>(files);
            all.putAll(other.files);
            return new Fingerprint(hash + other.hash, null, coversState || other.coversState, all);
        }
    }

    private static final class UnidentifiedException extends RuntimeException {
        private static final long serialVersionUID = 1;

        UnidentifiedException(String obstacle) {
            super(obstacle, null, false, false);
        }
    }

    private final Set<Class<?>> seen = new HashSet<>();
    private final Queue<CodeSummary> unread = new ArrayDeque<>(); // code whose static fields are still to be hashed
    private final Map<LambdaSites, Set<Class<?>>> lambdas = new LinkedHashMap<>();
    private final List<Source> sources = new ArrayList<>();
    private final NamedFiles files = new NamedFiles();
    private final Set<FileUse> fileUses = EnumSet.noneOf(FileUse.class);
    private final Basis basis;
    private final boolean compiled;
    private final Object declared; // a function that its user has named, so that its statement need not tell it apart
    private Field reading; // null while the values themselves are hashed
    private boolean coversState;

    private CodeHash(Basis basis, Object declared) {
        this.basis = basis;
        compiled = basis == Basis.BYTECODE;
        this.declared = declared;
    }

    private static Fingerprint of(List<?> values, boolean withFiles, Object declared, Basis basis) {
        Fingerprint found = new CodeHash(basis, declared).fingerprint(values, withFiles);
        return found.hash() != null || basis == Basis.BYTECODE
                ? found
                : of(values, withFiles, declared, Basis.BYTECODE);
    }

    /**
     * The fingerprint of values and of their code.
     *
     * @param withFiles whether the files count that this code names
     */
    public static Fingerprint ofValues(List<?> values, boolean withFiles, Basis basis) {
        return values.isEmpty() ? Fingerprint.NONE : of(values, withFiles, null, basis);
    }

    /** The fingerprint of a function that has a name of its own, which tells it from other lambdas of its statement. */
    static Fingerprint ofNamedFunction(Object function, Basis basis) {
        return of(List.of(function), true, function, basis);
    }

    /**
     * The fingerprint of a named function that may compute anything, and of its settings. Any file that they name counts.
     *
     * @param sources receives those that they hold
     */
    public static Fingerprint ofComputation(Object function, List<?> settings, Consumer<Source> sources) {
        CodeHash hash = new CodeHash(Basis.SOURCE, function);
        hash.fileUses.add(FileUse.MAY_READ);
        Fingerprint found = hash.fingerprint(List.of(function, settings), true);
        hash.sources.forEach(sources);
        return found;
    }

    /** The hash of a class from a cell, without files; empty for other classes, and if a change could go unnoticed. */
    public static Optional<String> of(Class<?> type) {
        if (!CellBytecode.isFromCell(type)) return Optional.empty();
        return Optional.ofNullable(ofValues(List.of(type), false, Basis.SOURCE).hash());
    }

    /** Whether a class belongs to a module of this toolkit, whose changes the revision counts. */
    @SuppressWarnings("ReferenceEquality")
    public static boolean isToolkit(Class<?> type) {
        return type.getName().startsWith("grapevine.")
                && (type.getProtectionDomain() == CodeHash.class.getProtectionDomain()
                        || MODULES.matcher(type.getName()).matches());
    }

    /** Whether the code of a value, such as a lambda, was typed into a cell. */
    public static boolean isFromCell(Object value) {
        return value != null && CellBytecode.isFromCell(value.getClass());
    }

    private Fingerprint fingerprint(List<?> values, boolean withFiles) {
        try {
            String text = joined(values.stream().map(value -> text(value, 0))) + staticFields();
            if (lambdas.entrySet().stream()
                    .anyMatch(used ->
                            used.getKey().targets().size() != used.getValue().size()))
                throw new UnidentifiedException("it uses one of several lambdas of a statement, which cannot be told"
                        + " apart; give each its own statement, or write a record");
            Map<String, Path> named = withFiles && !fileUses.isEmpty() ? files.find() : Map.of();
            if (withFiles && named.isEmpty() && fileUses.contains(FileUse.READS) && !fileUses.contains(FileUse.SEEKS))
                throw new UnidentifiedException(
                        "its code reads a file that none of its strings or paths names; give it the file as a Path");
            Map<String, String> contents = new TreeMap<>();
            if (fileUses.contains(FileUse.READS) || fileUses.contains(FileUse.MAY_READ))
                for (String name : named.keySet()) contents.put(name, NamedFiles.hash(named.get(name)));
            String hash =
                    DigestUtils.sha256Hex(text + named.keySet() + contents).substring(0, DIGITS);
            return new Fingerprint(hash, null, coversState || !named.isEmpty(), contents);
        } catch (UnidentifiedException unknown) {
            return Fingerprint.unknown(unknown.getMessage());
        } catch (IOException | UncheckedIOException e) {
            return Fingerprint.unknown("its code names a file that cannot be read: " + e.getMessage());
        }
    }

    /** The values of the variables and constants of all code so far, and of the code that these values bring. */
    private String staticFields() {
        Map<Field, String> values = new HashMap<>();
        SortedSet<String> texts = new TreeSet<>(); // sets give their classes in another order in each session
        for (CodeSummary code = unread.poll(); code != null; code = unread.poll())
            texts.add(code.hash()
                    + joined(code.fields().stream().map(field -> values.computeIfAbsent(field, this::text))));
        return joined(texts.stream());
    }

    private String text(Field field) {
        reading = field;
        Object value;
        try {
            value = Fields.read(field, null);
        } catch (LinkageError failed) { // the run reports this
            throw new UnidentifiedException("the class of " + field.getName() + " cannot be initialised");
        }
        boolean madeByJava =
                value != null && value.getClass().isHidden() && value.getClass().getClassLoader() == null;
        // A constant such as Comparator.comparing(...) follows from the code that makes it.
        return madeByJava && Modifier.isFinal(field.getModifiers()) ? "made" : text(value, 0);
    }

    private String text(Object value, int depth) {
        if (value == null) return "null";
        if (depth > DEEPEST) throw unreadable("a value that contains itself");
        if (value instanceof Class<?> type) return "class " + name(type);
        if (value instanceof Source source) sources.add(source);
        Class<?> type = value.getClass();
        if (type.isHidden()) return lambda(value, depth);
        if (!isFromCell(value)) return content(value, depth);
        List<Field> fields = compiled ? Fields.ofCells(type).toList() : CellSource.fieldsOf(type);
        boolean ordinary = !(value instanceof Record)
                && !(value instanceof Enum<?> && fields.stream().allMatch(CodeHash::isFixed));
        coversState |= ordinary && (reading != null || value instanceof Enum<?>);
        Class<?> base = type;
        while (CellBytecode.isFromCell(base)) base = base.getSuperclass();
        return name(type)
                + texts(fields.stream().map(field -> Fields.read(field, value)), depth)
                + (base == Object.class || base == Record.class ? "" : content(value, depth));
    }

    private static boolean isFixed(Field field) {
        return Modifier.isFinal(field.getModifiers())
                && (field.getType().isPrimitive() || field.getType() == String.class);
    }

    private String texts(Stream<?> values, int depth) {
        return joined(values.map(part -> text(part, depth + 1)));
    }

    /** The code of a class from a cell, and the name of any other. */
    private String name(Class<?> type) {
        if (!CellBytecode.isFromCell(type)) return StoredNames.of(type);
        CodeSummary code = CODE.get(basis)
                .of(type)
                .orElseThrow(() -> new UnidentifiedException(
                        "its code uses classes from a folder, or comes from a kernel that does not show it"));
        if (seen.add(type)) {
            unread.add(code);
            code.texts().forEach(files::add);
            fileUses.addAll(code.fileUses());
        }
        return code.hash();
    }

    /** With the methods that it refers to. The toolkit's lambdas count too, since they wrap those of the user. */
    @SuppressWarnings("ReferenceEquality")
    private String lambda(Object lambda, int depth) {
        Class<?> type = lambda.getClass();
        if (!isFromCell(lambda) && !isToolkit(type)) throw unreadable("a lambda that no cell has defined");
        LambdaSites sites = LambdaSites.of(type);
        StringBuilder text = new StringBuilder(name(isFromCell(lambda) ? type : type.getNestHost()));
        if (lambda != declared)
            lambdas.computeIfAbsent(sites, any -> new HashSet<>()).add(type);
        for (Class<?> target : sites.targets())
            if (target != sites.writtenIn() && !isToolkit(target) && target.getClassLoader() == type.getClassLoader()) {
                if (!CellBytecode.isFromCell(target))
                    throw unreadable("a method of " + Text.name(target) + ", which no cell has defined");
                if (compiled) text.append(name(target)); // the source names it, or the lambda holds its object
            }
        return text + texts(Fields.declared(type).map(field -> Fields.read(field, lambda)), depth);
    }

    /** All that a value of Java or of the toolkit holds. */
    private String content(Object value, int depth) {
        Class<?> type = value.getClass();
        if (value instanceof Double number) return Double.toHexString(number);
        if (value instanceof Float number) return Float.toHexString(number) + "f";
        if (value instanceof String text) return named(text);
        if (value instanceof Path path) return "path " + named(StoredPaths.text(path));
        if (value instanceof File file) return "file " + named(file.getPath().replace(File.separatorChar, '/'));
        if (value instanceof Pattern pattern) return pattern.flags() + DigestUtils.sha256Hex(pattern.pattern());
        if (PRINTED.matcher(type.getName()).matches())
            return type.getSimpleName() + DigestUtils.sha256Hex(value.toString());
        if (value instanceof Object[] array) return "array" + texts(Arrays.stream(array), depth);
        if (type.isArray()) return ofArray(value);
        if (Facades.unwrap(value) instanceof Identified whole) {
            fileUses.add(FileUse.MAY_READ); // an experiment reads its files when it runs
            return text(whole.identity(), depth + 1);
        }
        if (value instanceof Optional<?> perhaps) return "optional" + texts(perhaps.stream(), depth);
        if (value instanceof Properties all) // with its defaults, which are no entries
        return "properties"
                    + texts(
                            Stream.of(
                                    new HashMap<>(all),
                                    all.stringPropertyNames().stream()
                                            .collect(Collectors.toMap(name -> name, all::getProperty))),
                            depth);
        if (value instanceof Map<?, ?> map)
            return "map"
                    + elements(
                            map,
                            map.entrySet().stream().map(entry -> Arrays.asList(entry.getKey(), entry.getValue())),
                            depth);
        if (value instanceof Collection<?> all)
            return (all instanceof Set<?> ? "set" : "list") + elements(all, all.stream(), depth);
        if (value instanceof Record made && isToolkit(type)) {
            Map<String, Object> parts = compiled ? Records.components(made) : StoredGraphs.components(made);
            return name(type) + texts(Stream.of(StoredComponents.withoutDefaults(type, parts)), depth);
        }
        boolean isPart = depth == 0 && reading == null; // a setting, whose methods are called
        if (value instanceof Enum<?> constant && (isFromCell(value) || isToolkit(type) || !isPart))
            return name(constant.getDeclaringClass()) + "." + named(constant.name());
        boolean library = isFromCell(value)
                || type.getClassLoader() == null
                || isToolkit(type)
                || !(isPart || value instanceof Record);
        throw unreadable(Text.name(type) + (library ? ", whose state cannot be read" : ", which no cell has defined"));
    }

    private String named(String text) {
        files.add(text);
        return DigestUtils.sha256Hex(text);
    }

    private String elements(Object container, Stream<?> elements, int depth) {
        Stream<String> texts = elements.map(part -> text(part, depth + 1));
        return joined(isUnordered(container) ? texts.sorted() : texts);
    }

    /** The order of {@code Set.of} and {@code Map.of} differs from session to session. */
    public static boolean isUnordered(Object value) {
        boolean ordered = Stream.of(LinkedHashSet.class, SortedSet.class, LinkedHashMap.class, SortedMap.class)
                .anyMatch(type -> type.isInstance(value));
        return (value instanceof Set<?> || value instanceof Map<?, ?>) && !ordered;
    }

    /** The hash of the exact numbers of a primitive array. */
    public static String ofArray(Object array) {
        MessageDigest digest = DigestUtils.getSha256Digest();
        try (ObjectOutputStream out =
                new ObjectOutputStream(new DigestOutputStream(OutputStream.nullOutputStream(), digest))) {
            out.writeObject(array);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    private UnidentifiedException unreadable(String what) {
        return new UnidentifiedException(
                (reading == null ? "it uses " : "its code reads " + reading.getName() + ", which holds ") + what);
    }

    private static String joined(Stream<String> texts) {
        return texts.collect(Collectors.joining(",", "(", ")"));
    }
}
