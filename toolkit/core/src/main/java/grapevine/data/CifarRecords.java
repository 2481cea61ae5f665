package grapevine.data;

import grapevine.data.io.Reading;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;

/**
 * The binary format of CIFAR: records of one or two label bytes and 3,072 pixels, the red, green and blue plane.
 *
 * @param labelBytes the number of label bytes before the pixels
 * @param labelAt which of them is the label to learn
 */
record CifarRecords(int labelBytes, int labelAt) {
    static final List<Integer> SHAPE = List.of(3, 32, 32);
    private static final int PIXELS = 3 * 32 * 32;

    /** All records of some files. */
    Samples read(List<Path> files) {
        List<ByteBuffer> parts = files.stream().map(this::bytes).toList();
        int record = labelBytes + PIXELS, i = 0;
        int count = parts.stream().mapToInt(part -> part.limit() / record).sum();
        float[] pixels = new float[Math.multiplyExact(count, PIXELS)];
        int[] labels = new int[count];
        for (ByteBuffer part : parts)
            for (int at = 0; at < part.limit(); at += record, i++) {
                labels[i] = part.get(at + labelAt) & 0xFF;
                float[] image = Idx.pixels(part.slice(at + labelBytes, PIXELS));
                System.arraycopy(image, 0, pixels, i * PIXELS, PIXELS);
            }
        return new Samples(pixels, labels);
    }

    private ByteBuffer bytes(Path file) {
        byte[] bytes = Reading.bytes(file);
        if (bytes.length > 0 && bytes.length % (labelBytes + PIXELS) == 0) return ByteBuffer.wrap(bytes);
        throw new IllegalArgumentException(file.getFileName() + " needs whole records of " + (labelBytes + PIXELS)
                + " bytes, got " + bytes.length + " bytes; delete it and load again");
    }
}
