package grapevine.studies.internal.experts;

import ai.djl.Device;
import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Block;
import ai.djl.nn.Parameter;
import ai.djl.training.ParameterStore;
import ai.djl.training.initializer.Initializer;
import grapevine.core.Engines;
import grapevine.data.Samples;
import grapevine.machine.Parallel;
import grapevine.tasks.blocks.Router;
import grapevine.tasks.models.LanguageModel;
import grapevine.tasks.models.WholeModel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Finds the experts that a trained model chooses. */
public final class Routes {
    private static final int AT_ONCE = 128; // examples

    private Routes() {}

    /** Lends the weights for one batch, and keeps the choices of its routers. */
    private static final class Pass extends ParameterStore implements Router.Observer {
        private final List<int[]> layers = new ArrayList<>();
        private final List<Parameter> parameters;
        private final WholeModel model;

        Pass(NDManager scope, Block block, WholeModel model) {
            super(scope, false);
            this.parameters = block.getParameters().values();
            this.model = model;
        }

        @Override
        public NDArray getValue(Parameter parameter, Device device, boolean training) {
            return getManager().create(model.values().get(parameters.indexOf(parameter)), parameter.getShape());
        }

        @Override
        public void routed(int[] chosen) {
            layers.add(chosen);
        }
    }

    /** For each layer of experts, the K experts of each example in turn. In a language model, each token is an example. */
    public static int[][] of(Supplier<Block> network, WholeModel model, Samples examples) {
        Block block = network.get();
        int width = examples.width(), read = block instanceof LanguageModel ? width - 1 : width;
        List<List<int[]>> parts = new ArrayList<>();
        try (NDManager manager = Engines.manager(Engines.standard())) {
            block.setInitializer(Initializer.ZEROS, any -> true); // draws none of the engine's random numbers
            block.initialize(manager, DataType.FLOAT32, new Shape(1, read));
            Parallel.inOrder(Engines.standard(), (examples.size() + AT_ONCE - 1) / AT_ONCE, job -> {
                int from = job * AT_ONCE, count = Math.min(AT_ONCE, examples.size() - from);
                float[] rows = new float[count * read];
                for (int r = 0; r < count; r++)
                    System.arraycopy(examples.features(), (from + r) * width, rows, r * read, read);
                try (NDManager scope = manager.newSubManager()) {
                    Pass pass = new Pass(scope, block, model);
                    block.forward(pass, new NDList(scope.create(rows, new Shape(count, read))), false);
                    parts.add(pass.layers);
                }
            });
        }
        return IntStream.range(0, parts.isEmpty() ? 1 : parts.get(0).size())
                .mapToObj(layer -> parts.stream()
                        .flatMapToInt(part -> Arrays.stream(part.get(layer)))
                        .toArray())
                .toArray(int[][]::new);
    }
}
