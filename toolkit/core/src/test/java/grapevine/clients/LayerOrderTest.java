package grapevine.clients;

import static grapevine.clients.ClientFixtures.SERVED;
import static grapevine.clients.ClientFixtures.assertRows;
import static org.junit.jupiter.api.Assertions.assertEquals;

import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.AbstractBlock;
import ai.djl.nn.Block;
import ai.djl.nn.core.Linear;
import ai.djl.training.ParameterStore;
import ai.djl.util.PairList;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.algorithms.FedAvg;
import grapevine.algorithms.FedGela;
import grapevine.core.Client;
import grapevine.core.Learner;
import grapevine.fixtures.Phased;
import grapevine.fixtures.StepAlgorithm;
import grapevine.graph.Topology;
import grapevine.training.LocalLayers;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class LayerOrderTest {

    /** Declares its layers in the opposite order of that in which they run. */
    private static final class Backwards extends AbstractBlock {
        private final Block out =
                addChildBlock("out", Linear.builder().setUnits(10).build());
        private final Block middle =
                addChildBlock("middle", Linear.builder().setUnits(3).build());
        private final Block first =
                addChildBlock("first", Linear.builder().setUnits(2).build());

        @Override
        protected NDList forwardInternal(
                ParameterStore store, NDList inputs, boolean training, PairList<String, Object> parameters) {
            NDList values = new NDList(inputs.head().reshape(-1, 784));
            for (Block layer : List.of(first, middle, out)) values = layer.forward(store, values, training);
            return values;
        }

        @Override
        protected void initializeChildBlocks(NDManager manager, DataType type, Shape... inputs) {
            first.initialize(manager, type, new Shape(1, 784));
            middle.initialize(manager, type, new Shape(1, 2));
            out.initialize(manager, type, new Shape(1, 3));
        }

        @Override
        public Shape[] getOutputShapes(Shape[] inputs) {
            return new Shape[] {new Shape(inputs[0].get(0), 10)};
        }
    }

    private static final Experiment BACKWARDS = SERVED.model(Backwards::new);

    private static Set<String> names(Experiment experiment, Function<Client, Learner> part) {
        Set<String> names = ConcurrentHashMap.newKeySet();
        experiment
                .algorithm(
                        Phased.each(me -> part.apply(me).layout().slices().forEach(slice -> names.add(slice.name()))))
                .run(1)
                .close();
        return names;
    }

    @Test
    void theHeadIsTheLayerThatRunsLast() {
        assertEquals(Set.of("out.weight", "out.bias"), names(BACKWARDS, me -> me.model()
                .part("head")));
        assertEquals(
                Set.of("middle.weight", "middle.bias"),
                names(BACKWARDS, me -> me.model().part("body").part("head")));
        assertEquals(Set.of("out.weight", "out.bias"), names(SERVED, me -> me.network("other", Backwards::new)
                .part("head")));
        BACKWARDS
                .topology(Topology.ring(3))
                .algorithm(new StepAlgorithm((X, round) -> {
                    assertEquals(40, round.local().part("head").width());
                    return round.mix(X);
                }))
                .run(1)
                .close();
    }

    @Test
    void localLayersAreThoseThatRunLast() {
        Experiment averaging = BACKWARDS.algorithm(new FedAvg(0.1));
        try (Run counted = averaging.trainWith(new LocalLayers(2)).run(2);
                Run named =
                        averaging.trainWith(new LocalLayers("middle", "out")).run(2)) {
            assertRows(named.models(), counted.models(), 0);
        }
    }

    @Test
    void anAlgorithmThatTakesTheEndOfTheLayoutForTheHeadRefusesAnotherOrder() {
        ClientFixtures.assertRefusal(
                "FedGela needs a model that declares its output layer last", BACKWARDS.algorithm(new FedGela()));
    }
}
