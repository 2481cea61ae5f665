package grapevine.machine.gpu;

import ai.djl.util.Utils;
import com.sun.jna.NativeLibrary;
import com.sun.jna.Platform;
import grapevine.base.files.UserCache;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;

/**
 * A CUDA build of PyTorch, from its wheels; Maven has none of this version.
 *
 * @param folder the folder of its native libraries, {@code torch/lib}
 * @param first what has to happen before a fetched build can replace it, ending in "and"; or nothing
 */
record CudaTorch(Path folder, String first) {
    /** The bindings of DJL for a GPU. They call only PyTorch, so they serve its build for CUDA 12.6 too. */
    static final String FLAVOR = "cu128";

    private static final String WHERE = "import importlib.util as u, sys; s = u.find_spec('torch');"
            + " s and sys.stdout.buffer.write(s.submodule_search_locations[0].encode())";

    /**
     * The build for a card: that in {@code PYTORCH_LIBRARY_PATH}, which DJL would load in any case, or else one that
     * the command {@code gpu} has fetched, or else that of the Python on the path.
     *
     * @param capability the card's compute capability, such as 75 for 7.5
     * @throws NoGpu if DJL cannot use it on that card
     */
    static CudaTorch find(int capability) {
        TorchFolder.misnamed().ifPresent(fault -> {
            throw new IllegalStateException(fault);
        });
        Optional<TorchFolder> named = TorchFolder.named();
        if (named.isEmpty() && System.getenv(TorchFolder.VARIABLE) != null)
            throw new NoGpu("an empty " + TorchFolder.VARIABLE + ", which hides the libraries for it; unset it");
        Optional<Path> fetched = fetched(capability);
        TorchFolder found = named.or(() -> fetched.or(CudaTorch::ofPython).map(TorchFolder::new))
                .orElseThrow(() -> new NoGpu("no libraries of PyTorch for this card; " + fetch()));
        String first = named.isPresent()
                ? "unset " + TorchFolder.VARIABLE + " and "
                : fetched.map(lib -> "delete " + lib.getParent().getParent() + " and ")
                        .orElse("");
        fault(found, capability).ifPresent(fault -> {
            throw new NoGpu(fault + "; " + first + fetch());
        });
        return new CudaTorch(found.path(), first);
    }

    /** Under uvx and pipx run, grapevine is not on the path, so pip's launcher tells the whole line. */
    private static String fetch() {
        String line = Utils.getEnvOrSystemProperty("GRAPEVINE_GPU_COMMAND");
        return line == null ? "run grapevine gpu, or ./lab gpu in a checkout" : "run\n    " + line;
    }

    /** The advice for a build that does not load. Only one that the command {@code gpu} has fetched may be deleted. */
    String remedyIfDamaged() {
        return "if its libraries are damaged, " + first + fetch();
    }

    private static Optional<String> fault(TorchFolder torch, int capability) {
        if (!hasCuda(torch.path())) return Optional.of("a build of PyTorch without CUDA in " + torch.path());
        if (!torch.version().equals(TorchFolder.VERSION))
            return Optional.of(
                    "PyTorch " + torch.version() + " in " + torch.path() + " instead of " + TorchFolder.VERSION);
        String version = torch.fullVersion();
        return Stream.of(CudaBuild.values())
                .filter(build -> version.endsWith(build.suffix()) && !build.supports(capability))
                .findFirst()
                .map(build -> "PyTorch " + version + " in " + torch.path()
                        + ", which is not meant for compute capability " + capability / 10 + "." + capability % 10);
    }

    private static boolean hasCuda(Path folder) {
        return Files.exists(folder.resolve(System.mapLibraryName("torch_cuda")));
    }

    /** Looks where cuda_cache.py writes. Spark's workers have a temporary cache of engines, hence the second place. */
    private static Optional<Path> fetched(int capability) {
        return Stream.of(Utils.getEngineCacheDir(), UserCache.folder("djl"))
                .flatMap(cache -> Stream.of(CudaBuild.values())
                        .filter(build -> build.supports(capability))
                        .map(build ->
                                cache.resolve("cuda/" + TorchFolder.VERSION + "-" + build.suffix() + "/torch/lib")))
                .filter(CudaTorch::hasCuda)
                .map(Path::toAbsolutePath)
                .findFirst();
    }

    private static Optional<Path> ofPython() {
        return Stream.of("python3", "python")
                .flatMap(python -> installedFor(python).stream())
                .findFirst();
    }

    private static Optional<Path> installedFor(String python) {
        try {
            Process asked = new ProcessBuilder(List.of(python, "-c", "import sys; del sys.path[0]; " + WHERE))
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            String folder = new String(asked.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return asked.waitFor() != 0 || folder.isEmpty() ? Optional.empty() : Optional.of(Path.of(folder, "lib"));
        } catch (IOException noSuchPython) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("the search for PyTorch was interrupted");
        }
    }

    /** Makes DJL load this build, and find the CUDA runtime that lies beside it. */
    void prefer() {
        System.setProperty(TorchFolder.VARIABLE, folder.toString());
        System.setProperty("PYTORCH_VERSION", TorchFolder.VERSION);
        System.setProperty("PYTORCH_FLAVOR", FLAVOR);
        new TorchFolder(folder).addToDllSearch();
        if (Platform.isLinux())
            NativeLibrary.addSearchPath(
                    "cudart",
                    folder.resolve("../../nvidia/cuda_runtime/lib").normalize().toString());
    }
}
