package grapevine.data.tables.loading;

import grapevine.base.stored.Added;
import grapevine.base.stored.Persistent;
import grapevine.data.tables.Dialect;
import java.util.List;

/**
 * What the user says about the files of a table. The first seven components are those of a {@link Dialect}.
 *
 * @param files patterns that choose the files of a folder; empty: its tables
 * @param pairs whether a name such as east_test.csv marks the test rows of a site
 */
@Persistent("saved runs, pictures, sweep keys and job files")
public record FileChoices(
        @Added String separator,
        @Added String charset,
        @Added Boolean header,
        @Added("[]") List<String> columns,
        @Added Integer skipLines,
        @Added Boolean quotes,
        @Added String sheet,
        @Added("[]") List<String> files,
        @Added("true") boolean pairs) {

    /** Everything is inferred. */
    public static final FileChoices NONE =
            new FileChoices(null, null, null, List.of(), null, null, null, List.of(), true);

    public FileChoices {
        files = SiteFiles.checked(files);
        columns = new Dialect(separator, charset, header, skipLines, columns, false, quotes, sheet).columns();
    }

    public Dialect dialect() {
        return new Dialect(separator, charset, header, skipLines, columns, false, quotes, sheet);
    }
}
