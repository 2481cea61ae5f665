package grapevine.lab.clusters;

import java.lang.reflect.InvocationTargetException;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;

/** Loads the module {@code grapevine-spark}, which is compiled against Spark, beside the Spark of a notebook. */
public final class SparkModule {
    private SparkModule() {}

    /** Its cluster, as the interface that it implements. */
    public static <C> C on(String master, Class<C> cluster) {
        ClassLoader cells = Thread.currentThread().getContextClassLoader();
        URL toolkit = cluster.getProtectionDomain().getCodeSource().getLocation();
        try {
            Class.forName("org.apache.spark.SparkContext", false, cells);
            URL[] beside = {
                URI.create(toolkit.toExternalForm())
                        .resolve("grapevine-spark.jar")
                        .toURL()
            }; // in a program, it is on the class path
            return cluster.cast(new URLClassLoader("spark", beside, cells)
                    .loadClass("grapevine.spark.SparkCluster")
                    .getConstructor(String.class)
                    .newInstance(master));
        } catch (ClassNotFoundException missing) {
            throw new IllegalStateException(
                    "Cluster.spark(master) needs Apache Spark, got none; first run"
                            + " %maven org.apache.spark:spark-core_2.13:4.3.0",
                    missing);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof RuntimeException refused) throw refused;
            throw new IllegalStateException("Bug: " + e.getCause(), e);
        } catch (ReflectiveOperationException | MalformedURLException e) {
            throw new IllegalStateException("Bug: " + e, e);
        }
    }
}
