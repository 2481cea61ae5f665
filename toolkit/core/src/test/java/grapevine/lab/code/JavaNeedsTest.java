package grapevine.lab.code;

import static grapevine.fixtures.Refusals.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import grapevine.Experiment;
import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Code that another JDK has compiled. */
class JavaNeedsTest {
    private static final String NAME = "REPL.$JShell$12B$Mine";
    private static final int HERE = JavaApi.RUNNING, NEXT = HERE + 1;
    private static final ClassLoader JARS = JavaNeedsTest.class.getClassLoader();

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

    private static void call(MethodVisitor code, String owner, String name, String descriptor) {
        code.visitMethodInsn(Opcodes.INVOKEVIRTUAL, owner, name, descriptor, false);
    }

    @Test
    @Tag("slow")
    void eachUseNeedsTheVersionThatItsJavadocNames() {
        Map<String, byte[]> cells = cell(HERE, code -> {
            call(code, "java/util/stream/Stream", "toList", "()Ljava/util/List;");
            call(code, "ai/djl/ndarray/NDList", "toArray", "(Ljava/util/function/IntFunction;)[Ljava/lang/Object;");
            call(code, "java/util/HexFormat", "withUpperCase", "()Ljava/util/HexFormat;");
            call(code, "java/util/List", "getClass", "()Ljava/lang/Class;");
            call(code, "java/lang/StringBuilder", "length", "()I");
            call(code, "java/lang/invoke/MethodHandle", "invoke", "(D)D");
            call(code, "[D", "clone", "()Ljava/lang/Object;");
            call(code, "grapevine/Experiment", "toString", "()Ljava/lang/String;");
        });
        JavaNeeds needs = JavaNeeds.of(cells, List.of(Experiment.class, String.class, JavaNeedsTest.class), 10);
        assertEquals(
                Map.of(
                        "Mine.round uses NDList.toArray", 11,
                        "Mine.round uses Stream.toList", 16,
                        "Mine.round uses HexFormat", 17,
                        "Mine.round uses Experiment, as it was compiled", 25,
                        "the experiment uses JavaNeedsTest, as it was compiled", 25),
                needs.uses());
    }

    @Test
    void theErrorNamesBothVersionsAndOnlyWhatTheOlderLacks() {
        JavaNeeds needs = JavaNeeds.all(List.of(
                new JavaNeeds(Map.of("A.f uses List.getFirst", 21)),
                new JavaNeeds(Map.of("B.g uses Stream.gather", 24))));
        assertEquals(
                "The jobs need Java 24 or later, since B.g uses Stream.gather and A.f uses List.getFirst.\n",
                needs.note());
        needs.require("on(cluster)", "the workers", 24);
        refused(
                "on(cluster) needs Java 24 or later on the workers, got 21, since B.g uses Stream.gather; install it there"
                        + " and set JAVA_HOME, or rewrite this code for Java 21",
                () -> {
                    needs.require("on(cluster)", "the workers", 21);
                    return null;
                });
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
        byte[] lowered = JavaNeeds.loadable(cells, JARS).get(NAME);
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

    @Test
    void codeThatCallsWhatThisJavaLacksIsRefusedBeforeItRuns() {
        Consumer<MethodVisitor> later =
                code -> call(code, "ai/djl/ndarray/NDList", "getMiddle", "()Ljava/lang/Object;");
        refused(
                "your code needs Java " + NEXT + " or later on this machine, got " + HERE
                        + ", since Mine.round uses NDList.getMiddle; install it there and set JAVA_HOME, or rewrite this"
                        + " code for Java " + HERE,
                () -> JavaNeeds.loadable(cell(NEXT, later), JARS));
        Map<String, byte[]> own = cell(HERE, later);
        assertSame(own, JavaNeeds.loadable(own, JARS));
    }
}
