package grapevine.lab.warnings;

import grapevine.base.Records;
import grapevine.channel.Availability;
import grapevine.channel.AvailabilityTrace;
import grapevine.channel.files.Intervals;
import grapevine.core.gradients.Exposure;
import grapevine.core.traits.SendsNothing;
import grapevine.data.Dataset;
import grapevine.data.tables.UntestedSites;
import grapevine.lab.code.Text;
import grapevine.lab.setup.ClientNames;
import grapevine.lab.setup.FromData;
import grapevine.lab.setup.Lineage;
import grapevine.lab.setup.RowReach;
import grapevine.lab.setup.Setup;
import grapevine.metrics.OwnTestScores;
import grapevine.simulation.Simulation;
import grapevine.simulation.state.AlgorithmUsage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Warns of what nobody can make right, such as a fault that voids an algorithm's guarantee, or too many attackers.
 *
 * <p>What follows from the settings is said before the first round, and what depends on messages after the round that
 * first sends them. The checks have these limits:
 *
 * <ul>
 *   <li>Attackers are counted without dropped messages, and a sweep checks only the experiment's seed. {@code
 *       CentredClipping}, {@code FoolsGold}, {@code SybilWall} and {@code Bristle} state no limit.
 *   <li>A compressor's large error is reported only where it is compressed again and can grow: in error feedback, and
 *       in models on a graph.
 *   <li>In training on data, the noise of mini-batches hides rounding to 7 bits or more, and the compression of a
 *       server's updates, so these get no warning.
 * </ul>
 */
public final class OptionWarnings {

    private static final int LONG_WAIT = 1000; // rounds or units of time

    private OptionWarnings() {}

    /** The warnings about a setup, as far as its run is known. */
    public static List<String> of(Setup setup, ObservedRun run) {
        List<String> all = new ArrayList<>();
        if (!setup.centralized() && run.usage().sends()) {
            CompressionWarnings.of(setup, run).ifPresent(all::add);
            DelayWarning.of(setup, run).ifPresent(all::add);
            all.addAll(new VoidedGuarantees(setup, run).warnings());
            all.addAll(new DefenceWarnings(setup).warnings());
        }
        if (run.usage().complete() && run.usage().ignoresServer())
            all.add("The server's model has had no effect, since the server of "
                    + Text.name(setup.algorithm().getClass())
                    + " has sent nothing; begin the round with server.shareModel().");
        lateStart(setup).ifPresent(all::add);
        all.addAll(new ClientNames(setup).warnings());
        RowReach.of(setup).flatMap(Exposure::why).ifPresent(all::add);
        return all;
    }

    /** The warnings and notes of one experiment. */
    public record Findings(List<String> warnings, List<String> notes, Optional<ObservedRun> run) {}

    /** Notes wait for the end of a call, since the first rounds may mislead. */
    public static Findings find(Setup setup, ObservedRun run) {
        List<String> notes = new ArrayList<>();
        if (run.usage().complete()) {
            notes.addAll(UsageNotes.of(setup, run.usage()));
            ArrayCallNotes.of(setup).forEach(notes::add);
            untestedSites(setup).ifPresent(notes::add);
        }
        return new Findings(of(setup, run), notes, Optional.of(run));
    }

    /** The sites that own scores leave out. */
    private static Optional<String> untestedSites(Setup setup) {
        if (!(setup.learning() instanceof FromData from)
                || !setup.observation().metric().contains(new OwnTestScores())) return Optional.empty();
        Dataset data = from.source().forSeed(setup.seed()).load();
        return UntestedSites.note(data.clients(), data.test().subjects()).map(note -> data.name() + ": " + note);
    }

    /** Recorded times often count from 1970. */
    private static Optional<String> lateStart(Setup setup) {
        AvailabilityTrace trace = setup.availability().trace();
        if (trace == null || setup.centralized()) return Optional.empty();
        Intervals online = setup.onlineTimes().anyClient();
        if (online.start() < LONG_WAIT) return Optional.empty();
        return Optional.of(trace + " has no client online"
                + (online.isEmpty()
                        ? " in any round."
                        : " before " + (long) online.start() + "; startAt(time) skips the wait."));
    }

    /** For a run that is done later or elsewhere. */
    public static Findings find(Setup setup) {
        return find(setup, AlgorithmUsage.unknown(setup.algorithm() instanceof SendsNothing));
    }

    /** For a run that was done elsewhere or saved, and has used this. */
    public static Findings find(Setup setup, AlgorithmUsage usage) {
        Simulation<?>[] loop = {null};
        try {
            return find(
                    setup,
                    new ObservedRun(
                            () -> {
                                if (loop[0] == null) loop[0] = Lineage.NONE.start(setup, null, false);
                                return loop[0];
                            },
                            usage));
        } catch (RuntimeException refused) {
            return new Findings(List.of(), List.of(), Optional.empty()); // the run itself reports why it cannot start
        } finally {
            if (loop[0] != null) loop[0].close();
        }
    }

    /** The call that sets one component of the availability. */
    static String call(String component, Object value) {
        return Text.changes(new Availability(), Records.with(new Availability(), component, value))
                .substring(1);
    }

    /** "a", "a and b" or "a, b and c". */
    public static String listed(List<String> calls) {
        int last = calls.size() - 1;
        return (last == 0 ? "" : String.join(", ", calls.subList(0, last)) + " and ") + calls.get(last);
    }
}
