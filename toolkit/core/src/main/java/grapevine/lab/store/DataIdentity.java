package grapevine.lab.store;

import grapevine.base.NoiseSecret;
import grapevine.base.Records;
import grapevine.data.tables.Metadata;
import grapevine.lab.setup.DataFiles;
import grapevine.lab.setup.FromData;
import grapevine.lab.setup.Learning;
import grapevine.lab.setup.Setup;
import java.util.List;
import java.util.Map;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * Identifies data: their checksum and, after a plus sign, a hash of what else results depend on. Targets in another unit
 * have the same checksum, for example, since they are standardised. The settings of a shipped source say all that.
 */
public final class DataIdentity {
    private static final String PLUS = "+", KEYED = "private-";
    private static final int DIGITS = 8;

    /** The metadata that only describe the examples, or that the checksum covers. */
    private static final List<String> DESCRIPTIVE = List.of(
            "clients",
            "notes",
            "featureScales",
            "firstIndex",
            "encoding",
            "columns",
            "pretrained",
            "origins",
            "hashes",
            "groupHashes",
            "exposure");

    private DataIdentity() {}

    /**
     * It loads the data. Under secret noise the identity is keyed, since whoever knows all other rows could test
     * guesses of the last against a plain one. So the runs of another secret count as runs on other data.
     */
    public static String of(Setup setup) {
        String plain = of(setup.learning(), setup.learning().checksum());
        return setup.hasSecretNoise() ? KEYED + NoiseSecret.checksum("data", plain) : plain;
    }

    /** Whether an identity depends on the user's secret. */
    public static boolean isKeyed(String identity) {
        return identity.startsWith(KEYED);
    }

    /** The identity of data whose checksum is known. */
    static String of(Learning learning, String checksum) {
        if (!(learning instanceof FromData from) || !isOwn(learning)) return checksum;
        String details = details(from.source().load().metadata());
        return details.equals(details(Metadata.NONE))
                ? checksum
                : checksum + PLUS + DigestUtils.sha256Hex(details).substring(0, DIGITS);
    }

    /** Whether the data are a user's, which may change under the same settings. */
    public static boolean isOwn(Learning learning) {
        if (!(learning instanceof FromData from)) return false;
        return DataFiles.namesFiles(from.data())
                || inMemory(from)
                || OwnCode.records(from.data()).findAny().isPresent();
    }

    private static String details(Metadata metadata) {
        Map<String, Object> parts = Records.components(metadata);
        parts.keySet().removeAll(DESCRIPTIVE);
        parts.values().removeIf(part -> part == null || part.equals(List.of())); // as a later component will be
        parts.replaceAll((name, part) -> SettingsJson.element(part));
        return parts.toString();
    }

    /** Whether the settings do not say where the data come from. */
    static boolean inMemory(Learning learning) {
        return learning instanceof FromData from && OwnCode.holdsData(from.data());
    }

    public static String checksum(String identity) {
        return identity.contains(PLUS) ? identity.substring(0, identity.indexOf(PLUS)) : identity;
    }

    /** Whether stored data are these. A file may hold only their checksum. */
    public static boolean matches(String stored, String identity) {
        return stored.equals(identity) || stored.equals(checksum(identity));
    }
}
