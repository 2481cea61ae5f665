package grapevine.machine.engines;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ai.djl.Device;
import ai.djl.ndarray.NDManager;
import com.sun.jna.Function;
import grapevine.core.Engines;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.function.DoubleUnaryOperator;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MklDispatchTest {

    /** The first large operations of a process. */
    static final class FirstCalls {
        private FirstCalls() {}

        public static void main(String[] args) {
            try (NDManager manager = Engines.manager(args[0])) {
                if (args[0].equals("Java")) manager.create(new float[] {1, 0}).sort(); // it borrows this from PyTorch
            }
            try (NDManager manager = NDManager.newBaseManager(Device.cpu(), "PyTorch")) {
                // Unless MKL has chosen already, it now takes the number that a second thread reads in the race.
                Function.getFunction("c", "setenv").invokeInt(new Object[] {"MKL_VML_DEBUG_CPU_TYPE", "9", 1});
                var x = manager.linspace(0.1f, 3f, 100_000);
                assertAccurate(Math::sqrt, x.toFloatArray(), x.sqrt().toFloatArray());
                assertAccurate(Math::exp, x.toFloatArray(), x.exp().toFloatArray());
                assertAccurate(Math::tanh, x.toFloatArray(), x.tanh().toFloatArray());
            }
        }

        private static void assertAccurate(DoubleUnaryOperator exact, float[] x, float[] y) {
            for (int k = 0; k < x.length; k++) assertEquals(exact.applyAsDouble(x[k]), y[k], 2 * Math.ulp(y[k]));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"PyTorch", "Java"})
    @EnabledOnOs(OS.LINUX)
    void theKernelsAreChosenBeforeTheFirstOperationOnSeveralThreads(String engine) throws Exception {
        ProcessBuilder java = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                FirstCalls.class.getName(),
                engine);
        java.environment().put("DJL_CACHE_DIR", Engines.cache().toString());
        Process process = java.redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), said);
    }
}
