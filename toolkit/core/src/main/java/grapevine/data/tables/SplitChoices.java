package grapevine.data.tables;

import grapevine.base.Records;
import grapevine.base.stored.Added;
import grapevine.base.stored.Persistent;
import java.util.List;

/**
 * Which rows of a table the user chooses for testing.
 *
 * @param holdOutLatest the columns of time, if the latest rows are for testing; otherwise empty
 * @param holdOutLastRows whether the last rows of the table are for testing
 * @param holdOutGroups the column whose values are held out whole, or null
 * @param splitBy the column that marks training and test rows, or null
 * @param holdOutRandom whether the test rows are drawn one by one, even if rows belong to people or follow each other in time
 */
@Persistent("saved runs, pictures, sweep keys and job files")
public record SplitChoices(
        @Added("[]") List<String> holdOutLatest,
        @Added("false") boolean holdOutLastRows,
        @Added String holdOutGroups,
        @Added String splitBy,
        @Added("false") boolean holdOutRandom) {

    /** The reader chooses. */
    public static final SplitChoices NONE = new SplitChoices(List.of(), false, null, null, false);

    public SplitChoices {
        holdOutLatest = ColumnChoices.names("holdOutLatest", holdOutLatest);
        Records.require(
                holdOutLatest.isEmpty() || !holdOutLastRows,
                "a table needs holdOutLatest or holdOutLastRows, got both; leave one out");
    }

    /** These choices together with those of a window; see {@link RowChoices}. */
    public RowChoices rows(int length, int horizon, String series) {
        List<String> latest = holdOutLatest.isEmpty() && !holdOutLastRows ? null : holdOutLatest;
        return new RowChoices(latest, holdOutGroups, length, horizon, series, splitBy);
    }
}
