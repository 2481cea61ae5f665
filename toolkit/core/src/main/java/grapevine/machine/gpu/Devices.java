package grapevine.machine.gpu;

import ai.djl.Device;
import ai.djl.engine.Engine;
import ai.djl.engine.EngineException;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import ai.djl.util.Utils;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The device that the user chose. A GPU that cannot be used is an error, never replaced by the CPU. */
public final class Devices {
    private static final String PROPERTY = "grapevine.device", VARIABLE = "GRAPEVINE_DEVICE";
    private static final Pattern NAME = Pattern.compile("cpu|(?:gpu|cuda)(?::(\\d{1,4}))?");

    /** The names of the GPUs on which PyTorch has computed. */
    private static final Map<Device, String> TRIED = new ConcurrentHashMap<>();

    private static boolean torchStarted;
    private static volatile boolean namedForCpu; // with a CUDA build, DJL would then choose a GPU that nobody has tried
    private static CudaTorch torch;

    private Devices() {}

    /** The chosen device; empty if the engines choose. A CUDA build in {@code PYTORCH_FLAVOR} chooses the first GPU. */
    public static Optional<Device> chosen() {
        String named = System.getProperty(PROPERTY, System.getenv().getOrDefault(VARIABLE, ""));
        if (!named.isBlank())
            return Optional.of(parse(System.getProperty(PROPERTY) == null ? VARIABLE : PROPERTY, named));
        return cudaFlavor() ? Optional.of(Device.gpu()) : Optional.empty();
    }

    private static boolean cudaFlavor() {
        return torch == null
                && Utils.getEnvOrSystemProperty("PYTORCH_FLAVOR", "").startsWith("cu");
    }

    /**
     * Chooses a device for later runs, if it can be used.
     *
     * @param load loads an engine by its name
     */
    public static void choose(String name, Function<String, Engine> load) {
        Device device = parse("useDevice(name)", name);
        if (device.isGpu()) requireGpu(device, () -> load.apply("PyTorch"));
        System.setProperty(PROPERTY, shortName(device));
    }

    private static Device parse(String call, String name) {
        Matcher parts = NAME.matcher(String.valueOf(name).strip().toLowerCase(Locale.ROOT));
        if (!parts.matches())
            throw new IllegalArgumentException(call + " needs cpu, gpu or gpu:N, got " + name
                    + ("mps".equalsIgnoreCase(name) ? "; Apple's GPU lacks the float64 that runs need" : ""));
        if (parts.group().equals("cpu")) return Device.cpu();
        return Device.gpu(parts.group(1) == null ? 0 : Integer.parseInt(parts.group(1)));
    }

    /** Loads an engine, in the build that the chosen device needs. */
    public static Engine load(String engine, Supplier<Engine> load) {
        if (!engine.equals("PyTorch")) return load.get();
        chosen().filter(Device::isGpu).ifPresent(gpu -> requireGpu(gpu, load));
        return loadWithoutTrial(load);
    }

    /** Loads an engine for work on the CPU, without trying a GPU that is chosen. */
    public static Engine loadWithoutTrial(Supplier<Engine> load) {
        prepareCpu();
        try {
            return load.get();
        } catch (EngineException | LinkageError e) {
            if (!namedForCpu) throw e;
            throw new IllegalStateException(
                    TorchFolder.VARIABLE + " needs libraries that load, got " + reason(e)
                            + "; unset it, and Grapevine uses its own libraries",
                    e);
        }
    }

    /** Readies PyTorch's start on the CPU, unless it has started or a GPU is chosen. */
    private static synchronized void prepareCpu() {
        if (torchStarted || chosen().filter(Device::isGpu).isPresent()) return;

        Optional<TorchFolder> named = TorchFolder.named();
        named.ifPresent(TorchFolder::useOnCpu);
        namedForCpu = named.isPresent();
        torchStarted = true;
    }

    /** Whether a variable such as {@code PYTORCH_LIBRARY_PATH} gives the engine's native library. */
    public static boolean libraryNamed(String engine) {
        return engine.equals("PyTorch")
                ? TorchFolder.named().isPresent()
                : Utils.getEnvOrSystemProperty(engine.toUpperCase(Locale.ROOT) + "_LIBRARY_PATH") != null;
    }

    /** The device of an engine that {@link #load} gave. The engine Java has only the CPU. */
    public static Device of(Engine engine) {
        Optional<Device> chosen = chosen();
        if (chosen.isEmpty() && namedForCpu && engine.getEngineName().equals("PyTorch")) return Device.cpu();
        if (chosen.isEmpty() || engine.getEngineName().equals("Java")) return engine.defaultDevice();
        Device device = chosen.get();
        if (device.isGpu() && !engine.getEngineName().equals("PyTorch") && device.getDeviceId() >= engine.getGpuCount())
            throw new IllegalStateException("the device " + shortName(device) + " needs an engine that finds it, got "
                    + engine.getEngineName() + "; choose engine(\"PyTorch\")");
        return device;
    }

    /** Such as {@code cpu} or {@code gpu:0}. */
    public static String shortName(Device device) {
        return device.isGpu() ? "gpu:" + device.getDeviceId() : device.getDeviceType();
    }

    /** Such as {@code cpu} or {@code gpu:0 (Tesla T4)}. */
    public static String name(Device device) {
        return shortName(device) + (TRIED.containsKey(device) ? " (" + TRIED.get(device) + ")" : "");
    }

    /** The bytes of memory of a GPU; infinity if it is not known. */
    public static double memory(Device gpu) {
        return TRIED.containsKey(gpu)
                ? CudaDriver.memory(CudaDriver.load(), gpu.getDeviceId())
                : Double.POSITIVE_INFINITY;
    }

    private static synchronized void requireGpu(Device gpu, Supplier<Engine> load) {
        if (TRIED.containsKey(gpu)) return;
        try {
            String name = CudaDriver.name(CudaDriver::load, gpu.getDeviceId());
            prepareTorch(CudaDriver.capability(CudaDriver.load(), gpu.getDeviceId()));
            compute(gpu, load);
            TRIED.put(gpu, name);
        } catch (NoGpu cause) {
            throw new IllegalStateException(
                    "the device " + shortName(gpu) + " needs a usable NVIDIA GPU, got " + cause.getMessage(),
                    cause.getCause());
        }
    }

    private static void prepareTorch(int capability) {
        if (torch != null || (cudaFlavor() && TorchFolder.named().isEmpty())) return; // the latter: DJL's own download
        CudaTorch found = CudaTorch.find(capability);
        if (torchStarted)
            throw new NoGpu("a process that has loaded PyTorch for the CPU; restart the kernel and call"
                    + " Engines.useDevice(\"gpu\") before the first run, or set " + VARIABLE + "=gpu");
        found.prefer();
        torch = found;
    }

    /** A matrix product shows whether the build, the driver and the card fit together. */
    private static void compute(Device gpu, Supplier<Engine> load) {
        torchStarted = true;
        try (NDManager manager = load.get().newBaseManager(gpu)) {
            Shape square = new Shape(2, 2);
            float sum = manager.ones(square).matMul(manager.ones(square)).sum().getFloat();
            if (sum != 8) throw new NoGpu("one on which a sum of eight ones is " + sum);
        } catch (EngineException | LinkageError e) {
            String remedy = torch == null ? "" : "; " + torch.remedyIfDamaged();
            throw new NoGpu("one on which PyTorch fails: " + reason(e) + remedy, e);
        }
    }

    /** The first line of the deepest cause. */
    private static String reason(Throwable error) {
        Throwable cause = error;
        while (cause.getCause() != null) cause = cause.getCause();
        return String.valueOf(cause.getMessage()).lines().findFirst().orElse("");
    }
}
