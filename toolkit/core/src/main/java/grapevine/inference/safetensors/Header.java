package grapevine.inference.safetensors;

import static grapevine.base.Records.require;

import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import grapevine.base.Quoted;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The table of contents of a safetensors file. */
record Header(Map<String, Entry> tensors, Map<String, String> metadata) {
    static final String METADATA = "__metadata__";
    static final int MAX_BYTES = 1 << 25;
    private static final int MAX_ENTRIES = 100_000;
    private static final int MAX_RANK = 16;

    /** A tensor in the bytes {@code begin} (inclusive) to {@code end} (exclusive) after the header. */
    record Entry(String type, List<Long> shape, long begin, long end) {}

    /** Parses a header whose tensors must fill exactly this many bytes. */
    static Header parse(String text, long dataBytes) {
        Header header = new Header(new LinkedHashMap<>(), new LinkedHashMap<>());
        try (JsonReader json = new JsonReader(new StringReader(text))) {
            json.beginObject();
            while (json.hasNext()) {
                String name = json.nextName();
                if (name.equals(METADATA)) header.readMetadata(json);
                else put(header.tensors, name, entry(json, Quoted.of(name)));
            }
            json.endObject();
            require(json.peek() == JsonToken.END_DOCUMENT, "its header is damaged");
        } catch (IOException | IllegalStateException | NumberFormatException | ArithmeticException e) {
            throw new IllegalArgumentException("its header is damaged", e);
        }
        header.requireContiguous(dataBytes);
        return header;
    }

    private void readMetadata(JsonReader json) throws IOException {
        if (json.peek() == JsonToken.NULL) {
            json.nextNull();
            return;
        }
        json.beginObject();
        while (json.hasNext()) put(metadata, json.nextName(), json.nextString());
        json.endObject();
    }

    private static <T> void put(Map<String, T> entries, String name, T value) {
        require(entries.put(name, value) == null, "it names " + Quoted.of(name) + " twice");
        require(entries.size() <= MAX_ENTRIES, "it has more than " + MAX_ENTRIES + " entries");
    }

    private static Entry entry(JsonReader json, String name) throws IOException {
        String type = null;
        List<Long> shape = null, offsets = List.of();
        json.beginObject();
        while (json.hasNext())
            switch (json.nextName()) {
                case "dtype" -> type = json.nextString();
                case "shape" -> shape = sizes(json, name);
                case "data_offsets" -> offsets = sizes(json, name);
                default -> json.skipValue();
            }
        json.endObject();
        require(type != null && shape != null && offsets.size() == 2, name + " lacks a type, a shape or offsets");
        long bytes = offsets.get(1) - offsets.get(0), size = Tensor.size(shape);
        boolean fits = FloatType.named(type)
                .map(known -> Math.multiplyExact(size, known.bytes) == bytes)
                .orElse(bytes >= 0);
        require(fits, name + " has " + bytes + " bytes for the shape " + shape);
        return new Entry(type, shape, offsets.get(0), offsets.get(1));
    }

    private static List<Long> sizes(JsonReader json, String name) throws IOException {
        List<Long> sizes = new ArrayList<>();
        json.beginArray();
        while (json.hasNext()) {
            long size = json.nextLong();
            require(size >= 0 && sizes.size() < MAX_RANK, name + " has an impossible shape or offset");
            sizes.add(size);
        }
        json.endArray();
        return List.copyOf(sizes);
    }

    /** Tensors that shared bytes would let a small file take any amount of memory. */
    private void requireContiguous(long dataBytes) {
        List<Entry> entries = new ArrayList<>(tensors.values());
        entries.sort(Comparator.comparingLong(Entry::begin).thenComparingLong(Entry::end));
        long end = 0;
        for (Entry entry : entries) {
            require(entry.begin() == end, "its tensors overlap or leave gaps");
            end = entry.end();
        }
        require(end <= dataBytes, "it is cut off, " + (end - dataBytes) + " bytes are missing");
        require(end == dataBytes, "it has " + (dataBytes - end) + " bytes after its last tensor");
    }
}
