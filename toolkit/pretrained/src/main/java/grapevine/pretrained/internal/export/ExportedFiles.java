package grapevine.pretrained.internal.export;

import static grapevine.base.Records.require;

import grapevine.data.io.Reading;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ref.SoftReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.commons.codec.digest.DigestUtils;

/** Reads exported files. Each content is read once, while memory lasts, since every run asks for its model again. */
public final class ExportedFiles {
    private static final String NEEDS = "Exported(file) needs a file of torch.export, got ";
    private static final Map<String, SoftReference<ExportedModel>> MODELS = new ConcurrentHashMap<>();

    private ExportedFiles() {}

    /** The SHA-256 of the file, in hexadecimal digits. */
    public static String checksum(Path file) {
        require(file != null, NEEDS + "null");
        require(Files.isRegularFile(file), NEEDS + file + ": there is no such file");
        try {
            require(
                    Files.size(file) <= ExportArchive.MAX_BYTES,
                    NEEDS + file + ": it is larger than the limit of " + (ExportArchive.MAX_BYTES >> 20) + " MB");
            return new DigestUtils("SHA-256").digestAsHex(file);
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    /** The model in a file, which must still have this checksum. */
    public static ExportedModel model(Path file, String checksum) {
        requireUnchanged(file, checksum);
        return known(file, checksum);
    }

    /** The same without looking at the file if the model is in memory. */
    public static ExportedModel known(Path file, String checksum) {
        SoftReference<ExportedModel> known = MODELS.get(checksum);
        ExportedModel model = known == null ? null : known.get();
        if (model != null) return model;
        requireUnchanged(file, checksum);
        model = read(file);
        requireUnchanged(file, checksum); // Python may have written it meanwhile
        MODELS.values().removeIf(reference -> reference.refersTo(null));
        MODELS.put(checksum, new SoftReference<>(model));
        return model;
    }

    private static void requireUnchanged(Path file, String checksum) {
        String now = checksum(file);
        require(
                now.equals(checksum),
                "Exported(file) needs " + file + " as it was when it was chosen, with the SHA-256 " + checksum
                        + ", got " + now + "; for the changed model, call new Exported(file) again");
    }

    private static ExportedModel read(Path file) {
        try (ExportArchive archive = new ExportArchive(file)) {
            return GraphReader.read(archive);
        } catch (IOException e) {
            throw unreadable(file, e);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(NEEDS + file + ": " + e.getMessage(), e);
        }
    }

    private static UncheckedIOException unreadable(Path file, IOException e) {
        return new UncheckedIOException(NEEDS + file + ": " + Reading.reason(e), e);
    }
}
