package grapevine.lab.code;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Checks that a user's object or lambda has no place in which one call could leave something for another. All that it
 * holds or reads from static fields must be immutable, and its code must assign no static field, which is what a
 * notebook's variables are. The code of libraries is not read.
 */
public final class StatelessCode {
    private static final Set<Class<?>> SCALARS = Set.of(
            String.class,
            Boolean.class,
            Character.class,
            Byte.class,
            Short.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class);

    private final Class<?> origin, trusted;
    private final Consumer<String> onCall, onState;
    private final Set<Class<?>> read = new HashSet<>();
    private final Set<Object> open = Collections.newSetFromMap(new IdentityHashMap<>());

    /**
     * A checker that reads each class once.
     *
     * @param origin a class of the user; those from its folder or jar, and those from cells, are the user's too
     * @param trusted a class whose objects may be held although they change
     * @param onCall gets each call of a library in the user's code, such as {@code java/lang/Math.abs(D)D}
     * @param onState gets a description of each place that can change
     */
    public StatelessCode(Class<?> origin, Class<?> trusted, Consumer<String> onCall, Consumer<String> onState) {
        this.origin = origin;
        this.trusted = trusted;
        this.onCall = onCall;
        this.onState = onState;
    }

    /** Checks a value with all that it holds and calls. The place names it in a description. */
    public synchronized void check(Object value, String place) {
        if (value == null || SCALARS.contains(value.getClass()) || trusted.isInstance(value) || !open.add(value))
            return;
        try {
            checkContents(value, place);
        } finally {
            open.remove(value);
        }
    }

    private void checkContents(Object value, String place) {
        Class<?> type = value.getClass();
        boolean unmodifiable = type.getName().startsWith("java.util.ImmutableCollections$");
        if (unmodifiable && value instanceof Collection<?> all) all.forEach(one -> check(one, place));
        else if (unmodifiable && value instanceof Map<?, ?> map)
            map.forEach((key, one) -> {
                check(key, place);
                check(one, place);
            });
        else if (isUsers(type) || !(value instanceof Enum<?>)) checkFields(value, type, place);
    }

    private void checkFields(Object value, Class<?> type, String place) {
        if (type == Object.class || type == Record.class || type == Enum.class) return;
        if (!isUsers(type) && !(type.isRecord() && CodeHash.isToolkit(type))) {
            onState.accept("the " + type.getSimpleName() + " in " + place);
            return;
        }
        readCode(type.isHidden() ? load(type.getName().replaceFirst("\\$\\$Lambda.*", ""), type) : type);
        for (Field field : Fields.declared(type).toList()) {
            String name = type.isHidden() || field.isSynthetic() ? place : "the field " + field.getName();
            if (Modifier.isFinal(field.getModifiers())) check(Fields.read(field, value), name);
            else onState.accept(name + ", which is not final");
        }
        checkFields(value, type.getSuperclass(), place);
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean isUsers(Class<?> type) {
        return !type.isArray()
                && (CellBytecode.isFromCell(origin)
                        ? CellBytecode.isFromCell(type) || type.getClassLoader() == origin.getClassLoader()
                        : type.getProtectionDomain() == origin.getProtectionDomain());
    }

    private void readCode(Class<?> type) {
        if (!isUsers(type) || !read.add(type)) return;
        ClassNode code = new ClassNode();
        new ClassReader(CellCode.bytes(type)).accept(code, ClassReader.SKIP_DEBUG);
        readCode(load(code.superName, type));
        code.interfaces.forEach(name -> readCode(load(name, type)));
        for (MethodNode method : code.methods) {
            // What computed a variable or a constant has run already, but its lambdas may run again.
            boolean hasRun = method.name.equals("<clinit>")
                    || (method.name.startsWith("do_it$") && method.desc.startsWith("()"));
            for (AbstractInsnNode instruction : method.instructions)
                if (!hasRun || instruction instanceof InvokeDynamicInsnNode) readInstruction(instruction, type);
        }
    }

    private void readInstruction(AbstractInsnNode instruction, Class<?> in) {
        if (instruction instanceof MethodInsnNode call) follow(call.owner, call.name + call.desc, in);
        else if (instruction instanceof InvokeDynamicInsnNode lambda) {
            for (Object argument : lambda.bsmArgs)
                if (argument instanceof Handle call) follow(call.getOwner(), call.getName() + call.getDesc(), in);
        } else if (instruction instanceof FieldInsnNode field) {
            if (field.getOpcode() == Opcodes.PUTSTATIC) onState.accept("an assignment to the variable " + field.name);
            else if (field.getOpcode() == Opcodes.GETSTATIC) checkStatic(load(field.owner, in), field.name);
        }
    }

    private void follow(String owner, String method, Class<?> from) {
        Class<?> type = load(owner, from);
        if (isUsers(type)) readCode(type);
        else onCall.accept(owner + "." + method);
    }

    /** The field may be inherited. The compiler's own tables, as for a switch, are out of the user's reach. */
    private void checkStatic(Class<?> owner, String name) {
        if (!isUsers(owner)) return;
        for (Field field : owner.getDeclaredFields())
            if (field.getName().equals(name) && Modifier.isStatic(field.getModifiers()) && !field.isSynthetic())
                check(Fields.read(field, null), "the variable " + name);
        if (!owner.isInterface()) checkStatic(owner.getSuperclass(), name);
        for (Class<?> parent : owner.getInterfaces()) checkStatic(parent, name);
    }

    private static Class<?> load(String name, Class<?> from) {
        return CellCode.load(name.replace('/', '.'), from.getClassLoader());
    }
}
