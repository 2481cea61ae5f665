package grapevine.lab.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonParser;
import grapevine.channel.ExponentialTime;
import grapevine.channel.Stragglers;
import grapevine.channel.Times;
import grapevine.core.Schedule;
import grapevine.schedules.CosineDecay;
import grapevine.schedules.Warmup;
import org.junit.jupiter.api.Test;

/** Settings that name a record which another has replaced. */
class OldRecordsTest {
    private static Object read(String json, Class<?> type) {
        return new SettingsJson("resume(path)", "run it", OwnCode.NOTEBOOK)
                .value(JsonParser.parseString(json), type, "setting", null);
    }

    @Test
    void aScheduleOrATimeOpensAsItsReplacement() {
        assertEquals(
                new Warmup(2, new CosineDecay(9)),
                read(
                        "{record: Schedule.Warmup, rounds: 2, then: {record: Schedule.Cosine, rounds: 9}}",
                        Schedule.class));
        assertEquals(
                new Stragglers(new ExponentialTime(1), 5, 0),
                read(
                        "{record: DeprecatedTimes.Stragglers, factor: 5, clients: [0],"
                                + " usual: {record: DeprecatedTimes.Exponential, mean: 1}}",
                        Times.class));
    }
}
