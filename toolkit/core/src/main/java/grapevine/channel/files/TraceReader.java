package grapevine.channel.files;

import grapevine.base.files.NaturalOrder;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Reads an availability trace with the reader for its layout. */
public final class TraceReader {
    private static final String CONTENTS = "CSV with intervals, events, or a 0 or 1 for each time step";

    private TraceReader() {}

    /** The times at which each client joins and leaves. */
    public static ClientRows read(Path file) {
        return NetworkTable.read(file, CONTENTS, csv -> {
            Map<String, List<Double>> changes = changes(csv);
            List<String> names =
                    changes.keySet().stream().sorted(NaturalOrder.comparator()).toList();
            return csv.clients(names, names.stream().map(changes::get).toList());
        });
    }

    private static Map<String, List<Double>> changes(NetworkTable csv) {
        String second = csv.filled().get(0).cell(1);
        if (ColumnNames.isClient(second) || ColumnNames.isTime(second)) csv.skipIndex();
        if (IntervalReader.fits(csv)) return new IntervalReader(csv).read();
        return EventLogReader.of(csv)
                .map(EventLogReader::read)
                .or(() -> TimeStepReader.of(csv).map(TimeStepReader::read))
                .orElseGet(() -> new IntervalReader(csv).read());
    }
}
