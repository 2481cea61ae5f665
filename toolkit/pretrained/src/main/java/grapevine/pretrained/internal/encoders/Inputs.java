package grapevine.pretrained.internal.encoders;

import ai.djl.ndarray.NDManager;
import grapevine.data.images.ImageEncoding;
import grapevine.machine.TorchScript;
import grapevine.pretrained.internal.files.ModelFiles;
import grapevine.pretrained.internal.files.ResNetTensors;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.FloatBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Images or texts whose features are wanted. They are encoded in fixed chunks, so that the result does not depend on
 * threads or interrupts.
 *
 * @param noun "images" or "texts"
 * @param count how many there are
 * @param chunk how many are encoded, and stored, together
 * @param contents adds the inputs and all options to a checksum
 * @param encoder reads a model for them into a manager
 */
public record Inputs(
        String noun,
        int count,
        int chunk,
        Consumer<MessageDigest> contents,
        BiFunction<ModelFiles, NDManager, Encoder> encoder) {
    private static final int PART = 1 << 14; // pixels that are hashed together
    private static final int IMAGES = 32; // in a chunk

    /** Gives the features of the inputs {@code from} (inclusive) to {@code to} (exclusive). */
    public interface Encoder {
        float[] encode(int from, int to);
    }

    /** Images of this shape, one after the other, to be resized to a square of this size. */
    public static Inputs images(float[] pixels, List<Integer> shape, int size) {
        return new Inputs(
                "images",
                pixels.length / (shape.get(0) * shape.get(1) * shape.get(2)),
                IMAGES,
                digest -> {
                    add(digest, shape + " " + size);
                    add(digest, pixels, 0, pixels.length);
                },
                (files, manager) -> {
                    ResNetEncoder network = resNet(files, manager, shape, size, false);
                    return (from, to) -> network.encode(pixels, from, to);
                });
    }

    /** The images at these positions, whose feature maps are wanted. Each is a chunk. */
    static Inputs maps(float[] pixels, int[] positions, List<Integer> shape, int size) {
        int width = shape.get(0) * shape.get(1) * shape.get(2);
        return new Inputs(
                "images",
                positions.length,
                1,
                digest -> {
                    add(digest, "maps " + shape + " " + size);
                    for (int position : positions) add(digest, pixels, position * width, (position + 1) * width);
                },
                (files, manager) -> {
                    ResNetEncoder network = resNet(files, manager, shape, size, true);
                    return (from, to) -> network.encode(pixels, positions[from], positions[from] + 1);
                });
    }

    /**
     * Image files, which are decoded chunk by chunk.
     *
     * @param checksums one for each file
     */
    public static Inputs files(List<Path> images, List<String> checksums, ImageEncoding encoding, int size) {
        return new Inputs(
                "images",
                images.size(),
                IMAGES,
                digest -> {
                    add(digest, "files " + encoding.shape() + " " + size);
                    checksums.forEach(checksum -> add(digest, checksum));
                },
                (files, manager) -> {
                    ResNetEncoder network = resNet(files, manager, encoding.shape(), size, false);
                    return (from, to) -> {
                        FloatBuffer pixels = FloatBuffer.allocate((to - from) * encoding.features());
                        for (Path image : images.subList(from, to)) pixels.put(encoding.encode(image));
                        return network.encode(pixels.array(), 0, to - from);
                    };
                });
    }

    static ResNetEncoder resNet(ModelFiles files, NDManager manager, List<Integer> shape, int size, boolean spatial) {
        return new ResNetEncoder(new ResNetTensors(files), manager, shape, size, TorchScript.oneDnn(manager), spatial);
    }

    /** Texts; if {@code truncated}, only the tokens that the model reads at once. */
    public static Inputs texts(List<String> texts, boolean truncated) {
        return new Inputs(truncated ? "texts" : "whole texts", texts.size(), 256, contents(texts), (files, manager) -> {
            SentenceEncoder network = new SentenceEncoder(files, manager);
            return (from, to) -> network.encode(texts.subList(from, to), truncated);
        });
    }

    /** One input, whose feature is 1 if one of these texts has more tokens than the model reads at once, and else 0. */
    public static Inputs anyLong(List<String> texts) {
        return new Inputs("lists of texts", 1, 1, contents(texts), (files, manager) -> {
            SentenceEncoder network = new SentenceEncoder(files, manager);
            return (from, to) -> new float[] {texts.stream().anyMatch(network::isLong) ? 1 : 0};
        });
    }

    private static Consumer<MessageDigest> contents(List<String> texts) {
        return digest -> texts.forEach(text -> add(digest, text));
    }

    static void add(MessageDigest digest, String text) {
        digest.update((text.length() + ":" + text).getBytes(StandardCharsets.UTF_8));
    }

    private static void add(MessageDigest digest, float[] pixels, int first, int end) {
        ByteBuffer part = ByteBuffer.allocate(PART * Float.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        for (int from = first; from < end; from += PART) {
            int length = Math.min(PART, end - from);
            part.clear().asFloatBuffer().put(pixels, from, length);
            digest.update(part.limit(length * Float.BYTES));
        }
    }

    int chunks() {
        return (count + chunk - 1) / chunk;
    }

    /** The number of inputs before this chunk. */
    int start(int index) {
        return (int) Math.min(count, (long) index * chunk);
    }
}
