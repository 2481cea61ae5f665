package grapevine.kernel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Scripts and paths as Windows and its editors write them. */
class WindowsHabitsTest {
    private static Evaluator evaluator;

    @TempDir
    Path folder;

    @BeforeAll
    static void start() {
        evaluator = new Evaluator(Settings.of(Map.of()));
    }

    private static String failure(String code) {
        return evaluator.run("cell", code, v -> {}).orElseThrow().plain();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void aScriptInUnicodeIsReadWithAndWithoutItsMark(String encoding) throws IOException {
        for (String mark : List.of("\uFEFF", "")) {
            Path script =
                    Files.writeString(folder.resolve("a.jsh"), mark + "// ε\r\n\"Zoë\"\r\n", Charset.forName(encoding));
            assertEquals("// ε\n\"Zoë\"\n", ScriptText.read(script));
            List<Object> shown = new ArrayList<>();
            assertEquals(Optional.empty(), evaluator.run("cell", "%load \"" + script + "\"", shown::add));
            assertEquals(List.of("Zoë"), shown);
        }
    }

    @Test
    void everyReaderOfScriptsNamesTheEncodingThatItNeeds() throws IOException {
        Path script = Files.writeString(folder.resolve("a.jsh"), "int a;\r\n\"Zoë\"", Charset.forName("windows-1252"));
        String needs = " needs a script in UTF-8 or UTF-16, got " + script
                + ", whose line 2 is in another encoding, such as Windows-1252; save it as UTF-8";
        assertTrue(failure("%load \"" + script + "\"").startsWith("%load" + needs));
        assertEquals(
                List.of("JJAVA_STARTUP_SCRIPTS_PATH" + needs),
                Settings.of(Map.of("JJAVA_STARTUP_SCRIPTS_PATH", script.toString()))
                        .refused());
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        assertEquals(2, Exec.run(new String[] {script.toString()}, new PrintStream(said, true, UTF_8)));
        assertEquals("exec" + needs, said.toString(UTF_8).strip());
    }

    @Test
    void globsMayHaveDrivesAndBackslashes() throws IOException {
        Configuration drives = Configuration.windows().toBuilder()
                .setRoots("C:\\", "\\\\server\\share\\")
                .build();
        try (FileSystem windows = Jimfs.newFileSystem(drives)) {
            for (String jar :
                    List.of("C:/jars/a.jar", "C:/jars/B.jar", "C:/work/lib/c.jar", "\\\\server\\share\\jars\\d.jar")) {
                Files.createDirectories(windows.getPath(jar).getParent());
                Files.createFile(windows.getPath(jar));
            }
            assertEquals(List.of("C:\\jars\\a.jar"), Environment.expanded("C:/jars/a.jar", windows));
            assertEquals(
                    List.of("C:\\jars\\B.jar", "C:\\jars\\a.jar"), Environment.expanded("C:\\jars\\*.jar", windows));
            assertEquals(List.of("C:\\jars\\a.jar"), Environment.expanded("C:\\j*\\a.jar", windows));
            assertEquals(List.of("lib\\c.jar"), Environment.expanded("lib\\*.jar", windows));
            assertEquals(
                    List.of("\\\\server\\share\\jars\\d.jar"),
                    Environment.expanded("\\\\server\\share\\jars\\*.jar", windows));
        }
    }

    @Test
    void aQuotedFolderMayEndWithABackslash() {
        assertEquals(
                List.of("C:\\my classes\\"),
                new MagicLine(false, "classpath", 0, 0, "\"C:\\my classes\\\"", "").arguments());
    }

    @ParameterizedTest
    @CsvSource({
        "C:\\Users\\zoe\\my.csv, C:/Users/zoe/my.csv",
        "c:\\users\\zoe\\table.csv, c:/users/zoe/table.csv",
        "C:\\Users\\\\zoe, C:/Users/zoe",
        "\\\\server\\data\\my.csv, //server/data/my.csv",
        "data\\my.csv, data/my.csv"
    })
    void aPastedPathGetsOneErrorAndItsJavaForm(String pasted, String java) {
        List<String> lines = failure("var file = new java.io.File(\"" + pasted + "\");")
                .lines()
                .toList();
        assertEquals(5, lines.size(), lines.toString());
        assertEquals(
                "a backslash in a string begins an escape, so write the path with /, also on Windows: \"" + java + "\"",
                lines.get(4));
    }

    @Test
    void aRegularExpressionIsNoPath() {
        for (String regex : List.of("\\d+\\.csv", "www\\.example\\.com"))
            assertFalse(failure("\"a\".matches(\"" + regex + "\")").contains("Windows"));
    }
}
