package grapevine.simulation.clients;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.types.Shape;
import grapevine.core.Batch;
import grapevine.core.GradientTransform;
import grapevine.core.Layout;
import grapevine.core.LocalOptimizer;
import grapevine.core.Task;
import grapevine.core.TrainingOption;
import grapevine.core.TrainingPass;
import grapevine.core.gradients.PassTask;
import grapevine.core.networks.ModelPart;
import grapevine.core.networks.NetworkTask;
import grapevine.machine.engines.DenormalMode;
import grapevine.simulation.local.Descent;
import grapevine.simulation.local.Directions;
import grapevine.simulation.local.PrivateGradients;
import grapevine.simulation.network.RoundLog;
import grapevine.simulation.plan.TrainingSettings;
import grapevine.simulation.state.Rows;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** Computes the gradients and the steps of one call on a {@link LearnerView} and its partners. */
final class Trainer {
    private static final int[] ONE_ROW = {0};

    private final LearnerView view;
    private final List<LearnerView> views;
    private final RoundParty party;
    private final RoundScope round;
    private final String call;
    private final int place; // in the algorithm's code; only for optimizers

    Trainer(LearnerView view, String call) {
        this.view = view;
        this.call = call;
        views = view.all();
        party = view.party();
        round = party.round;
        party.outsideLoss(call);
        place = views.stream().anyMatch(one -> one.options().optimizer() != null) ? OptimizerIdentity.place() : 0;
    }

    /** Takes steps on the client's data; by default those of a round, on the task's loss. */
    void train(double learningRate, OptionalInt count, Optional<Function<TrainingPass, NDArray>> loss) {
        RoundClient client = view.client(call);
        Task task = view.state().type.task(call);
        TrainingSettings options = view.options();
        if (count.isEmpty() || (options.work() == null && count.getAsInt() == options.localSteps()))
            party.work.usedSteps |=
                    Objects.equals(options.work(), party.plan.training().work());
        int steps = count.orElseGet(() -> options.steps(client.id, client.samples()));
        double eta = scheduled(learningRate, steps);
        require(
                loss.isPresent() || views.stream().allMatch(one -> one.state() == view.state()),
                "train needs a loss that uses all networks of and(other), got the task's; call train(learningRate, pass -> loss)");
        if (!round.learning() || steps == 0) return;
        Optional<PrivateGradients> privacy = party.guard.gradients(party.plan.with(task, options));
        boolean plain = view.columns().isWhole()
                && !ownLoss(loss)
                && privacy.isEmpty()
                && options.optimizer() == null
                && options.options(GradientTransform.class).isEmpty();
        visited(view.state().weights());
        training(true, () -> {
            if (plain) party.repeat(1, once -> descend(task, eta, steps));
            else party.repeat(steps, k -> step(gradients(task, loss, privacy), eta));
        });
        visited(view.state().weights());
    }

    private void training(boolean onData, Runnable steps) {
        party.guard.training(views, onData, () -> DenormalMode.flushed(steps));
    }

    private void visited(NDArray model) {
        if (model.size() == RoundLog.PLANE) party.work.points.add(Rows.doubles(model));
    }

    private void descend(Task task, double eta, int steps) {
        Descent descent = new Descent(task, k -> nextBatch(), eta, true);
        view.state()
                .replace(
                        view.columns(),
                        descent.from(
                                view.model(),
                                steps,
                                (Y, batch) -> Y.sub(ofTask(task, Y, batch).mul(eta))),
                        false);
    }

    void minimize(double learningRate, int steps, IntFunction<NDArray> loss) {
        stepsWithoutData(learningRate, steps, k -> {
            party.work.gradients++;
            return differentiate(
                    party.random().nextLong(), backward -> backward.accept(DenormalMode.exact(() -> loss.apply(k))));
        });
    }

    /** Takes a step with a given gradient, shape (1, p). */
    void step(double learningRate, NDArray G) {
        for (LearnerView earlier : party.work.differentiated)
            if (earlier.state() == view.state() && earlier.columns().overlaps(view.columns()))
                for (TrainingOption option : OptionUse.of(earlier.options()))
                    require(
                            !view.options().trainWith().contains(option),
                            call + " needs options that gradient() has not applied already, got "
                                    + option.getClass().getSimpleName() + " twice; take rawGradient() instead");
        party.work.options.stepped = true;
        party.work.options.inGivenSteps.addAll(OptionUse.of(view.options()));
        stepsWithoutData(learningRate, 1, k -> new NDList(G));
    }

    private void stepsWithoutData(double learningRate, int steps, IntFunction<NDList> gradients) {
        double eta = scheduled(learningRate, steps);
        require(
                Objects.equals(view.options().privacy(), party.options().privacy())
                        || view.options().privacy() == null,
                call + " needs options without privacy, since it sees no examples, got "
                        + view.options().privacy());
        if (!round.learning()) return;
        training(false, () -> party.repeat(steps, k -> step(gradients.apply(k), eta)));
    }

    NDArray gradient(Optional<Function<TrainingPass, NDArray>> loss) {
        view.requireAlone(call);
        view.client(call);
        Task task = view.state().type.task(call);
        Optional<PrivateGradients> privacy = party.guard.gradients(party.plan.with(task, view.options()));
        if (privacy.isEmpty()) party.guard.refuse("reads a gradient without noise");
        NetworkState lasting = view.state().lasting();
        party.guard.reads(view.state());
        party.guard.reads(lasting);
        if (!round.learning()) return party.arrays().gradient(view.weights().zerosLike());
        NDArray G = DenormalMode.flushed(() -> gradients(task, loss, privacy)).head();
        LocalOptimizer optimizer = view.options().optimizer();
        if (optimizer != null
                && privacy.isEmpty()
                && !party.work.optimized.add(
                        List.of(lasting, view.columns(), lasting.optimizers.slot(view, optimizer, place)))) {
            String name = optimizer.getClass().getSimpleName();
            throw new IllegalArgumentException(name
                    + " needs one gradient() for each mini-batch, got a second one; take those that make no step without("
                    + name + ".class)");
        }
        NDArray direction =
                DenormalMode.flushed(() -> withOptions(view, lasting, (directions, X) -> directions.of(G, X, ONE_ROW)));

        party.work.options.inGradients.addAll(OptionUse.of(view.options()));
        if (view.state() == lasting && !party.work.differentiated.contains(view)) party.work.differentiated.add(view);
        return party.arrays().gradient(direction.reshape(-1));
    }

    private double scheduled(double learningRate, int steps) {
        if (steps < 0 || !Double.isFinite(learningRate) || learningRate < 0)
            throw new IllegalArgumentException(
                    call + " needs a finite learning rate >= 0 and steps >= 0, got " + learningRate + " and " + steps);
        party.work.scheduled = true;
        return round.scheduled(learningRate);
    }

    private boolean ownLoss(Optional<?> loss) {
        return loss.isPresent() || view.options().loss() != null || views.size() > 1;
    }

    private Batch nextBatch() {
        RoundParty.Work work = party.work;
        if (!view.again() || work.lastBatch.isEmpty()) {
            work.lastBatch = Optional.of(view.state().cursor.next(view.client(call), view.options()));
            work.optimized.clear();
        }
        return counted(work.lastBatch.orElseThrow());
    }

    private Batch counted(Batch batch) {
        round.stopIfInterrupted();
        party.work.gradients++;
        party.work.batches.add(batch);
        return batch;
    }

    /** The gradient of each view on the next mini-batch, shape (1, p). */
    private NDList gradients(
            Task task, Optional<Function<TrainingPass, NDArray>> loss, Optional<PrivateGradients> privacy) {
        ModelPart part = view.columns();
        if (privacy.isEmpty()) return exact(task, loss, view.model(), nextBatch());
        if (view.again()) party.guard.refuse("calls sameBatch(), although epsilon counts on a new batch each time");
        Batch drawn = counted(privacy.get().draw(new int[] {party.id}));
        return new NDList(part.pack(privacy.get()
                .of(
                        view.model(),
                        drawn,
                        ownLoss(loss) || !part.isWhole(),
                        (Y, one) -> part.unpack(exact(task, loss, Y, one).head(), Y.zerosLike()))));
    }

    private NDList exact(Task task, Optional<Function<TrainingPass, NDArray>> loss, NDArray model, Batch batch) {
        if (!ownLoss(loss)) return new NDList(ofTask(task, model, batch));
        NetworkTask network = NetworkTask.of(call, task);
        PassTask.Request request = view.request(loss.orElse(TrainingPass::loss));
        return differentiate(
                batch.seeds()[0],
                backward -> network.passes(
                        model,
                        view.state().leaves.orElseThrow(),
                        batch,
                        request,
                        true,
                        (value, share) -> backward.accept(value.mul(share))));
    }

    @SuppressWarnings("ReferenceEquality")
    private NDArray ofTask(Task task, NDArray model, Batch batch) {
        visited(model);
        ModelPart part = view.columns();
        NDArray G = part.isWhole() ? task.gradients(model, batch) : task.gradients(model, batch, part.columns(1));
        Descent.checked(
                        task,
                        "gradients(X, batch)",
                        G,
                        new Shape(1, part.layout().size()))
                .attach(model.getManager());
        return G == model ? G.duplicate() : G;
    }

    /**
     * The gradient of each view, shape (1, p). Meanwhile their networks compute with parameters that record it.
     *
     * @param seed of the random numbers inside the loss
     * @param losses passes each term of the loss to its argument
     */
    private NDList differentiate(long seed, Consumer<Consumer<NDArray>> losses) {
        try {
            for (LearnerView one : views) {
                NetworkState state = one.state();
                if (state.leaves.isEmpty())
                    state.leaves = Optional.of(state.type.layers(call).split(one.model()));
                leaves(one).forEach(leaf -> leaf.setRequiresGradient(true));
            }
            party.differentiate(seed, losses);
            return new NDList(views.stream()
                    .map(one -> one.columns().packTensors(leaves(one).map(NDArray::getGradient)))
                    .toList());
        } finally {
            views.forEach(one -> one.state().leaves = Optional.empty());
        }
    }

    private static Stream<NDArray> leaves(LearnerView one) {
        return one.columns().slices().stream().map(one.state().leaves.orElseThrow()::get);
    }

    private void step(NDList gradients, double eta) {
        for (int k = 0; k < views.size(); k++) {
            LearnerView one = views.get(k);
            NDArray G = gradients.get(k);
            one.state()
                    .replace(
                            one.columns(),
                            withOptions(one, one.state(), (directions, X) -> directions.descend(G, X, ONE_ROW, eta)),
                            false);
        }
    }

    /** Computes something from a view's weights with its transforms and its optimizer, whose buffers move on. */
    private NDArray withOptions(
            LearnerView one, NetworkState ofBuffers, BiFunction<Directions, NDArray, NDArray> compute) {
        Optional<LocalOptimizer> optimizer = Optional.ofNullable(one.options().optimizer());
        Optional<OptimizerSlots.Slot> slot = optimizer.map(own -> ofBuffers.optimizers.slot(one, own, place));
        Layout layout = one.columns().layout();
        Directions directions = new Directions(
                party.plan.with(party.plan.task(), one.options()),
                round.t(),
                layout,
                party.id,
                party.work.transforms,
                slot.map(own ->
                        ofBuffers.optimizers.take(own, optimizer.orElseThrow().bufferSize(layout))),
                round.manager());
        party.work.options.anywhere.addAll(OptionUse.of(one.options()));
        party.work.transforms += one.options().options(GradientTransform.class).size();
        NDArray made = compute.apply(directions, one.columns().pack(one.model()));
        slot.ifPresent(own -> own.put(directions.buffers().orElseThrow()));
        return made;
    }
}
