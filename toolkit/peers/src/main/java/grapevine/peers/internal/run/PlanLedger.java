package grapevine.peers.internal.run;

import static grapevine.base.Records.require;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import grapevine.base.files.WholeFile;
import grapevine.base.stored.Persistent;
import grapevine.privacy.accounting.SampledGaussian;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * The privacy that a site has spent on one plan. Its file has a line of JSON, and one with the SHA-256 of that line.
 *
 * @param grapevineLedger the format
 * @param imported how many of the gradients come from a count without a sampling rate
 * @param notCovered sentences on what has left the site without the guarantee
 */
@Persistent("ledgers of peers")
record PlanLedger(int grapevineLedger, List<Entry> entries, long imported, List<String> notCovered) {
    private static final int FORMAT = 1, LARGEST = 1 << 20; // bytes
    private static final Gson GSON = new GsonBuilder().disableHtmlEscaping().create();
    static final PlanLedger NOTHING = new PlanLedger(FORMAT, List.of(), 0, List.of());

    /** So many gradients were taken with this noise and this sampling rate. */
    @Persistent("ledgers of peers")
    record Entry(double noiseMultiplier, double samplingRate, long gradients) {}

    static PlanLedger of(double noiseMultiplier, double samplingRate, long gradients) {
        return new PlanLedger(FORMAT, List.of(new Entry(noiseMultiplier, samplingRate, gradients)), 0, List.of());
    }

    static PlanLedger uncovered(List<String> sentences) {
        return new PlanLedger(FORMAT, List.of(), 0, sentences);
    }

    PlanLedger asImported() {
        return new PlanLedger(FORMAT, entries, gradients(), notCovered);
    }

    long gradients() {
        return entries.stream().mapToLong(Entry::gradients).sum();
    }

    Map<SampledGaussian, Long> mechanisms() {
        Map<SampledGaussian, Long> uses = new LinkedHashMap<>();
        for (Entry entry : entries)
            uses.merge(
                    new SampledGaussian(entry.noiseMultiplier, entry.samplingRate, false), entry.gradients, Long::sum);
        return uses;
    }

    PlanLedger plus(PlanLedger more) {
        return merged(more, Long::sum);
    }

    /** Of two copies of one ledger, either of which may be older. */
    PlanLedger atLeast(PlanLedger copy) {
        return merged(copy, Math::max);
    }

    private PlanLedger merged(PlanLedger other, BinaryOperator<Long> counts) {
        Map<SampledGaussian, Long> uses = mechanisms();
        other.mechanisms().forEach((mechanism, times) -> uses.merge(mechanism, times, counts));
        List<Entry> all = new ArrayList<>();
        uses.forEach((mechanism, times) -> all.add(new Entry(mechanism.noise(), mechanism.rate(), times)));
        return new PlanLedger(
                FORMAT,
                all,
                counts.apply(imported, other.imported),
                Stream.concat(notCovered.stream(), other.notCovered.stream())
                        .distinct()
                        .toList());
    }

    void write(Path file) throws IOException {
        String json = GSON.toJson(this);
        WholeFile.write(file, beside -> Files.writeString(beside, json + "\n" + DigestUtils.sha256Hex(json) + "\n"));
    }

    /** Nothing was spent if there is no file. A damaged one is refused, since any guess could understate. */
    static PlanLedger read(Path file) throws IOException {
        if (Files.notExists(file)) return NOTHING;
        List<String> lines = text(file).lines().toList();
        require(lines.size() == 2 && DigestUtils.sha256Hex(lines.get(0)).equals(lines.get(1)), damaged(file));
        PlanLedger spent = GSON.fromJson(lines.get(0), PlanLedger.class);
        require(
                spent.grapevineLedger == FORMAT,
                "a peer needs a ledger of the format " + FORMAT + ", got " + spent.grapevineLedger + " in " + file
                        + "; update Grapevine");
        return spent;
    }

    /** The gradients in a file that holds only their number; 0 if there is none. */
    static long readCount(Path file) throws IOException {
        if (Files.notExists(file)) return 0;
        String count = text(file);
        require(count.matches("\\d{1,15}"), damaged(file));
        return Long.parseLong(count);
    }

    private static String text(Path file) throws IOException {
        require(Files.size(file) <= LARGEST, damaged(file));
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8).strip();
    }

    private static String damaged(Path file) {
        return "a peer needs its privacy ledger as it wrote it, got a damaged " + file
                + "; restore it, since epsilon would be too small without it";
    }
}
