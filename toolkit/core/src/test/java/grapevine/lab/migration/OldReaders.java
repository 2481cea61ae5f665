package grapevine.lab.migration;

import grapevine.base.Records;
import grapevine.data.Csv;
import grapevine.data.Source;
import grapevine.data.tables.loading.ReaderRules;
import grapevine.lab.sources.NestedSources;

/** Sources with the readers that stored runs get. */
public final class OldReaders {
    /** Those of a site that release 0.4.0 began. */
    public static final ReaderRules OF_FIRST_SITES = OldData.UP_TO_0_5;

    private OldReaders() {}

    public static Csv plain(Csv table) {
        return with(table, Records.with(ReaderRules.USUAL, "reader", new CsvFile(OldSplit.EQUAL_ROWS_TOGETHER)));
    }

    public static <S extends Source> S lenient(S source) {
        return with(source, OldData.UP_TO_0_8);
    }

    public static Csv undeclared(Csv table) {
        return with(table, OldData.UP_TO_0_4);
    }

    public static Csv totalsByName(Csv table) {
        return with(table, Records.with(OldData.UP_TO_0_8, "totalsByName", true));
    }

    public static <S extends Source> S equalRowsTogether(S source) {
        return with(source, OldData.UP_TO_0_7);
    }

    @SuppressWarnings("unchecked")
    private static <S extends Source> S with(S source, ReaderRules rules) {
        return (S) NestedSources.withRules(source, any -> rules);
    }
}
