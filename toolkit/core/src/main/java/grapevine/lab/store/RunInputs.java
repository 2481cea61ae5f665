package grapevine.lab.store;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonDeserializer;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonSerializer;
import grapevine.base.Change;
import grapevine.data.CsvTexts;
import grapevine.data.Dataset;
import grapevine.data.Drawn;
import grapevine.data.Source;
import grapevine.data.tables.SourceInputs;
import grapevine.data.tables.loading.ReaderRules;
import grapevine.lab.setup.FromData;
import grapevine.lab.setup.Setup;
import grapevine.lab.sources.NestedSources;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.zip.DeflaterInputStream;
import java.util.zip.InflaterInputStream;

/** The test rows and the encoding of a run's data. Its file holds them, so that it does not depend on a reader's choices. */
public final class RunInputs {
    /** The name of the data's checksum in a saved run. */
    public static final String CHECKSUM = "data";

    private static final String NAME = "inputs";
    private static final int MOST_INFLATION = 64; // different rows shrink far less
    private static final Gson GSON = new GsonBuilder()
            .registerTypeAdapter(long[].class, (JsonSerializer<long[]>) (rows, type, context) -> packed(rows))
            .registerTypeAdapter(long[].class, (JsonDeserializer<long[]>) (json, type, context) -> unpacked(json))
            .create();

    private final List<SourceInputs> sources = new ArrayList<>(); // the innermost first
    private JsonElement json; // null until the run is saved

    /** Those of an experiment, whose data have just been loaded. */
    public RunInputs(Setup setup, Optional<Dataset> data) {
        if (setup.learning() instanceof FromData from)
            NestedSources.map(from.read(), source -> {
                if (source instanceof CsvTexts texts) sources.add(texts.inputs());
                return source;
            });
        data.ifPresent(loaded -> sources.addAll(loaded.metadata().inputs()));
    }

    /** Adds them to a run that is being saved. */
    public void describe(JsonObject run) {
        if (sources.isEmpty()) return;
        if (json == null) json = GSON.toJsonTree(sources);
        run.add(NAME, json);
    }

    /**
     * The settings of a saved run, which take over its test rows and encoding if the same files would now give other
     * examples. If a table's cells are read differently too, the run gets the checksum of these.
     */
    public static Setup restore(Setup setup, JsonObject run) {
        if (!run.has(NAME) || !(setup.learning() instanceof FromData from)) return setup;
        String checksum = run.get(CHECKSUM).getAsString();
        if (from.hasChecksum(checksum)) return setup;
        List<SourceInputs> saved = List.of(GSON.fromJson(run.get(NAME), SourceInputs[].class)),
                left = new ArrayList<>(saved);
        FromData data = Change.of(from, FromData::data)
                .to(NestedSources.withRules(from.data(), one -> rules(one, left, !from.isProtected())));
        Setup restored = setup.with(Setup::learning).to(data);
        try {
            SourceInputs first = saved.get(0);
            boolean same = new RunInputs(restored, Optional.of(data.source().load()))
                    .sources.stream().limit(1).anyMatch(now -> now.contents().equals(first.contents()));
            if (!same || !(first.source().equals("Csv") || data.checksum().equals(checksum))) return setup;
        } catch (IllegalArgumentException otherColumns) {
            return setup; // whose data have changed, or are refused too
        }
        run.addProperty(CHECKSUM, data.checksum());
        run.remove(RunIdentity.DATA);
        return restored;
    }

    /** Whether an experiment has the data of a saved run, as far as its file tells. Generated data follow from their settings, and may round differently on another processor. */
    public static boolean areOf(JsonObject run, Setup setup) {
        String stored = RunIdentity.of(run).data();
        return stored.isEmpty()
                || (setup.learning() instanceof FromData from
                        && from.data() instanceof Drawn
                        && from.partition().checksum().isEmpty())
                || DataIdentity.matches(
                        stored,
                        DataIdentity.of(setup.learning(), setup.learning().checksum()));
    }

    /** Takes the inputs of a source out of the list, if they come next. */
    private static ReaderRules rules(Source source, List<SourceInputs> left, boolean lenient) {
        boolean next =
                !left.isEmpty() && left.get(0).source().equals(source.getClass().getSimpleName());
        return Change.of(Change.of(ReaderRules.USUAL, ReaderRules::lenient).to(lenient), ReaderRules::saved)
                .to(next ? left.remove(0) : null);
    }

    private static JsonElement packed(long[] rows) {
        ByteBuffer bytes = ByteBuffer.allocate(rows.length * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        bytes.asLongBuffer().put(rows);
        try (InputStream in = new DeflaterInputStream(new ByteArrayInputStream(bytes.array()))) {
            return new JsonPrimitive(Base64.getEncoder().encodeToString(in.readAllBytes()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long[] unpacked(JsonElement json) {
        byte[] packed = Base64.getDecoder().decode(json.getAsString());
        try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(packed))) {
            byte[] bytes = in.readNBytes((int) Math.min(Integer.MAX_VALUE, (long) MOST_INFLATION * packed.length));
            long[] rows = new long[bytes.length / Long.BYTES];
            ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).asLongBuffer().get(rows);
            return rows;
        } catch (IOException e) {
            throw new JsonParseException(e);
        }
    }
}
