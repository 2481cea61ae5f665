package grapevine.lab.store;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Gives the cells of a sweep, or a claim, their missing runs: from the saved file, computed here, or from a cluster.
 * There, all that are ready go out together, and each group takes the answers in its own order, so that the results are
 * those of one machine.
 */
public final class RunQueue<J extends RunQueue.Item, G extends RunQueue.Group<J>> {
    private final List<G> groups;
    private final SavedRuns saved;
    private final Map<List<Object>, SavedRuns.Whole> arrived = new HashMap<>(); // until their turn comes
    private List<Sent<J>> sent = List.of();

    /** One run. */
    public interface Item extends StoredRun {
        /** Tells it from the other runs of its group. */
        Object identity();

        /** What another machine needs to do the run. */
        JobContents contents();

        /** The run as it is sent to another machine. */
        default byte[] bytes() {
            return JobParcel.pack(contents());
        }
    }

    /** Runs of which later ones may depend on earlier ones, as the reported runs do on the tuning. */
    public interface Group<J> {
        /** The missing runs that need no others first. */
        List<J> waiting();

        /** Takes missing runs from a source, which returns null for those that it lacks, and returns whether all are there. */
        boolean fill(Function<J, SavedRuns.Whole> source);
    }

    private record Sent<J>(Group<J> group, J job) {}

    public RunQueue(List<G> groups, SavedRuns saved) {
        this.groups = groups;
        this.saved = saved;
    }

    /** Does the runs that are not saved one after the other, until the function returns null after an interrupt. */
    public void here(BiFunction<G, J, SavedRuns.Whole> compute) {
        for (G group : groups) if (!group.fill(job -> saved.get(job, () -> compute.apply(group, job)))) return;
    }

    /**
     * Has the missing runs done on a cluster, and tells a function of each.
     *
     * @param cluster the method {@code run} of a {@code Cluster}
     */
    public void on(BiConsumer<Supplier<List<byte[]>>, BiConsumer<Integer, String>> cluster, Consumer<J> progress) {
        cluster.accept(new Ready(), (k, answer) -> {
            Sent<J> one = sent.get(k);
            arrived.put(
                    List.of(one.group, one.job.identity()), saved.get(one.job, () -> SavedRuns.Whole.parse(answer)));
            fill(one.group);
            progress.accept(one.job);
        });
    }

    private final class Ready implements JobContents.Ready {
        @Override
        public List<byte[]> get() {
            groups.forEach(RunQueue.this::fill);
            sent = groups.stream()
                    .flatMap(group -> group.waiting().stream().map(job -> new Sent<J>(group, job)))
                    .filter(next ->
                            !arrived.containsKey(List.of(next.group, next.job.identity())) && !saved.has(next.job))
                    .toList();
            return sent.stream().map(next -> next.job.bytes()).toList();
        }

        @Override
        public JobContents contents(int position) {
            return sent.get(position).job.contents();
        }
    }

    private void fill(Group<J> group) {
        group.fill(job -> {
            SavedRuns.Whole answer = arrived.remove(List.of(group, job.identity()));
            return answer != null ? answer : saved.get(job, () -> null);
        });
    }
}
