package grapevine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.core.Engines;
import grapevine.data.Digits;
import grapevine.fixtures.TestEngines;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Choosing a device. No machine has the GPU that is asked for. */
class DeviceTest {
    private static final Experiment MODEL =
            Experiment.ring(3).data(new Digits(30, 10, 0)).gossipSgd();

    @AfterEach
    void forget() {
        System.clearProperty("grapevine.device");
    }

    private static void fails(String start, Executable call) {
        String message = assertThrows(RuntimeException.class, call).getMessage();
        assertTrue(message.startsWith(start), message);
    }

    @Test
    void aMissingGpuIsAnErrorAtTheCallAndChangesNothing() {
        assertEquals("cpu", Engines.useDevice("CPU"));
        fails("the device gpu:999 needs a usable NVIDIA GPU, got ", () -> Engines.useDevice("cuda:999"));
        try (Run run = MODEL.run(1)) {
            assertEquals("cpu", run.device());
        }
    }

    @Test
    void aRunNeverTakesTheCpuForAMissingGpu() {
        System.setProperty("grapevine.device", "gpu:999");
        fails("the device gpu:999 needs a usable NVIDIA GPU, got ", () -> MODEL.engine("PyTorch")
                .run(1));
        if (TestEngines.has("MXNet"))
            fails("the device gpu:999 needs an engine that finds it, got MXNet", () -> MODEL.engine("MXNet")
                    .run(1));
    }

    @Test
    void aRunOnTheHeapSaysThatItIsNotOnTheChosenGpu() {
        System.setProperty("grapevine.device", "gpu:999");
        try (Run run = Experiment.ring(3).consensusOnly().engine("Java").run(1)) {
            assertTrue(Insides.of(run).progress.note(run.history()).endsWith(" · cpu"));
        }
    }

    @Test
    void anUnknownDeviceIsRefused() {
        fails("useDevice(name) needs cpu, gpu or gpu:N, got null", () -> Engines.useDevice(null));
        fails("useDevice(name) needs cpu, gpu or gpu:N, got mps; Apple's GPU", () -> Engines.useDevice("mps"));
        System.setProperty("grapevine.device", "gup");
        fails("grapevine.device needs cpu, gpu or gpu:N, got gup", () -> MODEL.run(1));
    }
}
