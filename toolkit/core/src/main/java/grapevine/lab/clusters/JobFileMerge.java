package grapevine.lab.clusters;

import grapevine.lab.store.JobParcel;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectStreamException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Keeps the numbers of jobs when a cell runs again, since a scheduler may still have them in its queue. */
final class JobFileMerge {
    /** A job file is bytes in collections, so none of its code is loaded here. */
    private static final ObjectInputFilter NO_CODE =
            ObjectInputFilter.Config.createFilter("maxdepth=4;java.util.*;java.lang.Object;!*");

    private JobFileMerge() {}

    /**
     * The jobs to write: those in the file and then the new ones, or only the new ones if it has none of them. A job that
     * is in the file takes its place there.
     */
    @SuppressWarnings("ByteBufferBackingArray") // each wraps a whole array
    public static List<ByteBuffer> merged(Path file, List<ByteBuffer> ready) throws IOException {
        List<ByteBuffer> merged = new ArrayList<>(read(file));
        Map<String, Integer> numbers = new HashMap<>();
        for (int n = 0; n < merged.size(); n++)
            numbers.putIfAbsent(JobParcel.of(merged.get(n).array()).name(), n);
        int earlier = merged.size();
        boolean shared = false;
        for (ByteBuffer bytes : ready) {
            int n = numbers.computeIfAbsent(JobParcel.of(bytes.array()).name(), name -> merged.size());
            if (n < merged.size()) merged.set(n, bytes);
            else merged.add(bytes);
            shared |= n < earlier;
        }
        return shared ? merged : List.copyOf(merged.subList(earlier, merged.size()));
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
            return Collections.unmodifiableList(jobs);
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
