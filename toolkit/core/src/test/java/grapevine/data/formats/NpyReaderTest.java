package grapevine.data.formats;

import static grapevine.fixtures.Refusals.refusal;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.core.arrays.NpyHeader;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NpyReaderTest {
    private final NpzFile types = new NpzFile(Path.of("src/test/resources/formats/arrays/types.npz"), note -> {});

    @Test
    void everyTypeByteOrderAndLayoutOfNumPyIsRead() {
        double[] signed = IntStream.range(-12, 12).asDoubleStream().toArray();
        for (int k = 0; k < 7; k++) assertArrayEquals(signed, types.read("signed" + k, NpyReader::doubles));
        assertArrayEquals(signed, types.read("fortran", NpyReader::doubles));
        for (int size : List.of(1, 2, 4, 8))
            assertArrayEquals(
                    IntStream.range(200, 224).asDoubleStream().toArray(),
                    types.read("unsigned" + size, NpyReader::doubles));
        assertArrayEquals(new float[] {1, 0}, types.read("truth", NpyReader::floats));
        assertEquals(List.of("grün", "🍇"), types.read("words", NpyReader::words));
        assertEquals(List.of("a", "bc"), types.read("bytes", NpyReader::words));
    }

    @Test
    void picklesAndComplexNumbersAreRefused() {
        assertTrue(refusal(() -> types.read("objects", NpyReader::words)).contains("got pickled objects"));
        assertTrue(refusal(() -> types.read("complex", NpyReader::floats)).contains("needs real numbers"));
    }

    @Test
    void aHugeShapeTakesNoMemory() {
        String header = "{'descr': '<f4', 'fortran_order': False, 'shape': (999999999, 65536, 65536), }";
        byte[] bytes = (NpyHeader.MAGIC + "\1\0" + (char) header.length() + "\0" + header)
                .getBytes(StandardCharsets.ISO_8859_1);
        assertTrue(refusal(() -> new NpyReader("x", new ByteArrayInputStream(bytes)).floats())
                .startsWith("x needs room"));
    }
}
