package grapevine.data.formats;

import static grapevine.base.Records.require;

import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import grapevine.base.Quoted;
import grapevine.base.files.WholeFile;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;

/** A list of indices per client, in JSON: a list of lists, or an object with a list for each client. */
public final class IndexFile {
    private IndexFile() {}

    /** The lists; those of an object by their keys if all are numbers, else in the order of the file. */
    public static List<int[]> read(Path file) {
        Map<String, int[]> lists = new LinkedHashMap<>();
        JsonFile.read(file, "a JSON list of indices per client, such as [[0, 2], [1, 3]]", json -> {
            boolean named = json.peek() == JsonToken.BEGIN_OBJECT;
            if (named) json.beginObject();
            else json.beginArray();
            while (json.hasNext()) {
                String client = named ? json.nextName() : Integer.toString(lists.size());
                int[] indices = indices(json);
                check(FileTree.name(file), client, indices);
                require(
                        lists.put(client, indices) == null,
                        file.getFileName() + " needs different clients, got " + Quoted.of(client) + " twice");
            }
            if (named) json.endObject();
            else json.endArray();
        });
        require(!lists.isEmpty(), file.getFileName() + " needs at least 1 client, got none");
        List<String> clients = new ArrayList<>(lists.keySet());
        if (clients.stream().allMatch(client -> client.matches("\\d{1,18}")))
            clients.sort(Comparator.comparingLong(Long::parseLong));
        return clients.stream().map(lists::get).toList();
    }

    private static int[] indices(JsonReader json) throws IOException {
        IntStream.Builder indices = IntStream.builder();
        json.beginArray();
        while (json.hasNext()) indices.add(json.nextInt());
        json.endArray();
        return indices.build().toArray();
    }

    private static void check(String what, String client, int[] indices) {
        require(
                indices != null && indices.length > 0,
                what + " needs an index for every client, got none for client " + Quoted.of(client));
        int lowest = Arrays.stream(indices).min().orElseThrow();
        require(lowest >= 0, what + " needs indices >= 0, got " + lowest + " for client " + Quoted.of(client));
    }

    /** Writes a list of lists, one to a line. */
    public static void write(List<int[]> lists, Path file) {
        String call = "IndexPartition.write(indices, file)";
        require(
                lists != null && !lists.isEmpty() && file != null,
                call + " needs at least 1 client and a file, got none");
        for (int i = 0; i < lists.size(); i++) check(call, Integer.toString(i), lists.get(i));
        byte[] text = lists.stream()
                .map(Arrays::toString)
                .collect(Collectors.joining(",\n", "[\n", "\n]\n"))
                .getBytes(StandardCharsets.UTF_8);
        try {
            WholeFile.write(file, beside -> {
                try (OutputStream plain = Files.newOutputStream(beside);
                        OutputStream out = file.toString().endsWith(".gz") ? new GZIPOutputStream(plain) : plain) {
                    out.write(text);
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(call + " needs a place that can be written, got " + file + ": " + e, e);
        }
    }
}
