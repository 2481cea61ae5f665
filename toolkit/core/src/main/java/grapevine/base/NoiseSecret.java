package grapevine.base;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;

import grapevine.base.files.FileAccess;
import grapevine.base.files.UserCache;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Set;
import java.util.random.RandomGenerator;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.apache.commons.codec.digest.HmacAlgorithms;
import org.apache.commons.codec.digest.HmacUtils;

/**
 * The key of noise that nobody else can recompute. All keys are derived, by HMAC-SHA256, from 32 random bytes in a file
 * of the user's, which is created when it is first needed. The numbers come from AES in counter mode.
 */
public final class NoiseSecret {
    /** The system property that names another file. It takes precedence over {@link #VARIABLE}. */
    public static final String PROPERTY = "grapevine.noiseSecret";

    /** The environment variable that names another file. */
    public static final String VARIABLE = "GRAPEVINE_NOISE_SECRET";

    private static final int KEY = 32, COUNTER = 16, BUFFER = 1 << 10; // bytes
    private final byte[] key;

    private NoiseSecret(byte[] key) {
        this.key = key;
    }

    /** Random numbers that are the same for the same user and context, and independent for any other. */
    public static RandomGenerator generator(String... context) {
        return ofUser().derive(context).stream();
    }

    /** A checksum of a context that only this user can compute, so that nobody can test a guess against it. */
    public static String checksum(String... context) {
        return HexFormat.of().formatHex(ofUser().derive(context).hmac("checksum", ""), 0, KEY / 2);
    }

    /** A new secret that is kept nowhere. */
    public static NoiseSecret random() {
        byte[] key = new byte[KEY];
        new SecureRandom().nextBytes(key);
        return new NoiseSecret(key);
    }

    /** The file of the user's secret; it may not exist yet. */
    public static Path file() {
        String named = System.getProperty(PROPERTY, System.getenv().getOrDefault(VARIABLE, ""));
        return named.isBlank() ? UserCache.home().resolve(".grapevine").resolve("noise-secret") : Path.of(named);
    }

    /** Whether the user has a secret; unlike the other calls, this creates none. */
    public static boolean exists() {
        return Files.exists(file());
    }

    /** The secret in {@link #file}. */
    public static NoiseSecret ofUser() {
        Path file = file().toAbsolutePath();
        try {
            if (!Files.exists(file) || Files.size(file) == 0) create(file);
            try (InputStream bytes = Files.newInputStream(file)) {
                byte[] key = bytes.readNBytes(KEY);
                if (key.length < KEY) throw new IOException("it has only " + key.length + " bytes");
                return new NoiseSecret(key);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "a private run needs a file of " + KEY + " secret bytes for its noise, got " + file + ": " + e
                            + "; name another file in " + VARIABLE,
                    e);
        }
    }

    /** Processes that race here each append their bytes, and all of them then read the first. */
    private static void create(Path file) throws IOException {
        if (!Files.isDirectory(file.getParent())) Files.createDirectories(file.getParent());

        try (ByteChannel end = Files.newByteChannel(file, Set.of(CREATE, APPEND, DSYNC), FileAccess.ownerOnly(file))) {
            end.write(ByteBuffer.wrap(random().key));
        }
    }

    /** The secret for a context, which reveals neither this one nor that of another context. */
    public NoiseSecret derive(String... context) {
        NoiseSecret derived = this;
        for (String part : context) derived = new NoiseSecret(derived.hmac("key", part));
        return derived;
    }

    private byte[] hmac(String use, String text) {
        return new HmacUtils(HmacAlgorithms.HMAC_SHA_256, key)
                .hmac((use + ":" + text).getBytes(StandardCharsets.UTF_8));
    }

    /** The random numbers of this secret, from their beginning. */
    public RandomGenerator stream() {
        try {
            Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
            cipher.init(
                    Cipher.ENCRYPT_MODE,
                    new SecretKeySpec(hmac("stream", ""), "AES"),
                    new IvParameterSpec(new byte[COUNTER]));
            return new KeyStream(cipher);
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("a private run needs a Java with AES, got " + missing, missing);
        }
    }

    private static final class KeyStream implements RandomGenerator {
        private static final byte[] ZEROS = new byte[BUFFER];
        private final Cipher cipher;
        private ByteBuffer next = ByteBuffer.allocate(0);

        KeyStream(Cipher cipher) {
            this.cipher = cipher;
        }

        @Override
        public long nextLong() {
            if (!next.hasRemaining()) next = ByteBuffer.wrap(cipher.update(ZEROS));
            return next.getLong();
        }
    }
}
