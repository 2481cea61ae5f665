package grapevine.internal.jobs;

import grapevine.internal.saving.JobParcel;
import grapevine.internal.saving.ListedNeighbors;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectStreamException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Keeps the numbers of jobs when a cell runs again, since a scheduler may still have them in its queue. */
public final class EarlierJobs {
    /** A job file is bytes in collections, so none of its code is loaded here. */
    private static final ObjectInputFilter NO_CODE =
            ObjectInputFilter.Config.createFilter("maxdepth=4;java.util.*;java.lang.Object;!*");

    private EarlierJobs() {}

    /**
     * The jobs to write: those in the file and then the new ones, or only the new ones if it has none of them. A job that
     * is in the file takes its place there.
     *
     * @param listed the same jobs as {@link #listed} gives them
     */
    @SuppressWarnings("ByteBufferBackingArray") // each wraps a whole array
    public static List<ByteBuffer> merged(Path file, List<ByteBuffer> ready, List<byte[]> listed) throws IOException {
        List<ByteBuffer> merged = new ArrayList<>(read(file));
        Map<String, Integer> numbers = new HashMap<>();
        for (int n = 0; n < merged.size(); n++)
            numbers.putIfAbsent(JobParcel.of(merged.get(n).array()).name(), n);
        int earlier = merged.size();
        boolean shared = false;
        for (int k = 0; k < ready.size(); k++) {
            ByteBuffer bytes = ready.get(k);
            JobParcel job = JobParcel.of(bytes.array()), before = listed.isEmpty() ? job : JobParcel.of(listed.get(k));
            String known = Stream.concat(job.names(), before.names())
                    .filter(numbers::containsKey)
                    .findFirst()
                    .orElseGet(before::earlierName);
            int n = numbers.getOrDefault(known, merged.size());
            numbers.put(job.name(), n);
            if (n < merged.size()) merged.set(n, bytes);
            else merged.add(bytes);
            shared |= n < earlier;
        }
        return shared ? merged : List.copyOf(merged.subList(earlier, merged.size()));
    }

    /**
     * Some jobs with their {@link ListedNeighbors}; none if neither the file nor its answers can have them so.
     *
     * @param ready packs these jobs again
     */
    @SuppressWarnings("ByteBufferBackingArray") // each wraps a whole array
    public static List<byte[]> listed(Path file, List<byte[]> jobs, Supplier<List<byte[]>> ready) throws IOException {
        if (jobs.stream().noneMatch(EarlierJobs::isMarked)) return List.of();
        List<Path> answers = new Answers(file).unmarked();
        List<byte[]> waiting = read(file).stream()
                .map(ByteBuffer::array)
                .filter(job -> !isMarked(job))
                .toList();
        if (answers.isEmpty() && waiting.isEmpty()) return List.of();
        Set<Integer> clients = new HashSet<>();
        Consumer<byte[]> search = bytes -> ListedNeighbors.clientsIn(new String(bytes, StandardCharsets.ISO_8859_1))
                .forEach(clients::add);
        waiting.forEach(search);
        for (Path answer : answers) search.accept(Files.readAllBytes(answer));
        return ListedNeighbors.inJobs(clients, ready);
    }

    private static boolean isMarked(byte[] job) {
        return JobParcel.of(job).label.marked() != null;
    }

    /** Whether the file holds something, but no jobs. */
    public static boolean isForeign(Path file) throws IOException {
        return Files.isRegularFile(file) && Files.size(file) > 0 && read(file).isEmpty();
    }

    private static List<ByteBuffer> read(Path file) throws IOException {
        if (!Files.isRegularFile(file)) return List.of();
        try {
            Object[] parcel = values(Files.readAllBytes(file));
            List<ByteBuffer> jobs = new ArrayList<>();
            for (Object job : values((byte[]) parcel[parcel.length - 1])) jobs.add(ByteBuffer.wrap((byte[]) job));
            return jobs;
        } catch (ObjectStreamException | EOFException | ClassNotFoundException | RuntimeException noJobFile) {
            return List.of(); // see isForeign
        }
    }

    private static Object[] values(byte[] bytes) throws IOException, ClassNotFoundException {
        try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(bytes))) {
            in.setObjectInputFilter(NO_CODE);
            return (Object[]) in.readObject();
        }
    }
}
