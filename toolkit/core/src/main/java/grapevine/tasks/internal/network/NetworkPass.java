package grapevine.tasks.internal.network;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.index.NDIndex;
import ai.djl.nn.Parameter;
import grapevine.core.TrainingPass;
import grapevine.core.gradients.PassTask;
import grapevine.machine.engines.Autograd;
import grapevine.machine.engines.DenormalMode;
import grapevine.machine.fusion.Fusion;
import grapevine.tasks.blocks.RowParameters;
import java.util.Map;

/** A network's forward pass on one client's examples, as a user's function sees it. */
public final class NetworkPass implements TrainingPass {
    private final Network network;
    private final WeightedLoss taskLoss;
    private final Lesson lesson;
    private final Map<Parameter, NDArray> leaves;
    private final PassTask.Request request;
    private final int client;
    private final RowParameters store;
    private final NDList features = new NDList();
    private final NDArray outputs;
    private boolean insideOption;
    private boolean taskLossRead;
    private boolean lossRead;

    public NetworkPass(
            WeightedLoss taskLoss,
            Lesson lesson,
            Map<Parameter, NDArray> leaves,
            PassTask.Request request,
            int client,
            boolean training) {
        network = taskLoss.network();
        this.taskLoss = taskLoss;
        this.lesson = lesson;
        this.leaves = leaves;
        this.request = request;
        this.client = client;
        store = network.store(leaves, null, lesson.scope());
        if (training) store.useMasks(network.masks(lesson));
        outputs = network.withFeatures(store, lesson.examples(), training, features);
    }

    /** What the function returns. */
    public NDArray value() {
        NDArray value = DenormalMode.exact(() -> request.function().apply(this));
        if (value == null)
            throw new IllegalArgumentException("a function of a pass needs to return an array, got null");
        return value;
    }

    /** The function as a loss, with the terms that layers add. Refuses options that it would leave without effect. */
    public NDArray objective() {
        NDArray value = Autograd.scalar(value());
        if (request.loss() != null && !lossRead)
            throw unused(request.loss().getClass().getSimpleName());
        if (!taskLoss.weights().isEmpty() && !taskLossRead) throw unused("weighting the classes");
        return store.withAddedLosses(value);
    }

    public boolean hasReadTaskLoss() {
        return taskLossRead;
    }

    private static IllegalArgumentException unused(String option) {
        return new IllegalArgumentException(
                option + " needs a loss that uses pass.loss(), got one that does not; leave out one of the two");
    }

    @Override
    public int row() {
        return request.clients().indexOf(client);
    }

    @Override
    public int client() {
        return client;
    }

    @Override
    public NDArray loss() {
        lossRead = true;
        if (request.loss() == null || insideOption) {
            taskLossRead = true;
            return taskLoss.differentiable(outputs, lesson.targets());
        }
        insideOption = true;
        try {
            return Autograd.scalar(request.loss().of(this));
        } finally {
            insideOption = false;
        }
    }

    @Override
    public NDArray labels() {
        return lesson.targets();
    }

    @Override
    public NDArray inputs() {
        return lesson.examples();
    }

    @Override
    public NDArray outputs() {
        return outputs;
    }

    @Override
    public NDArray features() {
        return only(features);
    }

    private static NDArray only(NDList found) {
        if (found.isEmpty())
            throw new IllegalArgumentException(
                    "features() needs a SequentialBlock or an exported model whose last layer"
                            + " with parameters is linear or a convolution, got another model");
        return found.head();
    }

    @Override
    public NDArray parameters() {
        NDList flat = new NDList();
        for (NDArray leaf : leaves.values()) flat.add(leaf.reshape(-1));
        return NDArrays.concat(flat);
    }

    @Override
    public NDArray own(NDArray perClient) {
        int n = request.clients().size();
        if (perClient == null || perClient.isScalar() || perClient.size(0) != n)
            throw new IllegalArgumentException("own, outputsOf and featuresOf need a row for each of " + n
                    + " clients, got " + (perClient == null ? null : perClient.getShape()));
        NDArray part = Fusion.read(perClient).get(new NDIndex().addSliceDim(row(), row() + 1L));
        part.attach(lesson.scope());
        return part.reshape(perClient.getShape().slice(1));
    }

    @Override
    public NDArray outputsOf(NDArray models) {
        return forward(models, new NDList());
    }

    @Override
    public NDArray featuresOf(NDArray models) {
        NDList found = new NDList();
        forward(models, found);
        return only(found);
    }

    private NDArray forward(NDArray models, NDList found) {
        NDArray model = own(models);
        if (model.size() != network.layout().size())
            throw new IllegalArgumentException("outputsOf and featuresOf need models of "
                    + network.layout().size() + " parameters, got " + models.getShape());
        return network.withFeatures(
                network.parameters(model.reshape(1, -1), lesson.scope()), lesson.examples(), false, found);
    }
}
