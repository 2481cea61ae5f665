package grapevine.tasks.models;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Block;
import ai.djl.nn.LambdaBlock;
import ai.djl.nn.ParallelBlock;
import ai.djl.nn.SequentialBlock;
import ai.djl.nn.core.Embedding;
import ai.djl.training.ParameterStore;
import grapevine.machine.engines.LambdaCode;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Calls a block whose inputs or outputs have another of the usual forms than the one with which its task computes.
 *
 * <p>One logit z for two classes becomes the logits (0, z). Their softmax is (1 - sigmoid(z), sigmoid(z)), so the
 * cross-entropy is the binary one, and all that works with a logit per class works with it.
 */
public final class BlockAdapter {

    /** What the outputs for one example mean, and their shape in the task. */
    public enum Outputs {
        /** Only the needed shape will do. */
        EXACT,
        /** (classes), or one logit for two. */
        CLASSES,
        /** (targets). */
        NUMBERS,
        /** (labels), a logit each. */
        LABELS,
        /** (1, height, width), or a logit each for background and object. */
        MASK,
        /** (tokens, classes) with at least the needed classes; or the classes first, or one logit for two. */
        TOKENS
    }

    private final Block block;
    private final UnaryOperator<NDArray> output; // null: as it is
    private final Shape shape;
    private final boolean oneLogit;
    private final boolean shipped;
    private final Block embedding; // DJL's, if the block begins with one

    private BlockAdapter(Block block, UnaryOperator<NDArray> output, Shape shape, boolean oneLogit) {
        this.block = block;
        this.output = output;
        this.shape = shape;
        this.oneLogit = oneLogit;
        Block first = firstLayer(block);
        embedding = first instanceof Embedding<?> ? first : null;
        shipped = shipped(block);
    }

    /** The layer that gets a block's inputs. */
    static Block firstLayer(Block block) {
        Block first = block;
        while (first.getClass() == SequentialBlock.class && !first.getChildren().isEmpty())
            first = first.getChildren().valueAt(0);
        return first;
    }

    /** Whether all code of a block is DJL's or this module's. */
    public static boolean shipped(Block block) {
        if (block instanceof LambdaBlock lambda && !shipped(BlockFields.function(lambda))) return false;
        if (block instanceof ParallelBlock branches && !shipped(BlockFields.join(branches))) return false;
        return LambdaCode.shipped(block.getClass())
                && block.getChildren().values().stream().allMatch(BlockAdapter::shipped);
    }

    private static boolean shipped(Optional<?> function) {
        return function.filter(found -> LambdaCode.shipped(found.getClass())).isPresent();
    }

    /** For outputs that stay as they are, of this shape for one example. */
    public static BlockAdapter plain(Block block, Shape made) {
        return new BlockAdapter(block, null, made, false);
    }

    /** Empty if the outputs do not fit. Both shapes are those of one example. */
    public static Optional<BlockAdapter> of(Block block, Outputs kind, Shape needed, Shape made) {
        if (made.equals(needed)) return Optional.of(plain(block, made));
        if (kind == Outputs.EXACT) return Optional.empty();
        if (kind == Outputs.TOKENS) return ofTokens(block, needed, made);
        if (sameSides(made, needed)) return Optional.of(new BlockAdapter(block, z -> shaped(z, needed), needed, false));
        if (kind == Outputs.CLASSES) return ofOneLogit(block, needed, made);
        if (kind == Outputs.MASK && made.equals(new Shape(2).addAll(needed.slice(1))))
            return Optional.of(new BlockAdapter(block, z -> z.get(":, 1:2").sub(z.get(":, 0:1")), needed, false));
        return Optional.empty();
    }

    private static Optional<BlockAdapter> ofTokens(Block block, Shape needed, Shape made) {
        long tokens = needed.get(0), classes = needed.get(1);
        if (made.dimension() == 2 && made.get(0) == tokens && made.get(1) >= classes)
            return Optional.of(plain(block, made));
        if (made.dimension() == 2 && made.get(1) == tokens && made.get(0) >= classes)
            return Optional.of(new BlockAdapter(block, z -> z.swapAxes(1, 2), new Shape(tokens, made.get(0)), false));
        return ofOneLogit(block, needed, made);
    }

    private static Optional<BlockAdapter> ofOneLogit(Block block, Shape needed, Shape made) {
        Shape one = needed.slice(0, needed.dimension() - 1).add(1);
        if (needed.tail() != 2 || !sameSides(made, one)) return Optional.empty();
        UnaryOperator<NDArray> both = output -> {
            NDArray z = shaped(output, one);
            return z.zerosLike().concat(z, needed.dimension());
        };
        return Optional.of(new BlockAdapter(block, both, needed, true));
    }

    /** Whether two shapes differ only in axes of one entry. */
    private static boolean sameSides(Shape one, Shape other) {
        return Arrays.equals(sides(one), sides(other));
    }

    private static long[] sides(Shape shape) {
        return Arrays.stream(shape.getShape()).filter(side -> side != 1).toArray();
    }

    private static NDArray shaped(NDArray batch, Shape each) {
        return batch.reshape(new Shape(-1).addAll(each));
    }

    /** The shape of the adapted outputs for one example. */
    public Shape shape() {
        return shape;
    }

    /** Whether the block has one logit for two classes. */
    public boolean oneLogit() {
        return oneLogit;
    }

    /** Whether the block's outputs are the task's. */
    public boolean isPlain() {
        return output == null;
    }

    /** A copy of the examples if a user's layer could change them in place: other clients and rounds read them too. */
    public NDArray input(NDArray examples) {
        return shipped ? examples : examples.mul(1); // on MXNet, no derivative passes through duplicate()
    }

    /** The task's outputs for a batch. */
    public NDArray forward(ParameterStore store, NDArray examples, boolean training) {
        return adapt(block.forward(store, inputs(examples), training).singletonOrThrow());
    }

    /** A batch as the block takes it. */
    public NDList inputs(NDArray examples) {
        NDArray input = embedding == null
                ? InputLayout.arrange(block, input(examples))
                : indices(
                        examples,
                        embedding.getParameters().valueAt(0).getArray().size(0),
                        embedding.getClass().getSimpleName());
        return new NDList(input);
    }

    /** The task's outputs from the block's. */
    public NDArray adapt(NDArray outputs) {
        return output == null ? outputs : output.apply(outputs);
    }

    /**
     * Features as the integers that an embedding of this size takes.
     *
     * @param call what the error calls the embedding
     */
    public static NDArray indices(NDArray numbers, long size, String call) {
        for (float number : numbers.toType(DataType.FLOAT32, false).toFloatArray())
            if (number < 0 || number >= size || number != Math.rint(number))
                throw new IllegalArgumentException(noIndex(call, size, number));
        return numbers.toType(DataType.INT64, false);
    }

    /** The message for a feature that an embedding of this size does not take. */
    public static String noIndex(String call, long size, float number) {
        return call + " needs whole numbers in 0 .. " + (size - 1) + " as features, got " + number;
    }
}
