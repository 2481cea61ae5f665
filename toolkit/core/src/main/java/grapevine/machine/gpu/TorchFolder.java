package grapevine.machine.gpu;

import ai.djl.util.Utils;
import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import com.sun.jna.Platform;
import com.sun.jna.WString;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * PyTorch's native libraries from a wheel, which DJL loads instead of those from Maven.
 *
 * @param path the folder {@code torch/lib}
 */
record TorchFolder(Path path) {
    /** The version for which DJL has bindings. */
    static final String VERSION = "2.7.1";

    static final String VARIABLE = "PYTORCH_LIBRARY_PATH";

    private static final String LIBRARY = System.mapLibraryName("torch");

    /** The folder in {@code PYTORCH_LIBRARY_PATH} that DJL will take, if there is one. */
    static Optional<TorchFolder> named() {
        String named = Utils.getEnvOrSystemProperty(VARIABLE, "");
        if (named.isBlank()) return Optional.empty();
        for (String entry : named.split(File.pathSeparator, -1)) {
            File file = new File(entry).getAbsoluteFile();
            File folder = file.getName().equals(LIBRARY) ? file.getParentFile() : file;
            if (new File(folder, LIBRARY).isFile()) return Optional.of(new TorchFolder(folder.toPath()));
        }
        return Optional.empty();
    }

    /** What is wrong if {@code PYTORCH_LIBRARY_PATH} names no such folder. DJL then loads its build for the CPU. */
    static Optional<String> misnamed() {
        String named = Utils.getEnvOrSystemProperty(VARIABLE, "");
        if (named.isBlank() || named().isPresent()) return Optional.empty();
        File below = new File(named, "lib");
        return Optional.of(VARIABLE + " needs a folder with " + LIBRARY + ", got " + named
                + (new File(below, LIBRARY).exists() ? "; set it to " + below : "; unset it"));
    }

    /** The version without the build, such as {@code 2.7.1}. */
    String version() {
        return fullVersion().split("\\+", -1)[0];
    }

    /** The version with the build, such as {@code 2.7.1+cu126}, as far as the folder tells. */
    String fullVersion() {
        Path file = path.resolveSibling("version.py");
        if (!Files.exists(file)) return VERSION; // libtorch without Python
        try {
            Matcher version =
                    Pattern.compile("__version__ = .([\\d.]*\\d(\\+\\w+)?)").matcher(Files.readString(file));
            return version.find() ? version.group(1) : "of an unknown version";
        } catch (IOException e) {
            throw new UncheckedIOException("PyTorch's version cannot be read from " + file, e);
        }
    }

    /** Makes DJL load the named libraries for the CPU. With {@code PYTORCH_VERSION}, a user brings other bindings. */
    void useOnCpu() {
        if (!version().equals(VERSION) && Utils.getEnvOrSystemProperty("PYTORCH_VERSION") == null)
            throw new IllegalStateException(VARIABLE + " needs PyTorch " + VERSION + ", got PyTorch " + version()
                    + " in " + path + "; unset it, and Grapevine uses its own libraries");
        // Left to itself, DJL asks for the bindings cpu-precxx11, which this version does not have.
        if (Utils.getEnvOrSystemProperty("PYTORCH_FLAVOR", "").isEmpty()) System.setProperty("PYTORCH_FLAVOR", "cpu");
        addToDllSearch();
    }

    /**
     * Lets Windows find the libraries that these need. It does not look beside a library, and DJL loads shm.dll before
     * torch_cpu.dll, and cuDNN 9 not at all.
     */
    void addToDllSearch() {
        if (!Platform.isWindows()) return;
        Object[] folder = {new WString(path.toString())};
        if (NativeLibrary.getInstance("kernel32")
                        .getFunction("SetDllDirectoryW")
                        .invokeInt(folder)
                == 0)
            throw new IllegalStateException(
                    "PyTorch needs Windows to search " + path + ", got its error " + Native.getLastError());
    }
}
