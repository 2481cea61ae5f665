package grapevine.lab.code;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.nio.ByteBuffer;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;

/**
 * The compiled classes that were typed into a notebook, and the notebook's variables that they read. JShell keeps such a
 * variable in a static field, which would silently be 0 on another machine.
 */
public final class CellCode {
    static final String COMPUTES = "do_it$"; // in the names of the methods that compute a variable
    static final String LAMBDA = "lambda$"; // begins the name of a method that holds the body of a lambda
    private static final String COMPUTES_VAR = "do_it$Aux"; // the same for one that is declared with var
    private static final int VERSION_AT = 6; // the offset of the major version in a class file

    private final List<String> omitted;

    public final Map<String, byte[]> classes = new LinkedHashMap<>();
    public final List<Field> variables = new ArrayList<>();

    /** The final static fields of the classes. */
    public final List<Field> constants = new ArrayList<>();

    /** The classes that they use from jars or folders that the notebook added. */
    final Set<Class<?>> fromAddedJars = new LinkedHashSet<>();

    /** The string literals in their code. */
    final Set<String> texts = new LinkedHashSet<>();

    final Set<FileUse> fileUses = EnumSet.noneOf(FileUse.class);

    /** The methods of DJL's arrays and managers that they call. */
    public final Set<String> arrayCalls = new LinkedHashSet<>();

    /** All methods that they call, as {@code java/util/List.of}. */
    private final Set<String> calls = new LinkedHashSet<>();

    public CellCode() {
        this(false);
    }

    /**
     * A class file as the running Java loads it. One of a later compiler only needs to name this version, since new
     * syntax either becomes old instructions or calls new classes.
     */
    public static byte[] loadable(byte[] code) {
        int running = ClassFile.latestMajorVersion();
        ByteBuffer lowered = ByteBuffer.wrap(code.clone());
        if (lowered.getShort(VERSION_AT) > running) lowered.putShort(VERSION_AT, (short) running);
        return lowered.array();
    }

    /** @param withoutVar whether {@link #addAround} also ignores what computes a {@code var}, unlike in stored keys */
    CellCode(boolean withoutVar) {
        omitted = withoutVar ? List.of(COMPUTES, COMPUTES_VAR) : List.of(COMPUTES);
    }

    /** Whether a class from a cell, or what it uses, has this call; true if not all of that code is at hand. */
    public static boolean mayCall(Class<?> type, String method) {
        if (CodeHash.of(type).isEmpty()) return true;
        CellCode code = new CellCode();
        code.add(type);
        return code.calls.contains(method)
                || !code.fromAddedJars.isEmpty()
                || code.variables.stream().anyMatch(field -> !field.getType().isPrimitive());
    }

    /** Adds a class and those that it refers to, unless they come from a jar or folder, which all machines have. */
    public void add(Class<?> type) {
        add(type, name -> name.contains(COMPUTES));
    }

    /**
     * Adds the class in which a lambda was written. Its whole statement counts, but only what its lambdas refer to is
     * added, and not the variable that it declares.
     *
     * @param onlyLambdas whether the rest of a method around it is left out too
     */
    void addAround(Class<?> lambda, boolean onlyLambdas) {
        Class<?> host = lambda.getNestHost();
        add(host, name -> onlyLambdas ? !name.startsWith(LAMBDA) : omitted.contains(name));
        variables.removeIf(field -> field.getDeclaringClass() == host);
        classes.put(host.getName(), bytes(host));
    }

    private void add(Class<?> type, Predicate<String> leftOut) {
        if (!typed(type) || classes.containsKey(type.getName())) return;
        Set<String> types = new LinkedHashSet<>();
        classes.put(type.getName(), compiled(type, types, leftOut));
        for (String name : types) {
            Class<?> used = load(name.replace('/', '.'), type.getClassLoader());
            if (!typed(used) && used.getClassLoader() == type.getClassLoader()) fromAddedJars.add(used);
            add(used);
        }
        for (Field field : type.getDeclaredFields())
            if (Modifier.isStatic(field.getModifiers()))
                (Modifier.isFinal(field.getModifiers()) ? constants : variables).add(field);
    }

    private static boolean typed(Class<?> type) {
        if (type.getClassLoader() == null || type.isArray()) return false;
        CodeSource source = type.getProtectionDomain().getCodeSource();
        URL file = source == null ? null : source.getLocation();
        return file == null;
    }

    static Class<?> load(String name, ClassLoader loader) {
        try {
            return Class.forName(name, false, loader);
        } catch (ClassNotFoundException | LinkageError missing) {
            return Object.class; // an optional library that is not there
        }
    }

    /**
     * The class without the code that computes a variable, which may refer to anything.
     *
     * @param types receives the names of the classes that it refers to
     */
    private byte[] compiled(Class<?> type, Set<String> types, Predicate<String> leftOut) {
        Remapper names = new Remapper(Opcodes.ASM9) {
            @Override
            public String map(String name) {
                types.add(name);
                return name;
            }

            @Override
            public String mapMethodName(String owner, String name, String descriptor) {
                FileUse.of(owner, name, descriptor).forEach(fileUses::add);
                calls.add(owner + "." + name);
                if (owner.startsWith("ai/djl/ndarray/ND")) arrayCalls.add(name);
                return name;
            }

            @Override
            public Object mapValue(Object constant) {
                if (constant instanceof String text) texts.add(text);
                return super.mapValue(constant);
            }
        };
        ClassWriter writer = new ClassWriter(0);
        ClassVisitor rest = new ClassVisitor(Opcodes.ASM9, new ClassRemapper(writer, names)) {
            @Override
            public MethodVisitor visitMethod(int access, String name, String type, String generic, String[] thrown) {
                return leftOut.test(name) ? null : super.visitMethod(access, name, type, generic, thrown);
            }
        };
        new ClassReader(bytes(type)).accept(rest, 0);
        return writer.toByteArray();
    }

    static byte[] bytes(Class<?> type) {
        String file = type.getName().replace('.', '/') + ".class";
        try (InputStream code = type.getClassLoader().getResourceAsStream(file)) {
            if (code == null)
                throw new IllegalArgumentException(
                        "on(cluster) needs a kernel that knows the code of " + Text.name(type) + "; Grapevine's does");
            return code.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
