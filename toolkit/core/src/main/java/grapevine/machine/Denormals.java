package grapevine.machine;

import grapevine.machine.engines.DenormalMode;

/**
 * Denormal numbers lie between zero and the smallest normal float, about 1e-38. Processors take many times longer to
 * compute with them, and gradients are full of them once the loss is near zero. This tells a thread to round them to
 * zero; threads that it starts inherit the setting.
 */
final class Denormals {
    private Denormals() {}

    /** From now on, this thread rounds denormals to zero. Does nothing unless the system is Linux on x86. */
    public static void flush() {
        DenormalMode.flush();
    }
}
