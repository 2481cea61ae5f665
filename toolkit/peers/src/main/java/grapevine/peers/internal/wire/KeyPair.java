package grapevine.peers.internal.wire;

import static grapevine.base.Records.require;

import grapevine.base.Quoted;
import grapevine.base.files.FileAccess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.zeromq.ZMQ;

/** A site's Curve25519 keys. Its file has two lines, the public and the secret key in hexadecimal digits. */
public final class KeyPair {
    private static final String DIGITS = "[0-9a-f]{64}", PUBLIC = "public ", SECRET = "secret ";
    private static final int LARGEST_FILE = 1000; // bytes

    private final String publicKey, secretKey;

    private KeyPair(String publicKey, String secretKey) {
        this.publicKey = publicKey;
        this.secretKey = secretKey;
    }

    /** New keys, from the system's secure source of randomness. */
    public static KeyPair generate() {
        ZMQ.Curve.KeyPair made = ZMQ.Curve.generateKeyPair();
        return new KeyPair(
                HexFormat.of().formatHex(ZMQ.Curve.z85Decode(made.publicKey)),
                HexFormat.of().formatHex(ZMQ.Curve.z85Decode(made.secretKey)));
    }

    /** The keys in a file. If there is none, it is created with new keys, readable by its owner alone. */
    public static KeyPair readOrCreate(Path file) {
        if (Files.exists(file)) return read(file);
        KeyPair keys = generate();
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            Files.createFile(file, FileAccess.ownerOnly(file));
            Files.write(file, List.of(PUBLIC + keys.publicKey, SECRET + keys.secretKey));
        } catch (IOException e) {
            throw new UncheckedIOException("a key needs a file that can be written, got " + file + ": " + e, e);
        }
        return keys;
    }

    /** The keys in a file that exists. */
    public static KeyPair read(Path file) {
        String needs = "a peer needs the file that Peers.newKey(path) or peer --new-key made, got ";
        require(Files.isRegularFile(file), needs + "no file at " + file);
        try {
            List<String> lines =
                    Files.size(file) > LARGEST_FILE ? List.of() : Files.readAllLines(file, StandardCharsets.ISO_8859_1);
            require(
                    lines.size() == 2
                            && lines.get(0).matches(PUBLIC + DIGITS)
                            && lines.get(1).matches(SECRET + DIGITS),
                    needs + "something else in " + file);
            return new KeyPair(
                    lines.get(0).substring(PUBLIC.length()), lines.get(1).substring(SECRET.length()));
        } catch (IOException e) {
            throw new UncheckedIOException(needs + file + ": " + e, e);
        }
    }

    /** Rejects a text that is no public key. */
    public static void requirePublic(String call, String key) {
        require(
                key != null && key.matches(DIGITS),
                call + " needs the public key that Peers.newKey(path) gave at that site, 64 hexadecimal digits, got "
                        + (key == null ? null : Quoted.of(key)));
    }

    public String publicKey() {
        return publicKey;
    }

    byte[] secretBytes() {
        return HexFormat.of().parseHex(secretKey);
    }
}
