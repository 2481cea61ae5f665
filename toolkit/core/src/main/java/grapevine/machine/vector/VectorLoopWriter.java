package grapevine.machine.vector;

import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.V25;
import static org.objectweb.asm.Type.FLOAT_TYPE;
import static org.objectweb.asm.Type.INT_TYPE;

import grapevine.machine.vector.Instruction.Compute;
import grapevine.machine.vector.Instruction.Load;
import grapevine.machine.vector.Instruction.Store;
import java.lang.invoke.MethodHandles;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;

/**
 * Generates the class of a {@link VectorLoop}:
 *
 * <pre>
 *   for each row
 *       find the row's scalars, and where it begins in each operand
 *       for each whole vector of columns: the body, on vectors
 *       for each column that is left:     the body, on floats
 * </pre>
 */
final class VectorLoopWriter {
    private static final Type OBJECT = Type.getType(Object.class);
    private static final Type MATRIX = Type.getType(Matrix.class), MEMORY = Type.getType(Matrix.Memory.class);
    private static final Type ROW_OF_SCALARS = Type.getType(float[].class);
    private static final Method CONSTRUCTOR = Method.getMethod("void <init>()");
    private static final Method RUN =
            Method.getMethod("void run(int, " + MATRIX.getClassName() + "[], float[][], int)");
    private static final int ROWS = 0, OPERANDS = 1, SCALARS = 2, FIRST = 3; // its arguments

    /** No constant, since Java's compiler would drop a product with it, which turns denormal numbers into zero. */
    static float one = 1;

    private final List<Instruction> instructions;
    private final GeneratorAdapter code;

    private VectorLoopWriter(List<Instruction> instructions, GeneratorAdapter code) {
        this.instructions = instructions;
        this.code = code;
    }

    /** An object of a new class, which is unloaded with it. The Vector API must be {@link VectorApi#available}. */
    static VectorLoop generate(List<Instruction> instructions) throws ReflectiveOperationException {
        ClassWriter file = new ClassWriter(ClassWriter.COMPUTE_FRAMES);
        String type = Type.getInternalName(VectorLoop.class);
        file.visit(V25, ACC_FINAL, type + instructions.size(), null, OBJECT.getInternalName(), new String[] {type});
        GeneratorAdapter constructor = new GeneratorAdapter(ACC_PUBLIC, CONSTRUCTOR, null, null, file);
        constructor.loadThis();
        constructor.invokeConstructor(OBJECT, CONSTRUCTOR);
        constructor.returnValue();
        constructor.endMethod();
        new VectorLoopWriter(instructions, new GeneratorAdapter(ACC_PUBLIC, RUN, null, null, file)).write();
        Class<?> made = MethodHandles.lookup()
                .defineHiddenClass(file.toByteArray(), true)
                .lookupClass();
        return (VectorLoop) made.getConstructor().newInstance();
    }

    private void write() {
        LaneCode vectors = new LaneCode.Vectors(code), floats = new LaneCode.Floats(code);
        int columns = local(INT_TYPE, () -> field(0, "columns")), rows = local(INT_TYPE, () -> code.loadArg(ROWS));
        int whole = local(INT_TYPE, () -> {
            code.loadLocal(columns);
            code.push(-vectors.lanes());
            code.math(GeneratorAdapter.AND, INT_TYPE);
        });
        int zero = local(INT_TYPE, () -> code.push(0));
        loop(zero, rows, 1, row -> {
            columns(vectors, row, zero, whole);
            columns(floats, row, whole, columns);
        });
        code.returnValue();
        code.endMethod();
    }

    /** Some columns of a row. The arguments are local variables. */
    private void columns(LaneCode lanes, int row, int from, int to) {
        Label none = code.newLabel();
        code.loadLocal(from);
        code.loadLocal(to);
        code.ifICmp(GeneratorAdapter.GE, none);
        Map<Scalar, Integer> scalars = new LinkedHashMap<>();
        Map<Integer, int[]> operands = new HashMap<>();
        for (Instruction instruction : instructions)
            if (instruction instanceof Compute each)
                for (Scalar scalar : List.of(each.u(), each.v(), Scalar.ONE))
                    scalars.computeIfAbsent(
                            scalar, any -> local(lanes.type(), () -> lanes.broadcast(() -> push(scalar, row))));
            else operands.computeIfAbsent(operand(instruction), operand -> place(lanes, operand, row));
        loop(from, to, lanes.lanes(), column -> {
            int[] values = new int[instructions.size()];
            for (int k = 0; k < values.length; k++) {
                Instruction instruction = instructions.get(k);
                if (instruction instanceof Compute each)
                    values[k] = local(lanes.type(), () -> compute(lanes, each, values, scalars));
                else {
                    int[] place = operands.get(operand(instruction));
                    Runnable address = () -> address(place, column);
                    if (instruction instanceof Store store) lanes.store(address, values[store.value()]);
                    else values[k] = local(lanes.type(), () -> lanes.load(address));
                }
            }
        });
        code.mark(none);
    }

    private static int operand(Instruction access) {
        return access instanceof Load load ? load.operand() : ((Store) access).operand();
    }

    /** Two local variables: an operand's memory, and the byte at which the row begins. */
    private int[] place(LaneCode lanes, int operand, int row) {
        int memory = local(lanes.memoryType(), () -> {
            matrix(operand);
            code.getField(MATRIX, "memory", MEMORY);
            lanes.memory(MEMORY);
        });
        int start = local(INT_TYPE, () -> {
            field(operand, "stride");
            code.loadLocal(row);
            code.math(GeneratorAdapter.MUL, INT_TYPE);
            field(operand, "offset");
            code.math(GeneratorAdapter.ADD, INT_TYPE);
            toBytes();
        });
        return new int[] {memory, start};
    }

    /** Pushes the memory, and the byte at which a column begins. */
    private void address(int[] place, int column) {
        code.loadLocal(place[0]);
        code.loadLocal(column);
        toBytes();
        code.loadLocal(place[1]);
        code.math(GeneratorAdapter.ADD, INT_TYPE);
    }

    private void toBytes() {
        code.push(Float.BYTES);
        code.math(GeneratorAdapter.MUL, INT_TYPE);
    }

    /** As {@link Operation#apply}. Arithmetic needs no factor of 1; elsewhere it turns denormal numbers into zero. */
    private void compute(LaneCode lanes, Compute each, int[] values, Map<Scalar, Integer> scalars) {
        String function =
                switch (each.operation()) {
                    case FILL -> "";
                    case SHIFT, ADD -> "add";
                    case SCALE, MULTIPLY -> "mul";
                    case RECIPROCAL, DIVIDE -> "div";
                    case AT_LEAST, MAXIMUM -> "max";
                    case AT_MOST, MINIMUM -> "min";
                    case GREATER -> "greater";
                    case LESSER -> "lesser";
                    case ORDERED -> "ordered";
                    case ABS -> "abs";
                    case SQRT -> "sqrt";
                };
        boolean arithmetic = !List.of("max", "min", "abs").contains(function);
        if (each.operation() == Operation.RECIPROCAL) code.loadLocal(scalars.get(Scalar.ONE));
        if (each.a() != Instruction.NONE) {
            boolean exact = arithmetic || instructions.get(each.a()) instanceof Compute;
            scaled(lanes, values[each.a()], exact && each.u().equals(Scalar.ONE) ? null : scalars.get(each.u()));
        }
        if (each.b() != Instruction.NONE) {
            boolean exact = arithmetic || instructions.get(each.b()) instanceof Compute;
            scaled(lanes, values[each.b()], exact && each.v().equals(Scalar.ONE) ? null : scalars.get(each.v()));
        } else if (!List.of(Operation.ORDERED, Operation.ABS, Operation.SQRT, Operation.RECIPROCAL)
                .contains(each.operation())) code.loadLocal(scalars.get(each.v()));
        if (!function.isEmpty()) lanes.apply(function);
    }

    /** @param factor a local variable, or null for none */
    private void scaled(LaneCode lanes, int value, Integer factor) {
        code.loadLocal(value);
        if (factor == null) return;
        code.loadLocal(factor);
        lanes.apply("mul");
    }

    private void push(Scalar scalar, int row) {
        if (scalar.equals(Scalar.ONE)) {
            code.getStatic(Type.getType(VectorLoopWriter.class), "one", FLOAT_TYPE);
            return;
        }
        if (scalar.argument() < 0) {
            code.push(scalar.constant());
            return;
        }
        code.loadArg(SCALARS);
        code.push(scalar.argument());
        code.arrayLoad(ROW_OF_SCALARS);
        code.loadArg(FIRST);
        code.loadLocal(row);
        code.math(GeneratorAdapter.ADD, INT_TYPE);
        code.arrayLoad(FLOAT_TYPE);
    }

    private void matrix(int operand) {
        code.loadArg(OPERANDS);
        code.push(operand);
        code.arrayLoad(MATRIX);
    }

    private void field(int operand, String name) {
        matrix(operand);
        code.getField(MATRIX, name, INT_TYPE);
    }

    /** A new local variable with the value that is pushed. */
    private int local(Type type, Runnable push) {
        push.run();
        int local = code.newLocal(type);
        code.storeLocal(local);
        return local;
    }

    /**
     * A loop between two local variables; the body gets that of the counter. Java's compiler must not see that the step is
     * constant, or it would unroll the loop, which takes it several times as long and makes short rows slower.
     */
    private void loop(int from, int to, int step, IntConsumer body) {
        int hiddenStep = local(INT_TYPE, () -> {
            code.push(step);
            code.loadLocal(to);
            code.invokeStatic(Type.getType(Math.class), Method.getMethod("int min(int, int)"));
        });
        int counter = local(INT_TYPE, () -> code.loadLocal(from));
        Label start = code.mark(), end = code.newLabel();
        code.loadLocal(counter);
        code.loadLocal(to);
        code.ifICmp(GeneratorAdapter.GE, end);
        body.accept(counter);
        code.loadLocal(counter);
        code.loadLocal(hiddenStep);
        code.math(GeneratorAdapter.ADD, INT_TYPE);
        code.storeLocal(counter);
        code.goTo(start);
        code.mark(end);
    }
}
