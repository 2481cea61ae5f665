package grapevine.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The command lines of release 42a593e, on a copy of {@code lab} that sets up no tools. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "it needs a POSIX shell")
class FirstReleaseLabTest {
    @TempDir
    Path folder;

    private Path write(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    /** Runs lab with another body for {@code need}, which commands call once they have checked their arguments. */
    private String lab(String arguments, String need) throws IOException, InterruptedException {
        write("lab", Files.readString(Path.of("../../lab")));
        write("notebooks/quickstart.ipynb", "{}");
        try (var scripts = Files.newDirectoryStream(Path.of("src/lab"), "*.sh")) {
            for (Path script : scripts)
                write("toolkit/kernel/" + script, Files.readString(script) + "\nneed() { " + need + "; }\n");
        }
        assertTrue(write(
                        "bin/jupyter",
                        """
    #!/bin/sh
    if [ "$1" = --data-dir ]; then echo "$PWD/data"; exit; fi
    for kernel in "$PWD"/data/kernels/*; do echo "  ${kernel##*/}  $kernel"; done
    """)
                .toFile()
                .setExecutable(true));
        Process lab = new ProcessBuilder("sh", "-c", "PATH=$PWD/bin:$PATH sh lab " + arguments)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(lab.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return output + "status " + lab.waitFor();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "--no-browser --port=8899",
                "run",
                "run --timeout 5 --scale quick --in-place notebooks",
                "run --timeout=5 --scale=PAPER quickstart.ipynb",
                "run --scale notebook",
                "test",
                "exec -",
                "bench LeNet -i 1 -wi 1",
                "gallery",
                "install",
                "install --user",
                "install --sys-prefix"
            })
    void aCommandLineIsAccepted(String arguments) throws Exception {
        assertEquals("accepted\nstatus 0", lab(arguments, "echo accepted; exit 0"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"help", "-h", "--help"})
    void helpIsShown(String arguments) throws Exception {
        assertTrue(lab(arguments, "exit 1").matches("(?s)usage: .*status 0"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"uninstall", "uninstall --user", "uninstall --sys-prefix"})
    void uninstallRemovesOurKernelUnderBothNamesAndNoOther(String arguments) throws Exception {
        Path old = write("data/kernels/java/start.sh", "exec java grapevine.kernel.Main");
        Path current = write("data/kernels/grapevine/start.sh", "exec java grapevine.kernel.Main");
        assertTrue(lab(arguments, "jupyter=jupyter").endsWith("status 0"));
        assertFalse(Files.exists(old) || Files.exists(current));
        Path other = write("data/kernels/java/kernel.json", "{\"argv\": [\"java\", \"-jar\", \"jjava.jar\"]}");
        assertTrue(lab(arguments, "jupyter=jupyter").contains("is not installed"));
        assertTrue(Files.exists(other));
    }
}
