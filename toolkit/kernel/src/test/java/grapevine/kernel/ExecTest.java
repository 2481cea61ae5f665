package grapevine.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ExecTest {

    @TempDir
    Path folder;

    private record Ended(int status, String out, String err) {}

    private Ended exec(String code) throws IOException, InterruptedException {
        Path script = Files.writeString(folder.resolve("script.jsh"), code);
        return java(List.of(script.toString()));
    }

    private Ended java(List<String> arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1", // it ends before the second compiler pays off
                "-cp",
                System.getProperty("java.class.path"),
                Exec.class.getName()));
        command.addAll(arguments);
        Path out = folder.resolve("out");
        Path err = folder.resolve("err");
        Process process = new ProcessBuilder(command)
                .redirectOutput(out.toFile())
                .redirectError(err.toFile())
                .start();
        int status = process.waitFor();
        return new Ended(status, Files.readString(out), Files.readString(err));
    }

    @Test
    void aScriptRunsAndTheValueOfItsLastExpressionIsPrinted() throws Exception {
        Ended ended = exec("List<Integer> a = List.of(1, 2);\n"
                + "for (int i : a) System.out.println(i);\ndisplay(\"shown\");\na.size() + 1\n");
        assertEquals(new Ended(0, "1\n2\nshown\n3\n", ""), ended);
    }

    @Test
    void anErrorNamesTheLineOfTheScriptAndFails() throws Exception {
        Ended ended = exec("int a = 0;\n\n1 / a;\nSystem.out.println(\"never\");");
        assertEquals(1, ended.status());
        assertEquals("", ended.out());
        assertTrue(ended.err().contains("ArithmeticException: / by zero"), ended.err());
        assertTrue(ended.err().contains("script.jsh, line 3: 1 / a;"), ended.err());
    }

    @Test
    void exitEndsTheScript() throws Exception {
        assertEquals(new Ended(0, "1\n", ""), exec("System.out.println(1);\n/exit\nnonsense"));
        assertEquals(new Ended(3, "", ""), exec("/exit 3\n"));
    }

    @Test
    void systemExitSetsTheStatusOfTheScript() throws Exception {
        assertEquals(new Ended(3, "1\n", ""), exec("System.out.println(1);\nSystem.exit(3);\nnonsense"));
    }

    @Test
    void aFailedAssertEndsTheScriptAndIsShownWithItsLine() throws Exception {
        Ended ended = exec("int one = 1;\nassert one == 2 : \"no\";\nSystem.out.println(\"never\");");
        String place = folder.resolve("script.jsh") + ", line 2";
        assertEquals(new Ended(1, "", "AssertionError: no\n    at " + place + ": assert one == 2 : \"no\";\n"), ended);
    }

    /** Asked of a process of its own, since tests run with assertions switched on everywhere. */
    @Test
    void assertsCountInAllThatTheUserWritesAndNotInLibraries() throws Exception {
        TestJar.write(
                folder.resolve("library.jar"),
                "library/Careless",
                "package library; public class Careless { public static void run() { assert false : \"library\"; } }");
        Files.writeString(
                folder.resolve("Loaded.java"),
                "class Loaded { static void run() { assert false : \"loaded file\"; } }");
        String script =
                """
                %%classpath %1$s/library.jar
                %%load %1$s/Loaded.java
                void check(Runnable code) {
                    try {
                        code.run();
                    } catch (AssertionError e) {
                        System.out.println(e.getMessage());
                    }
                }
                void method() { assert false : "method"; }
                record Even(int number) { public Even { assert number %% 2 == 0 : "record"; } }
                class Outer { static class Nested { Nested() { assert false : "nested class"; } } }
                check(() -> method());
                check(() -> new Even(1));
                check(() -> new Outer.Nested());
                check(() -> { assert false : "lambda"; });
                check(() -> Loaded.run());
                check(() -> library.Careless.run());
                void method() { assert false : "method declared again"; }
                check(() -> method());
                """
                        .formatted(folder);
        String failed = "method\nrecord\nnested class\nlambda\nloaded file\nmethod declared again\n";
        assertEquals(new Ended(0, "added 1 path\n" + failed, ""), exec(script));
    }

    @Test
    void aMissingScriptIsNamed() throws Exception {
        assertEquals(new Ended(2, "", "exec needs a script that exists, got none.jsh\n"), java(List.of("none.jsh")));
    }
}
