package grapevine.kernel.internal.values;

import java.lang.invoke.CallSite;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.List;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Turns each use of a variable or a method of the notebook into an {@code invokedynamic} instruction, which the {@link
 * Linker} binds. That of a variable stands in an accessor, since a {@code NullPointerException} then still names it.
 */
final class LateBindingRewriter extends LinkRewriter {

    /**
     * Begins the names of the methods that read and write a wrapper's own field. A method handle for the field itself would
     * keep loops from being vectorized.
     */
    static final String FIELD = "field$";

    @Override
    void link(MethodVisitor code, int opcode, MemberReference member) {
        if (member.isMethod()) invoke(code, "method", member, member.descriptor());
        else {
            MemberReference accessor = accessor(Linker.ACCESSOR, member, opcode == Opcodes.GETSTATIC);
            redirect(code, Opcodes.INVOKESTATIC, accessor, member.wrapper());
        }
    }

    /** A static initialiser tells the linker when it runs. */
    @Override
    public MethodVisitor visitMethod(int access, String name, String type, String generic, String[] thrown) {
        MethodVisitor code = super.visitMethod(access, name, type, generic, thrown);
        if (!name.equals("<clinit>")) return code;
        return new MethodVisitor(Opcodes.ASM9, code) {
            @Override
            public void visitCode() {
                super.visitCode();
                visitLdcInsn(Type.getObjectType(className()));
                visitMethodInsn(
                        Opcodes.INVOKESTATIC,
                        Type.getInternalName(Linker.class),
                        "initialising",
                        "(Ljava/lang/Class;)V",
                        false);
            }
        };
    }

    @Override
    public FieldVisitor visitField(int access, String name, String type, String generic, Object constant) {
        MemberReference.of(className(), name, type).ifPresent(variable -> {
            for (String prefix : List.of(Linker.ACCESSOR, FIELD)) {
                addAccessor(prefix, variable, true);
                addAccessor(prefix, variable, false);
            }
        });
        return super.visitField(access, name, type, generic, constant);
    }

    private static MemberReference accessor(String prefix, MemberReference variable, boolean reads) {
        String type = reads ? "()" + variable.descriptor() : "(" + variable.descriptor() + ")V";
        return new MemberReference(variable.wrapper(), prefix + variable.name(), type);
    }

    private void addAccessor(String prefix, MemberReference variable, boolean reads) {
        MemberReference accessor = accessor(prefix, variable, reads);
        Type type = Type.getType(variable.descriptor());
        MethodVisitor code = cv.visitMethod(
                Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC, accessor.name(), accessor.descriptor(), null, null);
        code.visitCode();
        if (!reads) code.visitVarInsn(type.getOpcode(Opcodes.ILOAD), 0);
        if (prefix.equals(FIELD))
            redirect(code, reads ? Opcodes.GETSTATIC : Opcodes.PUTSTATIC, variable, variable.wrapper());
        else invoke(code, "variable", variable, accessor.descriptor());
        code.visitInsn(reads ? type.getOpcode(Opcodes.IRETURN) : Opcodes.RETURN);
        code.visitMaxs(0, 0);
        code.visitEnd();
    }

    private static void invoke(MethodVisitor code, String bootstrap, MemberReference member, String descriptor) {
        String type = MethodType.methodType(
                        CallSite.class, MethodHandles.Lookup.class, String.class, MethodType.class, String.class)
                .toMethodDescriptorString();
        Handle handle = new Handle(Opcodes.H_INVOKESTATIC, Type.getInternalName(Linker.class), bootstrap, type, false);
        code.visitInvokeDynamicInsn(member.name(), descriptor, handle, member.wrapper());
    }
}
