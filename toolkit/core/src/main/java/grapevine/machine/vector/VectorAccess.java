package grapevine.machine.vector;

import java.util.List;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;

/** The bytecode with which a generated loop reads and writes vectors. An address is its memory and an offset in bytes. */
sealed interface VectorAccess permits CheckedAccess, UncheckedAccess {
    /** The type of an address's memory. */
    Type memoryType();

    /** Replaces a {@link Matrix.Memory} on the stack by a value of that type. */
    void memory(GeneratorAdapter code);

    /** Pushes the vector at the address that is pushed. */
    void load(GeneratorAdapter code, Runnable address);

    /** Writes a local variable to the address that is pushed. */
    void store(GeneratorAdapter code, Runnable address, int value);

    /** What the generated class has to implement for these accesses. */
    default List<Type> interfaces() {
        return List.of();
    }

    /** Adds the methods of these interfaces. */
    default void implement(ClassWriter file) {}
}
