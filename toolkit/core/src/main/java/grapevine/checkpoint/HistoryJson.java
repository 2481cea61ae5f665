package grapevine.checkpoint;

import grapevine.base.Records;
import grapevine.base.stored.StoredComponents;
import grapevine.core.Measurement;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.apache.commons.io.output.ByteArrayOutputStream;

/** The measurements of a run as JSON. A run that saves itself again and again keeps one, and so encodes each only once. */
public final class HistoryJson {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private List<Measurement> encoded = List.of();

    /** Writes the rows with commas between them. */
    @SuppressWarnings("ReferenceEquality")
    void write(List<Measurement> rows, OutputStream out) throws IOException {
        int known = encoded.size();
        if (known == 0 || known > rows.size() || rows.get(known - 1) != encoded.getLast()) {
            bytes.reset();
            known = 0;
        }
        encoded = List.of(); // in case that a row fails
        for (Measurement row : rows.subList(known, rows.size())) {
            if (bytes.size() > 0) bytes.write(',');
            bytes.write(Checkpoint.GSON.toJson(stored(row)).getBytes(StandardCharsets.UTF_8));
        }
        encoded = rows;
        bytes.writeTo(out);
    }

    private static Map<String, Object> stored(Measurement row) {
        Map<String, Object> parts = Records.components(row);
        if (row.crashed() == null) parts.remove("crashed");
        else
            parts.put(
                    "crashed",
                    StoredComponents.withoutDefaults(row.crashed().getClass(), Records.components(row.crashed())));
        return parts;
    }
}
