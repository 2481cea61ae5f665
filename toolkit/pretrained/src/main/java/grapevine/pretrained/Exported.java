package grapevine.pretrained;

import static grapevine.base.Records.require;

import ai.djl.nn.Block;
import grapevine.base.Notice;
import grapevine.base.Quoted;
import grapevine.base.files.FileNames;
import grapevine.data.Dataset;
import grapevine.data.Source;
import grapevine.data.labels.LabelSpace;
import grapevine.lab.code.Text;
import grapevine.lab.sources.ImageSizes;
import grapevine.pretrained.internal.export.ExportedBlock;
import grapevine.pretrained.internal.export.ExportedFiles;
import grapevine.pretrained.internal.export.FinalActivation;
import grapevine.tasks.models.SourceEncoder;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.function.Supplier;

/**
 * Your own PyTorch model, from a file of {@code torch.export}. All clients start at the weights in the file.
 *
 * <pre>{@code
 * Experiment.ring(8).model(new Exported(Path.of("cnn.pt2"))).run(100);
 * }</pre>
 *
 * <p>Python writes the file, from a model in training mode and an example batch in the shape of the data:
 *
 * <pre>
 *   program = torch.export.export(model.train(), (torch.zeros(2, 1, 28, 28),),
 *                                 dynamic_shapes=({0: torch.export.Dim.DYNAMIC},))
 *   torch.export.save(program, "cnn.pt2")
 * </pre>
 *
 * <p>Tests switch dropout off, and batch normalisation then uses statistics that are estimated from the training data.
 * Parameters keep their PyTorch names, and frozen ones stay frozen. Nothing in the file is unpickled, and only listed
 * operators run. It needs the engine PyTorch.
 *
 * <p>Files of other versions of PyTorch are read if they have the schema 8.x and raw weights. {@code nn.EmbeddingBag}
 * and {@code nn.Unfold} are refused, and so are most uses of an LSTM's final state in files of PyTorch 2.9 or 2.11,
 * which declare a wrong shape for it. A file may have 1 GB of weights or a quarter of Java's heap, 5,000 tensors, and a
 * graph of 16 MB. The results of a training batch must fit into half of the machine's memory.
 *
 * <p>Parameters that get no gradient are named in a warning. A final softmax or sigmoid is refused unless the targets are
 * numbers. For masks, several labels or a single logit, so is its logarithm, because no output would count as yes.
 *
 * <p>In tests, a mask of {@code bernoulli_} is replaced by its mean. A layer that was exported in {@code eval()} mode
 * stays in it, and a note says so. The file keeps no trace of that mode for stochastic depth, for your own branches, or
 * for attention that is a model's only dropout, so these get no note.
 *
 * <p>A tied parameter is held and sent once. Models need one input and one output, and may draw no
 * random numbers but those of dropout and stochastic depth. {@code TORCH_PYTHON=python ./lab test
 * --long ExportedGradientsTest} compares the gradients of ResNet-18 and MobileNetV3 with Python's.
 *
 * @param file written by {@code torch.export.save}
 * @param sha256 the file's checksum, in hexadecimal digits; a file with another one is refused
 */
public record Exported(Path file, String sha256) implements Supplier<Block>, SourceEncoder {

    /** Checks the values, and reads no file. */
    public Exported {
        require(file != null, "Exported(file, sha256) needs a file, got null");
        require(
                sha256 != null && sha256.matches("[0-9a-f]{64}"),
                "Exported(file, sha256) needs a SHA-256 of 64 digits 0-9 and a-f, got " + Quoted.of(sha256));
    }

    /**
     * The model that is now in this file. Prints a line if layers were exported in evaluation mode, if the last is a softmax or a sigmoid, or if parameters get no gradient.
     *
     * @throws IllegalArgumentException if the file cannot be used, with all operators that are not supported
     */
    public Exported(Path file) {
        this(file, ExportedFiles.checksum(file));
        var model = ExportedFiles.model(file, sha256);
        model.lostParameters().ifPresent(reason -> {
            throw new IllegalArgumentException(
                    "Exported(file) needs a model whose parameters reach its output, got " + file + ": " + reason
                            + ". To open earlier results with it, call new Exported(file, \"" + sha256 + "\")");
        });
        model.modeNotice().ifPresent(notice -> Notice.EVALUATION_MODE.print(file.getFileName() + ": " + notice + "."));
        model.gradientNotices()
                .forEach(notice -> Notice.IDLE_PARAMETERS.print(file.getFileName() + ": " + notice + "."));
    }

    /** As {@link #Exported(Path)}, by the file's name: {@code new Exported("cnn.pt2")}. */
    public Exported(String file) {
        this(FileNames.path("Exported(file)", file));
    }

    /**
     * A new block, not yet initialised.
     *
     * @throws IllegalArgumentException if the file has changed
     */
    @Override
    public Block get() {
        return new ExportedBlock(ExportedFiles.model(file, sha256), toString());
    }

    /** The data, with image files read at this model's size unless they have their own. An experiment calls this itself. */
    @Override
    public Source encode(Source data) {
        OptionalInt side = ExportedFiles.known(file, sha256).imageSize();
        return side.isPresent() ? ImageSizes.exactly(data, side.getAsInt()) : data;
    }

    /**
     * Checks that the model's outputs suit the labels. An experiment calls this itself.
     *
     * @throws IllegalArgumentException if the data have masks or several labels, or the model has one output for two classes, and it ends in a sigmoid or a softmax
     */
    @Override
    public void checkOutputs(Source data) {
        var model = ExportedFiles.known(file, sha256);
        model.activation().ifPresent(last -> requireLogits(last, model.outputs(), data.load()));
    }

    /** Refuses probabilities for classes and, where the sign of an output decides, any last layer that fixes it. */
    private void requireLogits(FinalActivation last, long outputs, Dataset data) {
        String ends =
                ", got a model that ends in " + last + ", so that " + (last.givesProbabilities() ? "every" : "no");
        String remedy = "; export it without that layer";
        require(
                !data.masked(),
                this + " needs to give a logit per pixel for masks" + ends + " pixel would count as found" + remedy);
        LabelSpace space = data.metadata().labelSpace();
        boolean signs = space == null
                ? !data.numeric() && data.classes().size() == 2 && outputs == 1
                : outputs == data.train().targetWidth();
        require(!signs, this + " needs to give logits" + ends + " output would count as yes" + remedy);
        require(
                !last.givesProbabilities() || (space == null && data.numeric()),
                this + " needs to give logits, got a model that ends in " + last + ", although the loss applies its own"
                        + remedy);
    }

    @Override
    public String toString() {
        return "new Exported(" + Text.of(file) + ")";
    }
}
