package grapevine.machine.internal.gpu;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.util.ClassLoaderUtils;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** What is found and said with an imitated driver and imitated installations of PyTorch. */
class GpuSearchTest {
    @TempDir
    Path torch;

    private record Driver(int status, int version, int gpus) implements CudaDriver.Api {
        @Override
        public int cuInit(int flags) {
            return status;
        }

        @Override
        public int cuDriverGetVersion(int[] answer) {
            answer[0] = version;
            return 0;
        }

        @Override
        public int cuDeviceGetCount(int[] answer) {
            answer[0] = gpus;
            return status;
        }

        @Override
        public int cuDeviceGet(int[] device, int index) {
            device[0] = index;
            return status;
        }

        @Override
        public int cuDeviceGetName(byte[] name, int length, int device) {
            name[0] = (byte) ('A' + device);
            return status;
        }

        @Override
        public int cuDeviceTotalMem_v2(long[] bytes, int device) {
            bytes[0] = (1L + device) << 34;
            return status;
        }

        String name(int index) {
            return CudaDriver.name(() -> this, index);
        }
    }

    private static void says(String start, Executable call) {
        String message = assertThrows(NoGpu.class, call).getMessage();
        assertTrue(message.startsWith(start), message);
    }

    @AfterEach
    void forget() {
        System.clearProperty("PYTORCH_LIBRARY_PATH");
    }

    @Test
    void theDriverNamesAGpuOrTheCause() {
        assertEquals("B", new Driver(0, 12_080, 2).name(1));
        says("a driver that sees 2 GPUs", () -> new Driver(0, 12_080, 2).name(2));
        says("a driver that sees 0 GPUs", () -> new Driver(100, 12_080, 0).name(0));
        says("a driver for CUDA 11.4; install", () -> new Driver(0, 11_040, 1).name(0));
        says("a driver that fails with CUDA error 803", () -> new Driver(803, 12_080, 1).name(0));
    }

    @Test
    void onlyACudaBuildOfTheRightVersionIsTaken() throws IOException {
        Path lib = Files.createDirectory(torch.resolve("lib"));
        Files.createFile(lib.resolve(System.mapLibraryName("torch")));
        System.setProperty("PYTORCH_LIBRARY_PATH", torch.toString());
        String wrongFolder =
                assertThrows(IllegalStateException.class, CudaTorch::find).getMessage();
        assertTrue(wrongFolder.endsWith("; set it to " + lib), wrongFolder);

        System.setProperty("PYTORCH_LIBRARY_PATH", lib.toString());
        says("a build of PyTorch without CUDA in " + lib + "; run pip install torch==2.7.1", CudaTorch::find);
        Files.createFile(lib.resolve(System.mapLibraryName("torch_cuda")));
        Files.writeString(torch.resolve("version.py"), "__version__ = '2.9.0+cu128'\n");
        says("PyTorch 2.9.0 in " + lib + " instead of 2.7.1", CudaTorch::find);
        Files.writeString(torch.resolve("version.py"), "__version__ = '2.7.1+cu126'\n");
        assertEquals(lib, CudaTorch.find().folder());
    }

    @Test
    void djlHasBindingsForTheBuildThatIsAskedFor() throws IOException {
        try (InputStream in = ClassLoaderUtils.getResourceAsStream("jnilib/pytorch.properties")) {
            assertTrue(new String(in.readAllBytes(), StandardCharsets.UTF_8).contains("=" + CudaTorch.VERSION + "-"));
        }
        assertTrue(
                ClassLoaderUtils.getResource("jnilib/linux-x86_64/" + CudaTorch.FLAVOR + "/libdjl_torch.so") != null);
    }

    @Test
    void theDriverTellsTheMemoryOfEachGpu() {
        assertEquals(0x1p35, CudaDriver.memory(new Driver(0, 12_000, 2), 1));
        assertEquals(Double.POSITIVE_INFINITY, CudaDriver.memory(new Driver(999, 12_000, 2), 1));
    }
}
