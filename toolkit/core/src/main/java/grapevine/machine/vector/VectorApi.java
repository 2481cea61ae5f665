package grapevine.machine.vector;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.nio.Buffer;
import java.nio.ByteBuffer;
import java.util.function.Function;

/**
 * The JDK's incubating Vector API. Only generated code names it, so the toolkit compiles and runs without it.
 *
 * <p>It is there if Java was started with {@code --add-modules jdk.incubator.vector}. That option prints a warning and
 * slows every start, so the kernel has {@code --add-exports java.base/jdk.internal.module=ALL-UNNAMED} instead, which
 * lets this class load the module when it is first needed.
 */
final class VectorApi {
    /** Whether vectors are read from memory segments, and not from byte buffers as before Java 19. */
    static final boolean SEGMENTS = Runtime.version().feature() >= 19;

    /** The class from which vectors are read. */
    static final String SOURCE = SEGMENTS ? "java.lang.foreign.MemorySegment" : ByteBuffer.class.getName();

    private static final String MODULE = "jdk.incubator.vector";

    /** Makes the source of a buffer; null without the module. */
    private static final Function<ByteBuffer, Object> SOURCES = load();

    private static int lanes; // set with SOURCES

    private VectorApi() {}

    /** The floats in the largest vector that the processor has. */
    static int lanes() {
        return lanes;
    }

    /** Whether generated code can use it. */
    static boolean available() {
        return SOURCES != null;
    }

    /** The fastest way to read and write vectors that this Java allows. Later versions have other intrinsics. */
    static VectorAccess access() {
        if (Runtime.version().feature() != 17) return new CheckedAccess();
        try {
            modules()
                    .getMethod("addExports", Module.class, String.class, Module.class)
                    .invoke(null, Object.class.getModule(), UncheckedAccess.PACKAGE, VectorApi.class.getModule());
            return new UncheckedAccess();
        } catch (ReflectiveOperationException closed) { // as with only --add-modules
            System.getLogger(VectorApi.class.getName()).log(System.Logger.Level.DEBUG, "no intrinsics", closed);
            return new CheckedAccess();
        }
    }

    private static Class<?> modules() throws ClassNotFoundException {
        return Class.forName("jdk.internal.module.Modules");
    }

    /** Gives the operands their sources. Threads may do so at the same time, since any source will do. */
    static void prepare(Matrix[] operands) {
        for (Matrix operand : operands)
            if (operand.memory.source == null) operand.memory.source = SOURCES.apply(operand.memory.bytes);
    }

    @SuppressWarnings("unchecked") // the proxy of a raw interface
    private static Function<ByteBuffer, Object> load() {
        try {
            if (ModuleLayer.boot().findModule(MODULE).isEmpty())
                modules().getMethod("loadModule", String.class).invoke(null, MODULE);
            Object species = Class.forName(MODULE + ".FloatVector")
                    .getField("SPECIES_PREFERRED")
                    .get(null);
            lanes = (Integer)
                    Class.forName(MODULE + ".VectorSpecies").getMethod("length").invoke(species);
            if (!SEGMENTS) return bytes -> bytes;
            Class<?> segment = Class.forName(SOURCE);
            MethodHandle ofBuffer = MethodHandles.publicLookup()
                    .findStatic(segment, "ofBuffer", MethodType.methodType(segment, Buffer.class));
            return MethodHandleProxies.asInterfaceInstance(Function.class, ofBuffer);
        } catch (ReflectiveOperationException missing) { // loops stay interpreted
            System.getLogger(VectorApi.class.getName()).log(System.Logger.Level.DEBUG, "no Vector API", missing);
            return null;
        }
    }
}
