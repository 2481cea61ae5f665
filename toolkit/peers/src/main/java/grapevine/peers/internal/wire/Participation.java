package grapevine.peers.internal.wire;

import grapevine.base.stored.Persistent;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;

/** Who took part in a plan: what this site has seen, and what the others have reported at their end. Any thread may use it. */
public final class Participation {
    /**
     * What a checkpoint keeps.
     *
     * @param finished the sites that have reported their last round
     * @param settled whether all neighbours are known to have all reports
     */
    @Persistent("checkpoints of peers")
    public record Saved(List<Absence> absences, List<Integer> finished, boolean settled) {}

    private final int client, sites;
    private final Set<Integer> connected;
    private final Map<Integer, Map<Integer, Absence>> absences = new TreeMap<>(); // by witness and site
    private final Set<Integer> finished = new LinkedHashSet<>();
    private boolean settled;

    /**
     * Knows of no absence yet.
     *
     * @param connected this client, and those to which the graph has a path from it, in any direction
     */
    public Participation(int client, int sites, Set<Integer> connected) {
        this.client = client;
        this.sites = sites;
        this.connected = new TreeSet<>(connected);
    }

    public synchronized void restore(Saved saved) {
        saved.absences.forEach(this::add);
        finished.addAll(saved.finished);
        settled = saved.settled;
    }

    public synchronized Saved save() {
        return new Saved(
                absences.values().stream()
                        .flatMap(seen -> seen.values().stream())
                        .toList(),
                finished(),
                settled);
    }

    private void add(Absence absence) {
        absences.computeIfAbsent(absence.witness(), none -> new TreeMap<>())
                .merge(absence.site(), absence, Absence::plus);
    }

    synchronized void missed(int neighbour, int round, long millis) {
        add(new Absence(client, neighbour, 1, round, round, millis));
    }

    /** This site has gone from so many rounds to so many, without doing them. */
    synchronized void skipped(int from, int to) {
        add(new Absence(client, client, to - from, from, to - 1, 0));
    }

    /** This site has done its last round. */
    synchronized void finish() {
        finished.add(client);
    }

    /**
     * Takes the first report of each site; false if the numbers are none.
     *
     * @param credible whether its sender may report for a site
     */
    synchronized boolean accept(long[] report, IntPredicate credible) {
        Optional<List<Absence>> seen = Absence.decode(report, sites);
        if (seen.isEmpty()) return false;
        int witness = (int) report[0];
        if (witness != client && credible.test(witness) && finished.add(witness))
            seen.get().forEach(this::add);
        return true;
    }

    synchronized void settle() {
        settled = true;
    }

    /** Whether no neighbour needs anything more from this site. */
    public synchronized boolean settled() {
        return settled;
    }

    /** What a site has seen, as numbers. */
    public synchronized long[] report(int witness) {
        return Absence.encode(
                witness, List.copyOf(absences.getOrDefault(witness, Map.of()).values()));
    }

    /** The sites that have reported, in the order in which that became known. */
    synchronized List<Integer> finished() {
        return List.copyOf(finished);
    }

    /** The sites, this one too, that are not known to have done their last round. */
    public synchronized List<Integer> unconfirmed() {
        return connected.stream().filter(site -> !finished.contains(site)).toList();
    }
}
