package grapevine.data;

import grapevine.base.files.WholeFile;
import grapevine.data.internal.synthetic.Canvas;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Keeps the default digits in a file of one byte per pixel, so that a new kernel need not draw them. They are drawn
 * again if the file is missing or has the wrong checksum.
 */
record DigitsCache(Path file) {

    private static final Digits DIGITS = new Digits();
    private static final int TRAIN = DIGITS.train() * Canvas.SIDE * Canvas.SIDE; // pixels
    private static final int TEST = DIGITS.test() * Canvas.SIDE * Canvas.SIDE;
    private static final long CHECKSUM = 0x89db7e12L; // CRC-32C of the file; changes with the handwriting

    Dataset load() {
        return read().orElseGet(() -> {
            Dataset drawn = DIGITS.draw();
            write(drawn.train().features(), drawn.test().features());
            return drawn;
        });
    }

    Optional<Dataset> read() {
        try {
            if (Files.size(file) != TRAIN + TEST) return Optional.empty();
            byte[] shades = Files.readAllBytes(file);
            CRC32C sum = new CRC32C();
            sum.update(shades);
            if (sum.getValue() != CHECKSUM) return Optional.empty();
            return Optional.of(Digits.dataset(pixels(shades, 0, TRAIN), pixels(shades, TRAIN, TEST)));
        } catch (IOException e) {
            log("cannot read ", e);
            return Optional.empty();
        }
    }

    private static float[] pixels(byte[] shades, int from, int count) {
        float[] pixels = new float[count];
        for (int p = 0; p < count; p++) pixels[p] = (shades[from + p] & 255) / 255f;
        return pixels;
    }

    private void write(float[] train, float[] test) {
        if (DataFolder.isReadOnly() || Files.isSymbolicLink(file)) return;
        byte[] shades = new byte[TRAIN + TEST];
        for (int p = 0; p < shades.length; p++)
            shades[p] = (byte) (255 * (p < TRAIN ? train[p] : test[p - TRAIN]) + 0.5f);
        try {
            WholeFile.write(file, beside -> Files.write(beside, shades));
        } catch (IOException e) { // a full disk, or somebody else's folder: the next kernel draws them, too
            log("cannot write ", e);
        }
    }

    private void log(String what, IOException e) {
        System.getLogger(DigitsCache.class.getName()).log(System.Logger.Level.DEBUG, what + file, e);
    }
}
