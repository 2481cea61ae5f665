package grapevine.studies.internal.rag;

import static grapevine.base.Records.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import grapevine.base.files.WholeFile;
import grapevine.data.io.FileLocks;
import grapevine.data.io.Reading;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A pair of Ed25519 keys. Public keys and signatures are hexadecimal texts. */
public final class SigningKey {
    private static final String ALGORITHM = "Ed25519";
    private static final String X509 = "302a300506032b6570032100"; // precedes the 32 bytes of a public key
    private static final int MAX_BYTES = 4096;
    private static final HexFormat HEX = HexFormat.of();

    private final PrivateKey secret;
    private final String publicKey;

    private SigningKey(PrivateKey secret, byte[] encodedPublicKey) {
        this.secret = secret;
        publicKey = HEX.formatHex(encodedPublicKey).replaceFirst("^" + X509, "");
    }

    /** A new pair, from the system's secure random numbers. */
    public static SigningKey random() {
        try {
            KeyPair pair = KeyPairGenerator.getInstance(ALGORITHM).generateKeyPair();
            return new SigningKey(pair.getPrivate(), pair.getPublic().getEncoded());
        } catch (GeneralSecurityException e) {
            throw unavailable(e);
        }
    }

    /** The pair in a PEM file. A missing file gets a new pair, which only its owner may read. */
    public static SigningKey of(Path file) {
        try {
            if (!Files.exists(file))
                FileLocks.update(file, () -> {
                    if (!Files.exists(file)) random().write(file); // unless another process was faster
                });
            return read(file);
        } catch (IOException e) {
            throw new UncheckedIOException("keyFile(file) needs to use " + file + ", got " + Reading.reason(e), e);
        }
    }

    private void write(Path file) throws IOException {
        WholeFile.write(file, beside -> {
            if (beside.getFileSystem().supportedFileAttributeViews().contains("posix"))
                Files.setPosixFilePermissions(beside, PosixFilePermissions.fromString("rw-------"));
            Files.writeString(
                    beside, pem("PRIVATE", secret.getEncoded()) + pem("PUBLIC", HEX.parseHex(X509 + publicKey)));
        });
    }

    private static String pem(String kind, byte[] key) {
        return "-----BEGIN " + kind + " KEY-----\n" + Base64.getEncoder().encodeToString(key) + "\n-----END " + kind
                + " KEY-----\n";
    }

    private static SigningKey read(Path file) throws IOException {
        String refusal =
                "keyFile(file) needs a private Ed25519 key and its public key in PEM, got something else in " + file;
        require(Files.isRegularFile(file) && Files.size(file) <= MAX_BYTES, refusal);
        String text = new String(Files.readAllBytes(file), UTF_8);
        try {
            SigningKey key = new SigningKey(
                    KeyFactory.getInstance(ALGORITHM).generatePrivate(new PKCS8EncodedKeySpec(block("PRIVATE", text))),
                    block("PUBLIC", text));
            require(isPublicKey(key.publicKey) && verifies(key.publicKey, "", key.sign("")), refusal);
            return key;
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IllegalArgumentException(refusal, e);
        }
    }

    private static byte[] block(String kind, String text) {
        Matcher block = Pattern.compile("-----BEGIN " + kind + " KEY-----([^-]*)-----END")
                .matcher(text);
        return Base64.getMimeDecoder().decode(block.find() ? block.group(1) : "");
    }

    public String publicKey() {
        return publicKey;
    }

    /** Whether a text has the form of a public key. */
    public static boolean isPublicKey(String text) {
        return text != null && text.matches("\\p{XDigit}{64}");
    }

    /** The signature of a text in UTF-8; equal texts have equal ones. */
    public String sign(String text) {
        try {
            Signature signature = Signature.getInstance(ALGORITHM);
            signature.initSign(secret);
            signature.update(text.getBytes(UTF_8));
            return HEX.formatHex(signature.sign());
        } catch (GeneralSecurityException e) {
            throw unavailable(e);
        }
    }

    /** Whether the owner of a public key has signed this text. */
    public static boolean verifies(String publicKey, String text, String signature) {
        try {
            Signature check = Signature.getInstance(ALGORITHM);
            check.initVerify(KeyFactory.getInstance(ALGORITHM)
                    .generatePublic(new X509EncodedKeySpec(HEX.parseHex(X509 + publicKey))));
            check.update(text.getBytes(UTF_8));
            return check.verify(HEX.parseHex(signature));
        } catch (SignatureException | InvalidKeyException | InvalidKeySpecException noPointOfTheCurve) {
            return false;
        } catch (GeneralSecurityException e) {
            throw unavailable(e);
        }
    }

    private static IllegalStateException unavailable(GeneralSecurityException e) {
        return new IllegalStateException("a ledger needs Ed25519 from the JDK, got " + e.getMessage(), e);
    }
}
