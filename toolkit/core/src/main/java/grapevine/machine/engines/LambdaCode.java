package grapevine.machine.engines;

import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;

/**
 * Reads the bytecode of a lambda, to see whether it is pure. Trying it cannot show that: it may read a
 * notebook's variable, which is a static field, or do something else once in a hundred calls.
 *
 * <p>A lambda does not tell which method is its body, so all of its type in the same class are read.
 */
public final class LambdaCode {
    private static final String DJL = "ai/djl/", ARRAYS = "Lai/djl/ndarray/";
    private static final Pattern PURE_CLASSES = Pattern.compile(DJL + ".*|java/util/(stream|function)/.*"
            + "|java/util/(List|ArrayList|Arrays|Collection|Iterator|Objects|Optional)"
            + "|java/lang/(Math|Integer|Long|Float|Double|Boolean|Iterable|\\w*Exception)");
    private static final Pattern DRAWING = Pattern.compile("random.*|sample.*|truncatedNormal|dropout");

    private record Findings(boolean pure, boolean unconditional) {}

    private static final ClassValue<Findings> FINDINGS = new ClassValue<>() {
        @Override
        protected Findings computeValue(Class<?> lambda) {
            String home = lambda.getName().split("\\$\\$Lambda", -1)[0].replace('.', '/');
            if (shipped(lambda)) return new Findings(true, true);
            try {
                LambdaCode code = new LambdaCode(lambda.getClassLoader());
                boolean pure = code.lambdasArePure(home, lambda.getInterfaces()[0]);
                return new Findings(pure, pure && !code.branches);
            } catch (IOException | IllegalArgumentException unread) { // also a class that is newer than ASM
                System.getLogger(LambdaCode.class.getName()).log(System.Logger.Level.DEBUG, "no bytecode", unread);
                return new Findings(false, false);
            }
        }
    };

    private final ClassLoader loader;
    private final Set<String> visited = new HashSet<>();
    private boolean branches;

    private LambdaCode(ClassLoader loader) {
        this.loader = loader;
    }

    /** Whether the lambda of this class surely uses no static variable, random number, clock, file or the like. */
    public static boolean pure(Class<?> lambda) {
        return FINDINGS.get(lambda).pure();
    }

    /** Whether a class or a lambda is DJL's or this module's. A user's code may be packed into the same jar. */
    @SuppressWarnings("ReferenceEquality")
    public static boolean shipped(Class<?> type) {
        return type.getName().startsWith("ai.djl.")
                || (type.getName().startsWith("grapevine.")
                        && type.getProtectionDomain() == LambdaCode.class.getProtectionDomain());
    }

    /** Whether a lambda is pure, and has no condition or loop outside the code of libraries. */
    public static boolean unconditional(Class<?> lambda) {
        return FINDINGS.get(lambda).unconditional();
    }

    private boolean lambdasArePure(String home, Class<?> type) throws IOException {
        boolean found = false;
        for (MethodNode method : read(home).methods)
            for (AbstractInsnNode instruction : method.instructions)
                if (instruction instanceof InvokeDynamicInsnNode site && mayMake(site, type)) {
                    if (!harmless(site)) return false;
                    found = true;
                }
        return found;
    }

    /** Functions are so common that only those count that give arrays. */
    private static boolean mayMake(InvokeDynamicInsnNode site, Class<?> type) {
        if (!Type.getReturnType(site.desc).equals(Type.getType(type))) return false;
        return type != Function.class
                || ((Type) site.bsmArgs[2]).getReturnType().getDescriptor().startsWith(ARRAYS);
    }

    private boolean harmless(AbstractInsnNode instruction) throws IOException {
        branches |= instruction instanceof JumpInsnNode
                || instruction instanceof TableSwitchInsnNode
                || instruction instanceof LookupSwitchInsnNode;
        if (instruction instanceof MethodInsnNode call) return harmless(call.owner, call.name, call.desc);
        if (instruction instanceof FieldInsnNode field)
            return field.getOpcode() == Opcodes.GETSTATIC && field.owner.startsWith(DJL);
        if (instruction instanceof InvokeDynamicInsnNode site)
            for (Object argument : site.bsmArgs)
                if (argument instanceof Handle body && !harmless(body.getOwner(), body.getName(), body.getDesc()))
                    return false;
        return true;
    }

    private boolean harmless(String owner, String name, String descriptor) throws IOException {
        if (PURE_CLASSES.matcher(owner).matches()) return !DRAWING.matcher(name).matches();
        if (owner.startsWith("java/")) return false;
        if (!visited.add(owner + "." + name + descriptor)) return true;
        for (MethodNode method : read(owner).methods)
            if (method.name.equals(name) && method.desc.equals(descriptor)) {
                for (AbstractInsnNode instruction : method.instructions) if (!harmless(instruction)) return false;
                return (method.access & Opcodes.ACC_STATIC) != 0 && method.instructions.size() > 0;
            }
        return false;
    }

    private ClassNode read(String name) throws IOException {
        try (InputStream code = loader.getResourceAsStream(name + ".class")) {
            if (code == null) throw new IOException("the class loader does not give " + name);
            ClassNode type = new ClassNode();
            new ClassReader(code).accept(type, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
            return type;
        }
    }
}
