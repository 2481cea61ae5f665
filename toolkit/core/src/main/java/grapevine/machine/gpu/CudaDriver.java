package grapevine.machine.gpu;

import com.sun.jna.Library;
import com.sun.jna.Native;
import com.sun.jna.Platform;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** NVIDIA's driver, asked directly: DJL counts no GPU unless the CUDA toolkit is installed, and does not say why. */
public final class CudaDriver {
    private static final String LIBRARY = Platform.isWindows() ? "nvcuda" : "libcuda.so.1";
    private static final int OLDEST = 12_000; // 1000 major + 10 minor
    private static final int NO_DEVICE = 100, LONGEST_NAME = 256;
    private static final int MAJOR = 75, MINOR = 76; // the attributes of a device that give its compute capability

    private CudaDriver() {}

    /** Functions of the CUDA driver API. Each returns 0 or the number of an error. */
    interface Api extends Library {
        int cuInit(int flags);

        int cuDriverGetVersion(int[] version);

        int cuDeviceGetCount(int[] count);

        int cuDeviceGet(int[] device, int index);

        int cuDeviceGetName(byte[] name, int length, int device);

        int cuDeviceGetAttribute(int[] value, int attribute, int device);

        int cuDeviceTotalMem_v2(long[] bytes, int device);
    }

    static Api load() {
        return Native.load(LIBRARY, Api.class);
    }

    /** Whether this machine has the driver. */
    public static boolean installed() {
        try {
            return load() != null;
        } catch (UnsatisfiedLinkError none) {
            return false;
        }
    }

    /**
     * The name of a GPU, such as {@code Tesla T4}.
     *
     * @throws NoGpu if there is none with this index
     */
    static String name(Supplier<Api> library, int index) {
        Api driver;
        try {
            driver = library.get();
        } catch (UnsatisfiedLinkError none) {
            throw new NoGpu(
                    Platform.isMac()
                            ? "a Mac, whose GPU lacks the float64 that runs need"
                            : "no driver (" + LIBRARY + " cannot be loaded); nvidia-smi has to work on this machine",
                    none);
        }
        int[] version = {0}, count = {0}, device = {0};
        int started = driver.cuInit(0);
        if (started != NO_DEVICE) {
            check(started);
            check(driver.cuDeviceGetCount(count));
        }
        if (index >= count[0]) throw new NoGpu(tooFew(count[0], System.getenv("CUDA_VISIBLE_DEVICES")));
        check(driver.cuDriverGetVersion(version));
        if (version[0] < OLDEST)
            throw new NoGpu("a driver for CUDA " + version[0] / 1000 + "." + version[0] % 1000 / 10
                    + "; install one for CUDA 12 or later");
        byte[] name = new byte[LONGEST_NAME];
        check(driver.cuDeviceGet(device, index));
        check(driver.cuDeviceGetName(name, name.length, device[0]));
        return Native.toString(name, StandardCharsets.UTF_8);
    }

    /**
     * The compute capability of a GPU that {@link #name} has found, such as 75 for 7.5.
     *
     * @throws NoGpu if no build of PyTorch supports it
     */
    static int capability(Api driver, int index) {
        int[] device = {0}, major = {0}, minor = {0};
        check(driver.cuDeviceGet(device, index));
        check(driver.cuDeviceGetAttribute(major, MAJOR, device[0]));
        check(driver.cuDeviceGetAttribute(minor, MINOR, device[0]));
        int capability = 10 * major[0] + minor[0];
        if (Stream.of(CudaBuild.values()).noneMatch(build -> build.supports(capability)))
            throw new NoGpu("one of compute capability " + major[0] + "." + minor[0] + "; PyTorch needs 5.0 or more");
        return capability;
    }

    /** The bytes of memory of a GPU that {@link #name} has found; infinity if the driver does not say. */
    static double memory(Api driver, int index) {
        int[] device = {0};
        long[] bytes = {0};
        boolean known = driver.cuDeviceGet(device, index) == 0 && driver.cuDeviceTotalMem_v2(bytes, device[0]) == 0;
        return known ? (double) bytes[0] : Double.POSITIVE_INFINITY;
    }

    private static String tooFew(int count, String visible) {
        return "a driver that sees " + count + (count == 1 ? " GPU" : " GPUs")
                + (visible == null ? "" : " with CUDA_VISIBLE_DEVICES=" + visible)
                + (count > 0 ? "; they are numbered from 0" : "; a job or a container has to ask for one with --gpus");
    }

    private static void check(int status) {
        if (status != 0) throw new NoGpu("a driver that fails with CUDA error " + status + "; nvidia-smi may say why");
    }
}
