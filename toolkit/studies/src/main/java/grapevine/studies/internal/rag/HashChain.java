package grapevine.studies.internal.rag;

import static grapevine.base.Records.require;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * Lines of JSON, each of which has the SHA-256 of the line before, an entry, and the signature of both:
 *
 * <pre>
 *   {"previous":"HASH","entry":ENTRY,"signature":"SIGNATURE OF HASH + ENTRY"}
 * </pre>
 */
public final class HashChain {
    private static final String START = "0".repeat(64);
    private static final Pattern LINE = Pattern.compile(
            "\\{\"previous\":\"([0-9a-f]{64})\",\"entry\":(.*),\"signature\":\"([0-9a-f]{128})\"}", Pattern.DOTALL);

    private HashChain() {}

    /** The hash of a line, which stands for all lines up to it. */
    public static String hash(String line) {
        return DigestUtils.sha256Hex(line);
    }

    /** The line that follows these. */
    public static String next(List<String> lines, String entry, SigningKey key) {
        String previous = lines.isEmpty() ? START : hash(lines.get(lines.size() - 1));
        return "{\"previous\":\"" + previous + "\",\"entry\":" + entry + ",\"signature\":\""
                + key.sign(previous + entry) + "\"}";
    }

    /**
     * Checks all hashes and signatures, and returns the entries.
     *
     * @param step is called after each line
     */
    public static List<String> verified(String name, List<String> lines, String publicKey, Runnable step) {
        require(!lines.isEmpty(), name + " needs the entries of a ledger, got none");
        List<String> entries = new ArrayList<>();
        String previous = START;
        for (String line : lines) {
            String place = name + " entry " + entries.size() + " needs ";
            Matcher parts = LINE.matcher(line);
            require(parts.matches(), place + "a hash, an entry and a signature, got a cut or changed line");
            require(
                    SigningKey.verifies(publicKey, parts.group(1) + parts.group(2), parts.group(3)),
                    place
                            + "the signature of this public key, got another; it was changed, or signed with another key");
            require(
                    parts.group(1).equals(previous),
                    place + "the hash of the entry before, got another; an entry was removed, moved or replaced");
            entries.add(parts.group(2));
            previous = hash(line);
            step.run();
        }
        return entries;
    }
}
