package grapevine.kernel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;

/** Runs scripts through {@link Exec} outside the tests' Java, with a home of their own and without {@code -ea}. */
final class ScriptRunner {

    record Ended(int status, String out, String err) {}

    private final Path home;
    private Process shared;

    ScriptRunner(Path home) {
        this.home = home;
    }

    /** Runs a script in a new kernel. The kernels share a process, except in the long run. */
    Ended run(Path script) throws IOException, InterruptedException {
        if (TestKernels.LONG) return runAlone(script, home);
        if (shared == null)
            shared = java(Path.of("target/test-classes"), Server.class)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
        Writer requests = shared.outputWriter(UTF_8);
        requests.write(script + "\n");
        requests.flush();
        String status = shared.inputReader(UTF_8).readLine();
        assertNotNull(status, "the process that runs scripts has ended");
        return ended(Integer.parseInt(status), script);
    }

    /** Runs a script in a process of its own, with one more folder on the class path. */
    Ended runAlone(Path script, Path classes) throws IOException, InterruptedException {
        ProcessBuilder java = java(classes, Exec.class);
        java.command().add(script.toString());
        Process process = java.redirectOutput(new File(script + ".out"))
                .redirectError(new File(script + ".err"))
                .start();
        return ended(process.waitFor(), script);
    }

    void stop() throws InterruptedException {
        if (shared != null) shared.destroyForcibly().waitFor();
    }

    private ProcessBuilder java(Path classes, Class<?> main) {
        ProcessBuilder java = new ProcessBuilder(
                TestKernels.JAVA,
                "-XX:TieredStopAtLevel=1", // it ends before the second compiler pays off
                "-XX:+UseSerialGC",
                "-Duser.home=" + home,
                "-cp",
                TestKernels.CLASS_PATH + File.pathSeparator + classes,
                main.getName());
        java.environment().keySet().removeAll(List.of("JDK_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS")); // Java prints them
        return java;
    }

    private static Ended ended(int status, Path script) throws IOException {
        return new Ended(
                status, Files.readString(Path.of(script + ".out")), Files.readString(Path.of(script + ".err")));
    }

    /** Reads the paths of scripts, and answers each with its exit status. */
    static final class Server {
        private Server() {}

        public static void main(String[] args) throws IOException {
            PrintStream answers = System.out, log = System.err;
            BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
            for (String script = requests.readLine(); script != null; script = requests.readLine()) {
                Properties before = (Properties) System.getProperties().clone();
                try (PrintStream out = new PrintStream(script + ".out", UTF_8);
                        PrintStream err = new PrintStream(script + ".err", UTF_8)) {
                    System.setOut(out);
                    System.setErr(err);
                    answers.println(Exec.run(script, Files.readString(Path.of(script)), err));
                } finally {
                    System.setErr(log);
                    System.setProperties(before);
                }
            }
        }
    }
}
