package grapevine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDManager;
import ai.djl.pytorch.jni.LibUtils;
import com.sun.jna.NativeLibrary;
import grapevine.core.Engines;
import grapevine.data.Digits;
import java.io.File;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Training with other native libraries, each time in a new process. MXNet's OpenBLAS stands in for Accelerate. */
@Tag("slow")
@EnabledOnOs(value = OS.LINUX, architectures = "amd64")
class NativeLibrariesTest {
    private static final String OPEN_BLAS = "libopenblas.so.0";

    @TempDir
    Path classes;

    /** Prints how LeNet trains, after the engine of the argument has sorted an array. */
    public static final class Training {
        private Training() {}

        static Run run() {
            return Experiment.ring(3)
                    .data(new Digits(48, 10, 0))
                    .model("leNet")
                    .batch(16)
                    .gossipSgd(0.1)
                    .engine("PyTorch")
                    .run(3);
        }

        public static void main(String[] firstEngine) {
            try (NDManager manager = Engines.manager(firstEngine[0])) {
                manager.arange(3.0f).argSort().close(); // the engine Java leaves this to PyTorch
            }
            try (Run run = run()) {
                NativeLibrary torch = NativeLibrary.getInstance(LibUtils.getLibtorchPath() + "/libtorch_cpu.so");
                Object[] context = {torch.getFunction("_ZN2at13globalContextEv").invokePointer(new Object[0])};
                Object nnpack = torch.getFunction("_ZNK2at7Context17userEnabledNNPACKEv")
                        .invoke(Byte.class, context);
                System.out.println("\nNNPACK " + nnpack + "\n" + run.gradientPath() + "\n" + run.value("loss"));
            }
        }
    }

    @Test
    void aMacComputesDirectlyThroughBlasAndWithoutNnpack() throws Exception {
        change("NativeRoutines", "6brgemmE", "6absentE");
        String said = trainsAlike("MXNet", "grapevine.accelerate=" + OPEN_BLAS, 1e-5);
        assertFalse(said.contains("not directly"), said);
        assertTrue(said.contains("NNPACK 0"), said);
    }

    @Test
    void aMacWithoutTheRoutinesTakesTheGeneralPath() throws Exception {
        change("Accelerate", "EnabledNNPACK", "EnabledAbsent");
        String said = trainsAlike("PyTorch", "grapevine.accelerate=libm.so.6", 1e-5);
        assertTrue(said.contains("not directly, because Accelerate's matrix product is missing"), said);
    }

    @Test
    void aProductThatFailsItsTrialIsNotUsed() throws Exception {
        change("Accelerate", "cblas_sgemm", "sched_yield"); // which computes nothing
        String said = trainsAlike("PyTorch", "grapevine.accelerate=libc.so.6", 1e-5);
        assertTrue(said.contains("not directly, because a routine of Accelerate gives wrong numbers"), said);
    }

    @Test
    void aNamedPyTorchRunsOnTheCpuAndLinuxKeepsNnpack() throws Exception {
        Engines.manager("PyTorch").close();
        Path lib = Files.createDirectory(classes.resolve("lib"));
        for (File library : new File(LibUtils.getLibtorchPath()).listFiles((folder, name) -> name.startsWith("lib")))
            Files.createSymbolicLink(lib.resolve(library.getName()), library.toPath()); // a wheel has no bindings
        String said = trainsAlike("Java", "PYTORCH_LIBRARY_PATH=" + lib, 0);
        assertTrue(said.contains("NNPACK 1"), said);
        assertFalse(said.contains("PYTORCH_LIBRARY_PATH"), said);
    }

    @Test
    void aNamedFolderWithoutPyTorchDoesNotMatterOnTheCpu() throws Exception {
        String said = trainsAlike("PyTorch", "PYTORCH_LIBRARY_PATH=" + classes, 0);
        assertFalse(said.contains("PYTORCH_LIBRARY_PATH"), said);
    }

    @Test
    void aNamedPyTorchThatDoesNotLoadIsBlamedOnItsVariable() throws Exception {
        Files.writeString(classes.resolve("libtorch.so"), "no library");
        for (String firstEngine : new String[] {"PyTorch", "Java"}) {
            String said = output(firstEngine, "PYTORCH_LIBRARY_PATH=" + classes, 1);
            assertTrue(said.contains("PYTORCH_LIBRARY_PATH needs libraries that load, got "), said);
            assertTrue(said.contains("; unset it, and Grapevine uses its own libraries"), said);
        }
    }

    /** Gives the new process a class in which a symbol has another name of the same length. */
    private void change(String type, String symbol, String other) throws Exception {
        String name = "grapevine/machine/vector/" + type + ".class";
        try (InputStream in = ClassLoader.getSystemResourceAsStream(name)) {
            String code = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
            assertTrue(code.contains(symbol));
            Files.createDirectories(classes.resolve(name).getParent());
            Files.writeString(classes.resolve(name), code.replace(symbol, other), StandardCharsets.ISO_8859_1);
        }
    }

    /** Checks that a process with this system property ends with the loss of this one, and returns its output. */
    private String trainsAlike(String firstEngine, String property, double tolerance) throws Exception {
        String said = output(firstEngine, property, 0);
        try (Run run = Training.run()) {
            assertEquals(run.value("loss"), Double.parseDouble(said.substring(said.lastIndexOf('\n'))), tolerance);
        }
        return said;
    }

    private String output(String firstEngine, String property, int status) throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-D" + property,
                        "-cp",
                        classes + File.pathSeparator + System.getProperty("java.class.path"),
                        Training.class.getName(),
                        firstEngine)
                .redirectErrorStream(true)
                .start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        assertEquals(status, process.waitFor(), said);
        return said;
    }
}
