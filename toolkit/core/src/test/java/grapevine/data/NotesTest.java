package grapevine.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import grapevine.base.Notice;
import grapevine.fixtures.StandardError;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.Test;

class NotesTest {
    /** The lines on System.out, and those on System.err. */
    private static List<List<String>> printed(boolean inNotebook) {
        PrintStream before = System.out;
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        System.setOut(new PrintStream(out, true, UTF_8));
        Notice.inNotebookIf(() -> inNotebook);
        try {
            List<String> err = StandardError.linesOf(() -> {
                Notice.READING_TABLE.print("a.csv: split");
                Notice.LOW_MEMORY.print("a.csv: warning: an id");
            });
            return List.of(out.toString(UTF_8).lines().toList(), err);
        } finally {
            Notice.inNotebookIf(() -> false);
            System.setOut(before);
        }
    }

    @Test
    void inANotebookOnlyWarningsGoToTheRedStream() {
        assertEquals(List.of(List.of("a.csv: split"), List.of("a.csv: warning: an id")), printed(true));
    }

    @Test
    void aProgramKeepsItsOutputForItself() {
        assertEquals(List.of(List.of(), List.of("a.csv: split", "a.csv: warning: an id")), printed(false));
    }
}
