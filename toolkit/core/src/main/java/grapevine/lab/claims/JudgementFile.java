package grapevine.lab.claims;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import grapevine.base.Notice;
import grapevine.base.Records;
import grapevine.base.files.TextDecoder;
import grapevine.base.files.WholeFile;
import grapevine.base.stored.Persistent;
import grapevine.lab.claims.ClaimScores.Side;
import grapevine.lab.formats.Corrections;
import grapevine.lab.store.PublishedRuns;
import grapevine.lab.store.RunResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** A judgement as a JSON file. It holds the scores, and no verdict: that follows from them. */
public final class JudgementFile {
    private static final int LARGEST = 1 << 24; // bytes

    @Persistent("judgements")
    private record Header(int revision) {}

    private JudgementFile() {}

    public static void write(Evidence evidence, Path file) {
        JsonObject parts = RunResult.GSON.toJsonTree(evidence.data).getAsJsonObject();
        if (evidence.revision > 0) parts.addProperty("revision", evidence.revision);
        String json = RunResult.GSON.newBuilder().setPrettyPrinting().create().toJson(parts) + "\n";
        try {
            WholeFile.write(file, beside -> Files.writeString(beside, json));
        } catch (IOException e) {
            throw new UncheckedIOException("save(file) needs a place that can be written, got " + file + ": " + e, e);
        }
    }

    public static Evidence read(Path file) {
        String damaged = "Judgement.from(file) needs a file that save(file) wrote, got " + file;
        try {
            Records.require(Files.size(file) <= LARGEST, damaged + ", which has more than " + LARGEST + " bytes");
            String json = TextDecoder.text(file);
            ClaimScores data = RunResult.GSON.fromJson(json, ClaimScores.class);
            Records.require(complete(data), damaged + ", which is damaged or something else");
            int revision = RunResult.GSON.fromJson(json, Header.class).revision();
            if (revision < Corrections.REVISION)
                Notice.OLD_JUDGEMENT.print(
                        file + " was judged before a correction of Grapevine; claim.run() judges it today.");
            return new Evidence(data, List.of(), new PublishedRuns(List.of()), revision);
        } catch (JsonParseException | NumberFormatException | TextDecoder.WrongEncoding e) {
            throw new IllegalArgumentException(damaged + ", which is damaged or something else", e);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "Judgement.from(file) needs a file that can be read, got " + file + ": " + e, e);
        }
    }

    private static boolean complete(ClaimScores data) {
        return data != null
                && Stream.of(data.statement(), data.metric(), data.unit(), data.seeds(), data.sides())
                        .allMatch(Objects::nonNull)
                && data.margin() >= 0
                && Double.isFinite(data.margin())
                && data.equivalence() >= 0
                && Double.isFinite(data.equivalence())
                && !data.seeds().isEmpty()
                && data.sides().stream().allMatch(side -> complete(data, side))
                && data.sides().stream().map(Side::role).toList().equals(List.of(ClaimRole.values()));
    }

    private static boolean complete(ClaimScores data, Side side) {
        return side != null
                && Stream.of(side.role(), side.name(), side.code(), side.parameter(), side.tried(), side.values())
                        .allMatch(Objects::nonNull)
                && side.values().size() == data.seeds().size()
                && side.values().stream().allMatch(Objects::nonNull);
    }
}
