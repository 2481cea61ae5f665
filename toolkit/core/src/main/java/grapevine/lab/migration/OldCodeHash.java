package grapevine.lab.migration;

import static grapevine.lab.code.Fields.read;

import grapevine.base.Records;
import grapevine.base.files.StoredPaths;
import grapevine.lab.code.CellBytecode;
import grapevine.lab.code.CellCode;
import grapevine.lab.code.CodeHash;
import grapevine.lab.code.CodeSummary;
import grapevine.lab.code.Fields;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.Remapper;

/**
 * The hashes of code that releases up to 0.6.0 stored, by which their files are recognised. They must stay as they are;
 * {@link CodeHash} is today's rule.
 */
final class OldCodeHash {
    private static final int DIGITS = 24;
    private static final int DEEPEST = 32; // values within values; a deeper one contains itself

    private static final CodeSummary.Cache CODE =
            new CodeSummary.Cache(type -> CellBytecode.read(type, new CellCode(), snippetsInOrder()));

    private final Set<Class<?>> visited = new LinkedHashSet<>();
    private final boolean windows; // whether paths are hashed as up to 0.4.0 on Windows

    private OldCodeHash(boolean windows) {
        this.windows = windows;
    }

    /** Empty if the class is from no cell, or if it reads a variable that is no plain value, such as a {@code Random}. */
    static Optional<String> of(Class<?> type, boolean windows) {
        return new OldCodeHash(windows).ofClass(type).map(OldCodeHash::shortHash);
    }

    /** The hash of a function from a cell, with the values that it has captured; for a lambda, with its statement. */
    static Optional<String> ofFunction(Object function, boolean windows) {
        return new OldCodeHash(windows).ofValue(function, 0).map(OldCodeHash::shortHash);
    }

    private static String shortHash(String text) {
        return DigestUtils.sha256Hex(text).substring(0, DIGITS);
    }

    /** Numbers JShell's snippets in the order in which they occur, and leaves all other names as they are. */
    private static Remapper snippetsInOrder() {
        Map<String, Integer> numbers = new HashMap<>();
        return new Remapper(Opcodes.ASM9) {
            @Override
            public String map(String name) {
                return CellBytecode.numbered(CellBytecode.SNIPPET, name, numbers);
            }
        };
    }

    private Optional<String> ofClass(Class<?> type) {
        if (!visited.add(type)) return Optional.of("seen");
        if (!CellBytecode.isFromCell(type)) return Optional.empty();
        return CODE.of(type).flatMap(code -> joined(code.fields().stream().map(this::ofField))
                .map(values -> code.hash() + values));
    }

    /** A constant that is no plain value, such as a comparator, follows from the code that makes it. */
    private Optional<String> ofField(Field field) {
        Optional<String> value = ofValue(read(field, null), 0);
        return Modifier.isFinal(field.getModifiers()) ? value.or(() -> Optional.of("made")) : value;
    }

    private Optional<String> ofValue(Object value, int depth) {
        if (value == null) return Optional.of("null");
        if (depth > DEEPEST) return Optional.empty();
        Class<?> type = value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass();
        Optional<String> kind =
                CellBytecode.isFromCell(type) && !type.isArray() ? ofClass(type) : Optional.of(typeName(value, type));
        return kind.flatMap(name -> content(value, depth).map(text -> name + "(" + text + ")"));
    }

    private String typeName(Object value, Class<?> type) {
        if (value instanceof Path) return windows ? "WindowsPath" : "UnixPath";
        return value instanceof Collection<?> || value instanceof Map<?, ?> ? "" : type.getSimpleName();
    }

    private Optional<String> content(Object value, int depth) {
        if (value instanceof Double number) return Optional.of(Double.toHexString(number));
        if (value instanceof Float number) return Optional.of(Float.toHexString(number));
        if (value instanceof Enum<?> constant) return Optional.of(constant.name());
        boolean whole =
                value instanceof Number && value.getClass().getPackageName().equals("java.lang");
        if (whole || value instanceof Boolean || value instanceof Character) return Optional.of(value.toString());
        if (value instanceof String text) return Optional.of(DigestUtils.sha256Hex(text));
        if (value instanceof Path path)
            return Optional.of(DigestUtils.sha256Hex(
                    windows ? StoredPaths.text(path).replace('/', '\\') : StoredPaths.text(path)));
        if (value.getClass().isArray() && value.getClass().getComponentType().isPrimitive())
            return Optional.of(CodeHash.ofArray(value));
        return parts(value).flatMap(parts -> {
            Stream<Optional<String>> each = parts.stream().map(part -> ofValue(part, depth + 1));
            return CodeHash.isUnordered(value) ? sorted(each) : joined(each);
        });
    }

    private Optional<List<?>> parts(Object value) {
        if (value instanceof Object[] array) return Optional.of(Arrays.asList(array));
        if (value instanceof Collection<?> all) return Optional.of(new ArrayList<>(all));
        if (value instanceof Optional<?> perhaps)
            return Optional.of(perhaps.stream().toList());
        if (value instanceof Map<?, ?> map)
            return Optional.of(map.entrySet().stream()
                    .map(entry -> Arrays.asList(entry.getKey(), entry.getValue()))
                    .toList());
        if (value instanceof Record made)
            return Optional.of(new ArrayList<>(Records.components(made).values()));
        if (!CellBytecode.isFromCell(value.getClass()) || !value.getClass().isHidden()) return Optional.empty();
        return Optional.of(Fields.declared(value.getClass())
                .map(field -> read(field, value))
                .toList());
    }

    private static Optional<String> sorted(Stream<Optional<String>> parts) {
        return joined(parts.sorted((one, other) -> one.orElse("").compareTo(other.orElse(""))));
    }

    private static Optional<String> joined(Stream<Optional<String>> parts) {
        List<Optional<String>> all = parts.toList();
        if (all.stream().anyMatch(Optional::isEmpty)) return Optional.empty();
        return Optional.of(all.stream().map(Optional::orElseThrow).collect(Collectors.joining(",")));
    }
}
