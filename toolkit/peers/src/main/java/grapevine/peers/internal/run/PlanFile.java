package grapevine.peers.internal.run;

import static grapevine.base.Records.require;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.annotations.SerializedName;
import grapevine.base.Quoted;
import grapevine.base.files.WholeFile;
import grapevine.base.stored.Persistent;
import grapevine.peers.internal.wire.Contact;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * A plan for peers on several machines: a zip file with {@code plan.json}, and if need be {@code start.safetensors} and
 * {@code code.bin}. Nothing in it is compressed, so nothing unpacks to more than the file's size.
 *
 * @param weights the start model with its encoding; null for a task without data
 * @param code null if the plan has none
 * @param fingerprint of the whole file, 32 hexadecimal digits
 */
@SuppressWarnings("ArrayRecordComponent") // never compared or changed
public record PlanFile(Contents contents, byte[] weights, byte[] code, String fingerprint) {
    private static final int FORMAT = 3, DIGITS = 32, MOST_EXAMPLES = 10_000_000;
    private static final long LARGEST = 1L << 30; // bytes
    private static final String JSON = "plan.json", WEIGHTS = "start.safetensors", CODE = "code.bin";
    private static final Gson GSON =
            new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create();

    /**
     * One client of a plan.
     *
     * @param address null if it accepts no connections
     * @param examples how many it trains on, or about that; 0 if the plan does not say
     */
    @Persistent("plans of peers")
    public record Site(String name, String address, String publicKey, int examples) {

        /** Rejects what is no name, address or key. A name is part of the names of files. */
        public Site {
            require(
                    name != null && name.matches("[\\p{L}\\p{N}][\\p{L}\\p{N}_-]{0,39}"),
                    "a site needs a name of up to 40 letters, digits, - and _, got "
                            + (name == null ? null : Quoted.of(name)));
            Contact.check(address, publicKey);
            require(
                    examples >= 0 && examples <= MOST_EXAMPLES,
                    "a site needs 1 to " + MOST_EXAMPLES + " examples, got " + examples);
        }

        /** Its name, and where it is. */
        public String located() {
            return name + (address == null ? " (outbound only)" : " at " + address);
        }

        public Contact contact() {
            return new Contact(address, publicKey);
        }
    }

    /**
     * The file {@code plan.json}.
     *
     * @param grapevinePlan the format
     * @param sites under another name since format 2, so that release 0.4.0 gets as far as asking for an update
     * @param ownData whether each site has to bring its data
     * @param ownCode the names of the records whose code the plan has
     * @param settings the experiment as JSON
     * @param call the experiment as Java, for those who have not accepted its code
     */
    @Persistent("plans of peers")
    public record Contents(
            int grapevinePlan,
            Terms terms,
            @SerializedName(value = "peers", alternate = "sites") List<Site> sites,
            boolean ownData,
            List<String> ownCode,
            String settings,
            String call) {

        /** In today's format. */
        public Contents(
                Terms terms, List<Site> sites, boolean ownData, List<String> ownCode, String settings, String call) {
            this(FORMAT, terms, sites, ownData, ownCode, settings, call);
        }

        /** Rejects a later format, and sites that share a name, an address or a key. */
        public Contents {
            require(
                    grapevinePlan >= 1 && grapevinePlan <= FORMAT,
                    "it has the format " + grapevinePlan + ", and this version reads up to " + FORMAT
                            + "; update Grapevine");
            require(
                    terms != null && sites != null && ownCode != null && settings != null && call != null,
                    "it is incomplete");
            requireDistinct(sites);
        }

        /** The names of these clients, with commas. */
        public String names(Collection<Integer> clients) {
            return clients.stream().map(client -> sites.get(client).name()).collect(Collectors.joining(", "));
        }
    }

    /** Rejects sites that share a name, an address or a key. */
    public static void requireDistinct(List<Site> sites) {
        for (Function<Site, String> part :
                List.<Function<Site, String>>of(Site::name, Site::address, Site::publicKey)) {
            Set<String> seen = new HashSet<>();
            for (Site site : sites)
                require(
                        part.apply(site) == null || seen.add(part.apply(site)),
                        "each site needs a name, an address and a key of its own, got " + part.apply(site) + " twice");
        }
    }

    /** Tells the messages of this plan from those of others. */
    public long id() {
        return Long.parseUnsignedLong(fingerprint.substring(0, 16), 16);
    }

    /** Writes the file completely or not at all; returns its fingerprint. */
    public static String write(Path path, Contents contents, byte[] weights, byte[] code) throws IOException {
        WholeFile.write(path, beside -> {
            try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(beside))) {
                store(zip, JSON, GSON.toJson(contents).getBytes(StandardCharsets.UTF_8));
                if (weights != null) store(zip, WEIGHTS, weights);
                if (code != null) store(zip, CODE, code);
            }
        });
        return fingerprint(path);
    }

    private static void store(ZipOutputStream zip, String name, byte[] bytes) throws IOException {
        ZipEntry entry = new ZipEntry(name);
        entry.setMethod(ZipEntry.STORED);
        entry.setTimeLocal(LocalDateTime.of(2000, 1, 1, 0, 0)); // so that equal plans have equal fingerprints
        entry.setSize(bytes.length);
        entry.setCrc(crc(bytes));
        zip.putNextEntry(entry);
        zip.write(bytes);
    }

    private static long crc(byte[] bytes) {
        CRC32 crc = new CRC32();
        crc.update(bytes);
        return crc.getValue();
    }

    private static String fingerprint(Path path) throws IOException {
        try (InputStream bytes = Files.newInputStream(path)) {
            return DigestUtils.sha256Hex(bytes).substring(0, DIGITS);
        }
    }

    /** Reads and checks it, and runs none of its code. */
    public static PlanFile read(Path path) {
        String needs = "a peer needs the plan that Peers.plan(...).save(path) wrote, got ";
        require(Files.isRegularFile(path), needs + "no file at " + path);
        try (ZipFile zip = new ZipFile(path.toFile())) {
            require(Files.size(path) <= LARGEST, "it is larger than 1 GB");
            byte[] json = entry(zip, JSON);
            require(json != null, "it has no " + JSON);
            Contents contents = GSON.fromJson(new String(json, StandardCharsets.UTF_8), Contents.class);
            require(contents != null, "it is incomplete");
            return new PlanFile(contents, entry(zip, WEIGHTS), entry(zip, CODE), fingerprint(path));
        } catch (IOException | RuntimeException damaged) {
            Throwable cause = damaged;
            while (cause.getCause() != null) cause = cause.getCause(); // Gson wraps what a constructor throws
            throw new IllegalArgumentException(needs + path + ": " + cause.getMessage(), damaged);
        }
    }

    private static byte[] entry(ZipFile zip, String name) throws IOException {
        ZipEntry entry = zip.getEntry(name);
        if (entry == null) return null;
        require(entry.getMethod() == ZipEntry.STORED, "its " + name + " was packed anew");
        try (InputStream in = zip.getInputStream(entry)) {
            byte[] bytes = in.readAllBytes();
            require(crc(bytes) == entry.getCrc(), "its " + name + " is damaged");
            return bytes;
        }
    }
}
