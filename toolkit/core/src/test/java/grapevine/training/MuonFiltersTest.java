package grapevine.training;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.AbstractBlock;
import ai.djl.nn.Block;
import ai.djl.nn.Blocks;
import ai.djl.nn.Parameter;
import ai.djl.nn.SequentialBlock;
import ai.djl.nn.convolutional.Conv1d;
import ai.djl.nn.core.Linear;
import ai.djl.training.ParameterStore;
import ai.djl.util.PairList;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.core.Engines;
import grapevine.core.Layout;
import grapevine.data.Dataset;
import grapevine.data.Samples;
import grapevine.fixtures.WrappedTask;
import grapevine.tasks.Models;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Which filters Muon trains, as the README of github.com/KellerJordan/Muon advises. */
class MuonFiltersTest {
    private static final Samples TWO = new Samples(new float[] {0, 1, 1, 0, 1, 0, 0, 0}, new int[] {0, 1});
    private static final Experiment PAIR = Experiment.complete(2)
            .data(new Dataset("signals", List.of(4), List.of("a", "b"), TWO, TWO))
            .gossipSgd(0.01);

    /** Adds a table of positions, as vision transformers do. */
    private static final class Positions extends AbstractBlock {
        private final Parameter table = addParameter(Parameter.builder()
                .setName("table")
                .setType(Parameter.Type.WEIGHT)
                .optShape(new Shape(1, 2, 3))
                .build());

        @Override
        protected NDList forwardInternal(ParameterStore store, NDList x, boolean training, PairList<String, Object> p) {
            return new NDList(x.head().add(store.getValue(table, x.head().getDevice(), training)));
        }

        @Override
        public Shape[] getOutputShapes(Shape[] inputs) {
            return inputs;
        }
    }

    private static Block convolution() {
        return Conv1d.builder().setKernelShape(new Shape(2)).setFilters(2).build();
    }

    /** The layers have the names 1, 2 and so on. */
    private static Block signals(Block... layers) {
        return new SequentialBlock()
                .add(x -> new NDList(x.head().reshape(-1, 1, 4)))
                .addAll(layers)
                .add(Blocks.batchFlattenBlock())
                .add(Linear.builder().setUnits(2).build());
    }

    /** With othersRate(0), only the tensors that Muon trains itself move. */
    private static List<String> moved(Muon muon, Supplier<Block> model) {
        try (Run run = PAIR.model(model).trainWith(muon.othersRate(0)).run(0)) {
            var before = run.model().weights();
            var after = run.run(1).model().weights();
            return before.keySet().stream()
                    .filter(name -> !Objects.deepEquals(before.get(name), after.get(name)))
                    .toList();
        }
    }

    @Test
    void theFirstConvolutionIsLeftToAdamWUnlessItIsIncluded() {
        Supplier<Block> model = () -> signals(convolution(), convolution());
        assertEquals(List.of("2.weight"), moved(new Muon(), model));
        assertEquals(List.of("1.weight", "2.weight"), moved(new Muon().include("1"), model));
        assertEquals(List.of("1.weight", "2.weight", "4.weight"), moved(new Muon().include("*"), model));
    }

    @Test
    void aFirstConvolutionThatIsTheOnlyHiddenMatrixIsTrainedByMuon() {
        assertEquals(List.of("1.weight"), moved(new Muon(), () -> signals(convolution())));
    }

    @Test
    void aTableOfPositionsIsNoFilter() {
        assertEquals(
                List.of("3.weight"), moved(new Muon(), () -> signals(convolution(), new Positions(), convolution())));
    }

    @Test
    void aConvolutionBehindAnEmbeddingOrAFrozenOneIsHidden() {
        assertEquals(List.of("2.weight", "3.weight"), moved(new Muon(), () -> {
            Block frozen = convolution();
            frozen.freezeParameters(true);
            return signals(frozen, convolution(), convolution());
        }));
        assertEquals(List.of("1.weight", "2.weight"), moved(new Muon(), () -> new SequentialBlock()
                .addAll(Models.embedding(2, 3), convolution(), convolution())
                .add(Blocks.batchFlattenBlock())
                .add(Linear.builder().setUnits(2).build())));
    }

    /** {@link TensorOptimizersTest} compares the step of a matrix with PyTorch's. */
    @Test
    void filtersWithAnyNumberOfAxesAreAMatrixWithARowForEach() {
        try (NDManager manager = Engines.manager("Java")) {
            NDArray G = manager.arange(12f).sin().reshape(1, 12);
            float[] expected = direction(G, 2, 6);
            assertArrayEquals(expected, direction(G, 2, 3, 2));
            assertArrayEquals(expected, direction(G, 2, 1, 3, 1, 2));
        }
    }

    private static float[] direction(NDArray G, long... shape) {
        Layout layout = new Layout(List.of(WrappedTask.weight("filters", 0, shape)));
        assertEquals(G.size(), new Muon().bufferSize(layout));
        return new Muon().directions(G, G, G, layout).toFloatArray();
    }
}
