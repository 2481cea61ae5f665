package grapevine.lab.code;

import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * The places in the code that may have made a lambda or a method reference. Java tells only its interface and the class
 * in which it was written, which may have several of that interface.
 */
record LambdaSites(Class<?> writtenIn, Class<?> implemented) {

    static LambdaSites of(Class<?> lambda) {
        String around = lambda.getName().replaceFirst("\\$\\$Lambda.*", "");
        return new LambdaSites(CellCode.load(around, lambda.getClassLoader()), lambda.getInterfaces()[0]);
    }

    /** For each place, the class whose method it calls. */
    List<Class<?>> targets() {
        List<Class<?>> targets = new ArrayList<>();
        MethodVisitor sites = new MethodVisitor(Opcodes.ASM9) {
            @Override
            public void visitInvokeDynamicInsn(String name, String type, Handle factory, Object... arguments) {
                if (Type.getReturnType(type).equals(Type.getType(implemented)) && arguments[1] instanceof Handle called)
                    targets.add(CellCode.load(called.getOwner().replace('/', '.'), writtenIn.getClassLoader()));
            }
        };
        ClassVisitor methods = new ClassVisitor(Opcodes.ASM9) {
            @Override
            public MethodVisitor visitMethod(int access, String name, String type, String generic, String[] thrown) {
                return name.equals("$deserializeLambda$") ? null : sites;
            }
        };
        new ClassReader(CellCode.bytes(writtenIn)).accept(methods, ClassReader.SKIP_DEBUG);
        return targets;
    }
}
