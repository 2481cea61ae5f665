package grapevine.lab.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import grapevine.core.Measurement;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A published file gives its numbers however it was saved, and none if it has lost some. */
class DamagedResultsTest {
    @TempDir
    Path folder;

    private String published() throws IOException {
        Path file = folder.resolve("whole.csv");
        List<PublishedRuns.Entry> runs = new ArrayList<>();
        for (int seed = 0; seed < 2; seed++)
            runs.add(new PublishedRuns.Entry(
                    "Zürich, seed " + seed,
                    "key" + seed,
                    "data",
                    1,
                    0.5,
                    List.of(row(1, 0.25), row(8, 1.64e-7)),
                    null,
                    null,
                    ""));
        new PublishedRuns(List.of()).publish(runs, file);
        return Files.readString(file);
    }

    private static Measurement row(int round, double error) {
        return new Measurement(round, 4, 16, 0.5, 1, Map.of("E_t", new double[] {error}, "loss", new double[] {2}));
    }

    /** The file after it was read and written again. */
    private String reread(String text, String charset) throws IOException {
        Path file = Files.writeString(folder.resolve("saved.csv"), text, Charset.forName(charset));
        PublishedRuns.addTo("publish(path)", file, List.of());
        return Files.readString(file);
    }

    @Test
    void everyCutAndEveryLostRowOrFieldIsNoticed() throws IOException {
        String whole = published();
        List<String> damaged = new ArrayList<>(List.of(whole.replace(",1.64E-7", ","), whole.replace(",1.64E-7", "")));
        for (int length = 0; length < whole.length() - 1; length++) damaged.add(whole.substring(0, length));
        whole.lines().forEach(line -> damaged.add(whole.replace(line + "\n", "")));
        for (String text : damaged) assertThrows(IllegalArgumentException.class, () -> reread(text, "UTF-8"), text);
    }

    @Test
    void anIntactFileLoadsAsASpreadsheetSavesIt() throws IOException {
        String whole = published();
        assertEquals(whole, reread("\uFEFF" + whole.replace("\n", "\r\n"), "UTF-8"));
        assertEquals(whole, reread(whole.strip(), "windows-1252"));
        assertEquals(whole, reread(whole.replaceAll(",(?! )", ";").replaceAll("(?<=\\d)\\.", ","), "UTF-16"));
    }
}
