package grapevine.lab.code;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.module.ModuleFinder;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;

/**
 * The classes and members that code from cells finds on one version of Java. The running version is read from its own
 * classes, and earlier ones from the file {@code ct.sym}, in which a JDK describes them for {@code javac --release}.
 * Previews do not count, since they may differ from what was released later.
 */
final class JavaApi {
    static final int RUNNING = Runtime.version().feature();

    /** What the version of a class file is more than that of its Java. */
    static final int MAJOR_OFFSET = 44;

    private static final Map<List<Object>, Optional<Type>> JDK = new ConcurrentHashMap<>(); // by version and name
    private static final Set<String> JDK_PACKAGES = ModuleFinder.ofSystem().findAll().stream()
            .flatMap(module -> module.descriptor().packages().stream())
            .map(name -> name.replace('.', '/') + "/")
            .collect(Collectors.toSet());
    private static final Set<String> ANY_SIGNATURE =
            Set.of("java/lang/invoke/MethodHandle", "java/lang/invoke/VarHandle");

    private final int version;
    private final Map<String, byte[]> cells;
    private final ClassLoader jars;
    private final Map<String, Optional<Type>> types = new HashMap<>();

    /**
     * What a class declares.
     *
     * @param java the version that it needs
     * @param members their names and descriptors
     */
    private record Type(int java, Set<String> members, List<String> parents) {
        static Optional<Type> of(byte[] code, boolean needsItsVersion) {
            ClassNode type = new ClassNode();
            new ClassReader(code).accept(type, ClassReader.SKIP_CODE);
            if (isPreview(type.invisibleAnnotations)) return Optional.empty();
            Stream<String> methods = type.methods.stream()
                    .filter(method -> !isPreview(method.invisibleAnnotations))
                    .map(method -> method.name + method.desc);
            Stream<String> fields = type.fields.stream()
                    .filter(field -> !isPreview(field.invisibleAnnotations))
                    .map(field -> field.name + field.desc);
            return Optional.of(new Type(
                    needsItsVersion ? compiledFor(code) : 0,
                    Stream.concat(methods, fields).collect(Collectors.toSet()),
                    Stream.concat(Stream.ofNullable(type.superName), type.interfaces.stream())
                            .toList()));
        }

        private static boolean isPreview(List<AnnotationNode> annotations) {
            return annotations != null && annotations.stream().anyMatch(one -> one.desc.contains("/PreviewFeature"));
        }
    }

    /** Stays open, since reading its list takes long. */
    private static final class Symbols {
        private static final ZipFile FILE = open(Path.of(System.getProperty("java.home"), "lib", "ct.sym"));

        /** An entry is {@code HIJK/java.base/java/util/List.sig}, where H is 17, as a digit. */
        private static final Map<String, List<ZipEntry>> BY_CLASS = Stream.ofNullable(FILE)
                .flatMap(ZipFile::stream)
                .filter(entry -> entry.getName().matches("[^/]+/[^/]+/.+\\.sig"))
                .collect(Collectors.groupingBy(entry -> entry.getName().split("/", 3)[2]));

        private static ZipFile open(Path file) {
            try {
                return Files.exists(file) ? new ZipFile(file.toFile()) : null;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        static InputStream find(int version, String name) throws IOException {
            char digit = Character.toUpperCase(Character.forDigit(version, Character.MAX_RADIX));
            for (ZipEntry entry : BY_CLASS.getOrDefault(name + ".sig", List.of()))
                if (entry.getName().split("/", 2)[0].indexOf(digit) >= 0) return FILE.getInputStream(entry);
            return null;
        }
    }

    /** @param cells the code of the classes that no jar has, by their names */
    JavaApi(int version, Map<String, byte[]> cells, ClassLoader jars) {
        this.version = version;
        this.cells = cells;
        this.jars = jars;
    }

    /** The version of Java for which a class was compiled. */
    static int compiledFor(byte[] code) {
        return Byte.toUnsignedInt(code[7]) - MAJOR_OFFSET;
    }

    /** Whether it is known what this version has. */
    boolean isKnown() {
        return find("java/lang/Object").isPresent();
    }

    /** Whether a class can be loaded. That a jar is missing is no matter of Java's version. */
    boolean has(String name) {
        return find(name).map(type -> type.java <= version).orElseGet(() -> !isOfJdk(name));
    }

    /** Whether a class declares or inherits a member, given as its name and descriptor. */
    boolean has(String name, String member) {
        return ANY_SIGNATURE.contains(name)
                || find(name)
                        .map(type -> type.members.contains(member)
                                || type.parents.stream().anyMatch(parent -> has(parent, member)))
                        .orElse(true);
    }

    static boolean isOfJdk(String name) {
        return name.startsWith("java/") || JDK_PACKAGES.contains(name.substring(0, name.lastIndexOf('/') + 1));
    }

    private Optional<Type> find(String name) {
        return types.computeIfAbsent(name, any -> {
            byte[] typed = cells.get(name.replace('/', '.'));
            if (typed != null) return Type.of(typed, false);
            return isOfJdk(name)
                    ? JDK.computeIfAbsent(List.of(version, name), key -> read(name, true))
                    : read(name, false);
        });
    }

    private Optional<Type> read(String name, boolean ofJdk) {
        URL file = jars.getResource(name + ".class");
        if (file == null) return Optional.empty();
        boolean versioned = file.toString().contains("META-INF/versions/"); // its jar has another for older Java
        try (InputStream code =
                ofJdk && version < RUNNING ? Symbols.find(version, name) : jars.getResourceAsStream(name + ".class")) {
            return code == null ? Optional.empty() : Type.of(code.readAllBytes(), !ofJdk && !versioned);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
