package grapevine.machine.gpu;

import java.util.Locale;

/** The builds of PyTorch that the command {@code gpu} fetches, the preferred one first; gpu.py has the same limits. */
enum CudaBuild {
    /** From Maxwell to Hopper. */
    CU126(50, 99),
    /** From Turing on. */
    CU128(75, Integer.MAX_VALUE);
    private final int oldest, newest;

    CudaBuild(int oldest, int newest) {
        this.oldest = oldest;
        this.newest = newest;
    }

    /** Whether it has code for a compute capability, which is written as 75 for 7.5. */
    boolean supports(int capability) {
        return oldest <= capability && capability <= newest;
    }

    /** The end of PyTorch's version, such as {@code cu126}. */
    String suffix() {
        return name().toLowerCase(Locale.ROOT);
    }
}
