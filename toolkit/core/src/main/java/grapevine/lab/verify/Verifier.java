package grapevine.lab.verify;

import grapevine.data.DataFolder;
import grapevine.data.io.MissingDownload;
import grapevine.lab.verify.SavedResult.Unverifiable;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.DoubleSupplier;

/**
 * Recomputes saved results in a seeded order until the time is up, and keeps the report.
 *
 * <p>Training can amplify rounding. So a run that differs is repeated with the last digits of its learning rate changed,
 * and those of any pretrained features in a sweep. A difference counts only if it is far larger than what
 * these nudges cause.
 *
 * <p>The sample takes one run from each file in turn. Notebooks share the time equally, and one that would not fit is
 * left out. The time is exceeded only to examine a run that differs, or to check three short runs if nothing else could
 * be checked. A run is recomputed whole if it takes at most a twentieth of a notebook's time, and so is each run of a
 * claim. What {@code paper.numbers} saved is not checked.
 *
 * <p>There are up to six nudges. A run whose difference they explain agrees if its first score is within 1 %, and is
 * skipped otherwise. A run is also skipped if this copy of a shipped data set is not the one that it was saved with.
 * Other copies of Spambase, Tiny ImageNet and the means of MHEALTH are not recognised, and judgements are not told
 * apart by their copy, except for the one on MHEALTH.
 */
public final class Verifier {
    static final String NO_TIME = "the time was up; --minutes gives more";
    static final String TOO_LONG = "they take too long for this time limit; --minutes gives more";
    static final String NO_DATA = "their data or models are not here; --download fetches most of them";
    static final String UNSTABLE = "rounding grows so fast in them that another processor cannot give their numbers";

    private static final int[] NUDGES = {1, -1, 2, -2, 3, -3};
    private static final double WHOLE = 0.05, LONGEST = 0.25; // shares of the time, for one result
    private static final double LEAST_WHOLE = 2, LEAST_LONGEST = 10; // seconds
    private static final int FEW = 3; // results
    private static final long TO_STOP = 30_000; // milliseconds

    private final List<String> lines = new ArrayList<>();
    private final Map<String, Integer> skipped = new LinkedHashMap<>(); // by reason
    private final Map<Object, Optional<String>> obstacles = new HashMap<>(); // by data key; finding one takes a while
    private int agreeing, different;
    private Thread worker;

    /**
     * What a verification found.
     *
     * @param lines one for each result that was checked
     * @param skipped how many results were not checked, by reason
     */
    public record Report(List<String> lines, int agreeing, int different, Map<String, Integer> skipped) {}

    /**
     * Checks as many as fit into these seconds: one of each group, then another one of each, and so on. Only a run that
     * differs may take longer, until it is known whether rounding is the cause.
     *
     * @param insists whether a few short ones are checked however long they take, so that a slow machine gets an answer
     */
    public void sample(List<? extends SavedResult> results, double seconds, boolean insists, long seed) {
        long begun = System.nanoTime();
        DoubleSupplier left = () -> seconds - (System.nanoTime() - begun) / 1e9;
        double whole = Math.max(LEAST_WHOLE, WHOLE * seconds), longest = Math.max(LEAST_LONGEST, LONGEST * seconds);
        double saved = 1, taken = 1; // the seconds of the longer runs so far, where they were saved and here
        List<SavedResult> deferred = new ArrayList<>(); // tried if time is left, since saved seconds may mislead
        for (SavedResult result : order(results, seed)) {
            if (lacksData(result, left.getAsDouble())) continue;
            long start = System.nanoTime();
            double there = result.seconds(whole), here = there * Math.max(1, taken / saved);
            double limit = Math.min(left.getAsDouble(), longest);
            int before = agreeing + different;
            if (insists && before < FEW && there <= LEAST_WHOLE) {
                if (!check(result, whole, Double.POSITIVE_INFINITY)) skip(NO_TIME);
            } else if (there > longest) deferred.add(result);
            else if (limit <= 0 || here > left.getAsDouble()) skip(NO_TIME);
            else if (here > longest) deferred.add(result);
            else if (!check(result, whole, limit)) skip(limit < longest ? NO_TIME : TOO_LONG);
            double took = (System.nanoTime() - start) / 1e9;
            if (there > LEAST_WHOLE && (agreeing + different > before || took > longest)) {
                saved += there;
                taken += took;
            }
        }
        for (SavedResult result : deferred) {
            if (lacksData(result, 0)) continue;
            double limit = Math.min(left.getAsDouble(), longest);
            if (limit <= 0 || !check(result, whole, limit)) skip(TOO_LONG);
        }
    }

    /**
     * Skips a result whose data are known to be missing, or turn out within these seconds to be another copy. So also a
     * run that is too long gets the true reason.
     */
    private boolean lacksData(SavedResult result, double seconds) {
        Object key = result.dataKey();
        if (seconds > 0 && !obstacles.containsKey(key))
            try {
                obstacles.put(key, limited(result::otherCopy, seconds));
            } catch (ExecutionException | TimeoutException unknown) { // if it is checked, that asks again
                obstacles.put(
                        key,
                        MissingDownload.in(unknown)
                                .filter(any -> DataFolder.offline())
                                .map(any -> NO_DATA));
            }
        Optional<String> reason = obstacles.getOrDefault(key, Optional.empty());
        reason.ifPresent(this::skip);
        return reason.isPresent();
    }

    static List<SavedResult> order(List<? extends SavedResult> results, long seed) {
        Map<String, List<SavedResult>> byName = new LinkedHashMap<>();
        for (SavedResult result : results)
            byName.computeIfAbsent(result.group(), name -> new ArrayList<>()).add(result);
        Random random = new Random(seed);
        List<List<SavedResult>> groups = new ArrayList<>(byName.values());
        Collections.shuffle(groups, random);
        groups.forEach(group -> Collections.shuffle(group, random));
        List<SavedResult> order = new ArrayList<>();
        for (int turn = 0; order.size() < results.size(); turn++)
            for (List<SavedResult> group : groups) if (turn < group.size()) order.add(group.get(turn));
        return order;
    }

    /** Recomputes one result and reports it. Returns false, and reports nothing, if it takes over these seconds. */
    boolean check(SavedResult result, double whole, double seconds) {
        String name = result.group() + ", " + result.name();
        try {
            Recomputation first = limited(() -> recompute(result, whole), seconds), judged = first;
            if (first.agrees() && first.wholeSeconds() <= whole) // its saved seconds were too many
            return check(result, Double.POSITIVE_INFINITY, seconds);
            for (int k = 0; k < NUDGES.length && !judged.agrees(); k++) {
                int nudge = NUDGES[k];
                judged = judged.allowing(limited(() -> result.recompute(whole, nudge), Double.POSITIVE_INFINITY));
            }
            if (first.agrees()) report(true, name + ", " + first);
            else if (!judged.agrees()) report(false, name + ", " + judged + cause(result));
            else if (!first.beginsAlike()) skip(UNSTABLE);
            else report(true, name + ", " + first.firstTrained() + "; rounding grows in this run");
        } catch (ExecutionException failed) {
            if (MissingDownload.in(failed).isPresent()) obstacles.put(result.dataKey(), Optional.of(NO_DATA));
            failed(name, failed.getCause());
        } catch (TimeoutException late) {
            return false;
        }
        return true;
    }

    private static String cause(SavedResult result) {
        return result.causeOfDifference().map(cause -> "; " + cause).orElse("");
    }

    private static Recomputation recompute(SavedResult result, double whole) {
        return MissingDownload.retryAfterDownload(() -> {
            Optional<String> otherCopy = result.otherCopy();
            if (otherCopy.isPresent()) throw new Unverifiable(otherCopy.get());
            return result.recompute(whole, 0);
        });
    }

    private <T> T limited(Callable<T> work, double seconds) throws ExecutionException, TimeoutException {
        if (worker != null && worker.isAlive()) throw new TimeoutException("an earlier run ignores its interrupt");
        FutureTask<T> task = new FutureTask<>(work);
        worker = new Thread(task, "verify");
        worker.setDaemon(true);
        worker.start();
        try {
            try {
                return task.get((long) (seconds * 1e3), TimeUnit.MILLISECONDS);
            } finally {
                task.cancel(true);
                worker.join(TO_STOP);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new CancellationException("verify was interrupted");
        }
    }

    private void failed(String name, Throwable failure) {
        if (MissingDownload.in(failure).isPresent()) skip(NO_DATA);
        else if (failure instanceof Unverifiable || failure instanceof UncheckedIOException) skip(failure.getMessage());
        else report(false, name + " failed: " + failure);
    }

    void report(boolean agrees, String text) {
        lines.add((agrees ? "agrees   " : "DIFFERS  ") + text);
        if (agrees) agreeing++;
        else different++;
    }

    void skip(String reason) {
        skipped.merge(reason, 1, Integer::sum);
    }

    /** What was found so far. */
    public Report report() {
        return new Report(List.copyOf(lines), agreeing, different, new LinkedHashMap<>(skipped));
    }
}
