package grapevine.pretrained.internal.export;

import static grapevine.base.Records.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import grapevine.pretrained.internal.export.StoredTensor.Role;
import grapevine.pretrained.internal.files.Json;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads parameters, buffers and constants. Each is a view, with an offset and strides, of an entry of raw numbers. */
final class TensorReader {
    private static final int MAX_NAME = 500; // characters
    private static final int MAX_EXACT = 1 << 24; // float32 holds all integers up to this
    private static final int MAX_PASSES = 16; // over the file's bytes, if tensors share entries

    private final ExportArchive archive;
    private final Json weights;
    private final Json constants;
    private final List<StoredTensor> tensors = new ArrayList<>();
    private final Map<List<?>, Value> views = new HashMap<>();
    private final Set<String> names = new HashSet<>();
    private double bytesKept;
    private double bytesRead;
    private String lastEntry;
    private ByteBuffer lastContent;

    TensorReader(ExportArchive archive) {
        this.archive = archive;
        require(!archive.has("data/weights/model.pt"), ExportArchive.tooOld());
        require(
                !archive.has("byteorder") || new String(archive.bytes("byteorder", 16), UTF_8).equals("little"),
                "it was not written on a little-endian machine");
        weights = archive.json("data/weights/model_weights_config.json").get("config");
        constants = archive.json("data/constants/model_constants_config.json").get("config");
    }

    List<StoredTensor> tensors() {
        return List.copyOf(tensors);
    }

    /**
     * Reads the tensor that an input of the graph stands for.
     *
     * @param kind {@code parameter}, {@code buffer} or {@code tensor_constant}
     * @return {@code value}, or that of an earlier tensor to which this one is tied
     */
    Value read(String kind, String name, Value value) {
        String shown = Json.shown(name);
        require(
                name.length() <= MAX_NAME && name.matches("\\P{C}+") && names.add(name),
                "it is damaged: " + shown + " is no valid name, or names two tensors");
        boolean weight = !weights.get(name).isNull();
        Json config = (weight ? weights : constants).get(name);
        require(!config.get("use_pickle").flag(), "its " + shown + " is pickled, and pickles are never opened");
        Json meta = config.get("tensor_meta");
        List<Long> sizes = integers(meta.get("sizes")), strides = integers(meta.get("strides"));
        long offset = meta.get("storage_offset").get("as_int").integer();
        require(
                ElementType.of(meta.get("dtype")) == value.type()
                        && sizes.stream().map(Size::of).toList().equals(value.shape())
                        && strides.size() == sizes.size(),
                "it is damaged: " + shown + " is stored with another shape or type than the graph says");
        Role role = role(kind, meta);
        require(
                value.type() == ElementType.FLOAT32 || (value.type() != ElementType.FLOAT64 && role != Role.TRAINABLE),
                "its " + shown + " is " + value.type() + "; make it float32, as model.float() does");
        String entry = (weight ? "data/weights/" : "data/constants/")
                + config.get("path_name").text();
        Value tied = views.putIfAbsent(List.of(entry, offset, sizes, strides, value.type(), role), value);
        if (tied != null) return tied;
        bytesKept += Float.BYTES * value.size(1);
        long limit = Math.min(archive.allowance(), Runtime.getRuntime().maxMemory() / 4);
        require(bytesKept <= limit, "its tensors take more than " + (limit >> 20) + " MB, the limit for this file");
        float[] numbers = gather(shown, content(entry, limit), value, offset, strides);
        tensors.add(new StoredTensor(name, value, role, FloatBuffer.wrap(numbers)));
        return value;
    }

    private static Role role(String kind, Json meta) {
        if (kind.equals("parameter")) return meta.get("requires_grad").flag() ? Role.TRAINABLE : Role.FROZEN;
        return kind.equals("buffer") ? Role.BUFFER : Role.CONSTANT;
    }

    private static List<Long> integers(Json list) {
        return list.list().stream().map(size -> size.get("as_int").integer()).toList();
    }

    private ByteBuffer content(String entry, long limit) {
        if (!entry.equals(lastEntry)) {
            lastContent = ByteBuffer.wrap(archive.bytes(entry, limit)).order(ByteOrder.LITTLE_ENDIAN);
            lastEntry = entry;
            bytesRead += lastContent.capacity();
            require(bytesRead <= (double) MAX_PASSES * limit, "its tensors are parts of far larger ones; clone them");
        }
        return lastContent;
    }

    private static float[] gather(String name, ByteBuffer content, Value value, long offset, List<Long> strides) {
        double[] sizes = value.shape(1);
        long[] steps = strides.stream().mapToLong(step -> step).toArray();
        double last = (double) offset;
        for (int d = 0; d < sizes.length; d++) last += (sizes[d] - 1) * (double) steps[d];
        require(
                offset >= 0
                        && strides.stream().allMatch(step -> step >= 0)
                        && (last + 1) * value.type().bytes <= content.capacity(),
                "it is damaged: " + name + " reaches outside its stored numbers");
        float[] numbers = new float[(int) value.size(1)];
        int[] index = new int[sizes.length];
        long position = offset;
        for (int k = 0; k < numbers.length; k++) {
            numbers[k] = number(name, content, value.type(), (int) position * value.type().bytes);
            for (int d = sizes.length - 1; d >= 0; d--) {
                position += steps[d];
                if (++index[d] < sizes[d]) break;
                position -= steps[d] * index[d];
                index[d] = 0;
            }
        }
        return numbers;
    }

    private static float number(String name, ByteBuffer content, ElementType type, int at) {
        if (type == ElementType.FLOAT32) return content.getFloat(at);
        long integer =
                switch (type) {
                    case INT64 -> content.getLong(at);
                    case INT32 -> content.getInt(at);
                    default -> Byte.toUnsignedLong(content.get(at));
                };
        if (integer < -MAX_EXACT || integer > MAX_EXACT)
            throw new IllegalArgumentException(
                    "its " + name + " holds " + integer + ", and the limit for integers is " + MAX_EXACT);
        return (float) integer;
    }
}
