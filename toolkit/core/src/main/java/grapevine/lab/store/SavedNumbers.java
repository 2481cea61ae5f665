package grapevine.lab.store;

import com.google.gson.JsonParseException;
import grapevine.base.files.TextDecoder;
import grapevine.base.stored.Persistent;
import grapevine.lab.formats.Corrections;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The rows of {@code Reproduction.numbers} as JSON, one to a line, with their revision. A file may hold only the rows. */
public final class SavedNumbers {
    private static final int LARGEST = 1 << 27; // bytes

    private static final Pattern BARE_ROWS = Pattern.compile("\\s*\\[");

    @Persistent("a paper's numbers")
    private static final class Stored {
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

    /** Empty if the file is damaged or something else. */
    public static Optional<double[][]> read(Path file) throws IOException {
        if (Files.size(file) > LARGEST) return Optional.empty();
        try {
            String json = TextDecoder.text(file);
            String whole = BARE_ROWS.matcher(json).lookingAt() ? "{\"rows\":" + json + "}" : json;
            return Optional.ofNullable(RunResult.GSON.fromJson(whole, Stored.class))
                    .map(stored -> stored.rows)
                    .filter(SavedNumbers::complete);
        } catch (JsonParseException | IllegalArgumentException damaged) {
            return Optional.empty();
        }
    }
}
