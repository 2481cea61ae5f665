package grapevine.machine.engines;

import ai.djl.Device;
import ai.djl.ndarray.NDManager;
import com.sun.management.OperatingSystemMXBean;
import grapevine.machine.gpu.Devices;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The most memory that an engine's arrays can get, if nothing else needs any.
 *
 * @param bytes infinity if it is not known
 * @param source where the limit comes from, such as "on this machine"
 * @param strict false if the system adds swap space as needed
 */
public record MemoryLimit(double bytes, String source, boolean strict) {
    private static final String PROPERTY = "grapevine.memory", VARIABLE = "GRAPEVINE_MEMORY";
    private static final MemoryLimit MACHINE = machine();

    /** The limit for the arrays of this manager. */
    public static MemoryLimit of(NDManager manager) {
        if (isHeap(manager))
            return new MemoryLimit((double) Runtime.getRuntime().maxMemory(), "in Java's heap, which -Xmx sets", true);
        Device device = manager.getDevice();
        if (device.isGpu()) return new MemoryLimit(Devices.memory(device), "on " + Devices.name(device), true);
        String name = System.getProperty(PROPERTY) == null ? VARIABLE : PROPERTY;
        String chosen = System.getProperty(PROPERTY, System.getenv().getOrDefault(VARIABLE, ""))
                .strip();
        if (chosen.isEmpty()) return MACHINE;
        if (!chosen.matches("\\d+(\\.\\d+)?") || Double.parseDouble(chosen) == 0)
            throw new IllegalArgumentException(
                    name + " needs a number of gigabytes > 0, such as 64, got \"" + chosen + "\"");
        return new MemoryLimit(Double.parseDouble(chosen) * 1e9, "by " + name, true);
    }

    /** Whether it belongs to the engine Java, which holds numbers of every type as doubles. */
    public static boolean isHeap(NDManager manager) {
        return manager.getEngine().getEngineName().equals("Java");
    }

    /** A number of bytes for a message. */
    public static String text(double bytes) {
        return bytes < 1e9 ? Math.round(bytes / 1e6) + " MB" : String.format(Locale.ROOT, "%,.1f GB", bytes / 1e9);
    }

    /** Such as "25.2 GB on this machine". */
    @Override
    public String toString() {
        return text(bytes) + " " + source;
    }

    /** In a container, Java reports the container's memory and swap space. */
    private static MemoryLimit machine() {
        OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        double total = (double) system.getTotalMemorySize() + Math.max(0, system.getTotalSwapSpaceSize());
        double addresses = addressSpace(Path.of("/proc/self/limits"));
        return addresses < total
                ? new MemoryLimit(addresses, "by ulimit -v", true)
                : new MemoryLimit(total, "on this machine", system.getName().equals("Linux"));
    }

    private static double addressSpace(Path limits) {
        if (!Files.isReadable(limits)) return Double.POSITIVE_INFINITY;
        try {
            Matcher limit = Pattern.compile("Max address space +(\\d+)").matcher(Files.readString(limits));
            return limit.find() ? Double.parseDouble(limit.group(1)) : Double.POSITIVE_INFINITY;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
