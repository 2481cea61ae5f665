package grapevine.lab.store;

import static grapevine.base.Records.require;

import com.google.gson.JsonObject;
import grapevine.base.NoiseSecret;
import grapevine.core.StoppingRule;
import grapevine.data.Dataset;
import grapevine.data.Samples;
import grapevine.data.io.Memory;
import grapevine.graph.files.GraphFile;
import grapevine.lab.code.ProgramCode;
import grapevine.lab.migration.Migrations;
import grapevine.lab.setup.DataFiles;
import grapevine.lab.setup.FromData;
import grapevine.lab.setup.Lineage;
import grapevine.lab.setup.Setup;
import grapevine.simulation.Observation;
import grapevine.simulation.Training;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * Names the secret noise of a run. The name begins with a keyed checksum of all that could change a gradient, and goes
 * on with a hash of what came before, if the run was forked or resumed under another name. So two runs share their
 * noise only if they share their gradients, and nobody can subtract one from the other to cancel it.
 *
 * <p>Files may hold the name, since it tells nothing without the user's {@link NoiseSecret}.
 */
public final class RunNoise {
    /** Its key in a saved run. */
    public static final String NAME = "noise";

    private static final int PART = 1 << 14; // numbers that are hashed together
    private static final Set<String> LABELLED = Set.of("LinkMatrix", "AvailabilityTrace");

    private RunNoise() {}

    /** The lineage of a run with these settings, with the name of its noise if it needs one. */
    public static Lineage named(Setup setup, Lineage lineage) {
        if (lineage.noise() != null || !setup.hasSecretNoise()) return lineage;
        if (lineage.isEmpty()) return lineage.withNoise(ofSettings(setup));
        String before = lineage.forks().get(lineage.forks().size() - 1).noise();
        return lineage.withNoise(after(before, setup, "" + lineage.lastRound()));
    }

    /** The lineage of a saved run, which gets other noise if its secret, its code or the rules have changed. */
    public static Lineage resumed(Setup setup, Lineage lineage, JsonObject saved, int round) {
        if (!setup.hasSecretNoise()) return lineage;
        return lineage.withNoise(after(RunIdentity.text(saved, NAME), setup, round + " " + saved));
    }

    private static String after(String before, Setup setup, String moment) {
        String own = ofSettings(setup);
        return before != null && before.startsWith(own) ? before : own + DigestUtils.sha256Hex(before + " " + moment);
    }

    /**
     * What a job says of its data: their checksum and, for secret noise, its name and a proof of the secret. A worker
     * would find another name, since it has only the bytecode of the user's code.
     */
    public static String forJob(Setup setup) {
        String checksum = setup.learning().checksum(),
                noise = named(setup, Lineage.NONE).noise();
        return noise == null ? checksum : String.join(" ", checksum, noise, NoiseSecret.checksum(NAME, noise));
    }

    /** The checksum in the text of {@link #forJob}. Rejects a machine that lacks the secret of the job. */
    public static String checksumOfJob(String data) {
        String[] parts = data.split(" ", -1);
        require(
                parts.length == 1
                        || (NoiseSecret.exists()
                                && NoiseSecret.checksum(NAME, parts[1]).equals(parts[2])),
                "on(cluster) needs the secret of your noise on all machines for a private run, got none or another in "
                        + NoiseSecret.file() + "; copy yours there, or name it in " + NoiseSecret.VARIABLE);
        return parts[0];
    }

    /** The lineage of a job's run, with the name of the noise in the text of {@link #forJob}; the text may be null. */
    public static Lineage ofJob(String data) {
        return data == null || !data.contains(" ") ? Lineage.NONE : Lineage.NONE.withNoise(data.split(" ", -1)[1]);
    }

    private static String ofSettings(Setup whole) {
        Setup setup = whole.unsaved()
                .with(Setup::observation)
                .to(new Observation())
                .with(Training::trainWith)
                .to(whole.training().trainWith().stream()
                        .filter(option -> !(option instanceof StoppingRule))
                        .toList());
        FromData from = (FromData) setup.learning();
        Dataset data = from.source().forSeed(setup.seed()).load();
        List<int[]> shares = from.shares(setup.topology().clients(), setup.centralized(), setup.streams());
        return NoiseSecret.checksum(
                "rules " + Migrations.rulesVersion(List.of(setup)),
                settings(setup),
                Objects.requireNonNullElseGet(RunIdentity.code(setup).hash(), () -> code(setup)),
                data.shape() + " " + data.classes().size(),
                examples(data),
                Arrays.deepToString(shares.toArray()));
    }

    /** The settings without the names of files, for which their contents stand. */
    private static String settings(Setup setup) {
        JsonObject json = Saved.numbers(Saved.asInFiles(setup), false);
        JsonObject learning = json.getAsJsonObject("chosen").getAsJsonObject("learning");
        List.of("data", "partition").forEach(learning::remove);
        if (learning.get("startFrom") instanceof JsonObject weights) weights.remove("file");
        for (JsonObject part : OwnCode.objects(json).toList()) {
            String type = RunIdentity.text(part, SettingsJson.NAME);
            if (LABELLED.contains(type)) part.remove("label");
            if (type.equals("Topology") && GraphFile.wasRead(RunIdentity.text(part, "name"))) part.remove("name");
        }
        return DataFiles.withoutFolders(json.toString(), setup);
    }

    private static String code(Setup setup) {
        return OwnCode.parts(setup).stream().map(ProgramCode::text).toList().toString();
    }

    /** The features of a pretrained model differ between processors, so what they come from stands for them. */
    private static String examples(Dataset data) {
        Samples train = data.train();
        float[] features = train.features();
        String hash = Objects.requireNonNullElseGet(
                data.metadata().pretrained(),
                () -> Memory.recall(features, List.of(RunNoise.class), () -> sha256(features)));
        return hash
                + data.metadata().featureScales()
                + sha256(train.targets())
                + DigestUtils.sha256Hex(train.masks())
                + DigestUtils.sha256Hex(Arrays.toString(train.labels()) + Arrays.toString(train.subjects()));
    }

    private static String sha256(float[] numbers) {
        MessageDigest digest = DigestUtils.getSha256Digest();
        ByteBuffer part = ByteBuffer.allocate(PART * Float.BYTES);
        for (int from = 0; from < numbers.length; from += PART) {
            int count = Math.min(PART, numbers.length - from);
            part.asFloatBuffer().put(numbers, from, count);
            digest.update(part.array(), 0, count * Float.BYTES);
        }
        return HexFormat.of().formatHex(digest.digest());
    }
}
