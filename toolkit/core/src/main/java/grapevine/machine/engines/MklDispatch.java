package grapevine.machine.engines;

import ai.djl.Device;
import ai.djl.engine.Engine;
import ai.djl.ndarray.NDManager;

/**
 * Avoids a race in the MKL that PyTorch brings. Its vector functions, such as sqrt, exp and tanh, detect the processor
 * at the first call of any of them. A second thread that calls one at that moment gets a kernel with only four correct
 * digits; see <a href="https://github.com/pytorch/pytorch/issues/188792">PyTorch's report</a>.
 */
public final class MklDispatch {
    private static boolean settled;

    private MklDispatch() {}

    /** Makes the first call on one thread, if this engine is PyTorch. */
    public static synchronized void settle(Engine engine) {
        if (settled || !engine.getEngineName().equals("PyTorch")) return;
        try (NDManager manager = engine.newBaseManager(Device.cpu())) {
            manager.create(new float[] {1}).sqrt().close();
        }
        settled = true;
    }
}
