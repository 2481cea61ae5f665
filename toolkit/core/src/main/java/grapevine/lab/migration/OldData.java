package grapevine.lab.migration;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import grapevine.base.Change;
import grapevine.base.Notice;
import grapevine.core.evaluation.TestSample;
import grapevine.data.ByClient;
import grapevine.data.Csv;
import grapevine.data.Dataset;
import grapevine.data.HeldOut;
import grapevine.data.IndexPartition;
import grapevine.data.LibSvm;
import grapevine.data.Source;
import grapevine.data.Target;
import grapevine.data.privacy.Protection;
import grapevine.data.tables.loading.ReaderRules;
import grapevine.lab.setup.FromData;
import grapevine.lab.setup.Setup;
import grapevine.lab.sources.ImageSizes;
import grapevine.lab.sources.LenientWords;
import grapevine.lab.sources.NestedSources;
import grapevine.tasks.models.SourceEncoder;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Finds the examples of a stored experiment that holds only their checksum, by trying the readers of earlier releases.
 * With today's, its weights might not fit, or it would be tested on its training rows.
 */
public final class OldData {
    static final ReaderRules
            UP_TO_0_8 = Change.of(ReaderRules.USUAL, ReaderRules::lenient).to(true),
            UP_TO_0_7 = splitBy(UP_TO_0_8, OldSplit.EQUAL_ROWS_TOGETHER),
            UP_TO_0_5 = Change.of(UP_TO_0_7, ReaderRules::totalsByName).to(true),
            UP_TO_0_4 = Change.of(UP_TO_0_5, ReaderRules::undeclared).to(true);

    private static final int SINCE_0_8 = 6; // a revision

    private OldData() {}

    /** The settings of a saved run, with the reader of its data. If it has no checksum, its format tells the reader. */
    public static Setup ofRun(Setup setup, JsonObject run) {
        if (run.has("data")) acceptSampledTestSet(setup, run);
        if (run.has("inputs") && Migrations.revision(run) >= SINCE_0_8) // no older reader has read them
        return Stream.of(setup, read(setup, UP_TO_0_8))
                    .filter(one -> one.learning().hasChecksum(run.get("data").getAsString()))
                    .findFirst()
                    .map(OldData::withAnyOutputs)
                    .orElse(setup);
        String checksum = run.has("data")
                ? run.get("data").getAsString()
                : plain(setup, Format3.isMigrated(run) ? OldSplit.ROW_BY_ROW : OldSplit.EQUAL_ROWS_TOGETHER)
                        .learning()
                        .checksum();
        Setup found = find(setup, checksum);
        return lostClients(setup, found, run) ? found.with(FromData::partition).to(new ByClient()) : found;
    }

    /** A Lora's data had only the test passages of its curves. If these are the same, the run gets the checksum with all. */
    private static void acceptSampledTestSet(Setup setup, JsonObject run) {
        if (!(setup.learning() instanceof FromData from)) return;
        int passages = from.encoder().map(SourceEncoder::curveExamples).orElse(Integer.MAX_VALUE);
        if (passages == Integer.MAX_VALUE) return;
        String saved = run.get("data").getAsString();
        Stream.concat(Stream.of(setup), readers(setup))
                .map(reader -> (FromData) reader.learning())
                .filter(data -> data.hasChecksum(saved) || hasSampledChecksum(data, passages, saved))
                .findFirst()
                .ifPresent(data -> run.addProperty("data", data.checksum()));
    }

    private static boolean hasSampledChecksum(FromData data, int passages, String checksum) {
        try {
            Dataset all = data.source().load();
            Dataset some = all.with(
                    all.train(),
                    all.test().at(TestSample.evenlySpaced(all.test().size(), passages)));
            return data.checksum().replace(all.checksum(), some.checksum()).equals(checksum);
        } catch (IllegalArgumentException unreadable) { // by this reader
            return false;
        }
    }

    /** The settings with the newest reader that gives data of this checksum; with today's if none does. */
    public static Setup find(Setup setup, String checksum) {
        if (readers(setup).allMatch(setup::equals) || setup.learning().hasChecksum(checksum))
            return withAnyOutputs(setup);
        Setup found = readers(setup)
                .distinct()
                .filter(reader -> reader.learning().hasChecksum(checksum))
                .findFirst()
                .orElse(setup);
        return withAnyOutputs(found);
    }

    /**
     * The site of a real peer, with the examples of its checkpoint.
     *
     * @param splitByPosition whether release 0.4.0 began the checkpoint
     */
    public static <T> T ofSite(
            boolean splitByPosition, String stored, Function<ReaderRules, T> read, Function<T, String> checksum) {
        if (!splitByPosition)
            for (ReaderRules rules : List.of(UP_TO_0_8, UP_TO_0_7))
                try {
                    T site = read.apply(rules);
                    if (checksum.apply(site).equals(stored)) return site;
                } catch (IllegalArgumentException refused) {
                    break; // the last reader refuses the file too, unless a last total was the reason
                }
        return read.apply(UP_TO_0_5);
    }

    /** The newest first, and then the mixtures of old and new that a user of 0.8.0 could type. */
    private static Stream<Setup> readers(Setup setup) {
        Setup unpaired = with(setup, OldData::unpaired),
                quoted = with(setup, OldData::quoted),
                both = with(unpaired, OldData::quoted),
                western = with(setup, OldData::western);
        return Stream.of(
                read(setup, UP_TO_0_8),
                read(setup, UP_TO_0_7),
                read(with(setup, OldData::roundedUp), UP_TO_0_7),
                read(setup, UP_TO_0_5),
                read(setup, UP_TO_0_4),
                read(with(setup, ImageSizes::defaults), UP_TO_0_7), // 0.3 shrank images for all models
                read(unpaired, UP_TO_0_7),
                read(quoted, UP_TO_0_7),
                read(both, UP_TO_0_7),
                read(unpaired, UP_TO_0_4),
                read(quoted, UP_TO_0_4),
                read(both, UP_TO_0_4),
                read(western, UP_TO_0_8),
                read(western, UP_TO_0_7),
                read(western, UP_TO_0_4),
                plain(setup, OldSplit.EQUAL_ROWS_TOGETHER),
                plain(setup, OldSplit.ROW_BY_ROW),
                read(setup, splitBy(UP_TO_0_5, null)),
                read(setup, UP_TO_0_7, UP_TO_0_8),
                read(setup, UP_TO_0_4, UP_TO_0_8));
    }

    private static ReaderRules splitBy(ReaderRules rules, OldSplit split) {
        return Change.of(rules, ReaderRules::split).to(split);
    }

    /** Up to 0.6.0, a share such as 0.07 of 100 examples was rounded up to 8. */
    private static Source roundedUp(Source source) {
        return source instanceof HeldOut held && held.share() < 1 - 1e-12
                ? Change.of(held, HeldOut::share).to(held.share() * (1 + 1e-12))
                : source;
    }

    /** Release 0.3 took each file of a folder for a client. */
    private static Source unpaired(Source source) {
        return source instanceof Csv csv ? csv.pairs(false) : source;
    }

    /** Release 0.3 let quotes enclose cells in every file. */
    private static Source quoted(Source source) {
        return source instanceof Csv csv && csv.fileChoices().quotes() == null ? csv.quotes(true) : source;
    }

    /** Up to 0.8.0, one byte that is not UTF-8 made all of a file Windows-1252. */
    private static Source western(Source source) {
        return source instanceof Csv csv && csv.fileChoices().charset() == null ? csv.charset("windows-1252") : source;
    }

    /** Releases 0.1 and 0.2 read plain CSV, and the labels of LIBSVM files as classes. */
    private static Setup plain(Setup setup, OldSplit split) {
        Setup classes = with(
                setup,
                source -> source instanceof LibSvm svm && svm.target() == Target.AUTO
                        ? svm.target(Target.CLASSES)
                        : source);
        return read(
                classes,
                Change.of(splitBy(UP_TO_0_8, split), ReaderRules::reader).to(new CsvFile(split)));
    }

    /** Release 0.3 accepted a model that ends in a sigmoid where logits are needed. */
    private static Setup withAnyOutputs(Setup setup) {
        if (!(setup.learning() instanceof FromData from) || from.encoder().isEmpty()) return setup;
        Source data = from.source();
        try {
            from.encoder().get().checkOutputs(data);
            return setup;
        } catch (IllegalArgumentException refused) {
            Notice.CHANGED_INPUT.print(
                    "The experiment opens as it was saved, but its scores are wrong: " + refused.getMessage());
            return setup.with(Setup::learning)
                    .to(Change.of(from, FromData::rules)
                            .to(Change.of(from.rules(), ReaderRules::anyOutputs).to(true)));
        }
    }

    /** Whether the saved run had a client for each shard by default, which the same call no longer gives. */
    private static boolean lostClients(Setup typed, Setup found, JsonObject run) {
        return typed.learning() instanceof FromData today
                && found.learning() instanceof FromData earlier
                && !earlier.data().equals(today.data())
                && today.partition().equals(today.data().partition())
                && earlier.data().partition().equals(new ByClient())
                && run.getAsJsonObject("chosen").getAsJsonObject("learning").get("partition") instanceof JsonObject json
                && new JsonPrimitive("ByClient").equals(json.get("record"));
    }

    private static Setup read(Setup setup, ReaderRules rules) {
        return read(setup, rules, rules);
    }

    /** The settings with some rules for their files, and some for holding out training examples. */
    private static Setup read(Setup setup, ReaderRules files, ReaderRules holdOuts) {
        if (!(setup.learning() instanceof FromData from)) return setup;
        UnaryOperator<Source> ruled =
                source -> NestedSources.withRules(source, one -> one instanceof HeldOut ? holdOuts : files);
        FromData read = Change.of(from, FromData::data).to(ruled.apply(from.data()));
        if (from.partition() instanceof IndexPartition.Remainder rest) // it repeats the draw
        read = Change.of(read, FromData::partition)
                .to(Change.of(rest, IndexPartition.Remainder::validation).to((HeldOut) ruled.apply(rest.validation())));
        boolean ownTexts =
                from.encoder().isEmpty() && !LenientWords.within(from.data()).equals(from.data());
        if (from.validation() > 0 || ownTexts)
            read = Change.of(read, FromData::rules).to(holdOuts);
        return setup.with(Setup::learning)
                .to(read.withPrivacy(Protection.NONE)); // private runs read their data as all others
    }

    private static Setup with(Setup setup, UnaryOperator<Source> change) {
        if (!(setup.learning() instanceof FromData from)) return setup;
        return setup.with(Setup::learning)
                .to(Change.of(from, FromData::data).to(NestedSources.map(from.data(), change)));
    }
}
