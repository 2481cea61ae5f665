package grapevine.lab.store;

import com.google.gson.JsonParseException;
import grapevine.base.Notice;
import grapevine.base.Records;
import grapevine.base.files.TextDecoder;
import grapevine.base.stored.Persistent;
import grapevine.lab.formats.Corrections;
import grapevine.lab.formats.VerifiedResults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The rows of {@code Reproduction.numbers} as JSON, one to a line, with their revision. A file may hold only the rows. */
public final class SavedNumbers {
    private static final int LARGEST = 1 << 27; // bytes

    private static final Pattern BARE_ROWS = Pattern.compile("\\s*\\[");

    @Persistent("a paper's numbers")
    private static final class Stored {
        int revision;
        double[][] rows;
    }

    private SavedNumbers() {}

    public static boolean complete(double[][] rows) {
        return rows != null && Arrays.stream(rows).allMatch(Objects::nonNull);
    }

    public static String text(double[][] rows) {
        return Arrays.stream(rows)
                .map(RunResult.GSON::toJson)
                .collect(
                        Collectors.joining(",\n", "{\"revision\":" + Corrections.REVISION + ",\"rows\":[\n", "\n]}\n"));
    }

    public static double[][] read(Path file) throws IOException {
        String damaged =
                "numbers(name, compute) needs a file that it wrote, got " + file + "; delete it to compute it again";
        Records.require(Files.size(file) <= LARGEST, damaged);
        String json = TextDecoder.text(file);
        Stored stored;
        try {
            stored = RunResult.GSON.fromJson(
                    BARE_ROWS.matcher(json).lookingAt() ? "{\"rows\":" + json + "}" : json, Stored.class);
        } catch (JsonParseException | IllegalArgumentException e) {
            throw new IllegalArgumentException(damaged, e);
        }
        Records.require(stored != null && complete(stored.rows), damaged);
        Corrections.note(stored.revision, file, "delete that file")
                .filter(note -> !VerifiedResults.lists(file, json))
                .ifPresent(Notice.OLD_FILE::print);
        return stored.rows;
    }
}
