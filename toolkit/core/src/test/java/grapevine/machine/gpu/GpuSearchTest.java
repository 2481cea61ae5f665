package grapevine.machine.gpu;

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

        /** Its cards are a T4 and a K80. */
        @Override
        public int cuDeviceGetAttribute(int[] value, int attribute, int device) {
            value[0] = new int[][] {{7, 5}, {3, 7}}[device][attribute - 75];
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
        System.clearProperty("ENGINE_CACHE_DIR");
        System.clearProperty("GRAPEVINE_GPU_COMMAND");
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
        String wrongFolder = assertThrows(IllegalStateException.class, () -> CudaTorch.find(75))
                .getMessage();
        assertTrue(wrongFolder.endsWith("; set it to " + lib), wrongFolder);

        System.setProperty("PYTORCH_LIBRARY_PATH", lib.toString());
        says(
                "a build of PyTorch without CUDA in " + lib + "; unset PYTORCH_LIBRARY_PATH and run grapevine gpu",
                () -> CudaTorch.find(75));
        Files.createFile(lib.resolve(System.mapLibraryName("torch_cuda")));
        Files.writeString(torch.resolve("version.py"), "__version__ = '2.9.0+cu128'\n");
        says("PyTorch 2.9.0 in " + lib + " instead of 2.7.1", () -> CudaTorch.find(75));
        Files.writeString(torch.resolve("version.py"), "__version__ = '2.7.1+cu126'\n");
        assertEquals(lib, CudaTorch.find(75).folder());
    }

    private Path fetched(String build) throws IOException {
        Path lib = Files.createDirectories(torch.resolve("cuda/2.7.1-" + build + "/torch/lib"));
        Files.createFile(lib.resolve(System.mapLibraryName("torch")));
        Files.createFile(lib.resolve(System.mapLibraryName("torch_cuda")));
        Files.writeString(lib.resolveSibling("version.py"), "__version__ = '2.7.1+" + build + "'\n");
        return lib;
    }

    @Test
    void eachCardGetsItsBuildFromTheCache() throws IOException {
        System.setProperty("ENGINE_CACHE_DIR", torch.toString());
        Path newer = fetched("cu128");
        assertEquals(newer, CudaTorch.find(75).folder());
        Path older = fetched("cu126");
        for (int card : new int[] {50, 61, 70, 75, 90})
            assertEquals(older, CudaTorch.find(card).folder());
        for (int card : new int[] {100, 120})
            assertEquals(newer, CudaTorch.find(card).folder());
    }

    @Test
    void aBuildWithoutCodeForTheCardIsRefused() throws IOException {
        Path lib = fetched("cu128");
        System.setProperty("PYTORCH_LIBRARY_PATH", lib.toString());
        says(
                "PyTorch 2.7.1+cu128 in " + lib + ", which is not meant for compute capability 7.0; unset",
                () -> CudaTorch.find(70));
        assertEquals(75, CudaDriver.capability(new Driver(0, 12_000, 2), 0));
        says(
                "one of compute capability 3.7; PyTorch needs 5.0",
                () -> CudaDriver.capability(new Driver(0, 12_000, 2), 1));
    }

    @Test
    void theRemedyIsTheCommandAsTheLauncherNamesIt() throws IOException {
        Path lib = fetched("cu128");
        System.setProperty("PYTORCH_LIBRARY_PATH", lib.toString());
        System.setProperty("GRAPEVINE_GPU_COMMAND", "uvx grapevine gpu");
        String message = assertThrows(NoGpu.class, () -> CudaTorch.find(70)).getMessage();
        assertTrue(message.endsWith("; unset PYTORCH_LIBRARY_PATH and run\n    uvx grapevine gpu"), message);
    }

    @Test
    void librariesThatDoNotLoadAreDeletedOnlyIfTheyAreOurs() throws IOException {
        System.setProperty("ENGINE_CACHE_DIR", torch.toString());
        Path lib = fetched("cu128");
        assertEquals(
                "if its libraries are damaged, delete " + lib.getParent().getParent()
                        + " and run grapevine gpu, or ./lab gpu in a checkout",
                CudaTorch.find(75).remedyIfDamaged());
        System.setProperty("PYTORCH_LIBRARY_PATH", lib.toString());
        assertEquals(
                "if its libraries are damaged, unset PYTORCH_LIBRARY_PATH and run grapevine gpu, or ./lab gpu in a checkout",
                CudaTorch.find(75).remedyIfDamaged());
    }

    @Test
    void anotherVersionIsRefusedOnTheCpuBeforeItIsLoaded() throws IOException {
        Path lib = fetched("cpu");
        Files.writeString(lib.resolveSibling("version.py"), "__version__ = '2.9.0+cpu'\n");
        assertEquals(
                "PYTORCH_LIBRARY_PATH needs PyTorch 2.7.1, got PyTorch 2.9.0 in " + lib
                        + "; unset it, and Grapevine uses its own libraries",
                assertThrows(IllegalStateException.class, new TorchFolder(lib)::useOnCpu)
                        .getMessage());
    }

    @Test
    void djlHasBindingsForTheBuildThatIsAskedFor() throws IOException {
        try (InputStream in = ClassLoaderUtils.getResourceAsStream("jnilib/pytorch.properties")) {
            assertTrue(new String(in.readAllBytes(), StandardCharsets.UTF_8).contains("=" + TorchFolder.VERSION + "-"));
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
