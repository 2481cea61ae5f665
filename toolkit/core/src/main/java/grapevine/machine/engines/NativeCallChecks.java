package grapevine.machine.engines;

import static grapevine.base.Records.require;

import ai.djl.mxnet.engine.MxEngineProvider;
import ai.djl.mxnet.jna.FunctionInfo;
import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.pytorch.jni.LibUtils;
import ai.djl.util.PairList;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Throws an exception for the arguments with which a native engine would end the process.
 *
 * <p>Cells call DJL directly, and DJL has no hook for a check. But each engine has one class that passes these
 * arguments on. {@link #install} loads it with the calls of one method redirected to the method of that name here.
 */
public final class NativeCallChecks {
    /** The types that DJL's binding of PyTorch has a number for, in the order of these numbers. */
    private static final List<DataType> TORCH_TYPES = List.copyOf(EnumSet.range(DataType.FLOAT32, DataType.COMPLEX64));

    private NativeCallChecks() {}

    /** Call it before an engine is loaded; it has no effect later. */
    public static void install() {
        try {
            redirect(LibUtils.class, "JniUtils", "ai/djl/ndarray/types/DataType.ordinal()I");
            redirect(
                    MxEngineProvider.class,
                    "MxNDManager",
                    "ai/djl/mxnet/jna/FunctionInfo.invoke(Lai/djl/ndarray/NDManager;[Lai/djl/ndarray/NDArray;Lai/djl/util/PairList;)");
        } catch (IOException | IllegalAccessException | LinkageError _) {
            // The class is loaded already, or a program has left the engine out. DJL then works as it is.
        }
    }

    /** Loads the class of this name in the package of {@code neighbour}. */
    private static void redirect(Class<?> neighbour, String name, String method)
            throws IOException, IllegalAccessException {
        if (!NativeCallChecks.class.getClassLoader().equals(neighbour.getClassLoader()))
            return; // it must find this class
        ClassNode type = new ClassNode();
        try (InputStream file = neighbour.getResourceAsStream(name + ".class")) {
            new ClassReader(file).accept(type, 0);
        }
        for (var caller : type.methods)
            for (var instruction : caller.instructions)
                if (instruction instanceof MethodInsnNode call
                        && (call.owner + "." + call.name + call.desc).startsWith(method)) {
                    call.setOpcode(Opcodes.INVOKESTATIC);
                    call.desc = "(L" + call.owner + ";" + call.desc.substring(1);
                    call.owner = Type.getInternalName(NativeCallChecks.class);
                }
        ClassWriter writer = new ClassWriter(0);
        type.accept(writer);
        MethodHandles.privateLookupIn(neighbour, MethodHandles.lookup()).defineClass(writer.toByteArray());
    }

    /** The number by which PyTorch is asked for a type. The binding aborts at any other. */
    public static int ordinal(DataType type) {
        int number = TORCH_TYPES.indexOf(type);
        if (number >= 0) return number;
        String known =
                String.join(", ", TORCH_TYPES.stream().map(DataType::name).toList());
        throw new IllegalArgumentException(
                "an array on PyTorch needs one of the types " + known + ", got " + type.name()
                        + "; for two bytes a number, use DataType.FLOAT16, or compress the messages with new Quantized(16)");
    }

    /** Calls an operator of MXNet, unless it would choose among nothing, where it divides by zero or reads wildly. */
    public static NDArray[] invoke(
            FunctionInfo operator, NDManager manager, NDArray[] in, PairList<String, ?> options) {
        boolean nothing =
                switch (operator.getFunctionName()) {
                    case "take", "pick" ->
                        in[0].isEmpty()
                                && !in[1].isEmpty()
                                && in[0].size(Integer.parseInt(Objects.toString(options.get("axis"), "0"))) == 0;
                    case "gather_nd", "_npi_boolean_mask" -> in[1].isEmpty();
                    case "_npi_random_randint" -> options.get("low").equals(options.get("high"));
                    default -> false;
                };
        require(
                !nothing,
                "MXNet needs something to choose from, got an empty array or range; check isEmpty() or the bounds first");
        return operator.invoke(manager, in, options);
    }
}
