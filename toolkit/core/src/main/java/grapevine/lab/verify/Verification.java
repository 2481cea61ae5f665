package grapevine.lab.verify;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Collects the saved results that a notebook reads while the command {@code verify} runs it. The command puts a call of
 * {@link #start} before the notebook's first cell, and one of {@link #finish} after its last.
 */
public final class Verification {
    private static volatile Verification current;

    private final Verifier verifier = new Verifier();
    private final Map<String, SavedResult> results = new LinkedHashMap<>(); // by key
    private final List<Supplier<Optional<String>>> conditions = new ArrayList<>();
    private final double share, most; // seconds
    private final boolean insists;
    private final long begun = System.nanoTime();

    private Verification(double share, double most, boolean insists) {
        this.share = share;
        this.most = most;
        this.insists = insists;
    }

    /**
     * Begins one.
     *
     * @param share the seconds for the notebook and the sample together
     * @param most up to these, the sample of a slow notebook still gets a third of the time that its cells took
     * @param insists see {@link Verifier#sample}
     */
    public static void start(double share, double most, boolean insists) {
        current = new Verification(share, most, insists);
    }

    /** The verification in progress. Then no saved result may be computed or written. */
    public static Optional<Verification> current() {
        return Optional.ofNullable(current);
    }

    /** Adds a result to those from which the sample is drawn, unless it has one with this key. */
    public synchronized void offer(String key, SavedResult result) {
        results.putIfAbsent(key, result);
    }

    /** Counts a result that cannot be checked. */
    public synchronized void skip(String reason) {
        verifier.skip(reason);
    }

    /** Adds a test for the end, which says what differs, if anything does. */
    public synchronized void require(Supplier<Optional<String>> condition) {
        conditions.add(condition);
    }

    private double elapsed() {
        return (System.nanoTime() - begun) / 1e9;
    }

    /** Recomputes the sample, and ends the verification. */
    public static Verifier.Report finish(long seed) {
        Verification ending = current().orElseThrow(() -> new IllegalStateException("Bug: verify has not started"));
        current = null;
        for (Supplier<Optional<String>> condition : ending.conditions)
            condition.get().ifPresent(difference -> ending.verifier.report(false, difference));
        double cells = ending.elapsed(), end = Math.max(ending.share, cells + cells / 3);
        if (end + cells > ending.most) end = ending.most; // no other such notebook would fit
        ending.verifier.sample(List.copyOf(ending.results.values()), end - cells, ending.insists, seed);
        return ending.verifier.report();
    }

    /** Ends the verification, and writes its report for the command as JSON, with the {@code seconds} of the sample. */
    public static void finish(long seed, String file) throws IOException {
        long begun = System.nanoTime();
        JsonObject report = new Gson().toJsonTree(finish(seed)).getAsJsonObject();
        report.addProperty("seconds", (System.nanoTime() - begun) / 1e9);
        Files.writeString(Path.of(file), report.toString());
    }
}
