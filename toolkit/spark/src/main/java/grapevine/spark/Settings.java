package grapevine.spark;

import grapevine.base.NoiseSecret;
import grapevine.machine.gpu.Devices;
import grapevine.spark.internal.WorkerCleanup;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaSparkContext;

/** Starts Spark. System properties {@code spark.*} take precedence over what is set here. */
final class Settings {
    static final String IN_THIS_PROCESS = "local[1]";

    private static final String TESTING = "spark.testing", HOME = "spark.test.home";
    private static final String OPTIONS = "-XX:+UseSerialGC -XX:ActiveProcessorCount=1 -Dai.djl.offline=true"
            + " -DOPT_OUT_TRACKING=true -Dfile.encoding=UTF-8";
    private static final String SPARKS_OWN = "(spark|scala|hadoop|rocksdbjni)[-_].*"; // the largest ones
    private static final URL MODULE =
            Settings.class.getProtectionDomain().getCodeSource().getLocation();

    private Settings() {}

    static boolean isEmbedded(String master) {
        return master.startsWith("local-cluster") || master.equals(IN_THIS_PROCESS);
    }

    static JavaSparkContext start(String master) {
        SparkConf settings = new SparkConf()
                .setMaster(master)
                .setAppName("Grapevine")
                .setIfMissing("spark.ui.enabled", "false")
                .setIfMissing("spark.executor.cores", "1") // engines in one process would share their threads
                .setIfMissing("spark.executor.memoryOverhead", "2g"); // arrays of engines are not on Java's heap
        Devices.chosen()
                .ifPresent(device ->
                        settings.setIfMissing("spark.executorEnv.GRAPEVINE_DEVICE", Devices.shortName(device)));
        if (isEmbedded(master)) return embedded(settings);
        settings.setIfMissing("spark.executor.extraJavaOptions", OPTIONS + " -DDJL_CACHE_DIR=" + WorkerCleanup.ENGINES);
        if (!sendsJars(master)) return new JavaSparkContext(settings);
        settings.set("spark.jars", MODULE.toString());
        if (master.startsWith("spark://"))
            settings.set("spark.plugins", WorkerCleanup.class.getName() + "," + settings.get("spark.plugins", ""));
        ClassLoader cells = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(Settings.class.getClassLoader()); // which has the plugin
        try {
            return new JavaSparkContext(settings);
        } finally {
            Thread.currentThread().setContextClassLoader(cells);
        }
    }

    /** Whether the workers get the jars of this process: this module at the start, and later {@link #jars}. */
    static boolean sendsJars(String master) {
        return !isEmbedded(master) && System.getProperty("spark.jars") == null;
    }

    /** The jars of this process that workers lack. */
    static Collection<String> jars() {
        Map<String, String> jars = new LinkedHashMap<>(); // by name, since Spark refuses a second one
        for (String path : classPath()) {
            String name = new File(path).getName();
            if (name.endsWith(".jar") && !name.matches(SPARKS_OWN)) jars.putIfAbsent(name, path);
        }
        jars.remove(new File(URI.create(MODULE.toString())).getName());
        return jars.values();
    }

    /**
     * Processes on this machine. They look for Spark's jars in the folder of an installation, except in Spark's own tests.
     * An empty one will do, since they have the class path of this process.
     */
    private static JavaSparkContext embedded(SparkConf settings) {
        settings.set("spark.executorEnv.SPARK_SCALA_VERSION", "2.13")
                .setIfMissing("spark.executorEnv.JAVA_HOME", System.getProperty("java.home"))
                .set(
                        "spark.executorEnv." + NoiseSecret.VARIABLE,
                        NoiseSecret.file().toAbsolutePath().toString())
                .set("spark.executor.extraClassPath", String.join(File.pathSeparator, classPath()))
                .setIfMissing("spark.executor.extraJavaOptions", OPTIONS)
                .set("spark.authenticate", "true") // other users of this machine can reach its ports
                .set("spark.authenticate.secret", UUID.randomUUID().toString());
        try {
            Path home = Files.createTempDirectory("grapevine-spark");
            home.toFile().deleteOnExit();
            Files.createDirectory(home.resolve("jars")).toFile().deleteOnExit();
            System.setProperty(TESTING, "true");
            System.setProperty(HOME, home.toString());
            return LoopbackConf.start(settings);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            System.clearProperty(TESTING);
            System.clearProperty(HOME);
        }
    }

    /** All jars and folders from which classes are loaded here, for processes that start in other folders. */
    static Set<String> classPath() {
        Set<String> paths = new LinkedHashSet<>();
        for (String path : System.getProperty("java.class.path").split(File.pathSeparator))
            paths.add(new File(path).getAbsolutePath());
        for (ClassLoader loader = Settings.class.getClassLoader(); loader != null; loader = loader.getParent())
            if (loader instanceof URLClassLoader some)
                for (URL url : some.getURLs()) paths.add(new File(URI.create(url.toString())).getPath());
        return paths;
    }
}
