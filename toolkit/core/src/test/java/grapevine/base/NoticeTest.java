package grapevine.base;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The list of notes and warnings stays short, since a fault is repaired or refused wherever that is possible. */
class NoticeTest {
    private static final Pattern USE = Pattern.compile("\\bNotice\\.([A-Z_]+)\\b");

    @Test
    void theListHasAtMostAHundredMessages() {
        assertTrue(Notice.values().length <= 100, Notice.values().length + " messages");
    }

    @Test
    void eachMessageHasAReason() throws IOException {
        String source = Files.readString(Path.of("src/main/java/grapevine/base/Notice.java"));
        for (Notice notice : Notice.values())
            assertTrue(
                    Pattern.compile("\\.\\s+\\*/\n    " + notice + "\\(")
                            .matcher(source)
                            .find(),
                    notice.name());
    }

    @Test
    void eachMessageIsPrintedSomewhere() throws IOException {
        Set<Notice> unused = EnumSet.allOf(Notice.class);
        for (String module : List.of("core", "peers", "pretrained", "spark", "studies"))
            try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main/java"))) {
                for (Path file :
                        files.filter(path -> path.toString().endsWith(".java")).toList())
                    USE.matcher(Files.readString(file))
                            .results()
                            .forEach(use -> unused.remove(Notice.valueOf(use.group(1))));
            }
        assertEquals(Set.of(), unused);
    }
}
