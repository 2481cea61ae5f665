package grapevine.lab.code;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.lang.reflect.InvocationTargetException;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Code that a later JDK has compiled. */
class LaterCompilerTest {
    private static final String NAME = "REPL.$JShell$12B$Mine";
    private static final int NEXT = Runtime.version().feature() + 1;
    private static final ClassLoader JARS = LaterCompilerTest.class.getClassLoader();

    /** A class with a lambda in its method {@code round}. */
    private static Map<String, byte[]> cell(int java, Consumer<MethodVisitor> body) {
        ClassWriter type = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.visit(java + 44, Opcodes.ACC_PUBLIC, NAME.replace('.', '/'), null, "java/lang/Object", null);
        MethodVisitor code =
                type.visitMethod(Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC, "lambda$round$0", "()V", null, null);
        body.accept(code);
        code.visitMaxs(0, 0);
        return Map.of(NAME, type.toByteArray());
    }

    @Test
    void codeOfALaterCompilerRuns() throws ReflectiveOperationException {
        Map<String, byte[]> cells = cell(NEXT, code -> {
            code.visitTypeInsn(Opcodes.NEW, "java/lang/MatchException");
            code.visitInsn(Opcodes.DUP);
            code.visitLdcInsn("no case");
            code.visitInsn(Opcodes.ACONST_NULL);
            code.visitMethodInsn(
                    Opcodes.INVOKESPECIAL,
                    "java/lang/MatchException",
                    "<init>",
                    "(Ljava/lang/String;Ljava/lang/Throwable;)V",
                    false);
            code.visitInsn(Opcodes.ATHROW);
        });
        byte[] lowered = CellCode.loadable(cells.get(NAME));
        var loader = new ClassLoader(JARS) {
            Class<?> define() {
                return defineClass(NAME, lowered, 0, lowered.length);
            }
        };
        var method = loader.define().getMethod("lambda$round$0");
        Throwable thrown = assertThrows(InvocationTargetException.class, () -> method.invoke(null))
                .getCause();
        assertEquals("no case", assertInstanceOf(MatchException.class, thrown).getMessage());
    }
}
