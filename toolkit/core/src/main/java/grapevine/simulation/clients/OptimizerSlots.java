package grapevine.simulation.clients;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.types.Shape;
import grapevine.checkpoint.parts.SavedNetwork.Use;
import grapevine.core.LocalOptimizer;
import grapevine.machine.fusion.LazyCopy;
import grapevine.simulation.local.ClientMemory.MemoryKey;
import grapevine.simulation.state.Rows;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.DoubleStream;

/**
 * The buffers of one network's optimizers during a round. Each part has its own for each optimizer.
 *
 * <p>An optimizer with a name is known by that, and one without by its settings and by whether it is the
 * experiment's. New settings continue the buffers of an
 * optimizer that took its steps at the same place in the code, unless that one is in use in this round too. So a
 * schedule or a fork neither resets buffers nor leaves any behind.
 */
final class OptimizerSlots {

    private final RoundScope round;
    private final int owner;
    private final String network;
    private final boolean temporary;
    private final Map<Family, List<Slot>> families = new HashMap<>();

    /** The optimizers of one class for one part, either with one name or all without. */
    private record Family(String optimizer, String part, boolean reset) {}

    /** The buffers of one optimizer. */
    static final class Slot {
        private final String name;
        private final boolean lasts;
        private final Set<Integer> places = new LinkedHashSet<>(); // of its steps in the code
        private Optional<Integer> settings = Optional.empty();
        private Optional<NDArray> buffers = Optional.empty(); // once it has taken a step in this round
        private Optional<LocalOptimizer> last = Optional.empty(); // in this round

        private Slot(String name, boolean lasts) {
            this.name = name;
            this.lasts = lasts;
        }

        @SuppressWarnings("ReferenceEquality") // one object in two places is one optimizer
        private boolean steppedWithAnother(LocalOptimizer optimizer) {
            return last.isPresent() && last.get() != optimizer;
        }

        void put(NDArray next) {
            buffers = Optional.of(next);
        }
    }

    OptimizerSlots(RoundScope round, int owner, String network, boolean temporary) {
        this.round = round;
        this.owner = owner;
        this.network = network;
        this.temporary = temporary;
    }

    /**
     * The slot of a view's optimizer.
     *
     * @param place stands for the place in the algorithm's code that takes the step
     */
    Slot slot(LearnerView view, LocalOptimizer optimizer, int place) {
        String name = view.optimizerName();
        Family family = new Family(
                OptimizerIdentity.kind(optimizer) + (name.isEmpty() ? "" : "(" + name + ")"),
                (view.columns().isWhole() ? "" : view.columns().key()) + (network.isEmpty() ? "" : "." + network),
                optimizer.reset());
        List<Slot> slots = families.computeIfAbsent(family, this::remembered);
        if (!name.isEmpty()) return slots.isEmpty() ? added(family, slots) : slots.get(0);
        Optional<Integer> settings =
                Optional.of(OptimizerIdentity.settings(optimizer) + (view.hasOwnOptimizer() ? 1 : 0));
        Slot slot = slots.stream()
                .filter(one -> one.settings.equals(settings) && one.places.contains(place))
                .findFirst()
                .orElseGet(() -> forNewUse(view, family, slots, settings, place));
        if (view.hasOwnOptimizer() && !slot.places.contains(place) && slot.steppedWithAnother(optimizer))
            view.party()
                    .work
                    .assumptions
                    .add(
                            "makes a " + family.optimizer
                                    + " with the same settings in two places. They were taken for one"
                                    + " optimizer that shares its buffers; with(name, optimizer) keeps one set of buffers for each name");
        slot.last = Optional.of(optimizer);
        slot.settings = settings;
        slot.places.add(place);
        return slot;
    }

    /** The slot for settings that have not been used at this place before. */
    private Slot forNewUse(LearnerView view, Family family, List<Slot> slots, Optional<Integer> settings, int place) {
        List<Slot> here =
                slots.stream().filter(one -> one.places.contains(place)).toList();
        Optional<Slot> continued =
                here.stream().filter(one -> one.last.isEmpty()).findFirst();
        if (!here.isEmpty() && (view.hasOwnOptimizer() || continued.isEmpty())) {
            String taken = continued.isPresent() && here.size() == 1
                    ? "from round to round. It was taken for one optimizer that keeps its buffers"
                    : "within a round. It was taken for several optimizers with their own buffers";
            view.party()
                    .work
                    .assumptions
                    .add("has a " + family.optimizer + " whose settings change " + taken
                            + "; with(name, optimizer) keeps one set of buffers for each name");
        }
        return continued
                .or(() -> slots.stream()
                        .filter(one -> one.settings.isEmpty() || one.settings.equals(settings))
                        .findFirst())
                .orElseGet(() -> added(family, slots));
    }

    private Slot added(Family family, List<Slot> slots) {
        slots.add(next(family, slots));
        return slots.get(slots.size() - 1);
    }

    private Slot next(Family family, List<Slot> slots) {
        return new Slot(
                family.optimizer + (slots.isEmpty() ? "" : "#" + (slots.size() + 1)) + family.part,
                !temporary && !family.reset);
    }

    /** The slots that earlier rounds have left. A mark holds the settings of one, and then its places. */
    private List<Slot> remembered(Family family) {
        List<Slot> slots = new ArrayList<>();
        for (Slot slot = next(family, slots);
                slot.lasts && round.memory().get(key(slot)).isPresent();
                slot = next(family, slots)) {
            double[] mark = round.memory().get(mark(slot)).map(Rows::doubles).orElse(new double[0]);
            if (mark.length > 0) slot.settings = Optional.of((int) mark[0]);
            for (int k = 1; k < mark.length; k++) slot.places.add((int) mark[k]);
            slots.add(slot);
        }
        return slots;
    }

    /** The buffers of a slot, which the caller takes over. They start anew if other settings need another size. */
    NDArray take(Slot slot, int size) {
        Shape shape = new Shape(1, size);
        return slot.buffers
                .or(() -> round.memory()
                        .get(key(slot))
                        .filter(kept -> slot.lasts)
                        .map(kept -> LazyCopy.copy(kept, new Shape(1, kept.size()), round.manager())))
                .filter(kept -> kept.size() == size)
                .orElseGet(() -> round.manager().zeros(shape, round.run().type));
    }

    boolean hasBuffers() {
        return !families.isEmpty();
    }

    /** Puts the buffers that outlast the round into the memory. */
    void keep() {
        for (List<Slot> slots : families.values())
            for (Slot slot : slots) {
                if (!slot.lasts || slot.buffers.isEmpty()) continue;
                round.memory().put(key(slot), slot.buffers.get());
                if (slot.settings.isEmpty()) continue;
                double[] mark = DoubleStream.concat(
                                DoubleStream.of(slot.settings.get()),
                                slot.places.stream().mapToDouble(place -> place))
                        .toArray();
                round.memory().put(mark(slot), round.manager().create(mark));
            }
    }

    private MemoryKey key(Slot slot) {
        return new MemoryKey(Use.OPTIMIZER, slot.name, owner);
    }

    private MemoryKey mark(Slot slot) {
        return new MemoryKey(Use.MARK, "OPTIMIZER: " + slot.name, owner);
    }
}
