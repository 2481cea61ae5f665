package grapevine.lab.warnings;

import grapevine.algorithms.EuclideanAdam;
import grapevine.algorithms.KlAdam;
import grapevine.algorithms.ParallelSgd;
import grapevine.base.Records;
import grapevine.channel.Availability;
import grapevine.channel.AvailabilityTrace;
import grapevine.channel.files.Intervals;
import grapevine.core.LocalOptimizer;
import grapevine.core.gradients.Exposure;
import grapevine.core.traits.NeedsLocalSteps;
import grapevine.core.traits.SendsNothing;
import grapevine.data.Dataset;
import grapevine.data.IndexPartition;
import grapevine.data.tables.UntestedSites;
import grapevine.graph.Participants;
import grapevine.lab.code.Text;
import grapevine.lab.setup.ClientNames;
import grapevine.lab.setup.FromData;
import grapevine.lab.setup.Lineage;
import grapevine.lab.setup.RowReach;
import grapevine.lab.setup.Setup;
import grapevine.lab.setup.VirtualTimeRules;
import grapevine.metrics.OwnTestScores;
import grapevine.simulation.Simulation;
import grapevine.simulation.plan.Timeline;
import grapevine.simulation.state.AlgorithmUsage;
import grapevine.training.AdamW;
import grapevine.training.LocalAdam;
import grapevine.training.Momentum;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import org.apache.commons.math3.stat.descriptive.SummaryStatistics;

/**
 * Finds the options that do not do what their user expects. Some show only in what the algorithm does in its rounds.
 *
 * <p>What follows from the settings is said before the first round, what depends on messages after the round that first
 * sends them, and that an option was not used when the call ends. The checks have these limits:
 *
 * <ul>
 *   <li>Attackers are counted without dropped messages, and a sweep checks only the experiment's seed. {@code
 *       CentredClipping}, {@code FoolsGold}, {@code SybilWall} and {@code Bristle} state no limit.
 *   <li>A compressor's large error is reported only where it is compressed again and can grow: in error feedback, and
 *       in models on a graph.
 *   <li>In training on data, the noise of mini-batches hides rounding to 7 bits or more, and the compression of a
 *       server's updates, so these get no warning.
 *   <li>There is no warning that an attack may do harm, or that {@code LocalOnly} ignores the network.
 * </ul>
 */
public final class OptionWarnings {
    private static final int LONG_WAIT = 1000; // rounds or units of time
    private static final int SAMPLED_PIXELS = 2000;

    private OptionWarnings() {}

    /** The warnings about a setup, as far as its run is known. */
    public static List<String> of(Setup setup, ObservedRun run) {
        IgnoredOptions ignored = new IgnoredOptions(setup, run);
        List<String> all = new ArrayList<>(ignored.warnings());
        if (!setup.centralized() && !ignored.network()) {
            all.addAll(new CompressionWarnings(setup, run).warnings());
            DelayWarning.of(setup, run).ifPresent(all::add);
            all.addAll(new VoidedGuarantees(setup, run).warnings());
            all.addAll(new DefenceWarnings(setup, run).warnings());
        }
        singleStep(setup).ifPresent(all::add);
        lateStart(setup).ifPresent(all::add);
        all.addAll(new ClientNames(setup).warnings());
        if (!setup.centralized()) all.addAll(new VirtualTimeRules(setup).warnings());
        RowReach.of(setup).flatMap(Exposure::why).ifPresent(all::add);
        return all;
    }

    /** The warnings and notes of one experiment. */
    public record Findings(List<String> warnings, List<String> notes) {}

    /** Notes wait for the end of a call, since the first rounds may mislead. */
    public static Findings find(Setup setup, ObservedRun run) {
        if (!run.usage().complete()) return new Findings(of(setup, run), List.of());
        List<String> warnings = new ArrayList<>(of(setup, run)),
                notes = new ArrayList<>(UsageNotes.of(setup, run.usage()));

        new VoidedGuarantees(setup, run).weightedLosses().ifPresent(notes::add);
        sizeCountsTwice(setup).ifPresent(notes::add);
        optimizerBeforeMean(setup).ifPresent(notes::add);
        ArrayCallNotes.of(setup).forEach(notes::add);
        untestedSites(setup).ifPresent(notes::add);
        shuffledIndices(setup).ifPresent(notes::add);

        rawPhotos(setup).ifPresent(notes::add);
        return new Findings(warnings, notes);
    }

    /** That is a fault in FedAvg, but it is what control variates need. */
    private static Optional<String> sizeCountsTwice(Setup setup) {
        boolean twice = setup.graphs() instanceof Participants drawn
                && drawn.bySamples()
                && setup.mixing() == null
                && !setup.centralized()
                && setup.topology().participants() < setup.topology().clients();
        if (!twice) return Optional.empty();
        return Optional.of(
                "The server has drawn clients by their size and has also weighted them by it, so the size counts twice in a plain mean;"
                        + " call mixing(new ServerWeights(false)) for equal weights, or mixing(new ServerWeights()) to keep these.");
    }

    /** The order does not matter to momentum, which is linear. */
    private static Optional<String> optimizerBeforeMean(Setup setup) {
        if (!(setup.algorithm() instanceof ParallelSgd) || setup.centralized()) return Optional.empty();
        return setup.training().trainWith().stream()
                .filter(option -> option instanceof LocalOptimizer && !(option instanceof Momentum))
                .findAny()
                .map(
                        optimizer -> "Each client has applied " + Text.name(optimizer.getClass())
                                + " to its own gradient, and ParallelSgd has averaged the steps. To apply it to the mean gradient, as"
                                + " PyTorch's DistributedDataParallel does, call step(learningRate, mean) in a ClientAlgorithm.");
    }

    private static Optional<String> singleStep(Setup setup) {
        NeedsLocalSteps needs = setup.algorithm().getClass().getAnnotation(NeedsLocalSteps.class);
        if (needs == null || setup.hasLocalSteps()) return Optional.empty();
        return Optional.of(
                Text.name(setup.algorithm().getClass()) + " is made for many local steps. With a single one, "
                        + needs.otherwise() + "; call localSteps(20), for example.");
    }

    /**
     * Adam moves all weights of a unit by about the same step, and these add up if the inputs have one sign. Digits on
     * a black background have a mean below their deviation, and photographs one above it. A model of the user's may
     * scale its inputs itself.
     */
    private static Optional<String> rawPhotos(Setup setup) {
        boolean adam = setup.algorithm() instanceof EuclideanAdam
                || setup.algorithm() instanceof KlAdam
                || setup.training().trainWith().stream()
                        .anyMatch(option -> option instanceof LocalAdam || option instanceof AdamW);
        if (!adam
                || !(setup.learning() instanceof FromData from)
                || !(from.model() == null || from.model() instanceof FromData.Named)) return Optional.empty();
        Dataset data = from.source().forSeed(setup.seed()).load();
        if (data.shape().size() != 3 || data.masked()) return Optional.empty();
        float[] pixels = data.train().features();
        SummaryStatistics some = new SummaryStatistics();
        new SplittableRandom(0).ints(SAMPLED_PIXELS, 0, pixels.length).forEach(k -> some.addValue(pixels[k]));
        if (some.getMean() <= some.getStandardDeviation()) return Optional.empty();
        return Optional.of(
                "The pixels of " + data.name() + " are not centred, from which Adam can learn much more slowly;"
                        + " data(new Standardised(source)) centres them.");
    }

    /** A partition from another program may count the rows of the file instead. */
    private static Optional<String> shuffledIndices(Setup setup) {
        if (!(setup.learning() instanceof FromData from) || !(from.partition() instanceof IndexPartition))
            return Optional.empty();
        if (from.source().load().metadata().inputs().stream()
                .limit(1)
                .allMatch(
                        first -> first.testRows().length == 0 || first.source().equals("HeldOut")))
            return Optional.empty();
        return Optional.of("The indices of IndexPartition count the training examples after the test split, and not the"
                + " rows of the file; Npz.write(source.load(), file) exports them in that order.");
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
            return new Findings(List.of(), List.of()); // the run itself reports why it cannot start
        } finally {
            if (loop[0] != null) loop[0].close();
        }
    }

    /** The warnings that a change gets only because it is made in the middle of a run. */
    public static List<String> ofFork(Setup before, Simulation<?> parent, Setup after) {
        List<String> all = new ArrayList<>();
        boolean pairs = after.timing().clocks() != null;
        int now = pairs ? (int) parent.latest().time() : parent.round();
        String past = " lies before the fork at " + (pairs ? "the time " : "round ") + now + ", since "
                + (pairs ? "time counts" : "rounds count") + " from the start of the first run; ";
        for (Availability.Crash crash : after.availability().crash())
            if (crash.round() < now && !before.availability().crash().contains(crash))
                all.add(call("crash", List.of(crash)) + past + "the crash happens now.");
        for (Availability.Split split : after.availability().split())
            if (split.from() < now && !before.availability().split().contains(split))
                all.add(
                        split.to() <= now
                                ? call("split", List.of(split)) + past + "it has no effect."
                                : "The start of " + call("split", List.of(split)) + past
                                        + "only the rest takes place.");
        AvailabilityTrace trace = after.availability().trace();
        double inTrace = Timeline.timed(after.availability()) ? parent.time() : now;
        if (trace != null
                && !trace.equals(before.availability().trace())
                && after.matchedAvailability().trace().changes().stream()
                        .flatMap(List::stream)
                        .anyMatch(time -> time > 0 && time < inTrace))
            all.add("The start of " + call("trace", trace) + past + "only the rest takes place.");
        boolean sameNetwork = before.channel().equals(after.channel())
                && before.availability().equals(after.availability())
                && Objects.equals(before.graphs(), after.graphs());
        boolean earlierRule = before.channel().delay() > 0
                || (after.channel().delay() > 0
                        && before.channel().staleness() + before.channel().patience() > 0);
        if (!sameNetwork && earlierRule && parent.usage().any(AlgorithmUsage.Sent::shares))
            all.add(
                    "This fork changes the network under delay(rounds), which can lose the shares in transit; staleness(rounds) keeps them.");
        return all;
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
