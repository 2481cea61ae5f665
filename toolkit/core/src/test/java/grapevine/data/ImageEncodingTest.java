package grapevine.data;

import static grapevine.fixtures.Refusals.refusal;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import grapevine.data.images.ImageEncoding;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImageEncodingTest {
    private static final Path FILES = Path.of("src/test/resources/formats");

    @Test
    void everyColourModelAndOrientationLooksAsInPillow() throws IOException {
        JsonObject expected = JsonParser.parseString(Files.readString(FILES.resolve("pillow.json")))
                .getAsJsonObject();
        assertEquals(19, expected.size());
        for (String name : expected.keySet()) {
            float[] features =
                    new ImageEncoding(3, 2, 4).encode(FILES.resolve("images").resolve(name));
            for (int k = 0; k < features.length; k++) features[k] *= 255;
            assertArrayEquals(new Gson().fromJson(expected.get(name), float[].class), features, 1.5f, name);
        }
    }

    @Test
    void resizingWeighsPixelsByTheirArea(@TempDir Path folder) throws IOException {
        BufferedImage image = new BufferedImage(3, 1, BufferedImage.TYPE_INT_RGB);
        image.setRGB(0, 0, 0xFF0000); // red, black, black
        Path file = folder.resolve("a.png");
        ImageIO.write(image, "png", file.toFile());
        assertArrayEquals(
                new float[] {0.299f * 2 / 3, 0, 0.299f * 2 / 3, 0}, new ImageEncoding(1, 2, 2).encode(file), 1e-6f);
        assertArrayEquals(new float[] {0.299f, 0.299f / 3, 0, 0}, new ImageEncoding(1, 1, 4).encode(file), 1e-6f);
    }

    @Test
    void aCutImageIsRefused(@TempDir Path folder) throws IOException {
        for (String name : List.of("turned-1.jpg", "mode-RGBA.png", "color.bmp")) {
            byte[] whole = Files.readAllBytes(FILES.resolve("images").resolve(name));
            Path cut = Files.write(folder.resolve(name), Arrays.copyOf(whole, whole.length - 30));
            assertTrue(refusal(() -> new ImageEncoding(3, 2, 2).encode(cut)).startsWith(cut + " needs to be a whole"));
        }
    }
}
