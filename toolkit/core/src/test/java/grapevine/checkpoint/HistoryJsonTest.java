package grapevine.checkpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import grapevine.core.Measurement;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HistoryJsonTest {
    private final HistoryJson kept = new HistoryJson();

    private static Measurement row(int round, double... loss) {
        return new Measurement(round, 2, 3, 0.5, Map.of("loss", loss));
    }

    private static String text(HistoryJson json, Measurement... rows) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        json.write(List.of(rows), out);
        return out.toString(StandardCharsets.UTF_8);
    }

    @Test
    void aRowIsEncodedOnlyOnce() throws IOException {
        Measurement first = row(0, 1);
        text(kept, first);
        first.values().get("loss")[0] = 9; // a second encoding would show this
        assertEquals(
                """
                {"round":0,"messages":2,"bytes":3,"seconds":0.5,"time":0.0,"values":{"loss":[1.0]}},\
                {"round":1,"messages":2,"bytes":3,"seconds":0.5,"time":1.0,"values":{"loss":[NaN]}}""",
                text(kept, first, row(1, Double.NaN)));
    }

    @Test
    void aHistoryThatWasReplacedOrCutIsEncodedAnew() throws IOException {
        Measurement first = row(0, 1);
        Measurement[][] histories = {{first, row(1, 2)}, {first, row(1, 3), row(2, 4)}, {first}, {}, {row(0, 5)}};
        for (Measurement[] rows : histories) assertEquals(text(new HistoryJson(), rows), text(kept, rows));
    }
}
