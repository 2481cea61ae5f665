package grapevine.checkpoint;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonParseException;
import com.google.gson.JsonPrimitive;
import grapevine.base.Change;
import grapevine.base.Records;
import grapevine.base.files.LfsPointer;
import grapevine.base.stored.Persistent;
import grapevine.base.stored.StoredComponents;
import grapevine.checkpoint.parts.SavedNetwork;
import grapevine.checkpoint.parts.StoredRows;
import grapevine.core.Algorithm;
import grapevine.core.Measurement;
import grapevine.machine.fusion.SparseRows;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.channels.ClosedByInterruptException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.commons.io.input.BoundedInputStream;

/**
 * A saved run: a zip file with {@code run.json} (the experiment, its progress and its measurements) and
 * {@code state.npz} (the arrays of its state, which NumPy reads too). It ends with the SHA-256 of all bytes before. It
 * holds only numbers and texts, never classes.
 *
 * @param file the path of the file
 * @param experiment the experiment as JSON
 * @param round rounds done
 * @param messages messages sent
 * @param bytes bytes sent
 * @param seconds time spent in rounds, in seconds
 * @param history the measurements so far
 * @param numbers the parts of the state that are not arrays
 */
public record Checkpoint(
        Path file,
        JsonElement experiment,
        int round,
        long messages,
        long bytes,
        double seconds,
        List<Measurement> history,
        Map<String, JsonElement> numbers) {

    static final int VERSION = 6;
    private static final int OLDEST = 3;
    static final int SEAL = 64; // hexadecimal digits of a SHA-256
    static final long MOST = Integer.MAX_VALUE - 8; // bytes that a Java array holds
    static final String JSON = "run.json", ARRAYS = "state.npz", NPY = ".npy";
    /** Names beside those of the state's components, which have no dots. */
    static final String IN_FLIGHT = "underWay.", DRAWS = "draws.", TIME = "time.", EVENTS = "events.";

    static final String OVERTAKEN = "overtaken.", BUFFERS = "optimizer.buffers", PRIVACY = "privacy.";
    static final String SHARES = "shares.", NETWORK = "network.", RELAYED = "relayed.";
    static final Gson GSON = new GsonBuilder()
            .serializeSpecialFloatingPointValues()
            .serializeNulls()
            .create();

    @Persistent("saved runs")
    private record Head(int grapevineRun, Checkpoint body) {}

    /** Reads all but the arrays; the error names the file and says what is wrong with it. */
    public static Checkpoint read(Path file) throws IOException {
        if (!Files.exists(file)) throw new IllegalArgumentException("resume needs a saved run, got no file " + file);
        if (Files.isDirectory(file))
            throw new IllegalArgumentException("resume needs a saved run, got the folder " + file);
        LfsPointer.refuse(file);
        if (!sealed(file)) throw damaged(file, null);
        return readUnchecked(file);
    }

    /** Reads all but the arrays, without the pass over the whole file that shows whether it is intact. */
    public static Checkpoint readUnchecked(Path file) throws IOException {
        try (ZipInputStream zip = open(file, JSON)) {
            byte[] json = zip.readNBytes((int) Math.min(MOST, Files.size(file))); // packed data may claim far more
            Head head = GSON.fromJson(new String(json, StandardCharsets.UTF_8), Head.class);
            if (head == null || head.grapevineRun() == 0) throw damaged(file, null);
            if (head.grapevineRun() < OLDEST || head.grapevineRun() > VERSION)
                throw new IllegalArgumentException("resume needs a run of format " + OLDEST + " to " + VERSION
                        + ", got " + file
                        + " of format " + head.grapevineRun() + "; run the experiment again, or use the Grapevine"
                        + " that saved it");
            if (head.body() == null || !head.body().possible()) throw damaged(file, null);
            return Change.of(head.body(), Checkpoint::file).to(file);
        } catch (ZipException | EOFException | JsonParseException e) {
            throw damaged(file, e);
        }
    }

    private boolean possible() {
        return experiment != null
                && round >= 0
                && messages >= 0
                && bytes >= 0
                && seconds >= 0
                && numbers != null
                && history != null
                && history.stream().allMatch(row -> row != null && row.values() != null && row.round() <= round);
    }

    /** The error for a file that is not a complete saved run. */
    public static IllegalArgumentException damaged(Path file, Exception cause) {
        return new IllegalArgumentException(
                "resume needs a whole file written by save(path), got " + file + ", which is damaged or something else",
                cause);
    }

    /** Whether a file ends with the hash of all that comes before. */
    public static boolean sealed(Path file) throws IOException {
        if (Files.size(file) < SEAL) return false;
        try (RandomAccessFile end = new RandomAccessFile(file.toFile(), "r")) {
            byte[] seal = new byte[SEAL];
            end.seek(end.length() - SEAL);
            end.readFully(seal);
            return seal(file).equals(new String(seal, StandardCharsets.ISO_8859_1));
        }
    }

    /** The SHA-256 of all but the seal. */
    static String seal(Path file) throws IOException {
        try (InputStream sealed = BoundedInputStream.builder()
                .setInputStream(new BufferedInputStream(new FileInputStream(file.toFile()), 1 << 16))
                .setMaxCount(Files.size(file) - SEAL)
                .get()) {
            return DigestUtils.sha256Hex(sealed);
        }
    }

    /** The content of an entry. */
    private static ZipInputStream open(Path file, String name) throws IOException {
        ZipInputStream zip = new ZipInputStream(new FileInputStream(file.toFile()));
        for (ZipEntry entry; (entry = zip.getNextEntry()) != null; )
            if (entry.getName().equals(name)) return zip;
        zip.close();
        throw new ZipException("no " + name);
    }

    /**
     * The saved state, with arrays owned by {@code manager}; rejects one of another algorithm or model.
     *
     * @param start the state at the start of such a run
     * @param resettable arrays of the state that all go on as in {@code start} if one was saved with another shape
     */
    public <S extends Record & Algorithm.State> RunState<S> state(
            S start, Set<String> resettable, int mostDraws, NDManager manager) {
        Map<String, NDArray> arrays = joined(arrays(manager), start.models().size(0));
        resetIfOtherShape(resettable, start, arrays, manager);
        S state = state(start, arrays, manager);
        List<NDArray> draws = new ArrayList<>();
        for (int k = 0; arrays.containsKey(DRAWS + k); k++)
            draws.add((NDArray) value(DRAWS + k, start.models(), arrays));
        if (draws.size() > mostDraws)
            throw new IllegalArgumentException(
                    "resume needs at most " + mostDraws + " draws, got a state with " + draws.size());
        RunState.Met[] overtaken = GSON.fromJson(numbers.get(OVERTAKEN), RunState.Met[].class);
        RunState.PrivacyUse[] privacy = GSON.fromJson(numbers.get(PRIVACY), RunState.PrivacyUse[].class);
        return new RunState<>(
                state,
                draws,
                inFlight(arrays),
                numbers.get(TIME).getAsDouble(),
                GSON.fromJson(numbers.get(EVENTS), RunState.Upcoming.class),
                overtaken == null ? List.of() : Arrays.asList(overtaken),
                arrays.get(BUFFERS),
                privacy == null ? List.of() : Arrays.asList(privacy),
                shares(arrays),
                SavedNetwork.read(numbers.get(NETWORK), arrays));
    }

    /**
     * What the file holds of the clients, read without its algorithm.
     *
     * @param components the arrays and numbers of the algorithm's state, and the optimizer's buffers
     * @param draws the oldest first
     */
    public record Contents(Map<String, Object> components, List<NDArray> draws) {}

    /** The contents for so many clients, with arrays owned by {@code manager}. */
    public Contents contents(int clients, NDManager manager) {
        Map<String, NDArray> arrays = joined(arrays(manager), clients);
        Map<String, Object> components = new LinkedHashMap<>(arrays);
        numbers.forEach((name, value) -> {
            if (value instanceof JsonPrimitive number)
                components.put(name, number.isBoolean() ? number.getAsBoolean() : number.getAsDouble());
        });
        components.keySet().removeIf(name -> name.contains("."));
        if (arrays.containsKey(BUFFERS)) components.put("optimizerBuffers", arrays.get(BUFFERS));
        return new Contents(
                components,
                IntStream.iterate(0, k -> arrays.containsKey(DRAWS + k), k -> k + 1)
                        .mapToObj(k -> arrays.get(DRAWS + k))
                        .toList());
    }

    private Map<String, NDArray> joined(Map<String, NDArray> arrays, long clients) {
        if (numbers.containsKey(StoredRows.PREFIX))
            for (String name : GSON.fromJson(numbers.get(StoredRows.PREFIX), String[].class))
                StoredRows.join(arrays, name, clients);
        return arrays;
    }

    private static void resetIfOtherShape(
            Set<String> names, Record start, Map<String, NDArray> arrays, NDManager manager) {
        Map<String, Object> first = Records.components(start);
        boolean otherShape = names.stream()
                .filter(arrays::containsKey)
                .anyMatch(name -> !arrays.get(name).getShape().equals(((NDArray) first.get(name)).getShape()));
        if (otherShape) names.forEach(name -> arrays.put(name, SparseRows.copy((NDArray) first.get(name), manager)));
    }

    @SuppressWarnings("unchecked")
    private <S extends Record & Algorithm.State> S state(S start, Map<String, NDArray> arrays, NDManager manager) {
        Map<String, Object> values = new LinkedHashMap<>();
        Records.components(start).forEach((name, value) -> {
            if (value instanceof NDArray first && StoredComponents.isAdded(start.getClass(), name))
                arrays.computeIfAbsent(
                        name, absent -> SparseRows.copy(first, manager)); // the state has gained it since
            values.put(name, value(name, value, arrays));
        });
        return Records.rebuild((Class<S>) start.getClass(), values);
    }

    /** Each entry has the call, the round and the number of parts. */
    private List<RunState.Shares> shares(Map<String, NDArray> arrays) {
        List<RunState.Shares> all = new ArrayList<>();
        long[][] entries = GSON.fromJson(numbers.get(SHARES), long[][].class);
        for (int k = 0; entries != null && k < entries.length; k++) {
            NDList parts = new NDList();
            while (parts.size() < entries[k][2])
                parts.add(Objects.requireNonNull(arrays.get(SHARES + k + "." + parts.size()), "shares in transit"));
            all.add(new RunState.Shares((int) entries[k][0], entries[k][1], parts));
        }
        return all;
    }

    private Map<String, NDArray> arrays(NDManager manager) {
        Map<String, NDArray> arrays = new LinkedHashMap<>();
        try (ZipInputStream npz = new ZipInputStream(open(file, ARRAYS))) {
            long most = Math.min(MOST, Files.size(file));
            for (ZipEntry entry; (entry = npz.getNextEntry()) != null; ) {
                String name = entry.getName();
                arrays.put(name.replace(NPY, ""), Npy.read(name, npz, most, manager));
            }
            return arrays;
        } catch (ClosedByInterruptException interrupted) {
            throw new CancellationException("the reading of " + file + " was interrupted");
        } catch (IOException e) {
            throw damaged(file, e);
        }
    }

    /** The saved value of a component, which must have the same type and shape as another value. */
    private Object value(String name, Object like, Map<String, NDArray> arrays) {
        Object saved = like instanceof NDArray ? arrays.get(name) : GSON.fromJson(numbers.get(name), like.getClass());
        if (saved == null)
            throw new IllegalArgumentException(
                    "resume needs a run of the same algorithm and model, got a state without " + name);
        if (saved instanceof NDArray array && like instanceof NDArray other) {
            boolean shape = array.getShape().equals(other.getShape());
            if (!shape || array.getDataType() != other.getDataType())
                throw new IllegalArgumentException("resume needs a run of the same algorithm and model, got a state"
                        + " whose " + name + " differs in " + (shape ? "type" : "shape"));
        }
        return saved;
    }

    /** The name of an array in a message that has not arrived. */
    static String inFlight(int round, int call, int part) {
        return IN_FLIGHT + round + "." + call + "." + part;
    }

    /** The messages that have not arrived: round by round, call by call, part by part. */
    private List<List<NDList>> inFlight(Map<String, NDArray> arrays) {
        List<List<NDList>> rounds = new ArrayList<>();
        int[] calls = GSON.fromJson(numbers.get(IN_FLIGHT), int[].class);
        for (int round = 0; round < calls.length; round++) {
            rounds.add(new ArrayList<>());
            for (int call = 0; call < calls[round]; call++) {
                NDList parts = new NDList();
                for (int part = 0; arrays.containsKey(inFlight(round, call, part)); part++)
                    parts.add(arrays.get(inFlight(round, call, part)));
                if (parts.isEmpty() && !numbers.containsKey(RELAYED))
                    throw new IllegalArgumentException(
                            "resume needs all messages in flight, got none as " + inFlight(round, call, 0));
                rounds.get(round).add(parts);
            }
        }
        return rounds;
    }
}
