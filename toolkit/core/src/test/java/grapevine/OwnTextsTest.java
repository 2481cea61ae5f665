package grapevine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import grapevine.data.TextSource;
import grapevine.data.Texts;
import grapevine.data.Texts.Example;
import grapevine.data.text.WordCounts;
import grapevine.lab.migration.OldData;
import grapevine.lab.setup.Setup;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A source of texts that a user has written. */
class OwnTextsTest {
    record Thai() implements TextSource {
        @Override
        public Texts texts() {
            List<Example> both = List.of(new Example("ฉันกินข้าว", 0), new Example("ฝนตกหนัก", 1));
            return new Texts("thai", List.of("a", "b"), List.of(), both, both);
        }
    }

    @Test
    void aStoredRunFindsTheWordCountsThatItWasTrainedOn() {
        Texts texts = new Thai().texts();
        float[] whole = WordCounts.of(texts.trainTexts(), true);
        String stored = texts.dataset(whole, whole).checksum();
        Setup today = Experiment.complete(2).data(new Thai()).setup();
        assertNotEquals(stored, today.learning().checksum());
        assertEquals(stored, OldData.find(today, stored).learning().checksum());
    }
}
