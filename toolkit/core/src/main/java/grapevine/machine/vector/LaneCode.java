package grapevine.machine.vector;

import static org.objectweb.asm.Type.FLOAT_TYPE;
import static org.objectweb.asm.Type.INT_TYPE;
import static org.objectweb.asm.Type.LONG_TYPE;
import static org.objectweb.asm.Type.VOID_TYPE;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;

/** The bytecode for values in a generated loop, which are either vectors or single floats. */
sealed interface LaneCode {
    /** How many floats a value has. */
    int lanes();

    /** The type of a value. */
    Type type();

    /** The type from which values are read. */
    Type memoryType();

    /** Replaces a {@link Matrix.Memory} on the stack by what values are read from. */
    void memory(Type owner);

    /** Pushes a value with the float that is pushed in all its lanes. */
    void broadcast(Runnable number);

    /** Pushes the value at an address, which is pushed as its memory and an offset in bytes. */
    void load(Runnable address);

    /** Writes a local variable to an address. */
    void store(Runnable address, int value);

    /** Applies add, mul, div, max, min, greater or lesser to the two values on the stack, or abs, sqrt or ordered to one. */
    void apply(String function);

    /** Vectors of the largest size that the processor has. */
    record Vectors(GeneratorAdapter code) implements LaneCode {
        private static final Type VECTOR = Type.getObjectType("jdk/incubator/vector/Vector");
        private static final Type FLOATS = Type.getObjectType("jdk/incubator/vector/FloatVector");
        private static final Type SPECIES = Type.getObjectType("jdk/incubator/vector/VectorSpecies");
        private static final Type MASK = Type.getObjectType("jdk/incubator/vector/VectorMask");
        private static final Type SEGMENT = Type.getType(MemorySegment.class), ORDER = Type.getType(ByteOrder.class);

        @Override
        public int lanes() {
            return VectorApi.lanes();
        }

        @Override
        public Type type() {
            return FLOATS;
        }

        @Override
        public Type memoryType() {
            return LONG_TYPE;
        }

        @Override
        public void memory(Type owner) {
            code.getField(owner, "address", LONG_TYPE);
        }

        @Override
        public void broadcast(Runnable number) {
            species(code);
            number.run();
            code.invokeStatic(FLOATS, method("broadcast", FLOATS, SPECIES, FLOAT_TYPE));
        }

        @Override
        public void load(Runnable address) {
            species(code);
            inNativeOrder(address);
            code.invokeStatic(FLOATS, method("fromMemorySegment", FLOATS, SPECIES, SEGMENT, LONG_TYPE, ORDER));
        }

        @Override
        public void store(Runnable address, int value) {
            code.loadLocal(value);
            inNativeOrder(address);
            code.invokeVirtual(FLOATS, method("intoMemorySegment", VOID_TYPE, SEGMENT, LONG_TYPE, ORDER));
        }

        private void inNativeOrder(Runnable address) {
            code.getStatic(Type.getType(VectorApi.class), "ALL_MEMORY", SEGMENT);
            address.run();
            code.cast(INT_TYPE, LONG_TYPE);
            code.math(GeneratorAdapter.ADD, LONG_TYPE);
            code.getStatic(ORDER, ByteOrder.nativeOrder().toString(), ORDER);
        }

        @Override
        public void apply(String function) {
            switch (function) {
                case "abs", "sqrt" -> code.invokeVirtual(FLOATS, method(function, FLOATS));
                case "greater", "lesser" -> choose(function.equals("lesser"));
                case "ordered" -> {
                    broadcast(() -> code.push(Float.POSITIVE_INFINITY));
                    choose(true);
                    broadcast(() -> code.push(0f));
                    apply("add");
                }
                default -> code.invokeVirtual(FLOATS, method(function, FLOATS, VECTOR));
            }
        }

        /** Replaces a and b on the stack by {@code a < b ? a : b}, or by the other one. */
        private void choose(boolean lesser) {
            int a = code.newLocal(FLOATS), b = code.newLocal(FLOATS);
            code.storeLocal(b);
            code.storeLocal(a);
            for (int local : new int[] {lesser ? b : a, lesser ? a : b, a, b}) code.loadLocal(local);
            code.invokeVirtual(FLOATS, method("lt", MASK, VECTOR));
            code.invokeVirtual(FLOATS, method("blend", FLOATS, VECTOR, MASK));
        }

        /** Pushes the species of these vectors. */
        private static void species(GeneratorAdapter code) {
            code.getStatic(FLOATS, "SPECIES_PREFERRED", SPECIES);
        }
    }

    /** Single floats. */
    record Floats(GeneratorAdapter code) implements LaneCode {
        private static final Type BYTES = Type.getType(ByteBuffer.class), MATH = Type.getType(Math.class);

        @Override
        public int lanes() {
            return 1;
        }

        @Override
        public Type type() {
            return FLOAT_TYPE;
        }

        @Override
        public Type memoryType() {
            return BYTES;
        }

        @Override
        public void memory(Type owner) {
            code.getField(owner, "bytes", BYTES);
        }

        @Override
        public void broadcast(Runnable number) {
            number.run();
        }

        @Override
        public void load(Runnable address) {
            address.run();
            code.invokeVirtual(BYTES, method("getFloat", FLOAT_TYPE, INT_TYPE));
        }

        @Override
        public void store(Runnable address, int value) {
            address.run();
            code.loadLocal(value);
            code.invokeVirtual(BYTES, method("putFloat", BYTES, INT_TYPE, FLOAT_TYPE));
            code.pop();
        }

        @Override
        public void apply(String function) {
            switch (function) {
                case "add" -> code.math(GeneratorAdapter.ADD, FLOAT_TYPE);
                case "mul" -> code.math(GeneratorAdapter.MUL, FLOAT_TYPE);
                case "div" -> code.math(GeneratorAdapter.DIV, FLOAT_TYPE);
                case "abs" -> code.invokeStatic(MATH, method(function, FLOAT_TYPE, FLOAT_TYPE));
                case "greater" -> apply("max");
                case "lesser" -> apply("min");
                case "ordered" ->
                    code.invokeStatic(Type.getType(Operation.class), method(function, FLOAT_TYPE, FLOAT_TYPE));
                case "sqrt" -> {
                    code.cast(FLOAT_TYPE, Type.DOUBLE_TYPE);
                    code.invokeStatic(MATH, method(function, Type.DOUBLE_TYPE, Type.DOUBLE_TYPE));
                    code.cast(Type.DOUBLE_TYPE, FLOAT_TYPE);
                }
                default -> code.invokeStatic(MATH, method(function, FLOAT_TYPE, FLOAT_TYPE, FLOAT_TYPE));
            }
        }
    }

    private static Method method(String name, Type result, Type... arguments) {
        return new Method(name, result, arguments);
    }
}
