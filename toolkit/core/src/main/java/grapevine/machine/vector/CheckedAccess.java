package grapevine.machine.vector;

import static org.objectweb.asm.Type.INT_TYPE;
import static org.objectweb.asm.Type.LONG_TYPE;
import static org.objectweb.asm.Type.VOID_TYPE;

import grapevine.machine.vector.LaneCode.Vectors;
import java.nio.ByteOrder;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;

/** Bytecode that reads and writes vectors through the Vector API, in byte buffers or memory segments. */
final class CheckedAccess implements VectorAccess {
    private static final Type ORDER = Type.getType(ByteOrder.class);
    private static final Type SOURCE = Type.getObjectType(VectorApi.SOURCE.replace('.', '/'));
    private static final Type OFFSET = VectorApi.SEGMENTS ? LONG_TYPE : INT_TYPE;
    private static final String KIND = VectorApi.SEGMENTS ? "MemorySegment" : "ByteBuffer";

    @Override
    public Type memoryType() {
        return SOURCE;
    }

    @Override
    public void memory(GeneratorAdapter code) {
        code.getField(Type.getType(Matrix.Memory.class), "source", Type.getType(Object.class));
        code.checkCast(SOURCE);
    }

    @Override
    public void load(GeneratorAdapter code, Runnable address) {
        Vectors.species(code);
        inNativeOrder(code, address);
        code.invokeStatic(
                Vectors.FLOATS,
                new Method("from" + KIND, Vectors.FLOATS, new Type[] {Vectors.SPECIES, SOURCE, OFFSET, ORDER}));
    }

    @Override
    public void store(GeneratorAdapter code, Runnable address, int value) {
        code.loadLocal(value);
        inNativeOrder(code, address);
        code.invokeVirtual(Vectors.FLOATS, new Method("into" + KIND, VOID_TYPE, new Type[] {SOURCE, OFFSET, ORDER}));
    }

    private static void inNativeOrder(GeneratorAdapter code, Runnable address) {
        address.run();
        code.cast(INT_TYPE, OFFSET);
        code.getStatic(ORDER, ByteOrder.nativeOrder().toString(), ORDER);
    }
}
