package grapevine.lab.report;

import com.google.gson.Gson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** The file in which a notebook lists what it would compute, for {@code run --scale paper}: a line of JSON for each sweep. */
public record RunPlan(Path file) {
    private static final String VARIABLE = "GRAPEVINE_PLAN";

    /**
     * @param seconds null if they are not known
     * @param reason why they are not known
     */
    private record Line(String name, int runs, int rounds, Double seconds, String reason) {}

    /** The plan in the file that {@code GRAPEVINE_PLAN} names; null if it names none. */
    public static RunPlan chosen() {
        String named = System.getenv().getOrDefault(VARIABLE, "");
        return named.isBlank() ? null : new RunPlan(Path.of(named));
    }

    /** Adds runs with the estimate of their time. */
    public void add(String name, int runs, int rounds, double seconds) {
        write(new Line(name, runs, rounds, seconds, null));
    }

    /** Adds runs that could not be timed for this reason. */
    public void add(String name, int runs, int rounds, String reason) {
        write(new Line(name, runs, rounds, null, reason));
    }

    private void write(Line line) {
        try {
            Files.writeString(
                    file, new Gson().toJson(line) + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(VARIABLE + " needs a file that can be written, got " + file + ": " + e, e);
        }
    }
}
