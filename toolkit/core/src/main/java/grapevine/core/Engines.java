package grapevine.core;

import ai.djl.engine.Engine;
import ai.djl.ndarray.NDManager;
import ai.djl.util.ClassLoaderUtils;
import ai.djl.util.Utils;
import grapevine.base.Quoted;
import grapevine.base.files.UserCache;
import grapevine.machine.EngineFetcher;
import grapevine.machine.MxnetSettings;
import grapevine.machine.engines.JdkAdvice;
import grapevine.machine.engines.MklDispatch;
import grapevine.machine.engines.OpenBlas;
import grapevine.machine.gpu.Devices;
import grapevine.machine.vector.Accelerate;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The tensor engines that DJL can use. {@code Java} keeps arrays on the heap and cannot compute gradients of models.
 * The others have native libraries from Maven artifacts; only an installation by pip fetches them at run time.
 *
 * <p>The default depends on the task, see {@link Task#engine}. The system property {@code grapevine.engine} overrides
 * it.
 */
public final class Engines {
    private static final Set<String> OTHERS = Set.of("RPC", "Rust"); // DJL's remote client, and that of its tokenizers
    private static final List<String> NATIVE = List.of("MXNet", "PyTorch");
    private static final String SHAPES =
            "ai.djl.default_engine"; // DJL determines the output shapes of layers on this engine
    private static final boolean CHOSEN =
            System.getProperty(SHAPES) != null || System.getenv("DJL_DEFAULT_ENGINE") != null;

    static {
        settle("ai.djl.offline", "true");
        settle("OPT_OUT_TRACKING", "true");
        if (System.getenv("DJL_CACHE_DIR") == null)
            settle("DJL_CACHE_DIR", UserCache.folder("djl").toString());
    }

    private Engines() {}

    /** The folder for the engines' native libraries, and for other files that can be made again. */
    public static Path cache() {
        return Utils.getCacheDir();
    }

    /** The default engine for models: PyTorch, if it is built for this machine. */
    public static String standard() {
        return byDefault("PyTorch");
    }

    /**
     * The engine of an experiment that does not choose one.
     *
     * @param suited the engine to use, unless it is not built for this machine or {@code grapevine.engine} names
     *     another
     */
    public static String byDefault(String suited) {
        String chosen = System.getProperty("grapevine.engine");
        return chosen != null ? chosen : byDefault(suited, Engines::runsHere);
    }

    static String byDefault(String suited, Predicate<String> runsHere) {
        return runsHere.test(suited)
                ? suited
                : NATIVE.stream().filter(runsHere).findFirst().orElse(suited);
    }

    /** Whether the engine's native library is available; there is no MXNet for ARM processors, for example. */
    private static boolean runsHere(String engine) {
        return isInstalled(engine) || EngineFetcher.canFetch(engine);
    }

    private static boolean isInstalled(String engine) {
        return !NATIVE.contains(engine)
                || ClassLoaderUtils.getContextClassLoader()
                                .getResource("native/lib/" + engine.toLowerCase(Locale.ROOT) + ".properties")
                        != null
                || Devices.libraryNamed(engine);
    }

    /** The names of the engines that run on this machine, in alphabetical order. */
    public static List<String> available() {
        return Engine.getAllEngines().stream()
                .filter(name -> !OTHERS.contains(name) && runsHere(name))
                .sorted()
                .toList();
    }

    /** Finds an engine by name, ignoring case, and returns its exact name; rejects engines that do not run here. */
    public static String require(String name) {
        return require(name, Engines::runsHere);
    }

    static String require(String name, Predicate<String> runsHere) {
        if (name == null) throw new IllegalArgumentException("engine(name) needs a value, got null");
        Set<String> known = new TreeSet<>(Engine.getAllEngines());
        known.removeAll(OTHERS);
        String found = known.stream().filter(name::equalsIgnoreCase).findFirst().orElse(null);
        if (found != null && runsHere.test(found)) return found;
        known.removeIf(runsHere.negate());
        String cause = found == null
                ? ""
                : ", whose native library is missing here"
                        + JdkAdvice.forEngine(found)
                                .map(advice -> "; " + advice)
                                .orElse("");
        throw new IllegalArgumentException(
                "engine(name) needs one of " + String.join(", ", known) + ", got " + Quoted.of(name) + cause);
    }

    /** Whether models can be trained on the engine, which requires their gradients. */
    public static boolean learns(String name) {
        return !require(name).equals("Java");
    }

    /**
     * Chooses the device of later runs, as the environment variable {@code GRAPEVINE_DEVICE} does. Choose a GPU before
     * the first run; the engine {@code Java} stays on the CPU.
     *
     * @param name {@code cpu}, {@code gpu}, or {@code gpu:1} for the second one
     * @return the device as runs name it, such as {@code gpu:0 (Tesla T4)}
     * @throws IllegalStateException with the cause, if the GPU cannot be used; the choice is then as before
     */
    public static String useDevice(String name) {
        Devices.choose(name, engine -> load(require(engine)));
        return Devices.name(Devices.chosen().orElseThrow());
    }

    /**
     * A new memory manager on the chosen device, or else on the engine's default one; the caller closes it. MXNet is
     * loaded only when it is used.
     */
    public static NDManager manager(String name) {
        Engine engine = engine(name);
        return engine.newBaseManager(Devices.of(engine));
    }

    /** The version of the engine, such as {@code 2.7.1}. */
    public static String version(String name) {
        return engine(name).getVersion();
    }

    private static Engine engine(String name) {
        String engine = require(name);
        return Devices.load(engine, () -> load(engine));
    }

    /** Applies settings before the engine is loaded, since they have no effect later. */
    private static Engine load(String engine) {
        if (learns(engine)) MxnetSettings.apply();
        if (!CHOSEN && learns(engine)) System.setProperty(SHAPES, engine);
        if (EngineFetcher.canFetch(engine) && !isInstalled(engine)) EngineFetcher.load(engine);
        Engine loaded = Engine.getEngine(engine);
        if (engine.equals("MXNet")) OpenBlas.useOneThread();
        if (engine.equals("PyTorch")) Accelerate.replaceNnpack();
        MklDispatch.settle(loaded);
        return loaded;
    }

    private static void settle(String property, String value) {
        if (System.getProperty(property) == null) System.setProperty(property, value);
    }
}
