package grapevine.kernel.internal.values;

import java.nio.ByteBuffer;
import java.util.Optional;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Copies a class, and lets a subclass replace each instruction that uses a variable or a method of the notebook. */
abstract class LinkRewriter extends ClassVisitor {
    private static final int VERSION_AT = 4;

    private String className;

    LinkRewriter() {
        super(Opcodes.ASM9, new ClassWriter(ClassWriter.COMPUTE_MAXS));
    }

    /** Also reads the classes of a JDK that is newer than ASM: no cell may run without its links. */
    static ClassReader reader(byte[] code) {
        ByteBuffer copy = ByteBuffer.wrap(code.clone());
        int version = copy.getInt(VERSION_AT);
        byte[] bytes = copy.putInt(VERSION_AT, Opcodes.V17).array();
        ClassReader reader = new ClassReader(bytes);
        copy.putInt(VERSION_AT, version);
        return reader;
    }

    final byte[] rewrite(byte[] code) {
        ClassReader reader = reader(code);
        className = reader.getClassName();
        reader.accept(this, 0);
        return ((ClassWriter) cv).toByteArray();
    }

    /** Writes what replaces a {@code GETSTATIC}, {@code PUTSTATIC} or {@code INVOKESTATIC}. */
    abstract void link(MethodVisitor code, int opcode, MemberReference member);

    boolean keepsLineNumbers() {
        return true;
    }

    final String className() {
        return className;
    }

    /** Writes the same instruction for the member of another class. */
    static void redirect(MethodVisitor code, int opcode, MemberReference member, String wrapper) {
        String owner = wrapper.replace('.', '/');
        if (member.isMethod()) code.visitMethodInsn(opcode, owner, member.name(), member.descriptor(), false);
        else code.visitFieldInsn(opcode, owner, member.name(), member.descriptor());
    }

    @Override
    public MethodVisitor visitMethod(int access, String method, String type, String generic, String[] thrown) {
        return new MethodVisitor(Opcodes.ASM9, super.visitMethod(access, method, type, generic, thrown)) {
            @Override
            public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
                boolean initialises = opcode == Opcodes.PUTSTATIC && owner.equals(className) && method.equals("do_it$");
                Optional<MemberReference> variable = MemberReference.of(owner, name, descriptor);
                if (variable.isPresent() && !initialises) link(mv, opcode, variable.get());
                else super.visitFieldInsn(opcode, owner, name, descriptor);
            }

            @Override
            public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean face) {
                Optional<MemberReference> called = MemberReference.of(owner, name, descriptor);
                if (called.isPresent() && opcode == Opcodes.INVOKESTATIC && !owner.equals(className))
                    link(mv, opcode, called.get());
                else super.visitMethodInsn(opcode, owner, name, descriptor, face);
            }

            @Override
            public void visitLineNumber(int line, Label start) {
                if (keepsLineNumbers()) super.visitLineNumber(line, start);
            }
        };
    }
}
