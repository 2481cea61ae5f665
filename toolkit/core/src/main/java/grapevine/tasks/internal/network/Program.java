package grapevine.tasks.internal.network;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Block;
import ai.djl.training.ParameterStore;
import ai.djl.training.loss.Loss;
import grapevine.core.Layout;
import grapevine.machine.TorchScript;
import grapevine.tasks.blocks.KnownFunction;
import grapevine.tasks.blocks.TaskLosses;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The gradients and outputs of a chain of known layers, compiled into one PyTorch program: one call instead of a
 * hundred. {@link ProgramText} writes it.
 *
 * <p>Layers are recognised by their exact classes, and functions as a {@link KnownFunction}.
 */
public final class Program {
    /**
     * The derivative D of each client's mean loss with respect to the outputs H: softmax minus one at the correct
     * class, or twice the error.
     */
    private static final Map<Loss, String> SLOPES = Map.of(
            TaskLosses.CROSS_ENTROPY,
            """
            D = torch.softmax(torch.detach(H), 1)
            D = torch.scatter_(D, 1, torch.unsqueeze(torch.to(y, 4), 1), -1., reduce="add")
            D = torch.div_(D, b)""",
            TaskLosses.SQUARED_ERROR,
            """
            D = torch.sub(torch.detach(H), torch.view(y, torch.size(H)))
            D = torch.mul_(D, torch.div(2., torch.mul(b, torch.size(H, 1))))""");

    private final TorchScript gradients, descent, answers;
    private final List<Block> dropouts;

    private Program(TorchScript gradients, TorchScript descent, TorchScript answers, List<Block> dropouts) {
        this.dropouts = dropouts;
        this.gradients = gradients;
        this.descent = descent;
        this.answers = answers;
    }

    /**
     * The program for these layers; null if a layer or the loss is unknown, or the engine is not PyTorch.
     *
     * @param layers in order
     * @param dense whether they form a {@link Stack}
     */
    static Program of(List<Block> layers, boolean dense, Layout layout, Loss loss, NDManager manager) {
        boolean known = manager.getEngine().getEngineName().equals("PyTorch")
                && SLOPES.containsKey(loss)
                && layers.stream().allMatch(ProgramText::knows);
        return known ? of(layers, dense, layout, loss, manager, !dense && TorchScript.oneDnn(manager)) : null;
    }

    /** The same for known layers, with or without oneDNN's memory layout. */
    public static Program of(
            List<Block> layers, boolean dense, Layout layout, Loss loss, NDManager manager, boolean oneDnn) {
        ProgramText text = new ProgramText(layers, dense, layout, oneDnn);
        List<Block> dropouts = layers.stream().filter(ProgramText::drops).toList();
        return new Program(
                new TorchScript(manager, text.gradients(SLOPES.get(loss)), withMasks(dropouts, "X", "H", "y", "R")),
                new TorchScript(manager, text.descent(SLOPES.get(loss)), withMasks(dropouts, "X", "H", "y", "R", "s")),
                new TorchScript(manager, text.answers(), "X", "H"),
                dropouts);
    }

    private static String[] withMasks(List<Block> dropouts, String... names) {
        Stream<String> masks = IntStream.range(0, dropouts.size()).mapToObj(k -> "M" + k);
        return Stream.concat(Stream.of(names), masks).toArray(String[]::new);
    }

    /** Writes the gradients of the mean loss of each client to R, shape (k, d). */
    public void gradients(Lesson lesson, NDArray R) {
        gradients.of(arguments(lesson, R)).attach(lesson.scope());
    }

    /** Writes the models after a step of gradient descent to R. */
    void descend(Lesson lesson, NDArray R, double learningRate) {
        NDArray s = lesson.scope().create((float) learningRate);
        descent.of(arguments(lesson, R, s)).attach(lesson.scope());
    }

    private NDArray[] arguments(Lesson lesson, NDArray... more) {
        NDList all = new NDList(lesson.rows(), lesson.examples(), lesson.targets()).addAll(new NDList(more));
        return (dropouts.isEmpty() ? all : all.addAll(masks(lesson))).toArray(NDArray[]::new);
    }

    /** What the layers themselves would drop. Only this needs the engine's one generator, so clients wait only here. */
    private synchronized NDList masks(Lesson lesson) {
        Network.seed(lesson.scope(), lesson.seed());
        NDList masks = new NDList();
        for (Block dropout : dropouts) {
            Shape shape = lesson.examples().getShape().slice(0, 1).addAll(dropout.getInputShapes()[0].slice(1));
            masks.addAll(dropout.forward(
                    new ParameterStore(), new NDList(lesson.scope().ones(shape)), true));
        }
        return masks;
    }

    /** A client's output for a batch, in the batch's manager. */
    public NDArray answer(NDArray row, NDArray examples) {
        NDArray answer = answers.of(row, examples);
        answer.attach(examples.getManager());
        return answer;
    }
}
