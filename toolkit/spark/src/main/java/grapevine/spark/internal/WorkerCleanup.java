package grapevine.spark.internal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.spark.api.plugin.DriverPlugin;
import org.apache.spark.api.plugin.ExecutorPlugin;
import org.apache.spark.api.plugin.PluginContext;
import org.apache.spark.api.plugin.SparkPlugin;

/**
 * Deletes the jars and the unpacked engines when a process of a standalone worker ends. The worker would keep its
 * folder for days, with 800 MB. The logs stay.
 */
public final class WorkerCleanup implements SparkPlugin {
    /** Where engines are unpacked, within the folder of the process. */
    public static final String ENGINES = "djl";

    @Override
    public DriverPlugin driverPlugin() {
        return null;
    }

    @Override
    public ExecutorPlugin executorPlugin() {
        return new ExecutorPlugin() {
            @Override
            public void init(PluginContext context, Map<String, String> settings) {
                Path folder = Path.of("").toAbsolutePath();
                // Java waits for its hooks, but a worker's signal may cut short the plugin's own shutdown.
                if (folder.endsWith(Path.of(context.conf().getAppId(), context.executorID())))
                    Runtime.getRuntime().addShutdownHook(new Thread(() -> clean(folder), "cleaning up"));
            }
        };
    }

    private static void clean(Path folder) {
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.sorted(Comparator.reverseOrder()).toList())
                if ((file.startsWith(folder.resolve(ENGINES)) || file.toString().endsWith(".jar"))
                        && !file.toFile().delete()) System.err.println(file + " could not be deleted");
        } catch (IOException e) {
            System.err.println(folder + " could not be cleaned: " + e);
        }
    }
}
