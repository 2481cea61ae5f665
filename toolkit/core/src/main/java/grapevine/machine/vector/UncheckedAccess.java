package grapevine.machine.vector;

import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACONST_NULL;
import static org.objectweb.asm.Type.FLOAT_TYPE;
import static org.objectweb.asm.Type.INT_TYPE;
import static org.objectweb.asm.Type.LONG_TYPE;
import static org.objectweb.asm.Type.VOID_TYPE;

import grapevine.machine.vector.LaneCode.Vectors;
import java.util.List;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;

/**
 * Bytecode that reads and writes vectors at native addresses, by the intrinsics under Java 17's Vector API. Through that
 * API, each access reads and checks the fields of its buffer again, which takes longer than most loops' arithmetic. A
 * {@link Matrix} has been checked already.
 *
 * <p>Until a loop is optimised, the intrinsics call back into its class, which then takes the checked way.
 */
final class UncheckedAccess implements VectorAccess {
    /** The package of the intrinsics, which java.base does not export by itself. */
    static final String PACKAGE = "jdk.internal.vm.vector";

    private static final String SUPPORT = PACKAGE.replace('.', '/') + "/VectorSupport";
    private static final Type OBJECT = Type.getType(Object.class), CLASS = Type.getType(Class.class);
    private static final Type MEMORY = Type.getType(Matrix.Memory.class);
    private static final Type VECTOR = nested("Vector"), SPECIES = nested("VectorSpecies");
    private static final Type LOADER = nested("LoadOperation"), STORER = nested("StoreVectorOperation");
    private static final Method LOAD = new Method(
            "load", OBJECT, new Type[] {CLASS, CLASS, INT_TYPE, OBJECT, LONG_TYPE, OBJECT, INT_TYPE, SPECIES, LOADER});
    private static final Method STORE = new Method(
            "store", VOID_TYPE, new Type[] {CLASS, CLASS, INT_TYPE, OBJECT, LONG_TYPE, VECTOR, OBJECT, INT_TYPE, STORER
            });

    private final VectorAccess checked = new CheckedAccess();

    private static Type nested(String name) {
        return Type.getObjectType(SUPPORT + "$" + name);
    }

    @Override
    public List<Type> interfaces() {
        return List.of(LOADER, STORER);
    }

    @Override
    public void implement(ClassWriter file) {
        GeneratorAdapter load = callback(file, new Method("load", OBJECT, new Type[] {OBJECT, INT_TYPE, SPECIES}));
        checked.load(load, () -> checkedAddress(load));
        load.returnValue();
        load.endMethod();
        GeneratorAdapter store = callback(file, new Method("store", VOID_TYPE, new Type[] {OBJECT, INT_TYPE, VECTOR}));
        int value = store.newLocal(Vectors.FLOATS);
        store.loadArg(2);
        store.checkCast(Vectors.FLOATS);
        store.storeLocal(value);
        checked.store(store, () -> checkedAddress(store), value);
        store.returnValue();
        store.endMethod();
    }

    private static GeneratorAdapter callback(ClassWriter file, Method method) {
        return new GeneratorAdapter(ACC_PUBLIC, method, null, null, file);
    }

    private void checkedAddress(GeneratorAdapter callback) {
        callback.loadArg(0);
        callback.checkCast(MEMORY);
        checked.memory(callback);
        callback.loadArg(1);
    }

    @Override
    public Type memoryType() {
        return MEMORY;
    }

    @Override
    public void memory(GeneratorAdapter code) {}

    @Override
    public void load(GeneratorAdapter code, Runnable address) {
        Runnable forCallback = nativeAddress(code, address);
        forCallback.run();
        code.visitInsn(ACONST_NULL); // a species, which only the callback gets
        code.loadThis();
        code.invokeStatic(Type.getObjectType(SUPPORT), LOAD);
        code.checkCast(Vectors.FLOATS);
    }

    @Override
    public void store(GeneratorAdapter code, Runnable address, int value) {
        Runnable forCallback = nativeAddress(code, address);
        knownVector(code, value);
        forCallback.run();
        code.loadThis();
        code.invokeStatic(Type.getObjectType(SUPPORT), STORE);
    }

    /**
     * Pushes a local variable so that the compiler knows its class, and that it is not null; otherwise the intrinsic does not
     * apply. This calls only intrinsics, since in a long loop the compiler inlines other methods too late.
     */
    private static void knownVector(GeneratorAdapter code, int value) {
        vectorClass(code);
        code.loadLocal(value);
        code.invokeVirtual(CLASS, Method.getMethod("Object cast(Object)"));
        code.dup();
        code.invokeVirtual(OBJECT, Method.getMethod("Class getClass()"));
        code.pop();
        code.checkCast(VECTOR);
    }

    private static void vectorClass(GeneratorAdapter code) {
        Vectors.species(code);
        code.invokeInterface(Vectors.SPECIES, Method.getMethod("Class vectorType()"));
    }

    /** Pushes the first five arguments of either intrinsic, and returns code that pushes the address as it was given. */
    private static Runnable nativeAddress(GeneratorAdapter code, Runnable address) {
        int memory = code.newLocal(MEMORY), offset = code.newLocal(INT_TYPE);
        address.run();
        code.storeLocal(offset);
        code.storeLocal(memory);
        vectorClass(code);
        code.push(FLOAT_TYPE);
        code.push(VectorApi.lanes());
        code.visitInsn(ACONST_NULL); // no object on the heap
        code.loadLocal(memory);
        code.getField(MEMORY, "address", LONG_TYPE);
        code.loadLocal(offset);
        code.cast(INT_TYPE, LONG_TYPE);
        code.math(GeneratorAdapter.ADD, LONG_TYPE);
        return () -> {
            code.loadLocal(memory);
            code.loadLocal(offset);
        };
    }
}
