package grapevine.data.formats;

import static grapevine.base.Records.require;

import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import grapevine.base.ArrayMath;
import grapevine.base.Quoted;
import grapevine.data.images.ImageEncoding;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** Collects the x of LEAF's examples: arrays of numbers, texts of one length, or names of images. */
final class LeafFeatures {
    private static final int FEMNIST_SIDE = 28;
    private static final Pattern IMAGE = Pattern.compile("(?i).+\\.(jpe?g|png)");
    private static final int ASCII = 128;

    private final String name;
    private final Path images;
    private final boolean lenient;
    private final ImageEncoding encoding;
    private final Consumer<String> notes;
    private final List<float[]> rows = new ArrayList<>();
    private List<Integer> stored;

    LeafFeatures(String name, Path images, int imageSize, boolean lenient, Consumer<String> notes) {
        this.lenient = lenient;
        encoding = new ImageEncoding(3, imageSize, imageSize);
        this.name = name;
        this.images = images;
        this.notes = notes;
    }

    int size() {
        return rows.size();
    }

    /** Reads one example. */
    void add(JsonReader json) throws IOException {
        if (Thread.currentThread().isInterrupted()) throw new CancellationException("interrupted");
        DoubleStream.Builder numbers = DoubleStream.builder();
        List<Integer> shape =
                json.peek() == JsonToken.STRING ? string(json.nextString(), numbers) : array(json, numbers);
        if (stored == null) stored = shape;
        if (!shape.equals(stored) || shape.contains(0)) throw uneven(json);
        double[] wide = numbers.build().toArray();
        RawExamples.requireMemory(name + ", of which users(count) reads a part,", size() + 1L, wide.length);
        rows.add(ArrayMath.floats(wide));
    }

    private List<Integer> array(JsonReader json, DoubleStream.Builder numbers) throws IOException {
        if (json.peek() == JsonToken.STRING)
            throw new IllegalArgumentException(
                    name + " needs numbers, a text or the name of an image as x, got a list of texts at "
                            + Quoted.of(json.getPath()) + "; turn tweets and tokens into numbers first");
        if (json.peek() != JsonToken.BEGIN_ARRAY) {
            numbers.add(json.nextDouble());
            return List.of();
        }
        List<Integer> inner = List.of();
        int count = 0;
        json.beginArray();
        while (json.hasNext()) {
            List<Integer> next = array(json, numbers);
            if (count++ > 0 && !next.equals(inner)) throw uneven(json);
            inner = next;
        }
        json.endArray();
        return Stream.concat(Stream.of(count), inner.stream()).toList();
    }

    private List<Integer> string(String text, DoubleStream.Builder numbers) {
        if (images != null) {
            Path folder = images.toAbsolutePath().normalize(),
                    image = folder.resolve(text).normalize();
            require(image.startsWith(folder), name + " needs images within " + images + ", got " + Quoted.of(text));
            for (float value : encoding.encode(image)) numbers.add(value);
            return encoding.shape();
        }
        require(
                !IMAGE.matcher(text).matches(),
                name + " needs the folder of its images, got only names such as " + Quoted.of(text)
                        + "; call images(folder)");
        if (!lenient && text.codePoints().anyMatch(code -> code >= ASCII && Character.isLetterOrDigit(code)))
            throw new IllegalArgumentException(name + " needs the letters of ASCII in x, got " + Quoted.of(text)
                    + "; save x as lists of numbers, or put the texts into a table for new Csv(file).texts(column)");
        if (rows.isEmpty())
            notes.accept(
                    "texts become ASCII codes, 0 for other signs; they need a model(() -> block) with an embedding");
        text.codePoints().forEach(code -> numbers.add(code < ASCII ? code : 0));
        return List.of(text.codePointCount(0, text.length()));
    }

    private IllegalArgumentException uneven(JsonReader json) {
        return new IllegalArgumentException(name + " needs examples of one shape, got another or an empty one at "
                + Quoted.of(json.getPreviousPath()));
    }

    /** Moves all features into examples with these labels. */
    RawExamples drain(double[] numbers, List<String> words, int[] clients) {
        int width = RawExamples.width(stored);
        float[] features = new float[size() * width];
        for (int i = 0; i < size(); i++) System.arraycopy(rows.get(i), 0, features, i * width, width);
        rows.clear();
        ImageLayout.arrange(stored, features, notes);
        boolean femnist = stored.equals(List.of(FEMNIST_SIDE * FEMNIST_SIDE));
        if (femnist) notes.accept("784 numbers are read as an image of 28 x 28, as in FEMNIST");
        return new RawExamples(
                femnist ? List.of(1, FEMNIST_SIDE, FEMNIST_SIDE) : ImageLayout.shape(stored),
                features,
                numbers,
                words,
                clients);
    }
}
