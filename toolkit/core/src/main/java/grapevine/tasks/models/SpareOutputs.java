package grapevine.tasks.models;

import static grapevine.base.Records.require;

import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Block;
import grapevine.core.Classifier;
import grapevine.core.Task;
import grapevine.data.Dataset;
import grapevine.data.Samples;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Gives data a class for each output of a model that has more outputs than they have classes. If all labels are whole
 * numbers, label k is output k. Other classes keep their positions, and the spare outputs follow.
 */
public final class SpareOutputs {
    private static final Pattern WHOLE = Pattern.compile("[+-]?\\d{1,9}(\\.0*)?");

    private final List<String> classes;
    private final int outputs;
    private final boolean numbered;
    private final int[] outputOf; // for each class of the data

    private SpareOutputs(List<String> classes, int outputs) {
        this.classes = classes;
        this.outputs = Math.max(outputs, classes.size());
        int[] numbers = classes.stream()
                .filter(WHOLE.asMatchPredicate())
                .mapToInt(name -> new BigDecimal(name).intValue())
                .distinct()
                .toArray();
        numbered = outputs > classes.size() && numbers.length == classes.size();
        outputOf = numbered ? numbers : IntStream.range(0, classes.size()).toArray();
    }

    /**
     * The spare outputs of a block that is no autoencoder; none unless examples have one class. It stays uninitialised.
     *
     * @throws IllegalArgumentException if there are some, and a label is a whole number that no output has
     */
    public static SpareOutputs of(Dataset data, Block block) {
        boolean classifies =
                block != null && !data.masked() && data.train().targetWidth() == 0 && !(block instanceof LanguageModel);
        SpareOutputs spare = new SpareOutputs(data.classes(), classifies ? count(block, data.shape()) : 0);
        spare.requireAllLabels(NamedBlock.call(block));
        return spare;
    }

    /** The spare outputs of a task that was made from data with these classes. */
    public static SpareOutputs of(List<String> classes, Task task) {
        return new SpareOutputs(
                classes,
                task instanceof Classifier classifier ? classifier.classNames().size() : 0);
    }

    /** The length of a block's output for one example; 0 if that is no vector, or is not known yet. */
    private static int count(Block block, List<Integer> example) {
        Shape batch = new Shape(1).add(example.stream().mapToLong(side -> side).toArray());
        EngineLock.LOCK.lock(); // DJL calls a lambda to find its shape, and that may draw random numbers
        try {
            Shape[] made = block.getOutputShapes(new Shape[] {InputLayout.shape(block, batch)});
            boolean vector = made.length == 1
                    && made[0].get(0) == 1
                    && Arrays.stream(made[0].getShape())
                                    .filter(side -> side != 1)
                                    .count()
                            == 1;
            return vector ? Math.toIntExact(made[0].size()) : 0;
        } catch (RuntimeException unknown) {
            return 0; // the task initialises the block, and says what does not fit
        } finally {
            EngineLock.LOCK.unlock();
        }
    }

    private void requireAllLabels(String call) {
        var labels = Arrays.stream(outputOf).summaryStatistics();
        boolean negative = labels.getMin() < 0;
        require(
                !negative && labels.getMax() < outputs,
                call + " needs an output for the label " + (negative ? labels.getMin() : labels.getMax())
                        + ", got the outputs 0 .. " + (outputs - 1) + "; give it exactly " + classes.size()
                        + " outputs, one per class" + (negative ? "" : ", or at least " + (labels.getMax() + 1)));
    }

    /** The outputs that stand for no class of the data. */
    public Set<Integer> positions() {
        Set<Integer> spare = new HashSet<>(IntStream.range(0, outputs).boxed().toList());
        Arrays.stream(outputOf).forEach(spare::remove);
        return spare;
    }

    /** The data with a class for each output. */
    public Dataset addTo(Dataset data) {
        if (outputs == classes.size()) return data;
        String[] names = new String[outputs];
        Arrays.setAll(names, k -> (numbered ? "" : "output ") + k);
        for (int c = 0; c < outputOf.length; c++) names[outputOf[c]] = classes.get(c);
        return new Dataset(
                data.name(),
                data.shape(),
                List.of(names),
                relabel(data.train()),
                relabel(data.test()),
                data.metadata());
    }

    /** Examples of the data, each with its output as its label. */
    public Samples relabel(Samples examples) {
        return numbered
                ? examples.labelled(
                        Arrays.stream(examples.labels()).map(c -> outputOf[c]).toArray())
                : examples;
    }
}
