package grapevine.pretrained;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import grapevine.Experiment;
import grapevine.algorithms.LocalOnly;
import grapevine.data.Digits;
import grapevine.tasks.Architectures;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A model from PyTorch beside other architectures. */
class ExportedArchitecturesTest {
    @Test
    void itsClientTrainsAsIfAllHadIt() {
        Exported cnn = new Exported(Path.of("../../notebooks/models/cnn.pt2"));
        Experiment alone = Experiment.complete(2).data(new Digits(80, 20, 0)).algorithm(new LocalOnly(0.05));
        double[] expected = alone.model(cnn).run(2).models()[1];
        double[] found = alone.model(new Architectures(List.of("softmax"), List.of(cnn)))
                .run(2)
                .models()[1];
        assertArrayEquals(expected, Arrays.copyOf(found, expected.length), 1e-6);
    }
}
