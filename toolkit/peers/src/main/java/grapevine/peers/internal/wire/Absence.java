package grapevine.peers.internal.wire;

import grapevine.base.stored.Persistent;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.LongStream;

/**
 * The rounds in which one site went on without another's message or, if both are the same, that it skipped.
 *
 * @param site that was missed; {@link #UNNAMED} if a checkpoint has only counted the messages
 * @param rounds how many; for an unnamed site, the messages
 * @param first of these rounds, from 0
 * @param millis that they took
 */
@Persistent("checkpoints of peers")
public record Absence(int witness, int site, int rounds, int first, int last, long millis) {
    /** Stands for any neighbours. */
    public static final int UNNAMED = -1;

    private static final int NUMBERS = 5; // of one in a report

    /** This one and a later one together. A round with several exchanges counts once. */
    Absence plus(Absence later) {
        int more = later.first == last ? later.rounds - 1 : later.rounds;
        return new Absence(witness, site, rounds + more, first, later.last, millis + later.millis);
    }

    /** In words, with these names of the clients. */
    public String sentence(IntFunction<String> name) {
        String who = name.apply(witness);
        if (site == UNNAMED) return who + " missed " + rounds + " of its neighbours' messages under release 0.4.0.";
        String when = rounds == 1
                ? "round " + (first + 1)
                : rounds + " rounds from round " + (first + 1) + " to " + (last + 1);
        if (site == witness) return who + " skipped " + when + " to catch up with its neighbours.";
        return who + " missed " + name.apply(site) + " in " + when
                + String.format(Locale.ROOT, ", for %.1f seconds.", millis / 1000.0);
    }

    /** The report of a site: its number, and then the absences that it has seen. */
    public static long[] encode(int witness, List<Absence> seen) {
        return LongStream.concat(
                        LongStream.of(witness),
                        seen.stream()
                                .flatMapToLong(
                                        one -> LongStream.of(one.site, one.rounds, one.first, one.last, one.millis)))
                .toArray();
    }

    /** Empty unless the numbers are a report in a plan of so many sites. */
    public static Optional<List<Absence>> decode(long[] report, int sites) {
        if (report.length % NUMBERS != 1 || report.length / NUMBERS > sites + 1 || report[0] < 0 || report[0] >= sites)
            return Optional.empty();
        List<Absence> seen = new ArrayList<>();
        for (int k = 1; k < report.length; k += NUMBERS) {
            long site = report[k],
                    rounds = report[k + 1],
                    first = report[k + 2],
                    last = report[k + 3],
                    millis = report[k + 4];
            if (site < UNNAMED
                    || site >= sites
                    || rounds < 1
                    || first < 0
                    || last < first
                    || millis < 0
                    || Math.max(rounds, last) >= Integer.MAX_VALUE) return Optional.empty();
            seen.add(new Absence((int) report[0], (int) site, (int) rounds, (int) first, (int) last, millis));
        }
        return Optional.of(seen);
    }
}
