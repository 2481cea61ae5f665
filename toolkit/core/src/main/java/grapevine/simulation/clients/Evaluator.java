package grapevine.simulation.clients;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import grapevine.core.Batch;
import grapevine.core.Task;
import grapevine.core.TrainingPass;
import grapevine.core.networks.NetworkTask;
import grapevine.machine.fusion.LazyCopy;
import grapevine.simulation.state.Rows;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ObjDoubleConsumer;
import java.util.stream.IntStream;

/** Applies a network to all training examples of its client, without gradients. */
final class Evaluator {
    private static final int AT_ONCE = 250; // examples

    private final LearnerView view;
    private final String call;
    private final RoundClient client;
    private final Task task;

    Evaluator(LearnerView view, String call) {
        this.view = view;
        this.call = call;
        client = view.client(call);
        task = view.state().type.task(call);
        view.requireAlone(call);
        client.outsideLoss(call);
        client.guard.refuse("calls " + call);
    }

    double loss() {
        double[] sum = {0};
        eachBatch(batch -> {
            double share = (double) batch.samples()[0].length / client.samples();
            if (view.options().loss() == null) sum[0] += share * Rows.doubles(task.losses(view.model(), batch))[0];
            else passes(batch, TrainingPass::loss, (loss, part) -> sum[0] += share * part * Rows.doubles(loss)[0]);
        });
        return sum[0];
    }

    NDArray sum(Function<TrainingPass, NDArray> function) {
        NDList total = new NDList();
        eachBatch(batch -> passes(batch, function, (value, share) -> {
            NDArray term = value.toType(client.round.run().type, false);
            if (total.isEmpty()) total.add(LazyCopy.copy(term, term.getShape(), client.round.manager()));
            else {
                require(
                        term.getShape().equals(total.head().getShape()),
                        call + " needs the same shape for every pass, got "
                                + total.head().getShape() + " and " + term.getShape() + "; sum over the examples");
                total.head().addi(term);
            }
        }));
        total.attach(client.manager());
        return total.head();
    }

    private void passes(Batch batch, Function<TrainingPass, NDArray> function, ObjDoubleConsumer<NDArray> use) {
        NetworkTask network = NetworkTask.of(call, task);
        NDArray model = view.model();
        network.passes(model, network.architecture().split(model), batch, view.request(function), false, use);
    }

    /** The batches have nearly equal sizes, for batch normalisation. */
    private void eachBatch(Consumer<Batch> work) {
        long all = client.samples();
        int batches = (int) ((all + AT_ONCE - 1) / AT_ONCE);
        List<Double> weights = client.round.run().batches(view.options()).classWeights();
        client.repeat(batches, k -> {
            int[] samples = IntStream.range((int) (k * all / batches), (int) ((k + 1) * all / batches))
                    .toArray();
            work.accept(new Batch(
                    new int[] {client.id}, new int[][] {samples}, new long[] {client.rounds}, List.of(), weights));
        });
    }
}
