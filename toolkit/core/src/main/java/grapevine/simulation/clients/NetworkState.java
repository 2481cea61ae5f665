package grapevine.simulation.clients;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import grapevine.core.networks.ModelPart;
import grapevine.core.traits.ServerModel;
import grapevine.machine.fusion.LazyCopy;
import java.util.Optional;

/** The weights of one party's network during a round, with the buffers of its optimizers. No array is ever changed. */
final class NetworkState {
    final String name;
    final NetworkType type;
    final boolean temporary;
    final BatchCursor cursor;
    final OptimizerSlots optimizers;
    final NDManager manager;
    boolean changed; // in this round
    boolean blank; // a server's model that has no weights yet
    boolean closed; // see PrivacyGuard; only for a temporary one
    Optional<NDList> leaves = Optional.empty(); // its parameters while a loss is differentiated
    Optional<NDArray> mix = Optional.empty(); // the array of which the weights are the client's row
    private final RoundScope round;
    private final int owner;
    private final Optional<NetworkState> original;

    private NDArray weights, reference;
    private Optional<ModelPart> received = Optional.empty(); // in this round

    NetworkState(RoundScope round, int owner, String name, NetworkType type, NDArray start) {
        this(round, owner, name, type, start, Optional.empty());
    }

    private NetworkState(
            RoundScope round,
            int owner,
            String name,
            NetworkType type,
            NDArray start,
            Optional<NetworkState> original) {
        this.round = round;
        this.owner = owner;
        this.name = name;
        this.type = type;
        this.original = original;
        temporary = original.isPresent();
        cursor = original.map(of -> of.cursor).orElseGet(BatchCursor::new);
        manager = round.manager();
        optimizers = new OptimizerSlots(round, owner, name, temporary);
        weights = temporary ? start : LazyCopy.view(start, start.getShape(), manager);
        reference = weights;
    }

    /** A network at other weights, which stay in their manager. It goes on with the same mini-batches. */
    NetworkState temporary(NDArray start) {
        return new NetworkState(round, owner, name, type, start, Optional.of(lasting()));
    }

    /** This network, or the one of which it is a temporary copy. */
    NetworkState lasting() {
        return original.orElse(this);
    }

    /** Its weights, shape (1, d). */
    NDArray weights() {
        if (blank) throw ServerModel.refusal("server.model()");
        return weights;
    }

    /** The weights as they were last received, or began the round. */
    NDArray reference() {
        return reference;
    }

    /**
     * Takes over new weights for a part, shape (1, p).
     *
     * @param fromMessage whether they come from a message, so that later ones are relative to them
     */
    @SuppressWarnings("ReferenceEquality")
    void replace(ModelPart part, NDArray packed, boolean fromMessage) {
        NDArray before = weights;
        boolean needed = before == reference; // by messages
        weights = with(before, part, packed);
        if (fromMessage) reference = needed || part.isWhole() ? weights : with(reference, part, packed);
        if (!needed) before.close();
        changed = true;
        blank = false;
        if (fromMessage) receive(part);
        mix = Optional.empty();
    }

    /** Makes a part relative to what another network has received, shape (1, p), since it has copied that one. */
    void referTo(ModelPart part, NDArray packed) {
        reference = with(reference, part, packed);
        receive(part);
    }

    /** The reference of a part has come from a message. */
    void receive(ModelPart part) {
        received = Optional.of(received.map(part::union).orElse(part));
    }

    boolean hasReceived() {
        return received.isPresent();
    }

    /** Whether all of a part has come from a message in this round. */
    boolean hasReceived(ModelPart part) {
        return received.filter(some -> some.isWhole() || !round.run().sent(part).overlaps(some.rest()))
                .isPresent();
    }

    private NDArray with(NDArray model, ModelPart part, NDArray packed) {
        NDArray made = part.isWhole()
                ? packed
                : part.unpack(packed, LazyCopy.view(model, model.getShape(), packed.getManager()));
        made.attach(manager);
        return made;
    }
}
