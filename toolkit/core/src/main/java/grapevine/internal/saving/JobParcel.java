package grapevine.internal.saving;

import grapevine.base.internal.stored.Added;
import grapevine.base.internal.stored.Persistent;
import grapevine.internal.code.JavaNeeds;
import grapevine.internal.code.NamedFiles;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A job as it is sent: a {@link Parcel}, the state of the constants in its code, and a label that can be read without
 * loading that code. Releases up to 0.6.0 sent the parcel alone.
 */
public final class JobParcel {
    private static final byte[] MARK = "Grapevine job 2\n".getBytes(StandardCharsets.US_ASCII);

    public final Label label;
    private final byte[] bytes, parcel, constants;

    /**
     * What a {@link StoredKey} says about the job.
     *
     * @param name of its answer; null if nothing identifies it
     * @param obstacle why; null if it has a name, or needs none
     * @param renamed whether its key covers more than that of releases up to 0.6.0
     * @param files see {@link RunIdentity#files}
     * @param compiled the name that release 0.7.0 gave the answer of a user's code; else null
     * @param java the uses of {@link JavaNeeds}; null if there are none
     * @param marked true if its name is {@linkplain ListedNeighbors#marked marked}; else null
     */
    @Persistent("job files")
    public record Label(
            String name,
            String obstacle,
            Set<String> pieces,
            boolean renamed,
            Map<String, String> files,
            @Added("null") String compiled,
            @Added("null") Map<String, Integer> java,
            @Added("null") Boolean marked) {}

    private JobParcel(Label label, byte[] bytes, byte[] parcel, byte[] constants) {
        this.label = label;
        this.bytes = bytes;
        this.parcel = parcel;
        this.constants = constants;
    }

    public static byte[] pack(StoredKey key, Map<String, String> files, Object... values) {
        Parcel packer = new Parcel("on(cluster) needs");
        byte[] parcel = packer.packed(values), constants = packer.constants();
        Map<String, Integer> java = packer.javaNeeds().uses();
        boolean earlier = ListedNeighbors.areInJobs();
        if (earlier && key.listed() != null) key = key.listed().get();
        StoredKey hashed = key.map(StoredKey::hash);
        Label label = new Label(
                hashed.name(),
                key.obstacle(),
                new TreeSet<>(key.pieces()),
                key.isRenamed(),
                files,
                hashed.compiled().get(),
                java.isEmpty() ? null : java,
                (!earlier && packer.hasCountedNeighbors()) ? true : null);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.write(MARK);
            for (byte[] part :
                    List.of(SavedRuns.GSON.toJson(label).getBytes(StandardCharsets.UTF_8), parcel, constants)) {
                out.writeInt(part.length);
                out.write(part);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** Reads a job of any release, without loading its code. */
    public static JobParcel of(byte[] job) {
        if (!Arrays.equals(MARK, Arrays.copyOf(job, MARK.length)))
            return new JobParcel(
                    new Label(null, null, Set.of(), false, Map.of(), null, null, null), job, job, new byte[0]);
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(job, MARK.length, job.length))) {
            Label label = SavedRuns.GSON.fromJson(new String(part(in), StandardCharsets.UTF_8), Label.class);
            return new JobParcel(label, job, part(in), part(in));
        } catch (IOException e) {
            throw new UncheckedIOException("a job needs to be whole, got one that is cut off", e);
        }
    }

    private static byte[] part(DataInputStream in) throws IOException {
        return in.readNBytes(in.readInt());
    }

    /** What some jobs need of Java, as their sender found. */
    public static JavaNeeds javaNeeds(List<byte[]> jobs) {
        return JavaNeeds.all(jobs.stream().map(job -> of(job).javaNeeds()).toList());
    }

    public JavaNeeds javaNeeds() {
        return new JavaNeeds(label.java == null ? Map.of() : label.java);
    }

    /** Loads the code, and rejects an old Java, and files and constants that differ from the notebook's. */
    public Object[] unpack() {
        javaNeeds().requireHere("a job");
        try {
            NamedFiles.requireSame(label.files);
        } catch (IOException e) {
            throw new UncheckedIOException("a job needs to read the files that its code names, got " + e, e);
        }
        return Parcel.unpack(parcel, constants);
    }

    /** The name of its answer: its key or, without one, a hash of all that is sent. */
    public String name() {
        String name =
                label.name != null ? label.name : UUID.nameUUIDFromBytes(bytes).toString();
        return label.marked == null ? name : ListedNeighbors.marked(name);
    }

    /** The names of its answer in this release and in 0.7.0. */
    public Stream<String> names() {
        return Stream.concat(Stream.of(name()), Stream.ofNullable(label.compiled));
    }

    /** The name that releases up to 0.6.0 gave its answer. */
    public String earlierName() {
        return UUID.nameUUIDFromBytes(parcel).toString();
    }
}
