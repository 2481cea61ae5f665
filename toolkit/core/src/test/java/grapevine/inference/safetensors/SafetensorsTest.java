package grapevine.inference.safetensors;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The references come from {@code src/test/python/model_files.py}. */
class SafetensorsTest {
    @TempDir
    Path folder;

    @Test
    void floatTypesAreReadAsPyTorchReadsThem() throws IOException {
        try (var reader = new SafetensorsReader(Path.of("src/test/resources/models/types.safetensors"))) {
            for (String type : List.of("float16", "bfloat16", "float64"))
                assertArrayEquals(
                        reader.read(type + ".expected").values(),
                        reader.read(type).values(),
                        type);
            assertArrayEquals(new float[] {2.5f}, reader.read("scalar").values());
            assertEquals(List.of(0L, 4L), reader.read("empty").shape());
            assertEquals(
                    "steps has the type I64 instead of one of [F64, F32, F16, BF16]",
                    assertThrows(IllegalArgumentException.class, () -> reader.read("steps"))
                            .getMessage());
        }
    }

    @Test
    void randomTensorsAreReadAsWritten() throws IOException {
        SplittableRandom random = new SplittableRandom(0);
        Map<String, Tensor> tensors = new LinkedHashMap<>();
        for (int k = 0; k < 40; k++) {
            List<Long> shape = random.longs(random.nextInt(4), 0, 60).boxed().toList();
            float[] values = new float[(int) Tensor.size(shape)];
            for (int i = 0; i < values.length; i++) values[i] = Float.intBitsToFloat(random.nextInt());
            tensors.put("größe \"" + k, new Tensor(shape, values));
        }
        Path file = folder.resolve("random");
        SafetensorsWriter.write(file, tensors, Map.of(), Map.of("note", "é\n"));
        try (var reader = new SafetensorsReader(file)) {
            assertEquals(List.copyOf(tensors.keySet()), reader.names());
            assertEquals(Map.of("note", "é\n"), reader.metadata());
            reader.readAll().forEach((name, tensor) -> {
                assertEquals(tensors.get(name).shape(), tensor.shape());
                assertArrayEquals(tensors.get(name).values(), tensor.values());
            });
        }
    }

    @Test
    void headersThatDoNotDescribeTheDataAreRefused() throws IOException {
        String a = entry("a", "2", "0,8");
        assertEquals("it is cut off, 1 bytes are missing", refusal(a, 7));
        assertEquals("it has 2 bytes after its last tensor", refusal(a, 10));
        assertEquals("it names a twice", refusal(a + "," + a, 8));
        assertEquals("its tensors overlap or leave gaps", refusal(a + "," + entry("b", "2", "0,8"), 8));
        assertEquals("a has 8 bytes for the shape [2000000000]", refusal(entry("a", "2000000000", "0,8"), 8));
        assertEquals("a has an impossible shape or offset", refusal(entry("a", "-1,-2", "0,8"), 8));
        assertEquals("its header is damaged", refusal(entry("a", "4294967296,4294967296", "0,0"), 0));
        assertEquals("its header is damaged", refusal("'a':{'x':" + "[".repeat(100_000), 0));
        assertEquals("a lacks a type, a shape or offsets", refusal("'a':{}", 0));
    }

    private static String entry(String name, String shape, String offsets) {
        return "'" + name + "':{'dtype':'F32','shape':[" + shape + "],'data_offsets':[" + offsets + "]}";
    }

    private String refusal(String entries, int dataBytes) throws IOException {
        byte[] header = ("{" + entries.replace('\'', '"') + "}").getBytes(UTF_8);
        byte[] bytes = new byte[Long.BYTES + header.length + dataBytes];
        ByteBuffer.wrap(bytes)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(header.length)
                .put(header);
        Path file = Files.write(folder.resolve("bad"), bytes);
        return assertThrows(IllegalArgumentException.class, () -> new SafetensorsReader(file).close())
                .getMessage();
    }
}
