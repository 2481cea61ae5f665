package grapevine.data.tables.formats;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.sql.SQLException;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Finds the units of durations, which Parquet stores as plain integers, in the FlatBuffers that Arrow adds to a file. */
final class ArrowSchema {
    /** The positions of fields in Arrow's Message.fbs and Schema.fbs, and the number of the type Duration. */
    private static final int HEADER = 2, FIELDS = 1, TYPE_NUMBER = 2, TYPE = 3, UNIT = 0, DURATION = 18;

    private static final List<TimeUnit> UNITS =
            List.of(TimeUnit.SECONDS, TimeUnit.MILLISECONDS, TimeUnit.MICROSECONDS, TimeUnit.NANOSECONDS);

    private final ByteBuffer bytes;

    private ArrowSchema(String base64) {
        bytes = ByteBuffer.wrap(Base64.getDecoder().decode(base64)).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** By the position of the column, from 0. */
    static Map<Integer, TimeUnit> durations(String base64) throws SQLException {
        try {
            return new ArrowSchema(base64).durations();
        } catch (IndexOutOfBoundsException | IllegalArgumentException e) {
            throw new SQLException("invalid metadata of Arrow", e);
        }
    }

    private Map<Integer, TimeUnit> durations() {
        int message = target(bytes.getInt(0) == -1 ? 8 : 4); // after its length, and a marker since Arrow 0.15
        int columns = target(field(target(field(message, HEADER)), FIELDS));
        Map<Integer, TimeUnit> units = new HashMap<>();
        for (int c = 0; c < bytes.getInt(columns); c++) {
            int column = target(columns + Integer.BYTES * (c + 1));
            if (bytes.get(field(column, TYPE_NUMBER)) != DURATION) continue;
            int unit = field(target(field(column, TYPE)), UNIT);
            units.put(c, unit < 0 ? TimeUnit.MILLISECONDS : UNITS.get(bytes.getShort(unit)));
        }
        return units;
    }

    private int target(int offset) {
        return offset + bytes.getInt(offset);
    }

    /** Where a field of a table is; -1 if it has its default. */
    private int field(int table, int position) {
        int layout = table - bytes.getInt(table), entry = Short.BYTES * (2 + position);
        int offset = entry < bytes.getShort(layout) ? bytes.getShort(layout + entry) : 0;
        return offset == 0 ? -1 : table + offset;
    }
}
