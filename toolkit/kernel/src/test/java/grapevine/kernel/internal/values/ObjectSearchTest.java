package grapevine.kernel.internal.values;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ObjectSearchTest {
    @TempDir
    Path folder;

    @Test
    @Tag("slow")
    void aRecordOfACellIsFoundInTheInternalStateOfAResult() throws IOException, ReflectiveOperationException {
        compile("REPL", "$JShell$7", "public record Rule() {}");
        compile("library.running", "State", "Object rule = new REPL.$JShell$7.Rule();");
        compile("library", "Result", "Object state = new library.running.State();");
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {folder.toUri().toURL()})) {
            Object result = loader.loadClass("library.Result").getConstructor().newInstance();
            assertEquals(Set.of("REPL.$JShell$7"), ObjectSearch.classesOfCellsIn(List.of(result)));
        }
    }

    private void compile(String home, String name, String body) throws IOException {
        Path source = Files.writeString(
                folder.resolve(name + ".java"), "package " + home + "; public class " + name + " {" + body + "}");
        String classes = folder.toString();
        assertEquals(
                0,
                ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-cp", classes, "-d", classes, source.toString()));
    }
}
