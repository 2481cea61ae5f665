package grapevine.tasks.transformer;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.AbstractBlock;
import ai.djl.nn.Parameter;
import ai.djl.training.ParameterStore;
import ai.djl.training.initializer.Initializer;
import ai.djl.training.initializer.NormalInitializer;
import ai.djl.util.PairList;
import grapevine.machine.TorchScript;
import grapevine.tasks.layers.DirectBlock;
import java.util.ArrayList;
import java.util.List;

/** A layer that is one TorchScript function of its input x and its parameters, named without their ending ".weight". */
abstract class ScriptLayer extends AbstractBlock implements DirectBlock {
    private static final float DEVIATION = 0.02f; // of initial weights, as in the library transformers

    private TorchScript script;
    private NDList constants;

    /** The function's lines. */
    abstract String code();

    /** The named tensors that it takes besides its input and its parameters. */
    NDList constants(NDManager manager) {
        return new NDList();
    }

    /** Its parameters from one position to before another, in the order in which they were added. */
    final List<Parameter> own(int from, int to) {
        return List.copyOf(parameters.values()).subList(from, to);
    }

    final void addMatrix(String name, long rows, long columns) {
        add(name, Parameter.Type.WEIGHT, new Shape(rows, columns), new NormalInitializer(DEVIATION));
    }

    final void add(String name, Parameter.Type type, Shape shape, Initializer initializer) {
        addParameter(Parameter.builder()
                .setName(name)
                .setType(type)
                .optShape(shape)
                .optInitializer(initializer)
                .build());
    }

    @Override
    public final void initialize(NDManager manager, DataType type, Shape... inputs) {
        super.initialize(manager, type, inputs);
        constants = constants(manager);
        List<String> names = new ArrayList<>(List.of("x"));
        constants.forEach(constant -> names.add(constant.getName()));
        parameters.keySet().forEach(name -> names.add(name.replace(".weight", "")));
        script = TorchScript.differentiable(manager, code(), names.toArray(String[]::new));
    }

    @Override
    protected final NDList forwardInternal(
            ParameterStore store, NDList inputs, boolean training, PairList<String, Object> options) {
        NDArray x = inputs.singletonOrThrow();
        NDList arguments = new NDList(x).addAll(constants);
        for (Parameter parameter : parameters.values())
            arguments.add(store.getValue(parameter, x.getDevice(), training));
        return new NDList(script.of(arguments.toArray(NDArray[]::new)));
    }

    @Override
    public Shape[] getOutputShapes(Shape[] inputs) {
        return inputs;
    }
}
