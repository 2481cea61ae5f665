package grapevine.simulation.rounds;

import static java.util.Objects.requireNonNull;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import grapevine.channel.files.Intervals;
import grapevine.checkpoint.parts.SavedTimeline;
import grapevine.checkpoint.parts.SavedTimeline.ClientJob;
import grapevine.checkpoint.parts.SavedTimeline.TimedRound;
import grapevine.simulation.cost.Durations;
import grapevine.simulation.cost.JobCosts;
import grapevine.simulation.cost.Traffic;
import grapevine.simulation.cost.TrafficTotals;
import grapevine.simulation.links.FaultDraws;
import grapevine.simulation.local.LocalRound;
import grapevine.simulation.plan.RunPlan;
import grapevine.simulation.plan.Timeline;
import grapevine.simulation.state.Rows;
import grapevine.simulation.state.SavedRunChecks;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the {@link Timeline} of a synchronous run. Who finishes in time depends on what each client computes and sends, so
 * a step with those that were drawn may have to be taken back, and done again with those that arrive.
 */
public final class RoundClock {
    private final RunPlan plan;
    private final Timeline timeline;
    private final TraceLimits trace;
    private final JobCosts costs;
    private final NDManager manager;
    private final Map<Integer, NDList> models = new TreeMap<>(); // from which the unfinished jobs started, by round
    private List<ClientJob> unfinished = List.of();
    private Optional<ServerEvents> events = Optional.empty(); // of this round, if time selects its clients
    private int round;
    private double time; // at which the round before it ended
    private boolean askedForStale;

    RoundClock(RunPlan plan, TraceLimits trace, NDManager base) {
        this.plan = plan;
        this.trace = trace;
        timeline = plan.mixing().timeline();
        costs = new JobCosts(plan);
        manager = base;
    }

    /**
     * Plans a round after one that has ended at this time, and returns whether that replaces an earlier plan.
     *
     * @param replayed the earlier round whose draws it repeats
     */
    boolean begin(int t, double ended, OptionalInt replayed) {
        round = t;
        time = ended;
        boolean again = timeline.rounds().containsKey(t);
        replayed.ifPresent(first -> timeline.rounds().put(t, new TimedRound(ended, null, 0, timeline.drawnAs(first))));
        double start = trace.nextRound(t, ended);
        if (timeline.selects()) {
            costs.begin(plan.drawnAs(t), Durations.exchange(plan.drawnAs(t), 0));
            play();
        } else if (Timeline.timed(plan.mixing().availability()))
            timeline.rounds().put(t, new TimedRound(start < Intervals.NEVER ? start : ended, null, 0, null));
        return again;
    }

    private ServerEvents play() {
        ServerEvents played = new ServerEvents(plan, costs, round, time, unfinished);
        Integer replays = plan.drawnAs(round) == round ? null : plan.drawnAs(round);
        timeline.rounds()
                .put(
                        round,
                        new TimedRound(
                                played.start, List.copyOf(played.stepping().keySet()), played.missed.size(), replays));
        events = Optional.of(played);
        return played;
    }

    /** Whether a step has had the round's true participants. If not, the timeline now names those of the next step. */
    boolean confirms(Traffic sent, LocalRound local) {
        if (events.isEmpty()) return true;
        Map<Integer, Integer> stepped = events.get().stepping();
        if (plan.timing().buffer() > 0 && !askedForStale && !plan.phased() && !stepped.isEmpty())
            throw new IllegalArgumentException(
                    "buffer(uploads) needs an algorithm whose clients start from older models, got "
                            + plan.algorithm().getClass().getSimpleName()
                            + "; use algorithm(new FedAvg()), or call round.messages().staleModels(X) in a step of your own");
        if (events.get().unknown.isEmpty()) return true;
        costs.observe(sent, local.requests().undeclared(local.clients()), stepped::containsKey);
        ServerEvents played = play();
        return played.unknown.isEmpty() && played.stepping().equals(stepped);
    }

    /** Adds to a round what the server has sent to clients whose uploads never came. */
    void addMissed(Traffic sent) {
        events.stream()
                .flatMap(played -> played.missed.stream())
                .flatMap(job -> job.downloads().stream())
                .forEach(bytes -> {
                    sent.messages++;
                    sent.bytes += bytes;
                });
    }

    /** When the round ends, if clients that wait for each other would take this long. */
    double end(double duration) {
        if (events.isPresent() && (events.get().now > time || !unfinished.isEmpty())) return events.get().now;
        return (timeline.rounds().containsKey(round) ? timeline.start(round) : time) + duration;
    }

    /** A copy of the server's model among the models X with which this round began, if a job from it goes on. */
    Optional<NDArray> modelToKeep(NDArray X) {
        return events.filter(played -> played.working.stream().anyMatch(job -> job.round() == round))
                .map(_ -> Rows.first(X));
    }

    /** Keeps the jobs that go on after this round and the {@link #modelToKeep}, and counts the jobs that have ended. */
    void commit(Optional<NDArray> model, TrafficTotals totals) {
        unfinished = events.stream()
                .flatMap(played -> played.working.stream())
                .sorted(Comparator.comparingInt(ClientJob::client))
                .toList();
        Set<Integer> needed = unfinishedRounds();
        model.ifPresent(sent -> models.put(round, Rows.shared(new NDList(sent), manager)));
        for (int sent : List.copyOf(models.keySet()))
            if (!needed.contains(sent)) requireNonNull(models.remove(sent)).close();
        events.ifPresent(played -> {
            played.arrived.forEach(job -> totals.addJob(job.client(), job.end() - job.start(), List.of()));
            played.missed.forEach(job -> totals.addJob(job.client(), job.end() - job.start(), job.downloads()));
        });
    }

    /** The rounds in which the jobs began that the last round has left unfinished. */
    Set<Integer> unfinishedRounds() {
        return unfinished.stream().map(ClientJob::round).collect(Collectors.toSet());
    }

    /** The clients that were drawn for this round, and whose uploads will not come in time; none under a buffer. */
    List<Integer> late() {
        return events.stream()
                .flatMap(played -> played.missed.stream())
                .filter(job -> plan.timing().buffer() == 0 && job.round() == round)
                .map(ClientJob::client)
                .toList();
    }

    /** The age in rounds of the model from which each of some clients starts. */
    int[] staleness(int[] clients) {
        Map<Integer, Integer> sent = events.map(ServerEvents::stepping).orElseGet(TreeMap::new);
        return Arrays.stream(clients)
                .map(i -> round - sent.getOrDefault(i, round))
                .toArray();
    }

    /** Those models, if the server's is now the first row of X. */
    NDArray staleModels(int[] clients, NDArray X, NDManager owner) {
        askedForStale = true;
        return NDArrays.concat(new NDList(Arrays.stream(staleness(clients))
                .mapToObj(age -> Rows.window(
                        age == 0
                                ? X
                                : Objects.requireNonNull(models.get(round - age))
                                        .head(),
                        0,
                        owner))
                .toList()));
    }

    /** How many clients have finished in so many rounds, and how many were drawn in vain; nothing unless time selects them. */
    public Map<String, double[]> measure(int rounds) {
        if (!timeline.selects()) return Map.of();
        double[] uploads = {0}, missed = {0};
        for (TimedRound done : timeline.rounds().headMap(rounds).values()) {
            uploads[0] += done.arrived() == null ? 0 : done.arrived().size();
            missed[0] += done.missed();
        }
        return Collections.unmodifiableMap(new TreeMap<>(Map.of("uploads", uploads, "missedUploads", missed)));
    }

    /** What has to be saved after so many rounds. */
    Optional<SavedTimeline> save(int rounds) {
        Map<Integer, TimedRound> done = new TreeMap<>(timeline.rounds().headMap(rounds));
        return done.isEmpty() ? Optional.empty() : Optional.of(new SavedTimeline(done, unfinished, models));
    }

    /** Rejects a saved timeline that does not fit clients with models of this shape. */
    void check(SavedTimeline saved, Shape shape) {
        SavedRunChecks.requireFit(
                Stream.concat(
                                        saved.working().stream().map(ClientJob::client),
                                        saved.rounds().values().stream()
                                                .flatMap(done -> Stream.ofNullable(done.arrived()))
                                                .flatMap(List::stream))
                                .allMatch(client -> client >= 0 && client < shape.get(0))
                        && saved.working().stream()
                                .map(job -> saved.models().get(job.round()))
                                .allMatch(model ->
                                        model != null && model.head().getShape().equals(new Shape(1, shape.get(1)))),
                "the work of other clients or models");
    }

    /** Goes on from a copy of what was saved. */
    void restore(Optional<SavedTimeline> saved) {
        timeline.rounds().clear();
        models.values().forEach(NDList::close);
        models.clear();
        unfinished = saved.map(SavedTimeline::working).orElse(List.of());
        saved.ifPresent(past -> {
            timeline.rounds().putAll(past.rounds());
            past.models().forEach((sent, model) -> models.put(sent, Rows.copies(model, manager)));
        });
    }

    /**
     * Goes on from another run. Unfinished jobs end now if they would take another time here, which the result says.
     *
     * @param sameMessages whether the algorithms send the same
     */
    Optional<String> continueFrom(Execution<?> other, boolean sameMessages) {
        restore(other.clock.save(other.round()));
        if (unfinished.isEmpty()
                || (sameMessages
                        && plan.timing().buffer() > 0
                        && durations(plan).equals(durations(other.plan)))) return Optional.empty();
        unfinished = unfinished.stream()
                .map(job -> new ClientJob(job.client(), job.round(), job.start(), other.time(), false, job.downloads()))
                .toList();
        return Optional.of("the unfinished work for the buffer");
    }

    /** The settings on which the ends of the unfinished jobs depend. */
    private List<Object> durations(RunPlan of) {
        return Arrays.asList(
                of.timing().compute(),
                of.timing().link(),
                FaultDraws.withoutLosses(of.channel()),
                of.mixing().availability().trace(),
                of.training().localParameters(),
                unfinished.stream().map(job -> of.steps(job.client())).toList());
    }
}
