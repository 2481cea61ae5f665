package grapevine.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Looks at the libraries that notebooks have, and at those inside the kernel's jar. */
class LibrariesTest {

    @Test
    void aLibraryIsOnTheClassPathOfCellsInOneVersion() throws IOException {
        Map<String, TreeSet<String>> versions = new TreeMap<>();
        for (String lib : List.of("../core/target/lib", "target/lib"))
            try (Stream<Path> jars = Files.list(Path.of(lib))) {
                jars.map(jar -> jar.getFileName().toString())
                        .forEach(jar -> versions.computeIfAbsent(jar.split("-\\d", 2)[0], name -> new TreeSet<>())
                                .add(jar));
            }
        versions.values().removeIf(jars -> jars.size() == 1);
        assertEquals(Map.of(), versions);
    }

    @Test
    void aBuildWithoutTheResolverNamesTheCommandThatBringsIt(@TempDir Path classes) {
        assertEquals(
                "%maven needs Maven's resolver in " + classes.resolve(Artifacts.PACKED) + ", got none;"
                        + " run mvn generate-resources in Grapevine's folder, and build again",
                assertThrows(IllegalStateException.class, () -> Artifacts.unpacked(classes))
                        .getMessage());
    }

    @Test
    void aLibraryInsideTheJarBringsItsLicenceOrIsNamedInTheNotice() throws IOException {
        Path inside = Path.of("target/classes/META-INF");
        String notice = Files.readString(inside.resolve("NOTICE"));
        for (String licence : List.of("LICENSE", "EPL-2.0.md")) {
            assertTrue(notice.contains("META-INF/" + licence));
            assertTrue(Files.size(inside.resolve(licence)) > 10_000);
        }
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(inside.resolve("grapevine/resolver"))) {
            for (Path jar : jars)
                try (JarFile opened = new JarFile(jar.toFile())) {
                    boolean brings =
                            opened.stream().anyMatch(entry -> entry.getName().startsWith("META-INF/LICENSE"));
                    String name = jar.getFileName().toString().split("-\\d", 2)[0];
                    assertTrue(brings || notice.matches("(?s).*\\b" + name + "\\b.*"), name);
                }
        }
    }
}
