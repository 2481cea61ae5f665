package grapevine.spark;

import grapevine.base.Notice;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The engines' native libraries for workers whose platform is not the notebook's, as from a Mac to Linux. */
final class NativeJars {
    private static final Set<String> PYTORCH = Set.of("linux-x86_64", "linux-aarch64", "osx-aarch64", "win-x86_64");
    private static final Set<String> MXNET = Set.of("linux-x86_64", "osx-x86_64", "win-x86_64");
    private static final Pattern MXNET_VERSION = Pattern.compile("mxnet-native-mkl.*?[-:](\\d+\\.\\d+\\.\\d+)");

    private NativeJars() {}

    /** A jar in a Maven repository. */
    record Artifact(String group, String name, String platform, String version) {
        String file() {
            return name + "-" + version + "-" + platform + ".jar";
        }

        @Override
        public String toString() {
            return String.join(":", group, name, "jar", platform, version);
        }
    }

    /** This machine's platform, as Maven's classifiers name it. */
    static String platform() {
        String system = System.getProperty("os.name").toLowerCase(Locale.ROOT);
        return (system.startsWith("mac") ? "osx" : system.startsWith("win") ? "win" : system) + "-"
                + System.getProperty("os.arch").replace("amd64", "x86_64");
    }

    /** What a platform needs besides the class path: PyTorch, and MXNet if the notebook can choose it. */
    static List<Artifact> missing(String platform, Collection<String> classPath) {
        List<Artifact> needed = new ArrayList<>();
        if (PYTORCH.contains(platform))
            needed.add(new Artifact("ai.djl.pytorch", "pytorch-native-cpu", platform, pytorchVersion()));
        List<String> names =
                classPath.stream().map(path -> new File(path).getName()).toList();
        Matcher mxnet = MXNET_VERSION.matcher(names + System.getProperty("grapevine.fetch.MXNet", ""));
        if (MXNET.contains(platform) && mxnet.find())
            needed.add(new Artifact("ai.djl.mxnet", "mxnet-native-mkl", platform, mxnet.group(1)));
        needed.removeIf(jar -> names.contains(jar.file()));
        return needed;
    }

    private static String pytorchVersion() {
        try (InputStream in = NativeJars.class.getResourceAsStream("/jnilib/pytorch.properties")) {
            Properties bindings = new Properties();
            bindings.load(in);
            return bindings.getProperty("jni_version").replaceFirst("-.*", "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The jar in Maven's local repository; the kernel fetches it. Without it, runs on other engines can still be done. */
    static Optional<Path> find(Artifact jar) {
        Path local = Path.of(
                        System.getProperty("user.home"),
                        ".m2",
                        "repository",
                        jar.group().replace('.', '/'))
                .resolve(Path.of(jar.name(), jar.version(), jar.file()));
        if (Files.exists(local)) return Optional.of(local);
        try {
            return Optional.of((Path) Class.forName("grapevine.kernel.MavenJar")
                    .getMethod("fetch", String.class)
                    .invoke(null, jar.toString()));
        } catch (ReflectiveOperationException e) {
            if (e.getCause() instanceof CancellationException interrupted) throw interrupted;
            String why =
                    e instanceof InvocationTargetException ? " (" + e.getCause().getMessage() + ")" : "";
            Notice.WORKERS_LACK_ENGINE.print("Runs on this engine will fail: the workers need " + local + ", got none"
                    + why
                    + "; mvn dependency:get -Dartifact="
                    + String.join(":", jar.group(), jar.name(), jar.version(), "jar", jar.platform()) + " fetches it.");
            return Optional.empty();
        }
    }
}
