package grapevine.lab.code;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;

/**
 * Identifies code by what the compiler has made of it, where its {@link CellSource} is not at hand. Another JDK may give
 * another hash. Stored files hold these hashes, so they must stay as they are.
 */
public final class CellBytecode {
    /** The name of the class in which JShell wraps a snippet. */
    public static final Pattern SNIPPET = Pattern.compile("\\$JShell\\$\\d+[A-Z]*");

    /** All names that JShell numbers anew in each session. */
    private static final Pattern NUMBERED = Pattern.compile(SNIPPET + "|\\$JShell\\$anonymous\\$\\$\\d+");

    private CellBytecode() {}

    /** Whether a class was typed into a cell. */
    public static boolean isFromCell(Class<?> type) {
        return !type.isArray() && SNIPPET.matcher(type.getName()).find();
    }

    static Optional<CodeSummary> read(Class<?> type) {
        Map<String, Integer> numbers = new HashMap<>();
        return read(type, new CellCode(true), new Remapper(Opcodes.ASM9) {
            @Override
            public String mapFieldName(String owner, String name, String descriptor) {
                if (name.matches("\\$\\d+")) return "$"; // the value of an expression
                return map(name); // the table of a switch is named after its enum
            }

            @Override
            public String map(String name) {
                return numbered(NUMBERED, name, numbers);
            }
        });
    }

    /** A name whose matching parts are numbered in the order in which they first occur. */
    public static String numbered(Pattern parts, String name, Map<String, Integer> numbers) {
        return parts.matcher(name)
                .replaceAll(found -> "Cell" + numbers.computeIfAbsent(found.group(), any -> numbers.size()));
    }

    /**
     * The summary of a class from a cell; empty if the kernel hides its code, or if it uses classes from a folder.
     *
     * @param cells collects the code
     * @param names replaces the names that differ from session to session
     */
    public static Optional<CodeSummary> read(Class<?> type, CellCode cells, Remapper names) {
        try {
            if (type.isHidden()) cells.addAround(type, false);
            else cells.add(type);
        } catch (IllegalArgumentException kernelHidesItsCode) {
            return Optional.empty();
        }
        MessageDigest digest = DigestUtils.getSha256Digest();
        cells.classes.values().forEach(code -> digest.update(normalised(code, names)));
        for (Class<?> added : cells.fromAddedJars) {
            Optional<byte[]> jar = hashOfJar(added);
            if (jar.isEmpty()) return Optional.empty();
            digest.update(jar.get());
        }
        List<Field> fields = Stream.concat(cells.variables.stream(), cells.constants.stream())
                .filter(field -> !field.isSynthetic())
                .toList();
        return Optional.of(
                new CodeSummary(HexFormat.of().formatHex(digest.digest()), fields, cells.texts, cells.fileUses));
    }

    /** Without line numbers, the compiler's version and JShell's numbers. */
    private static byte[] normalised(byte[] code, Remapper names) {
        ClassWriter writer = new ClassWriter(0);
        ClassVisitor plain = new ClassVisitor(Opcodes.ASM9, new ClassRemapper(writer, names)) {
            @Override
            public void visit(int version, int access, String name, String generic, String parent, String[] types) {
                super.visit(Opcodes.V17, access, name, generic, parent, types);
            }

            @Override
            public void visitInnerClass(String name, String outer, String inner, int access) {}
        };
        new ClassReader(code).accept(plain, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        return writer.toByteArray();
    }

    /** Empty if the class comes from a folder, in which anything may have changed. */
    static Optional<byte[]> hashOfJar(Class<?> type) {
        try {
            Path jar = Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI());
            if (!Files.isRegularFile(jar)) return Optional.empty();
            try (InputStream bytes = Files.newInputStream(jar)) {
                return Optional.of(DigestUtils.sha256(bytes));
            }
        } catch (URISyntaxException noFile) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException("the jar of " + type.getName() + " needs to be readable, got " + e, e);
        }
    }
}
