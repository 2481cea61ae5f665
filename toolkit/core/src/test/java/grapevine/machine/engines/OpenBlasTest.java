package grapevine.machine.engines;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import grapevine.core.Engines;
import grapevine.fixtures.TestEngines;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class OpenBlasTest {
    private static final int SIDE = 400;

    /** Queues products that do not depend on each other, and ends with the status 0 if all are right. */
    public static final class Products {
        private Products() {}

        public static void main(String[] none) {
            NDManager manager = Engines.manager("MXNet");
            List<NDArray> ones = Stream.generate(() -> manager.ones(new Shape(SIDE, SIDE)))
                    .limit(40)
                    .toList();
            List<NDArray> products = ones.stream().map(A -> A.matMul(A)).toList();
            System.exit(products.stream().allMatch(A -> A.toFloatArray()[0] == SIDE) ? 0 : 1);
        }
    }

    @Test
    @Tag("slow")
    void mxnetMultipliesSideBySideIfOpenMpOffersSeveralThreads() throws IOException, InterruptedException {
        TestEngines.assumeMxnet();
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        ProcessBuilder builder = new ProcessBuilder(java, "-XX:TieredStopAtLevel=1", Products.class.getName());
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        builder.environment().put("OMP_NUM_THREADS", "2");
        builder.environment().put("MXNET_CPU_WORKER_NTHREADS", "2");
        Process products = builder.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            assertEquals(0, products.waitFor());
        } finally {
            products.destroyForcibly();
        }
    }
}
