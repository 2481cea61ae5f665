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
    private static final Path SOURCE = Path.of("src/main/java/grapevine/base/Notice.java");
    private static final Pattern USE = Pattern.compile("\\bNotice\\.([A-Z_]+)\\b");

    /** The list has a constant or an item of a Javadoc's list for each message. Progress and confirmations come first. */
    @Test
    void theListHasAtMostAHundredWarningsAndNotes() throws IOException {
        long items = Files.readString(SOURCE)
                .lines()
                .filter(line -> line.contains("<li>"))
                .count();
        long messages = Stream.of(Notice.values())
                        .dropWhile(notice -> notice != Notice.FAILED_TRAINING)
                        .filter(notice -> notice != Notice.OPTIONS && notice != Notice.OPTION_EFFECT)
                        .count()
                + items;
        assertTrue(messages <= 100, messages + " messages");
    }

    @Test
    void eachMessageHasAReason() throws IOException {
        String source = Files.readString(SOURCE);
        for (Notice notice : Notice.values())
            assertTrue(
                    Pattern.compile("(\\.|</ul>)\\s+\\*/\n    " + notice + "\\(")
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
