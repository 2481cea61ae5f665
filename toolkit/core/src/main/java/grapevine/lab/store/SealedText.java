package grapevine.lab.store;

import static grapevine.base.Records.require;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import grapevine.base.NoiseSecret;
import grapevine.base.Quoted;
import grapevine.base.files.StoredPaths;
import grapevine.base.stored.Persistent;
import grapevine.data.formats.FileTree;
import grapevine.data.io.Reading;
import grapevine.lab.setup.DataFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.commons.codec.digest.HmacAlgorithms;
import org.apache.commons.codec.digest.HmacUtils;

/**
 * A text that only those can read who have certain files, or the user's {@link NoiseSecret}. It is encrypted with
 * AES-GCM, and the same text under the same key gives the same bytes.
 *
 * @param files those from whose contents the key is derived; none: it is derived from the secret
 * @param nonce in Base64, like the text
 */
@Persistent("pictures")
public record SealedText(List<Input> files, String nonce, String text) {
    private static final int NONCE = 12, TAG = 128, PART = 1 << 16; // bytes, bits, bytes

    /**
     * A file or a folder of the user's.
     *
     * @param path without folders outside the current one
     * @param checksums of the file, or of those in the folder that count; each is the SHA-256 of its {@link #digest}
     */
    @Persistent("pictures")
    record Input(String path, List<String> checksums) {}

    /** Seals a text with the user's secret. */
    public static SealedText withSecret(String text) {
        return seal(text, List.of(), NoiseSecret.checksum("sealed text"));
    }

    /** Seals a text with files, which are listed under the path by which the user has named them or their folder. */
    public static SealedText withFiles(String text, Map<Path, Set<Path>> files) {
        List<Input> inputs = new ArrayList<>();
        StringBuilder key = new StringBuilder();
        files.forEach((named, within) -> {
            List<String> digests = within.stream().map(SealedText::digest).toList();
            inputs.add(new Input(
                    DataFiles.isBelow(named) ? StoredPaths.text(named) : "" + named.getFileName(),
                    digests.stream().map(DigestUtils::sha256Hex).toList()));
            digests.forEach(key::append);
        });
        return seal(text, inputs, key.toString());
    }

    private static SealedText seal(String text, List<Input> files, String key) {
        byte[] plain = text.getBytes(UTF_8);
        byte[] nonce = Arrays.copyOf(new HmacUtils(HmacAlgorithms.HMAC_SHA_256, "nonce" + key).hmac(plain), NONCE);
        Base64.Encoder base64 = Base64.getEncoder();
        byte[] sealed = crypt(Cipher.ENCRYPT_MODE, key, nonce, plain).orElseThrow();
        return new SealedText(files, base64.encodeToString(nonce), base64.encodeToString(sealed));
    }

    /**
     * The text.
     *
     * @param call begins the errors
     * @param find gives the place of a stored path
     * @throws IllegalArgumentException if a file or the secret is missing, or is another
     */
    public String open(String call, UnaryOperator<Path> find) {
        String refusal = call + " needs the secret with which this private run drew its noise, got none or another in "
                + NoiseSecret.file() + "; only its author can repeat it";
        require(!files.isEmpty() || NoiseSecret.exists(), refusal);
        String key = files.isEmpty()
                ? NoiseSecret.checksum("sealed text")
                : files.stream().flatMap(input -> digests(call, input, find)).collect(Collectors.joining());
        Base64.Decoder base64 = Base64.getDecoder();
        Optional<byte[]> plain = crypt(Cipher.DECRYPT_MODE, key, base64.decode(nonce), base64.decode(text));
        require(!files.isEmpty() || plain.isPresent(), refusal);
        return new String(plain.orElseThrow(), UTF_8);
    }

    private static Stream<String> digests(String call, Input input, UnaryOperator<Path> find) {
        Path place = find.apply(Path.of(input.path));
        String name = Quoted.of(input.path);
        require(
                Files.isRegularFile(place) || Files.isDirectory(place),
                call + " needs the files of the data beside the picture, got no " + name);
        Map<String, String> found = new HashMap<>();
        try (Stream<Path> all = Files.walk(place, FileVisitOption.FOLLOW_LINKS)) {
            for (var files = all.iterator(); files.hasNext() && !found.keySet().containsAll(input.checksums); ) {
                Path file = files.next();
                if (!Files.isRegularFile(file) && !file.equals(place)) continue;
                String digest = digest(file);
                found.put(DigestUtils.sha256Hex(digest), digest);
            }
        } catch (IOException e) {
            throw Reading.unreadable(place, e);
        }
        for (String checksum : input.checksums)
            require(
                    found.containsKey(checksum),
                    call + " needs data with the checksum " + Quoted.of(checksum) + ", got other contents of " + name);
        return input.checksums.stream().map(found::get);
    }

    /** The SHA-256 of a file without its carriage returns, which Git may add, or of the names and sizes of a folder's files. */
    private static String digest(Path file) {
        MessageDigest digest = DigestUtils.getSha256Digest();
        try {
            if (Files.isDirectory(file))
                try (Stream<Path> entries = Files.walk(file, FileVisitOption.FOLLOW_LINKS)) {
                    entries.filter(Files::isRegularFile)
                            .map(entry -> FileTree.below(file, entry) + " "
                                    + entry.toFile().length() + "\n")
                            .filter(line -> Stream.of(line.split("/", -1)).noneMatch(FileTree::isHidden))
                            .sorted()
                            .forEach(line -> DigestUtils.updateDigest(digest, line));
                }
            else
                try (InputStream in = Files.newInputStream(file)) {
                    for (byte[] part = in.readNBytes(PART); part.length > 0; part = in.readNBytes(PART))
                        digest.update(
                                new String(part, ISO_8859_1).replace("\r", "").getBytes(ISO_8859_1));
                }
        } catch (IOException e) {
            throw Reading.unreadable(file, e);
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    /** Empty if the bytes were sealed with another key, or are damaged. */
    private static Optional<byte[]> crypt(int mode, String key, byte[] nonce, byte[] bytes) {
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(
                    mode, new SecretKeySpec(DigestUtils.sha256("key" + key), "AES"), new GCMParameterSpec(TAG, nonce));
            return Optional.of(cipher.doFinal(bytes));
        } catch (AEADBadTagException otherKey) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a picture of your own data needs a Java with AES-GCM, got " + e, e);
        }
    }
}
