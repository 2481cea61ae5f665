package grapevine.simulation.rounds;

import ai.djl.ndarray.NDList;
import grapevine.base.Records;
import grapevine.machine.fusion.WatchedArray;
import grapevine.simulation.network.MessageSpec;
import grapevine.simulation.network.UsageRecorder;
import java.util.AbstractList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Sees whether a step of the matrix form uses what its calls return. A message that was read once is watched no more. */
final class MessageReading {

    private final UsageRecorder usage;
    private final boolean watches;
    private final Map<String, List<WatchedArray>> watched = new LinkedHashMap<>(); // by the words for a message
    private final Set<String> read = ConcurrentHashMap.newKeySet();
    private int unnamed;

    /** @param watches false for a step that sends nothing, and for shipped algorithms */
    MessageReading(UsageRecorder usage, boolean watches) {
        this.usage = usage;
        this.watches = watches;
    }

    /** Counts a call, and returns the words for its message if that has to be watched. */
    Optional<String> next(MessageSpec spec) {
        if (!watches) return Optional.empty();
        return Optional.of(spec.name().isEmpty() ? "message " + ++unnamed : UsageRecorder.words(spec.name()))
                .filter(usage::awaitsReader);
    }

    /** The results of a mix, as the algorithm gets them. */
    @SuppressWarnings("ReferenceEquality")
    NDList ofMix(MessageSpec spec, NDList sent, NDList results) {
        Optional<String> message = next(spec);
        boolean nothingArrived = results.stream().anyMatch(one -> sent.stream().anyMatch(part -> part == one));
        if (message.isEmpty() || nothingArrived) return results;
        List<WatchedArray> arrays = results.stream().map(WatchedArray::of).toList();
        watched.put(message.get(), arrays);
        return new NDList(arrays.stream().map(WatchedArray::array).toList());
    }

    /** An inbox, or those of all clients, as the algorithm gets them. */
    <T> List<T> ofInbox(MessageSpec spec, List<T> inbox) {
        return next(spec).map(message -> watching(message, inbox)).orElse(inbox);
    }

    private <T> List<T> watching(String message, List<T> inbox) {
        watched.put(message, List.of());
        return new AbstractList<>() {
            @Override
            public T get(int index) {
                read.add(message);
                return inbox.get(index);
            }

            @Override
            public int size() {
                read.add(message);
                return inbox.size();
            }
        };
    }

    /** The algorithm has passed a result to a call that does not read its numbers. */
    @SuppressWarnings("ReferenceEquality")
    void used(Object result) {
        watched.forEach((message, arrays) -> {
            if (arrays.stream().anyMatch(one -> one.array() == result)) read.add(message);
        });
    }

    /** Tells the run what was read, once the step has returned this state. */
    void end(Record state) {
        if (watched.isEmpty()) return;
        Records.components(state).values().forEach(this::used);

        watched.forEach((message, arrays) -> {
            usage.delivered(
                    message,
                    read.contains(message)
                            || arrays.stream().anyMatch(one -> one.read().getAsBoolean()));
        });
    }
}
