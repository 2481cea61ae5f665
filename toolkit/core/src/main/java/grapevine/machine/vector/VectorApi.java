package grapevine.machine.vector;

import java.lang.foreign.MemorySegment;

/**
 * The JDK's incubating Vector API. Only generated code names it, so the toolkit compiles and runs without it.
 *
 * <p>It is there if Java was started with {@code --add-modules jdk.incubator.vector}. That option prints a warning and
 * slows every start, so the kernel has {@code --add-exports java.base/jdk.internal.module=ALL-UNNAMED} instead, which
 * lets this class load the module when it is first needed.
 */
final class VectorApi {
    private static final String MODULE = "jdk.incubator.vector";

    /** Java checks nothing but the sign of an address in it. A {@link Matrix} has been checked already. */
    @SuppressWarnings("restricted")
    static final MemorySegment ALL_MEMORY = MemorySegment.NULL.reinterpret(Long.MAX_VALUE);

    private static final int LANES = load(); // 0 without the module

    private VectorApi() {}

    /** The floats in the largest vector that the processor has. */
    static int lanes() {
        return LANES;
    }

    /** Whether generated code can use it. */
    static boolean available() {
        return LANES > 0;
    }

    private static int load() {
        try {
            if (ModuleLayer.boot().findModule(MODULE).isEmpty())
                Class.forName("jdk.internal.module.Modules")
                        .getMethod("loadModule", String.class)
                        .invoke(null, MODULE);
            Object species = Class.forName(MODULE + ".FloatVector")
                    .getField("SPECIES_PREFERRED")
                    .get(null);
            return (Integer)
                    Class.forName(MODULE + ".VectorSpecies").getMethod("length").invoke(species);
        } catch (ReflectiveOperationException missing) { // loops stay interpreted
            System.getLogger(VectorApi.class.getName()).log(System.Logger.Level.DEBUG, "no Vector API", missing);
            return 0;
        }
    }
}
