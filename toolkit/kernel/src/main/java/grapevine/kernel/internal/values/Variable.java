package grapevine.kernel.internal.values;

import java.lang.invoke.CallSite;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.MutableCallSite;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * A variable of the notebook. JShell makes a static field for each of its declarations, and one of them holds the value.
 * Code reads and writes that one, whichever it was compiled against. If their types are equal, the just-in-time compiler
 * makes this a plain access to the field.
 *
 * <p>If the variable gets a type that existing lambdas and classes cannot read, they stay with the earlier value.
 */
public final class Variable {
    private final Map<String, Access> accesses = new HashMap<>(); // by type
    private final Map<String, Field> earlier = new HashMap<>(); // by type
    private final BooleanSupplier captured;
    private final String name;
    private Field holder;
    private String type;
    private String whyEmpty;
    private String refusedType;
    private String whyRefused;

    /** The call sites of all code that knows the variable by the type of this field. */
    private record Access(Field field, String type, MutableCallSite getter, MutableCallSite setter) {}

    Variable(Field first, BooleanSupplier captured) {
        this.captured = captured;
        name = first.getName();
        holder = first;
        type = typeOf(first);
        whyEmpty = "`" + name + "` has no value yet; its declaration cannot use it";
    }

    public String name() {
        return name;
    }

    /** The type that the value was declared with, as source code. */
    public synchronized String type() {
        return type;
    }

    /** Its erasure. */
    public synchronized Class<?> rawType() {
        return holder.getType();
    }

    /** The value; null also if there is none. */
    public synchronized Object value() {
        try {
            return whyEmpty == null ? holder.get(null) : null;
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("Bug: " + holder + " cannot be read", e);
        }
    }

    /** Whether code has ever assigned to it. */
    public synchronized boolean isAssigned() {
        return whyEmpty == null;
    }

    /** Why new code cannot read the value, if {@link #refuse} is in force. */
    public synchronized Optional<String> refusal() {
        return Optional.ofNullable(whyRefused);
    }

    /** Takes the value of this field, and frees the earlier one. */
    public synchronized void adopt(Field field) {
        if (whyEmpty == null && captured.getAsBoolean() && !canRead(holder, field)) earlier.put(type, holder);
        whyEmpty = null;
        moveTo(field);
    }

    /** Gives up the value; reading is an error with this message until code assigns another. */
    public synchronized void clear(Field field, String why) {
        whyEmpty = why;
        free(field);
        moveTo(field);
    }

    /** Lets another field stand for the variable, with the value that this field has. */
    public synchronized void moveTo(Field field) {
        Stream.of(holder, earlier.remove(typeOf(field)))
                .filter(old -> old != null && !old.equals(field) && !earlier.containsValue(old))
                .forEach(Variable::free);
        holder = field;
        type = typeOf(field);
        allow();
    }

    /** Makes reading an error for code that knows the variable by the type of this field. Such code can still assign. */
    public synchronized void refuse(Field field, String why) {
        refusedType = typeOf(field);
        whyRefused = why;
        accesses.values().forEach(this::bind);
    }

    /** Ends a refusal. */
    public synchronized void allow() {
        refusedType = null;
        whyRefused = null;
        accesses.values().forEach(this::bind);
    }

    public static String typeOf(Field field) {
        return WrapperNames.source(field.getGenericType());
    }

    /** The field with the value, if code that was compiled against the given one can use it as it is. */
    synchronized Optional<Field> holderFor(Field field) {
        return Optional.ofNullable(direct(typeOf(field)));
    }

    /** Whether code that knows the variable by this type has stayed with an earlier value. */
    synchronized boolean hasEarlierValue(String known) {
        return earlier.containsKey(known);
    }

    /** Copies the value into a field of another type; returns why that is impossible, if it is. */
    synchronized Optional<String> copyTo(Field field) {
        Optional<String> problem = problem(field, typeOf(field));
        if (problem.isEmpty()) set(field, value());
        return problem;
    }

    synchronized CallSite site(Field field, boolean reads) {
        Access access = accesses.computeIfAbsent(typeOf(field), known -> {
            Access made = new Access(
                    field,
                    known,
                    new MutableCallSite(MethodType.methodType(field.getType())),
                    new MutableCallSite(MethodType.methodType(void.class, field.getType())));
            bind(made);
            return made;
        });
        return reads ? access.getter() : access.setter();
    }

    /** The field that code uses which knows the variable by this type; null if its values have to be checked. */
    private Field direct(String known) {
        if (known.equals(type)) return whyEmpty == null ? holder : null;
        return known.equals(refusedType) ? null : earlier.get(known);
    }

    /** Whether code for one field can read all values of the other; type arguments are not checked, so must be equal. */
    private static boolean canRead(Field reader, Field other) {
        if (other.getType().isPrimitive()) return fits(Array.get(Array.newInstance(other.getType(), 1), 0), reader);
        String wanted = typeOf(reader);
        int arguments = wanted.indexOf('<');
        return reader.getType().isAssignableFrom(other.getType())
                && (arguments < 0 || typeOf(other).endsWith(wanted.substring(arguments)));
    }

    private void bind(Access access) {
        try {
            MethodHandles.Lookup lookup = MethodHandles.lookup();
            Field direct = direct(access.type());
            MethodHandle getter = direct != null
                    ? accessor(direct, access.getter().type())
                    : lookup.bind(this, "read", MethodType.methodType(Object.class, Access.class))
                            .bindTo(access);
            MethodHandle setter = direct != null
                    ? accessor(direct, access.setter().type())
                    : lookup.bind(this, "write", MethodType.methodType(void.class, Access.class, Object.class))
                            .bindTo(access);
            access.getter().setTarget(getter.asType(access.getter().type()));
            access.setter().setTarget(setter.asType(access.setter().type()));
            MutableCallSite.syncAll(new MutableCallSite[] {access.getter(), access.setter()});
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Bug: " + holder + " cannot be linked", e);
        }
    }

    private MethodHandle accessor(Field field, MethodType signature) throws ReflectiveOperationException {
        Class<?> wrapper = field.getDeclaringClass();
        return MethodHandles.privateLookupIn(wrapper, MethodHandles.lookup())
                .findStatic(wrapper, LateBindingRewriter.FIELD + name, signature);
    }

    @SuppressWarnings("unused") // called through a call site
    private synchronized Object read(Access access) {
        Optional<String> problem = problem(access.field(), access.type());
        if (problem.isPresent()) throw new IllegalStateException(problem.get());
        return value();
    }

    /** As in Python, the variable takes the type of a value that does not fit. */
    @SuppressWarnings("unused") // called through a call site
    private synchronized void write(Access access, Object value) {
        Field target = !access.type().equals(refusedType) && fits(value, holder) ? holder : access.field();
        set(target, value);
        if (whyEmpty != null || !target.equals(holder)) adopt(target);
    }

    private Optional<String> problem(Field field, String known) {
        if (whyEmpty != null) return Optional.of(whyEmpty);
        if (known.equals(refusedType)) return Optional.of(whyRefused);
        if (fits(value(), field)) return Optional.empty();
        String then = field.getType().getSimpleName(), now = holder.getType().getSimpleName();
        return Optional.of("this code needs `" + name + "` to have the type " + then + ", got "
                + (then.equals(now) ? "another version of it" : now) + "; declare it with that type again");
    }

    /** Whether Java assigns the value to the field, also by widening a number. */
    private static boolean fits(Object value, Field field) {
        if (!field.getType().isPrimitive())
            return value == null || field.getType().isInstance(value);
        try {
            Array.set(Array.newInstance(field.getType(), 1), 0, value);
            return true;
        } catch (IllegalArgumentException otherType) {
            return false;
        }
    }

    static void free(Field field) {
        if (!field.getType().isPrimitive()) set(field, null);
    }

    private static void set(Field field, Object value) {
        try {
            field.set(null, value);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("Bug: " + field + " cannot be set", e);
        }
    }
}
