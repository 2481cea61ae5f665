package grapevine.simulation.clients;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDArray;
import grapevine.checkpoint.parts.SavedNetwork.Use;
import grapevine.machine.fusion.LazyCopy;
import grapevine.simulation.local.ClientMemory;
import grapevine.simulation.local.ClientMemory.MemoryKey;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/**
 * What the server has sent before the clients' first phase, in those rounds in which unfinished jobs began. Under a buffer, a client's
 * phases run in the round in which its job ends, with the messages of the round in which it began.
 */
final class BufferedAnswers {
    private static final String MARK = "answer ", ROUND = MARK + "round";
    private final MessageRouter router;
    private final Phases.Jobs jobs;
    private final ClientMemory.Changes memory;
    private final List<MemoryKey> earlier;
    private final NavigableSet<Integer> rounds =
            new TreeSet<>(); // a round without participants has sent what the next one sends
    private final Set<String> names = new HashSet<>(Set.of(ROUND)); // of this round

    /** Begins a round, and forgets what no job needs any more. */
    BufferedAnswers(MessageRouter router, Phases.Jobs jobs) {
        this.router = router;
        this.jobs = jobs;
        memory = router.step.local.memory();
        earlier = memory.marks(MARK);
        earlier.forEach(key -> rounds.add(key.other()));
        rounds.add(router.step.t);
        Set<Integer> needed = jobs.unfinished().stream().map(rounds::ceiling).collect(Collectors.toSet());
        earlier.stream().filter(key -> !needed.contains(key.other())).forEach(memory::remove);
        memory.put(key(ROUND, router.step.t), router.step.column(1));
    }

    /** Keeps an array that the server sends now, and returns what each client gets instead. */
    IntFunction<NDArray> sent(String label, NDArray now) {
        String name = MARK + names.size() + " " + label;
        names.add(name);
        memory.put(key(name, router.step.t), now);
        return client -> {
            NDArray then = memory.get(key(name, began(client)))
                    .orElseThrow(() -> new IllegalArgumentException(refusal(client)));
            return LazyCopy.view(then, then.getShape(), router.step.scope);
        };
    }

    /** Refuses to go on if a participant was sent more than the server has sent now. */
    void requireComplete(int client) {
        int round = began(client);
        require(earlier.stream().allMatch(key -> key.other() != round || names.contains(key.name())), refusal(client));
    }

    private int began(int client) {
        return Objects.requireNonNull(rounds.ceiling(router.step.t - jobs.ages()[router.row(client)]));
    }

    private String refusal(int client) {
        return "buffer(uploads) needs a server that begins each round with the same messages, got others in the rounds "
                + (began(client) + 1) + " and " + (router.step.t + 1)
                + "; deadline(time) and waitFor(uploads) allow any";
    }

    private static MemoryKey key(String name, int round) {
        return new MemoryKey(Use.MARK, name, ClientMemory.NOBODY, round);
    }
}
