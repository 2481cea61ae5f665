package grapevine.base.files;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UserCacheTest {
    @TempDir
    Path top;

    /** Prints the folder of the engines. */
    public static final class Print {
        private Print() {}

        public static void main(String[] none) {
            System.out.print(UserCache.folder("djl"));
        }
    }

    @Test
    void theCacheIsInTheHomeThatPythonSeesAndNotInThatOfTheAccount() throws Exception {
        assertEquals(top.resolve(".cache/grapevine/djl"), cacheWithHome(top.toString()));
    }

    @Test
    void aHomeThatCannotHoldACacheGivesWayToThatOfTheAccount() throws Exception {
        Path account = top.resolve("account/.cache/grapevine/djl");
        assertEquals(account, cacheWithHome(top.resolve("nonexistent").toString()));
        assertEquals(account, cacheWithHome(""));
    }

    private Path cacheWithHome(String home) throws Exception {
        ProcessBuilder java = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Duser.home=" + top.resolve("account"),
                "-cp",
                System.getProperty("java.class.path"),
                Print.class.getName());
        java.environment().putAll(Map.of("HOME", home, "USERPROFILE", home, "XDG_CACHE_HOME", ""));
        Process process = java.start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor());
        return Path.of(said);
    }
}
