package grapevine.data.formats;

import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.MalformedJsonException;
import grapevine.base.Quoted;
import grapevine.data.io.Reading;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CancellationException;

/** Streams a JSON file, and names the place at which it is not what it should be. */
final class JsonFile {
    interface Content {
        void read(JsonReader json) throws IOException;
    }

    private JsonFile() {}

    /** Reads the whole file; {@code expected} describes its contents for errors. */
    static void read(Path file, String expected, Content content) {
        try (JsonReader json = new JsonReader(Reading.reader(file))) {
            try {
                content.read(json);
                if (json.peek() != JsonToken.END_DOCUMENT) throw new MalformedJsonException("more text");
            } catch (CancellationException interrupted) { // an IllegalStateException, too
                throw interrupted;
            } catch (MalformedJsonException | EOFException | IllegalStateException | NumberFormatException e) {
                throw new IllegalArgumentException(
                        file.getFileName() + " needs " + expected + ", got "
                                + (e instanceof EOFException ? "the end of the file" : "something else") + " at "
                                + Quoted.of(json.getPath()),
                        e);
            }
        } catch (IOException e) {
            throw Reading.unreadable(file, e);
        }
    }
}
