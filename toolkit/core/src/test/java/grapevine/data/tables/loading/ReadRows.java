package grapevine.data.tables.loading;

import grapevine.base.Records;
import grapevine.data.tables.Dialect;
import grapevine.data.tables.MemoryTable;
import grapevine.data.tables.TableEncoding;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import tech.tablesaw.api.Table;

/** New rows as a model reads them that knows no ranges. */
public final class ReadRows {
    private ReadRows() {}

    private static NewRows.Reader reader(TableEncoding encoding) {
        return new NewRows.Reader(encoding, Map.of());
    }

    public static NewRows of(TableEncoding encoding, Path file) {
        return reader(encoding).read(file, Dialect.AUTO);
    }

    public static NewRows of(TableEncoding encoding, Table table) {
        return reader(encoding).read(new MemoryTable(table));
    }

    public static NewRows of(TableEncoding encoding, List<? extends Map<String, ?>> rows) {
        return reader(encoding).read(rows);
    }

    public static NewRows labelled(
            TableEncoding encoding,
            Path file,
            List<String> classes,
            boolean dependences,
            boolean rowByRow,
            boolean totalsByName) {
        return reader(encoding)
                .labelled(
                        file,
                        classes,
                        dependences,
                        rowByRow,
                        Records.with(ReaderRules.USUAL, "totalsByName", totalsByName));
    }
}
