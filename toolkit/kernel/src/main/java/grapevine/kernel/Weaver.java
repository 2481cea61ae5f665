package grapevine.kernel;

import java.lang.invoke.CallSite;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.HashSet;
import java.util.Set;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodTooLargeException;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.RecordComponentVisitor;
import org.objectweb.asm.Type;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Inserts checks into compiled cells that ask "was this cell cancelled?", at the start of each method and before each
 * jump back. A call that would end the process asks {@link Exits} first.
 *
 * <p>A check is an {@code invokedynamic} instruction without arguments or result, so it fits between any two
 * instructions. The {@link Cancellation} of the loader decides what it calls: normally nothing at all, which the
 * just-in-time compiler removes, so loops are unrolled and vectorized as if they had no checks.
 */
final class Weaver extends ClassVisitor {
    private static final Logger LOG = LoggerFactory.getLogger("grapevine.kernel");

    private static final String QUESTION = "cancelled";
    private static final String NOTHING_TO_NOTHING = "()V";
    private static final Set<String> EXITS =
            Set.of("java/lang/System.exit", "java/lang/Runtime.exit", "java/lang/Runtime.halt");
    private static final Handle BOOTSTRAP = new Handle(
            Opcodes.H_INVOKESTATIC,
            Type.getInternalName(Cancellation.class),
            "site",
            MethodType.methodType(CallSite.class, MethodHandles.Lookup.class, String.class, MethodType.class)
                    .toMethodDescriptorString(),
            false);

    /** The methods by which libraries describe a record, which they may do after an interrupt. */
    private final Set<String> describing = new HashSet<>();

    private Weaver(ClassVisitor next) {
        super(Opcodes.ASM9, next);
    }

    /** Returns the class with checks, or unchanged if it is newer than this library or would grow too large. */
    static byte[] woven(byte[] compiled) {
        try {
            ClassReader reader = new ClassReader(compiled);
            ClassWriter writer = new ClassWriter(reader, 0);
            reader.accept(new Weaver(writer), 0);
            return writer.toByteArray();
        } catch (IllegalArgumentException | MethodTooLargeException e) {
            LOG.warn("an interrupt will not stop the loops of a class at once", e);
            return compiled;
        }
    }

    @Override
    public RecordComponentVisitor visitRecordComponent(String name, String type, String signature) {
        describing.add(name + "()" + type);
        return super.visitRecordComponent(name, type, signature);
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String type, String signature, String[] exceptions) {
        MethodVisitor method = super.visitMethod(access, name, type, signature, exceptions);
        return new MethodVisitor(Opcodes.ASM9, method) {

            private final Set<Label> passed = new HashSet<>();

            @Override
            public void visitCode() {
                super.visitCode();
                if (!name.startsWith("<") && !describing.contains(name + type)) ask();
            }

            @Override
            public void visitLabel(Label label) {
                passed.add(label);
                super.visitLabel(label);
            }

            @Override
            public void visitJumpInsn(int instruction, Label target) {
                askBeforeJumpBack(target);
                super.visitJumpInsn(instruction, target);
            }

            @Override
            public void visitTableSwitchInsn(int min, int max, Label otherwise, Label... cases) {
                askBeforeJumpBack(otherwise, cases);
                super.visitTableSwitchInsn(min, max, otherwise, cases);
            }

            @Override
            public void visitLookupSwitchInsn(Label otherwise, int[] keys, Label[] cases) {
                askBeforeJumpBack(otherwise, cases);
                super.visitLookupSwitchInsn(otherwise, keys, cases);
            }

            @Override
            public void visitMethodInsn(int instruction, String owner, String name, String type, boolean isInterface) {
                if (EXITS.contains(owner + "." + name))
                    super.visitMethodInsn(
                            Opcodes.INVOKESTATIC,
                            Type.getInternalName(Exits.class),
                            "check",
                            NOTHING_TO_NOTHING,
                            false);
                super.visitMethodInsn(instruction, owner, name, type, isInterface);
            }

            private void askBeforeJumpBack(Label target, Label... others) {
                boolean back = passed.contains(target);
                for (Label other : others) back |= passed.contains(other);
                if (back) ask();
            }

            private void ask() {
                super.visitInvokeDynamicInsn(QUESTION, NOTHING_TO_NOTHING, BOOTSTRAP);
            }
        };
    }
}
