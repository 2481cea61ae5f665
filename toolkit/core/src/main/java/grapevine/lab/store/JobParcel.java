package grapevine.lab.store;

import grapevine.base.stored.Added;
import grapevine.base.stored.Persistent;
import grapevine.lab.code.NamedFiles;
import grapevine.lab.keys.CompactMark;
import grapevine.lab.keys.StoredKey;
import grapevine.lab.migration.OldKeys;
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
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiConsumer;

/**
 * A job as it is sent: a {@link Parcel}, the state of the constants in its code, and a label that can be read without
 * loading that code. A job file may also hold parcels alone.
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
     * @param renamed not read; false is among the bytes that name the answer of a job without a key
     * @param files see {@link RunIdentity#files}
     * @param compiled not read
     * @param java not read
     * @param marked true if its name has the {@link CompactMark}; else null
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

    /** The job as it is sent. */
    public static byte[] pack(JobContents job) {
        return pack(job, (value, parts) -> {}, true).bytes;
    }

    /** The name under which a folder has the answer of a job, if that is not the job's {@link #name}. */
    public static Optional<OldKeys.Found> oldName(JobContents job, OldKeys answers) {
        return answers.findAnswer(job.key().map(StoredKey::hash), change -> {
            JobParcel packed = pack(job, change, false);
            return new OldKeys.PackedJob(packed.bytes, packed.parcel);
        });
    }

    private static JobParcel pack(JobContents job, BiConsumer<Object, Map<String, Object>> change, boolean mark) {
        Parcel packer = new Parcel("on(cluster) needs", change);
        byte[] parcel = packer.packed(job.values().toArray(Object[]::new)), constants = packer.constants();
        Label label = new Label(
                job.key().map(StoredKey::hash).name(),
                job.key().obstacle(),
                new TreeSet<>(job.key().pieces()),
                false,
                job.files(),
                null,
                null,
                (mark && packer.hasCountedNeighbors()) ? true : null);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.write(MARK);
            for (byte[] part :
                    List.of(RunResult.GSON.toJson(label).getBytes(StandardCharsets.UTF_8), parcel, constants)) {
                out.writeInt(part.length);
                out.write(part);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new JobParcel(label, bytes.toByteArray(), parcel, constants);
    }

    /** Reads a job, with or without a label, without loading its code. */
    public static JobParcel of(byte[] job) {
        if (!Arrays.equals(MARK, Arrays.copyOf(job, MARK.length)))
            return new JobParcel(
                    new Label(null, null, Set.of(), false, Map.of(), null, null, null), job, job, new byte[0]);
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(job, MARK.length, job.length))) {
            Label label = RunResult.GSON.fromJson(new String(part(in), StandardCharsets.UTF_8), Label.class);
            return new JobParcel(label, job, part(in), part(in));
        } catch (IOException e) {
            throw new UncheckedIOException("a job needs to be whole, got one that is cut off", e);
        }
    }

    private static byte[] part(DataInputStream in) throws IOException {
        return in.readNBytes(in.readInt());
    }

    /** Loads the code, and rejects files and constants that differ from the notebook's. */
    public Object[] unpack() {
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
        return label.marked == null ? name : CompactMark.on(name);
    }
}
