package grapevine.kernel.internal.values;

import java.lang.invoke.CallSite;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodHandles.Lookup;
import java.lang.invoke.MethodType;
import java.lang.invoke.MutableCallSite;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Binds the code of cells to the notebook's variables and methods by name, as Python does with its globals.
 *
 * <p>JShell binds code to one version of each, and compiles the code again after an edit. That would leave existing
 * lambdas with old versions, and replace the classes of existing objects. With late binding, both go on working.
 */
public final class Linker {

    /** Begins the names of the methods through which code reads and writes a variable. */
    public static final String ACCESSOR = "variable$";

    /** The class loader of cells. */
    public interface Owner {
        Linker linker();
    }

    private final ClassLoader loader;
    private final Variables variables = new Variables();
    private final Map<String, CompiledSnippet> snippets = new ConcurrentHashMap<>(); // by wrapper
    private final Map<String, MemberReference> methods = new ConcurrentHashMap<>(); // the latest, by signature
    private final Map<String, MutableCallSite> calls = new ConcurrentHashMap<>(); // by signature
    private final Queue<String> initialised = new ConcurrentLinkedQueue<>();
    private final AtomicLong revision = new AtomicLong();
    private volatile Set<String> current = Set.of();

    public Linker(ClassLoader loader) {
        this.loader = loader;
    }

    /** Links the use of a variable; called by the virtual machine. */
    public static CallSite variable(Lookup caller, String name, MethodType type, String wrapper) {
        Linker linker = of(caller);
        Field field = linker.field(wrapper, name);
        return linker.variables.of(field).site(field, type.parameterCount() == 0);
    }

    /** Links the call of a method; called by the virtual machine. */
    public static CallSite method(Lookup caller, String name, MethodType type, String wrapper) {
        return of(caller).site(new MemberReference(wrapper, name, type.toMethodDescriptorString()));
    }

    /** Called by the static initialisers of the cells' classes. */
    public static void initialising(Class<?> type) {
        ((Owner) type.getClassLoader()).linker().initialised.add(WrapperNames.wrapperOf(type.getName()));
    }

    /** The wrappers of the classes that were initialised since the last call. */
    List<String> takeInitialised() {
        return Stream.generate(initialised::poll).takeWhile(Objects::nonNull).toList();
    }

    private static Linker of(Lookup caller) {
        return ((Owner) caller.lookupClass().getClassLoader()).linker();
    }

    /** The class as it runs in the kernel. */
    public static byte[] lateBound(byte[] code) {
        return new LateBindingRewriter().rewrite(code);
    }

    public Variables variables() {
        return variables;
    }

    /** Takes note of classes that JShell has compiled together, by their names. */
    public void add(Map<String, byte[]> classes) {
        Map<String, List<byte[]>> byWrapper = classes.keySet().stream()
                .sorted()
                .collect(Collectors.groupingBy(
                        WrapperNames::wrapperOf, Collectors.mapping(classes::get, Collectors.toList())));
        byWrapper.forEach((wrapper, code) -> snippets.computeIfAbsent(wrapper, any -> new CompiledSnippet(code)));
        for (String wrapper : byWrapper.keySet())
            for (MemberReference used : snippet(wrapper).deferredUses)
                if (!used.isMethod()) variables.capture(used.name());
    }

    /** Sets the wrappers of the present classes and methods. All code calls these, if their signatures fit. */
    public synchronized void bind(List<String> wrappers) {
        current = Set.copyOf(wrappers);
        revision.incrementAndGet();
        Map<String, MemberReference> latest = new HashMap<>();
        for (String wrapper : wrappers)
            snippet(wrapper).signatures.forEach((method, signature) -> latest.put(signature, method));
        latest.forEach((signature, method) -> {
            MutableCallSite site = calls.get(signature);
            if (method.equals(methods.put(signature, method)) || site == null) return;
            site.setTarget(handle(method));
            MutableCallSite.syncAll(new MutableCallSite[] {site});
        });
    }

    /** Whether two versions of a class differ only in line numbers, and in links that are bound late anyway. */
    public boolean areEquivalent(byte[] one, byte[] other) {
        return Arrays.equals(new ComparableForm().rewrite(one), new ComparableForm().rewrite(other));
    }

    /** The class with plain links to the present variables and methods, so that it runs without the kernel. */
    public byte[] standalone(byte[] code) {
        return new StandaloneForm().rewrite(code);
    }

    /** A number that changes whenever a class from {@link #standalone} may be out of date. */
    public long revision() {
        return revision.get();
    }

    /** Whether a class is part of a type's declaration, and not of a variable's or a method's. */
    public boolean isOfType(String className) {
        return snippet(WrapperNames.wrapperOf(className)).signatures.isEmpty();
    }

    /** Whether a class belongs to the wrappers that were bound last. */
    public boolean isCurrent(String className) {
        return current.contains(WrapperNames.wrapperOf(className));
    }

    /** Whether a wrapper has several methods. */
    public boolean hasOverloads(String wrapper) {
        return snippet(wrapper).signatures.size() > 1;
    }

    /** Whether the declaration that contains a class has static fields whose values are computed. */
    public boolean hasStaticFields(String className) {
        return snippet(WrapperNames.wrapperOf(className)).hasStaticFields;
    }

    /** Whether the classes of a wrapper have such fields besides the constants of enums. */
    public boolean hasStaticState(String wrapper) {
        return snippet(wrapper).hasStaticState;
    }

    /** The accessible field of a variable's declaration. */
    public Field field(String wrapper, String name) {
        try {
            Field field = loader.loadClass(wrapper).getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Bug: the variable " + name + " cannot be found", e);
        }
    }

    /** What a wrapper contains; nothing if there is none of this name, which a string in a cell may suggest. */
    CompiledSnippet snippet(String wrapper) {
        return snippets.getOrDefault(wrapper, CompiledSnippet.EMPTY);
    }

    /** The version of a method that a call reaches now. */
    MemberReference target(MemberReference call) {
        return methods.getOrDefault(signature(call), call);
    }

    private String signature(MemberReference member) {
        return snippet(member.wrapper()).signatures.getOrDefault(member, member.toString());
    }

    private synchronized CallSite site(MemberReference call) {
        return calls.computeIfAbsent(signature(call), any -> new MutableCallSite(handle(target(call))));
    }

    private MethodHandle handle(MemberReference method) {
        try {
            Class<?> wrapper = loader.loadClass(method.wrapper());
            MethodType type = MethodType.fromMethodDescriptorString(method.descriptor(), loader);
            return MethodHandles.privateLookupIn(wrapper, MethodHandles.lookup())
                    .findStatic(wrapper, method.name(), type)
                    .asFixedArity();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Bug: the method " + method.name() + " cannot be linked", e);
        }
    }

    private final class ComparableForm extends LinkRewriter {
        @Override
        void link(MethodVisitor code, int opcode, MemberReference member) {
            redirect(code, opcode, member, signature(member));
        }

        @Override
        boolean keepsLineNumbers() {
            return false;
        }
    }

    private final class StandaloneForm extends LinkRewriter {
        @Override
        void link(MethodVisitor code, int opcode, MemberReference member) {
            redirect(code, opcode, member, member.isMethod() ? target(member).wrapper() : holder(code, member));
        }

        /** If the variable has another type now, the old field gets a copy, or else the code fails as it does here. */
        private String holder(MethodVisitor code, MemberReference member) {
            Field field = field(member.wrapper(), member.name());
            Variable variable = variables.of(field);
            Optional<Field> holder = variable.holderFor(field);
            if (holder.isPresent()) return holder.get().getDeclaringClass().getName();
            revision.incrementAndGet(); // a copy does not follow assignments
            variable.copyTo(field).ifPresent(problem -> fail(code, problem));
            return member.wrapper();
        }

        /** Unlike a {@code throw}, a call leaves the method's stack map valid. */
        private static void fail(MethodVisitor code, String message) {
            String type = "(Ljava/lang/Object;Ljava/lang/String;)Ljava/lang/Object;";
            code.visitInsn(Opcodes.ACONST_NULL);
            code.visitLdcInsn(message);
            code.visitMethodInsn(Opcodes.INVOKESTATIC, "java/util/Objects", "requireNonNull", type, false);
            code.visitInsn(Opcodes.POP);
        }
    }
}
