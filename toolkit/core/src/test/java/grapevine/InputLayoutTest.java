package grapevine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Block;
import ai.djl.nn.SequentialBlock;
import ai.djl.nn.convolutional.Conv1d;
import ai.djl.nn.recurrent.LSTM;
import grapevine.data.Dataset;
import grapevine.data.Npz;
import grapevine.fixtures.NpzFiles;
import grapevine.tasks.Models;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InputLayoutTest {
    private static Block block(String kind) {
        Block first = kind.equals("Conv1d")
                ? Conv1d.builder().setKernelShape(new Shape(3)).setFilters(2).build()
                : LSTM.builder()
                        .setStateSize(3)
                        .setNumLayers(1)
                        .optBatchFirst(true)
                        .optReturnState(false)
                        .build();
        return new SequentialBlock().add(first).add(Models.softmax(3));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Conv1d", "LSTM"})
    void aBlockForSignalsLearnsAFileAsItLearnsADataSetOfItsShape(String kind, @TempDir Path folder) {
        Npz file = new NpzFiles(folder).write(20, List.of(2, 6), Math::sin, List.of(), k -> k % 2);
        Dataset read = file.load();
        Dataset signals = new Dataset("signals", List.of(2, 6), read.classes(), read.train(), read.test());
        Experiment ring = Experiment.ring(3).model(() -> block(kind));
        try (Run run = ring.data(file).run(2);
                Run expected = ring.data(signals).run(2)) {
            assertArrayEquals(expected.models(), run.models());
            assertEquals(expected.gradientPath(), run.gradientPath());
            assertArrayEquals(
                    expected.model().predict(file.file()).outputs(),
                    run.model().predict(file.file()).outputs());
        }
    }
}
