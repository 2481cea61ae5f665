package grapevine.internal.saving;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import grapevine.base.internal.UserNotes;
import grapevine.checkpoint.internal.Format3;
import grapevine.core.Records;
import grapevine.data.ByClient;
import grapevine.data.Csv;
import grapevine.data.CsvTexts;
import grapevine.data.EarlierSplit;
import grapevine.data.EarlierTable;
import grapevine.data.HeldOut;
import grapevine.data.ImageFolder;
import grapevine.data.IndexPartition;
import grapevine.data.Leaf;
import grapevine.data.LibSvm;
import grapevine.data.Npz;
import grapevine.data.Source;
import grapevine.data.Spambase;
import grapevine.data.TableSource;
import grapevine.data.Target;
import grapevine.data.UngroupedSplit;
import grapevine.data.internal.formats.LeafReader;
import grapevine.internal.code.Text;
import grapevine.internal.settings.FromData;
import grapevine.internal.settings.Setup;
import grapevine.internal.sources.ImageSizes;
import grapevine.internal.sources.NestedSources;
import grapevine.tasks.internal.SourceEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Reads the data of a stored experiment as the version that stored it did, where today's reader would give others. */
public final class EarlierReaders {
    /** The name of the data's checksum in a saved run. */
    public static final String CHECKSUM = "data";

    private static final String LEGACY = "legacy";

    /** The sources that draw test rows. */
    private static final Set<Class<?>> SPLITTING = Set.of(
            Csv.class,
            CsvTexts.class,
            TableSource.class,
            Npz.class,
            LibSvm.class,
            Leaf.class,
            ImageFolder.class,
            Spambase.class,
            HeldOut.class);

    private EarlierReaders() {}

    /** For a saved run. If it has no checksum, its format tells which reader it used. */
    public static Setup ofRun(Setup setup, JsonObject saved) {
        if (saved.has(CHECKSUM)) {
            Setup found = matching(setup, saved.get(CHECKSUM).getAsString());
            return lostClients(setup, found, saved) ? found.with("partition", new ByClient()) : found;
        }
        Setup earlier = withEarlierSplit(
                with(setup, Format3.isMigrated(saved) ? EarlierReaders::format3 : EarlierReaders::format4));
        return earlier.equals(setup)
                ? setup
                : matching(setup, earlier.learning().checksum());
    }

    /** Whether the saved run had a client for each shard by default, which the same call no longer gives. */
    private static boolean lostClients(Setup typed, Setup found, JsonObject saved) {
        return typed.learning() instanceof FromData today
                && found.learning() instanceof FromData earlier
                && !earlier.data().equals(today.data())
                && today.partition().equals(today.data().partition())
                && earlier.data().partition().equals(new ByClient())
                && saved.getAsJsonObject("chosen").getAsJsonObject("learning").get("partition")
                        instanceof JsonObject json
                && new JsonPrimitive("ByClient").equals(json.get("record"));
    }

    /** The setup with the newest reader that gives data of this checksum; unchanged if none does. */
    public static Setup matching(Setup setup, String checksum) {
        List<Setup> readers = List.of(
                setup,
                with(setup, ImageSizes::defaults),
                legacyModel(setup),
                with(setup, EarlierReaders::roundedUp),
                with(setup, EarlierReaders::totalsByName),
                with(setup, EarlierReaders::guessed),
                with(setup, EarlierReaders::unpaired),
                with(setup, EarlierReaders::quoted),
                with(setup, source -> quoted(unpaired(source))),
                with(setup, source -> guessed(unpaired(source))),
                with(setup, source -> guessed(quoted(source))),
                with(setup, source -> guessed(quoted(unpaired(source)))),
                with(setup, EarlierReaders::format4),
                with(setup, EarlierReaders::format3));
        if (readers.stream().map(EarlierReaders::withEarlierSplit).allMatch(setup::equals) || gives(setup, checksum))
            return setup;
        Setup found = readers.stream()
                .distinct()
                .filter(reader -> gives(withEarlierSplit(reader), checksum))
                .findFirst()
                .map(reader -> gives(reader, checksum) ? reader : withEarlierSplit(reader))
                .orElse(setup);
        if (found.equals(setup)) return setup;
        if (withEarlierSplit(found).equals(withEarlierSplit(legacyModel(setup)))
                && !legacyModel(setup).equals(setup))
            System.err.println(
                    "The experiment goes on as it was saved, with legacy(true). Its scores are wrong, since its model gives no logits.");
        else
            UserNotes.print("Today's reader is not used, since the experiment was saved with "
                    + Text.of(((FromData) found.learning()).data()));
        return found;
    }

    private static boolean gives(Setup setup, String checksum) {
        try {
            return setup.learning().checksum().equals(checksum);
        } catch (IllegalArgumentException refused) {
            return false; // if no reader fits, loading the data reports this
        }
    }

    /** Up to 0.7.0, all equal rows stayed on one side of a split. A partition that repeats the draw cannot follow. */
    private static Setup withEarlierSplit(Setup setup) {
        if (!(setup.learning() instanceof FromData from)
                || from.data() instanceof EarlierSplit
                || from.partition() instanceof IndexPartition.Remainder) return setup;
        List<Source> sources = new ArrayList<>();
        NestedSources.map(from.data(), source -> {
            sources.add(source);
            return source;
        });
        return from.validation() > 0 || sources.stream().map(Source::getClass).anyMatch(SPLITTING::contains)
                ? setup.with("learning", Records.with(from, "data", new EarlierSplit(from.data())))
                : setup;
    }

    /** Up to 0.6.0, a share such as 0.07 of 100 examples was rounded up to 8. */
    private static Source roundedUp(Source source) {
        return source instanceof HeldOut held && held.share() < 1 - 1e-12
                ? Records.with(held, "share", held.share() * (1 + 1e-12))
                : source;
    }

    /** Takes {@link #roundedUp} back in stored settings, so that they compare with typed ones; returns them. */
    static JsonObject withTypedShares(JsonObject settings) {
        OwnCode.objects(settings)
                .filter(json -> new JsonPrimitive("HeldOut").equals(json.get("record")) && json.has("share"))
                .toList()
                .forEach(json -> json.addProperty("share", json.get("share").getAsFloat()));
        return settings;
    }

    /** Up to 0.5.0, the name alone made a last row a total. */
    private static Source totalsByName(Source source) {
        return withTable(source, csv -> csv.totalsByName(true));
    }

    /** Up to 0.4.0, guesses overruled what a file or its folder declares. */
    private static Source guessed(Source source) {
        if (source instanceof CsvTexts texts) return texts.legacy(true);
        return source instanceof Csv csv && !csv.legacy() ? new EarlierTable(csv) : source;
    }

    /** Release 07a7cf10 took each file of a folder for a client. */
    private static Source unpaired(Source source) {
        return withTable(source, csv -> csv.pairs(false));
    }

    /** It also let quotes enclose cells in every file. */
    private static Source quoted(Source source) {
        return withTable(source, csv -> csv.quotes() == null ? csv.quotes(true) : csv);
    }

    private static Source withTable(Source source, UnaryOperator<Csv> change) {
        if (source instanceof CsvTexts texts) return Records.with(texts, "table", change.apply(texts.table()));
        return source instanceof Csv csv && !csv.legacy() ? change.apply(csv) : source;
    }

    private static Source format4(Source source) {
        if (source instanceof Csv csv
                && csv.equals(new Csv(csv.file(), csv.label(), csv.seed())
                        .words(csv.words().toArray(String[]::new))
                        .leaveOut(csv.leaveOut().toArray(String[]::new))
                        .fillMissing(csv.fillMissing()))) return csv.legacy(true);
        if (source instanceof LibSvm svm && svm.target() == Target.AUTO) return svm.target(Target.CLASSES);
        return source;
    }

    private static Source format3(Source source) {
        return UngroupedSplit.accepts(source) ? new UngroupedSplit(source) : format4(source);
    }

    /** A model that checks its data, such as {@code Exported}, does not with {@code legacy(true)}. */
    private static Setup legacyModel(Setup setup) {
        if (setup.learning() instanceof FromData from
                && from.model() instanceof FromData.Own own
                && own.block() instanceof SourceEncoder
                && own.block() instanceof Record model
                && Records.components(model).containsKey(LEGACY))
            return setup.with("model", Records.with(own, "block", Records.with(model, LEGACY, true)));
        return setup;
    }

    private static Setup with(Setup setup, UnaryOperator<Source> reader) {
        if (!(setup.learning() instanceof FromData from)) return setup;
        return setup.with("learning", Records.with(from, "data", NestedSources.map(from.data(), reader)));
    }

    /** A stored part without the choice of reader, which the checksum of the data covers, and without what only checks it. */
    static JsonElement withoutReader(JsonElement source) {
        if (!(source.deepCopy() instanceof JsonObject json) || !json.has("record")) return source;
        String type = json.get("record").getAsString();
        if (type.equals("UngroupedSplit")) return json.get("source");
        if (type.equals("EarlierSplit")) return withoutReader(json.get("source"));
        if (type.equals("EarlierTable")) return withoutReader(json.get("table"));
        if (List.of("Csv", "CsvTexts", "Exported").contains(type)) json.remove(LEGACY);
        if (type.equals("Csv")) List.of("pairs", "quotes", "totalsByName").forEach(json::remove);
        if (type.equals("ImageFolder")) json.remove("thumbnails");
        if (type.equals("Leaf")) json.asMap().remove("imageSize", new JsonPrimitive(LeafReader.IMAGE_SIZE));
        if (type.equals("StartingWeights")) json.remove("adapterConfig");
        if (type.equals("LibSvm")) json.asMap().remove("target", new JsonPrimitive(Target.CLASSES.name()));
        json.asMap().replaceAll((name, part) -> withoutReader(part));
        return json;
    }
}
