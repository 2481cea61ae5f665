package grapevine.kernel.internal.values;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** What the bytecode of a wrapper and its nested classes declares, and which parts of the notebook it uses. */
final class CompiledSnippet {
    static final CompiledSnippet EMPTY = new CompiledSnippet(List.of());

    /** The name and generic signature of each of its variables and methods. */
    final Map<MemberReference, String> signatures = new HashMap<>();

    /** The variables that its statement or method reads, and the methods that it calls. */
    final Set<MemberReference> uses = new LinkedHashSet<>();

    /** The same for its lambdas and classes, whose code may run much later. */
    final Set<MemberReference> deferredUses = new LinkedHashSet<>();

    /** The binary names of the classes whose methods its statement or method calls. */
    final Set<String> called = new HashSet<>();

    /** The names of the variables to which it may assign. */
    final Set<String> assigned = new LinkedHashSet<>();

    /** The wrappers of the classes that it declares or names. */
    final Set<String> types = new LinkedHashSet<>();

    /** Whether a class in it has a static field whose value is computed, such as the constant of an enum. */
    boolean hasStaticFields;

    /** Whether one of them is not such a constant. */
    boolean hasStaticState;

    /** For each name of a method, all that such methods use or call within the notebook, also methods of classes. */
    private final Map<String, Body> bodies = new HashMap<>();

    private record Body(Set<MemberReference> uses, Set<MemberReference> calls) {}

    CompiledSnippet(List<byte[]> classes) {
        for (byte[] code : classes) {
            types.addAll(WrapperNames.typesIn(new String(code, StandardCharsets.UTF_8)));
            ClassReader reader = LinkRewriter.reader(code);
            reader.accept(new Scanner(reader.getClassName()), ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        }
    }

    /** The variables and methods that its static initialisers use, also through methods of the notebook's classes. */
    Set<MemberReference> initialiserUses(Function<String, CompiledSnippet> snippets) {
        Set<MemberReference> found = new LinkedHashSet<>();
        collect("<clinit>", snippets, found, new HashSet<>());
        return found;
    }

    private void collect(
            String method,
            Function<String, CompiledSnippet> snippets,
            Set<MemberReference> found,
            Set<MemberReference> visited) {
        Body body = bodies.get(method);
        if (body == null) return;
        found.addAll(body.uses());
        for (MemberReference call : body.calls())
            if (visited.add(call)) snippets.apply(call.wrapper()).collect(call.name(), snippets, found, visited);
    }

    private final class Scanner extends ClassVisitor {
        private final String className;

        Scanner(String className) {
            super(Opcodes.ASM9);
            this.className = className;
        }

        @Override
        public FieldVisitor visitField(int access, String name, String type, String generic, Object constant) {
            declare(access, name, type, generic);
            if (isOwnStatic(access) && constant == null && !WrapperNames.isWrapper(className)) {
                hasStaticFields = true;
                hasStaticState |= (access & Opcodes.ACC_ENUM) == 0;
            }
            return null;
        }

        @Override
        public MethodVisitor visitMethod(int access, String name, String type, String generic, String[] thrown) {
            if (!name.startsWith("<")) declare(access, name, type, generic);
            boolean atOnce = WrapperNames.isWrapper(className) && isOwnStatic(access);
            Set<MemberReference> used = atOnce ? uses : deferredUses;
            Body body = bodies.computeIfAbsent(name, any -> new Body(new HashSet<>(), new HashSet<>()));
            return new MethodVisitor(Opcodes.ASM9) {
                @Override
                public void visitFieldInsn(int opcode, String owner, String field, String descriptor) {
                    if (opcode == Opcodes.GETSTATIC) call(owner, "<clinit>", "()V");
                    MemberReference.of(owner, field, descriptor).ifPresent(variable -> {
                        if (opcode == Opcodes.GETSTATIC) use(variable);
                        else assigned.add(field);
                    });
                }

                @Override
                public void visitMethodInsn(int opcode, String owner, String method, String descriptor, boolean face) {
                    call(owner, method, descriptor);
                    if (atOnce) called.add(owner.replace('/', '.'));
                    if (opcode == Opcodes.INVOKESTATIC)
                        MemberReference.of(owner, method, descriptor).ifPresent(this::use);
                }

                @Override
                public void visitInvokeDynamicInsn(String method, String descriptor, Handle factory, Object... parts) {
                    for (Object part : parts)
                        if (part instanceof Handle lambda) call(lambda.getOwner(), lambda.getName(), lambda.getDesc());
                }

                private void use(MemberReference member) {
                    used.add(member);
                    body.uses().add(member);
                }

                private void call(String owner, String method, String descriptor) {
                    String wrapper = WrapperNames.wrapperOf(owner);
                    if (!wrapper.isEmpty() && !WrapperNames.isWrapper(owner))
                        body.calls().add(new MemberReference(wrapper, method, descriptor));
                }
            };
        }

        private void declare(int access, String name, String type, String generic) {
            if (!isOwnStatic(access)) return;
            MemberReference.of(className, name, type)
                    .ifPresent(member -> signatures.put(member, name + " " + (generic == null ? type : generic)));
        }

        private static boolean isOwnStatic(int access) {
            return (access & (Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC)) == Opcodes.ACC_STATIC;
        }
    }
}
