package grapevine.pretrained.internal.export;

import static grapevine.base.Records.require;

import ai.djl.nn.Parameter;
import com.sun.management.OperatingSystemMXBean;
import grapevine.data.images.ImageEncoding;
import grapevine.pretrained.internal.export.StoredTensor.Role;
import grapevine.pretrained.internal.files.Json;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A checked graph with its tensors. It is immutable and belongs to no engine. */
public final class ExportedModel {
    private static final Pattern LAYOUT_MATTERS =
            Pattern.compile("(group|instance)_norm|(alpha_)?dropout_?|rrelu|bernoulli_");

    private static final Pattern VIEWS = Pattern.compile("select|transpose|permute|contiguous|view|reshape");
    private static final int MOST_NAMED = 20; // parameters in a message
    private static final String THROUGH_MODULES =
            "let forward read them from their modules, or from an nn.ParameterList or nn.ParameterDict, and not from a plain list, dict or attribute";

    private final Value input;
    private final List<StoredTensor> tensors;
    private final List<Node> nodes;
    private final Value output;
    private final long maxBatch;
    private final DataFlow flow;
    private final Set<Value> misdeclared = new HashSet<>();
    private final Map<Value, StoredTensor> stored;
    private final Map<Value, Parameter.Type> normalising = new HashMap<>();
    private boolean overwritesInput;
    private boolean overwritesViews; // whether a change in place may have to reach a view

    ExportedModel(Value input, List<StoredTensor> tensors, List<Node> nodes, Value output, long maxBatch) {
        this.input = input;
        this.tensors = tensors;
        this.nodes = List.copyOf(nodes);
        this.output = output;
        this.maxBatch = maxBatch;
        stored = tensors.stream().collect(Collectors.toMap(StoredTensor::value, tensor -> tensor));
        flow = new DataFlow(input, tensors, this.nodes, output);
        findMisdeclared();
        require(
                List.of(ElementType.FLOAT32, ElementType.INT64, ElementType.INT32)
                        .contains(input.type()),
                "its input is " + input.type() + "; export it with an example of float32 or int64");
        require(output.type() == ElementType.FLOAT32, "its output is " + output.type() + " instead of float32");
        require(
                isBatch(input) && isBatch(output),
                "its input and output are " + input.shapeText() + " and " + output.shapeText()
                        + "; both need the batch size as their first dimension and no other");
        require(
                tensors.stream().anyMatch(tensor -> tensor.role() == Role.TRAINABLE),
                "it has no parameter that requires a gradient");
        require(maxBatch >= 2, "it does not take every batch size; " + ExportArchive.EXPORT);
        require(fits(2), "it needs more memory than this machine has, even for a batch of 2");
        findOverwritten();
        nodes.forEach(this::findNormalising);
    }

    /**
     * PyTorch 2.9 and 2.11 declare an LSTM's final states with a dimension too many. Views of them are wrong too, until one
     * begins with the batch size. Programs check that one, and no other call may read the others.
     */
    private void findMisdeclared() {
        String refusal =
                "it computes with the final state of an LSTM, whose shape the PyTorch that wrote it declares wrongly; export it with a newer version, such as 2.16, or use the LSTM's output for the last step";
        for (Node node : nodes) {
            String name = node.operator().name();
            if (node.tensors().stream().anyMatch(misdeclared::contains)) {
                boolean ends = node.results().stream().allMatch(ExportedModel::isBatch);
                require(VIEWS.matcher(name).matches() || (ends && name.equals("squeeze")), refusal);
                if (!ends) misdeclared.addAll(node.results());
            } else if (name.equals("lstm"))
                node.results().stream()
                        .filter(result -> result.shape().size() == 4)
                        .forEach(misdeclared::add);
        }
        require(!misdeclared.contains(output), refusal);
    }

    /** Whether the file is known to declare a wrong shape for a tensor. */
    boolean isMisdeclared(Value value) {
        return misdeclared.contains(value);
    }

    private static boolean isBatch(Value value) {
        return !value.shape().isEmpty()
                && value.shape().get(0).equals(new Size(1, true))
                && value.shape().stream().skip(1).noneMatch(Size::perExample);
    }

    /** Stored tensors are shared by the clients, so no operator may overwrite one, not even through a view. */
    private void findOverwritten() {
        Map<Value, Value> origins = new HashMap<>();
        Set<Value> viewed = new HashSet<>();
        for (Node node : nodes) {
            if (!node.operator().mayAlias()) continue;
            Value first = node.tensors().get(0), origin = origins.getOrDefault(first, first);
            for (Value result : node.results()) origins.put(result, origin);
            if (!node.operator().inPlace()) {
                viewed.add(origin);
                continue;
            }
            overwritesViews |= viewed.contains(origin);
            if (stored.containsKey(origin))
                throw new IllegalArgumentException("its forward pass changes "
                        + Json.shown(stored.get(origin).name()) + ", and only batch normalisation may keep a state");
            overwritesInput |= origin.equals(input);
        }
    }

    private void findNormalising(Node node) {
        if (!node.operator().name().matches("(batch|instance|group|layer|rms)_norm")) return;
        if (node.get("weight") != null) normalising.putIfAbsent(node.tensor("weight"), Parameter.Type.GAMMA);
        if (node.get("bias") != null) normalising.putIfAbsent(node.tensor("bias"), Parameter.Type.BETA);
        if (!node.exportedIn(true)) return;
        Value mean = node.tensor("running_mean"), variance = node.tensor("running_var");
        require(
                isBuffer(mean) && isBuffer(variance) && !mean.equals(variance),
                "it calls " + node.operator().name() + " with running statistics that are not two buffers");
        normalising.put(mean, Parameter.Type.RUNNING_MEAN);
        normalising.put(variance, Parameter.Type.RUNNING_VAR);
    }

    private boolean isBuffer(Value value) {
        return stored.containsKey(value) && stored.get(value).role() == Role.BUFFER;
    }

    /** What DJL calls this tensor. Statistics that training leaves alone are constants. */
    Parameter.Type type(StoredTensor tensor) {
        if (normalising.containsKey(tensor.value())) return normalising.get(tensor.value());
        if (tensor.role() == Role.BUFFER || tensor.role() == Role.CONSTANT) return Parameter.Type.OTHER;
        return tensor.name().matches("(.*[._])?bias(_[^.]*)?") ? Parameter.Type.BIAS : Parameter.Type.WEIGHT;
    }

    /**
     * Whether all results for a batch of this size fit into half of the machine's memory.
     *
     * @throws IllegalArgumentException if the arguments of a call do not fit
     */
    boolean fits(long batch) {
        double kept = 0, largest = input.size(batch);
        for (Node node : nodes) {
            largest = Math.max(largest, NodeChecks.bound(node, batch));
            for (Value result : node.results()) {
                largest = Math.max(largest, result.size(batch));
                if (!node.operator().allocatesNothing()) kept += result.size(batch) * result.type().bytes;
            }
        }
        return kept + Double.BYTES * largest <= Memory.BYTES / 2.0;
    }

    /** What a user should know about layers that were exported in evaluation mode. */
    public Optional<String> modeNotice() {
        long frozen = nodes.stream().filter(node -> node.exportedIn(false)).count();
        long all = frozen + nodes.stream().filter(node -> node.exportedIn(true)).count();
        if (frozen == 0) return Optional.empty();
        return Optional.of(
                frozen + " of its " + all + " dropout and normalisation layers were exported in evaluation"
                        + " mode, so they train without dropout and with fixed statistics; export model.train() to change that");
    }

    /** Why the file would train fewer weights than PyTorch trains of the model; empty if it would not. */
    public Optional<String> lostParameters() {
        return listed(flow.replacedByCopies())
                .map(names -> "it computes with constant copies of " + names
                        + ", so these parameters would never learn; " + THROUGH_MODULES);
    }

    /** What a user should know about parameters that get no gradient, or only a part of it. */
    public List<String> gradientNotices() {
        return Stream.concat(
                        listed(flow.idle())
                                .map(
                                        names -> "no gradient reaches " + names
                                                + " from its output, so these parameters are sent but never learn; use them in forward, or export them with requires_grad_(False)")
                                .stream(),
                        listed(flow.besideCopies())
                                .map(names -> "it also computes with constant copies of " + names
                                        + ", which never learn; if these should be the parameters themselves, "
                                        + THROUGH_MODULES)
                                .stream())
                .toList();
    }

    private static Optional<String> listed(List<StoredTensor> some) {
        if (some.isEmpty()) return Optional.empty();
        return Optional.of(some.stream()
                        .limit(MOST_NAMED)
                        .map(one -> Json.shown(one.name()))
                        .collect(Collectors.joining(", "))
                + (some.size() > MOST_NAMED ? " and " + (some.size() - MOST_NAMED) + " more" : ""));
    }

    DataFlow flow() {
        return flow;
    }

    /** The last layer, if it is one that leaves no logits. */
    public Optional<FinalActivation> activation() {
        return FinalActivation.of(nodes, output);
    }

    /** How many numbers it gives for one example. */
    public long outputs() {
        return (long) output.size(1);
    }

    /** The side of its examples, if they are square images. */
    public OptionalInt imageSize() {
        double[] shape = input.shape(1);
        boolean image = shape.length == 4 && shape[2] == shape[3] && shape[2] >= 1 && shape[2] <= ImageEncoding.LONGEST;
        return image ? OptionalInt.of((int) shape[2]) : OptionalInt.empty();
    }

    Value input() {
        return input;
    }

    Value output() {
        return output;
    }

    List<StoredTensor> tensors() {
        return tensors;
    }

    List<Node> nodes() {
        return nodes;
    }

    long maxBatch() {
        return maxBatch;
    }

    boolean overwritesInput() {
        return overwritesInput;
    }

    /**
     * Whether its images may have their channels side by side in memory, with which convolutions are faster. Then some
     * views become copies, masks are drawn in another order, and group normalisation is several times slower.
     */
    boolean suitsChannelsLast() {
        return !overwritesViews
                && nodes.stream()
                        .filter(node -> node.tensors().stream()
                                .anyMatch(tensor -> tensor.shape().size() == 4))
                        .noneMatch(node ->
                                LAYOUT_MATTERS.matcher(node.operator().name()).matches());
    }

    /** The memory of the machine or its container; the engine's arrays are outside Java's heap. */
    private static final class Memory {
        static final long BYTES =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    }
}
