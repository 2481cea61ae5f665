package grapevine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The pages, notebooks and Java sources of the last release, read from git's history. */
final class LastRelease {
    private static final Path ROOT = Path.of("../..");

    private LastRelease() {}

    /**
     * Skips the test in a source archive. A clone that lacks the commit skips it too, but fails if {@code CI} is true.
     *
     * @param folder takes the files as one archive
     */
    static FileSystem files(Path folder) throws IOException, InterruptedException {
        String commit = Files.readString(ROOT.resolve("toolkit/checks/last-release.txt"))
                .strip();
        assumeTrue(Files.exists(ROOT.resolve(".git")), "it needs git's history: a source archive has none");
        boolean present =
                !git("rev-list", "--ignore-missing", "--max-count=1", commit).isBlank();
        String missing = "it needs git's history: this clone lacks " + commit + "; run git fetch --unshallow";
        if ("true".equals(System.getenv("CI"))) assertTrue(present, missing);
        assumeTrue(present, missing);
        Path archive = folder.resolve("release.zip").toAbsolutePath();
        git("archive", "-0", "--output=" + archive, commit, "*.md", "*.ipynb", "*.jsh", "*.java");
        return FileSystems.newFileSystem(archive);
    }

    private static String git(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("git"));
        command.addAll(List.of(arguments));
        Process git = new ProcessBuilder(command)
                .directory(ROOT.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(git.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, git.waitFor(), command + ": " + output);
        return output;
    }
}
