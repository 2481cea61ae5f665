package grapevine.data.io;

import java.io.IOException;
import java.nio.file.Path;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * A file to download.
 *
 * @param name the name of the data set in messages
 * @param terms its licence, in a few words
 * @param checksum {@code MD5:...} or {@code SHA-256:...}; empty if none is published
 * @param megabytes its largest allowed size
 * @param incompleteChain whether its server omits an intermediate certificate; see {@link IntermediateCertificates}
 * @param addresses where the file is; the next one is tried if one fails
 */
public record Remote(
        String name, String terms, String checksum, int megabytes, boolean incompleteChain, String... addresses) {

    /** A file on servers that send their whole chain of certificates. */
    public Remote(String name, String terms, String checksum, int megabytes, String... addresses) {
        this(name, terms, checksum, megabytes, false, addresses);
    }

    /** The file name at the end of the address. */
    public String file() {
        return addresses[0].substring(addresses[0].lastIndexOf('/') + 1);
    }

    /** Tells users how to get the missing file. */
    public String missing(Path target, String got) {
        return name + " needs " + target + ", got " + got + "; fetch " + String.join(" or ", addresses)
                + " into that place, or let GRAPEVINE_DATASETS name a folder that has it";
    }

    /** Throws unless the file has this checksum; an empty one fits any file. */
    public static void check(Path file, String checksum) throws IOException {
        if (checksum.isEmpty()) return;
        String algorithm = checksum.substring(0, checksum.indexOf(':'));
        String got = algorithm + ":" + new DigestUtils(algorithm).digestAsHex(file);
        if (!got.equalsIgnoreCase(checksum))
            throw new IOException(
                    "a file with another checksum: " + file.getFileName() + " needs " + checksum + ", got " + got);
    }
}
