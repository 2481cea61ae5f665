package grapevine.inference.safetensors;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import grapevine.base.files.WholeFile;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Writes float32 tensors and float64 vectors as a safetensors file. */
public final class SafetensorsWriter {
    private static final Gson GSON = new Gson();

    private SafetensorsWriter() {}

    /** Writes the file completely or not at all. The vectors of float64 come first, so that they are aligned. */
    public static void write(
            Path path, Map<String, Tensor> tensors, Map<String, double[]> vectors, Map<String, String> metadata)
            throws IOException {
        byte[] header = header(tensors, vectors, metadata);
        if (header.length > Header.MAX_BYTES)
            throw new IOException("its header would have more than " + Header.MAX_BYTES + " bytes");
        WholeFile.write(path, temporary -> {
            try (var out = new DataOutputStream(new BufferedOutputStream(new FileOutputStream(temporary.toFile())))) {
                out.writeLong(Long.reverseBytes(header.length));
                out.write(header);
                for (double[] vector : vectors.values())
                    for (double value : vector) out.writeLong(Long.reverseBytes(Double.doubleToLongBits(value)));
                for (Tensor tensor : tensors.values())
                    for (float value : tensor.values()) out.writeInt(Integer.reverseBytes(Float.floatToIntBits(value)));
            }
        });
    }

    /** The header, padded with spaces so that the tensors are aligned. */
    private static byte[] header(
            Map<String, Tensor> tensors, Map<String, double[]> vectors, Map<String, String> metadata) {
        JsonObject header = new JsonObject();
        header.add(Header.METADATA, GSON.toJsonTree(new TreeMap<>(metadata)));
        long begin = 0;
        for (Map.Entry<String, double[]> named : vectors.entrySet())
            begin = add(header, named.getKey(), FloatType.F64, List.of((long) named.getValue().length), begin);
        for (Map.Entry<String, Tensor> named : tensors.entrySet())
            begin = add(header, named.getKey(), FloatType.F32, named.getValue().shape(), begin);
        String text = header.toString();
        return (text + " ".repeat(Math.floorMod(-text.getBytes(UTF_8).length, Long.BYTES))).getBytes(UTF_8);
    }

    /** Adds an entry to the header, and returns where its data end. */
    private static long add(JsonObject header, String name, FloatType type, List<Long> shape, long begin) {
        long end = begin + type.bytes * Tensor.size(shape);
        JsonObject entry = new JsonObject();
        entry.addProperty("dtype", type.name());
        entry.add("shape", GSON.toJsonTree(shape));
        entry.add("data_offsets", GSON.toJsonTree(List.of(begin, end)));
        header.add(name, entry);
        return end;
    }
}
