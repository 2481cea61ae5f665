package grapevine.lab.code;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * Tells apart values that {@link CodeHash} cannot identify, such as the lambdas of a compiled program, as far as their
 * class files and fields do. It misses a change in what they call or read, so no result may be reused by it.
 */
public final class ProgramCode {
    private static final ClassValue<AtomicInteger> LAMBDAS = new ClassValue<>() {
        @Override
        protected AtomicInteger computeValue(Class<?> host) {
            return new AtomicInteger();
        }
    };

    /** Lambdas have no lasting names, so those of a class are numbered as they are met. */
    private static final ClassValue<String> CODE = new ClassValue<>() {
        @Override
        protected String computeValue(Class<?> type) {
            if (!type.isHidden()) return classFile(type);
            return classFile(type.getNestHost())
                    + LAMBDAS.get(type.getNestHost()).getAndIncrement();
        }
    };

    private ProgramCode() {}

    /** A text that stays the same when the same program runs again. */
    public static String text(Object value) {
        Class<?> type = value.getClass();
        if (type.getModule().isNamed()) return CODE.get(type); // Java's own fields cannot be read
        List<String> fields = Fields.declared(type)
                .map(field -> Collections.singletonList(Fields.read(field, value)))
                .map(field ->
                        CodeHash.ofValues(field, true, CodeHash.Basis.SOURCE).hash())
                .toList();
        return CODE.get(type) + fields;
    }

    private static String classFile(Class<?> type) {
        if (CellBytecode.isFromCell(type))
            return CellBytecode.read(type).map(CodeSummary::hash).orElse("");
        try (InputStream bytes = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            return bytes == null ? type.getName() : DigestUtils.sha256Hex(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException("a private run needs to read the class " + type.getName() + ", got " + e, e);
        }
    }
}
