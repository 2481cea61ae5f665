package grapevine.lab.migration;

import static java.nio.charset.StandardCharsets.UTF_8;

import grapevine.checkpoint.parts.ServedName;
import grapevine.checkpoint.parts.StoredNeighbors;
import grapevine.lab.keys.KeyInputs;
import grapevine.lab.keys.StoredKey;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * The hash that releases up to 0.7.0 gave settings with the graph of a server. They listed the neighbours for which {@linkplain
 * StoredNeighbors a number or a word} now stands.
 */
final class NeighborListHash {
    static final int MOST_LISTED = 10_000; // clients; for more, these releases had the number too

    private static final Pattern CALL = Pattern.compile("(?:federated|served)\\((\\d{1,9})[,)]");

    /** Hashes that have got as far as the end of a text's first graph, which the runs of a sweep have in common. */
    private static final Map<String, MessageDigest> BEGUN = new ConcurrentHashMap<>();

    private NeighborListHash() {}

    /** The {@link StoredKey#hash} that a text would have with the lists, which are never in memory. */
    static String of(String text) {
        MessageDigest digest = DigestUtils.getMd5Digest();
        int done = 0;
        for (Matcher graph = KeyInputs.COUNTED_GRAPH.matcher(text); graph.find(); done = graph.end()) {
            String before = text.substring(done, graph.end(1));
            String name = graph.group(2), shorthand = graph.group(3);
            digest = done > 0
                    ? withLists(digest, before, name, shorthand)
                    : copy(BEGUN.computeIfAbsent(
                            before + shorthand,
                            first -> withLists(DigestUtils.getMd5Digest(), before, name, shorthand)));
        }
        byte[] hash = digest.digest(text.substring(done).getBytes(UTF_8));
        hash[6] = (byte) ((hash[6] & 0x0f) | 0x30); // the version and the variant of UUID.nameUUIDFromBytes
        hash[8] = (byte) ((hash[8] & 0x3f) | 0x80);
        ByteBuffer halves = ByteBuffer.wrap(hash);
        return new UUID(halves.getLong(), halves.getLong()).toString();
    }

    private static MessageDigest withLists(MessageDigest digest, String before, String name, String shorthand) {
        if (!shorthand.contains(StoredNeighbors.SERVED)) return withLists(digest, before, Integer.parseInt(shorthand));
        ServedName served = ServedName.of(name).orElseThrow();
        for (int i = 0; i < served.clients(); i++)
            DigestUtils.updateDigest(digest, (i == 0 ? before + "[" : ",") + served.listOf(i));
        return DigestUtils.updateDigest(digest, "]");
    }

    private static MessageDigest withLists(MessageDigest digest, String before, int n) {
        if (n > MOST_LISTED) return DigestUtils.updateDigest(digest, before + n);
        StringBuilder text = new StringBuilder();
        int[] starts = new int[n + 1];
        for (int i = 0; i < n; i++) starts[i + 1] = text.append(i).append(',').length();
        byte[] all = text.toString().getBytes(UTF_8);
        DigestUtils.updateDigest(digest, before + "[[");
        for (int i = 0; i < n - 1; i++) {
            digest.update(all, 0, starts[i]);
            digest.update(all, starts[i + 1], all.length - 1 - starts[i + 1]);
            DigestUtils.updateDigest(digest, "],[");
        }
        digest.update(all, 0, starts[n - 1] - 1);
        return DigestUtils.updateDigest(digest, "]]");
    }

    private static MessageDigest copy(MessageDigest digest) {
        try {
            return (MessageDigest) digest.clone();
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("Bug: cannot copy " + digest, e);
        }
    }

    /** The numbers of clients of the graphs with a server that a text names. */
    static Stream<Integer> clientsIn(String text) {
        return CALL.matcher(text).results().map(call -> Integer.valueOf(call.group(1)));
    }
}
