package grapevine.simulation.internal.clients;

import static grapevine.simulation.internal.network.ObservedReferences.columns;
import static grapevine.simulation.internal.network.ObservedReferences.distance;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import grapevine.core.internal.networks.ModelPart;
import grapevine.machine.internal.fusion.LazyCopy;
import grapevine.simulation.internal.clients.PhaseArrays.WeightsOf;
import grapevine.simulation.internal.network.ObservedReferences;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * The weights from which a client may have computed a model by hand in this round: those of its networks, and those that
 * the server has sent it. Nothing is noted unless an option tells models from other arrays.
 */
final class ModelSources {

    private final RoundScope round;
    private final boolean noted;
    private final Map<NetworkState, Set<ModelPart>> parts = new HashMap<>();
    private final Map<NetworkState, List<NDArray>> gradients = new HashMap<>(); // their sum, and the last
    private final Map<NetworkState, NDArray> visited = new HashMap<>(); // the weights of the last gradient
    private final List<NDArray> fromServer = new ArrayList<>();

    /** A network as it was when a message was sent. */
    record Held(NetworkState state, NDArray reference, boolean received) {}

    /**
     * Weights that an array may be, each of the shape (1, p).
     *
     * @param sent the array, or those of its columns that may hold the weights
     * @param offset of these columns in the array
     * @param reference the weights as they were last received, or began the round
     * @param current the weights now, as far as they are known
     * @param gradients the sum of those that the client has asked for, and the last one; none if it has not asked
     * @param origin what {@code weights()} gives for them, if it can give them
     */
    record Source(
            NDArray sent,
            long offset,
            NDArray reference,
            NDArray current,
            List<NDArray> gradients,
            Optional<WeightsOf> origin) {

        double nearest() {
            return Math.min(distance(sent, current), distance(sent, reference));
        }
    }

    ModelSources(RoundScope round, boolean noted) {
        this.round = round;
        this.noted = noted;
    }

    boolean noted() {
        return noted;
    }

    /** The client has named a part of a network. */
    void named(NetworkState state, ModelPart part) {
        if (noted && !part.isWhole())
            parts.computeIfAbsent(state.lasting(), first -> new LinkedHashSet<>())
                    .add(part);
    }

    /** The client has asked for the gradient G of a part, shape (1, p). */
    void differentiated(LearnerView view, NDArray G) {
        if (!noted) return;
        NDArray last = view.columns().isWhole()
                ? G
                : view.columns().unpack(G, view.model().zerosLike());
        List<NDArray> before = gradients.getOrDefault(view.state().lasting(), List.of());
        gradients.put(
                view.state().lasting(), List.of(kept(before.isEmpty() ? last : last.add(before.get(0))), kept(last)));
        before.forEach(NDArray::close);
        Optional.ofNullable(visited.put(view.state().lasting(), kept(view.model())))
                .ifPresent(NDArray::close);
    }

    private NDArray kept(NDArray array) {
        return LazyCopy.copy(array, new Shape(1, array.size()), round.manager());
    }

    /** The server has sent the client these weights, in an array that never changes. */
    void received(NDArray weights) {
        if (noted) fromServer.add(LazyCopy.view(weights, new Shape(1, weights.size()), round.manager()));
    }

    /** The weights that an array of the shape (1, p) is nearest to; empty if it fits none. The scope owns the results. */
    Optional<Source> nearest(NDArray A, List<Held> networks, NDManager scope) {
        List<Source> all = new ArrayList<>();
        networks.forEach(held -> all.addAll(named(A, held, scope)));
        if (all.isEmpty()) networks.forEach(held -> all.addAll(cut(A, held, scope)));
        return all.stream()
                .min(Comparator.comparingDouble(Source::nearest)
                        .thenComparingDouble(one -> distance(one.sent, one.reference)));
    }

    /** The network and its named parts. Weights that it has not received itself may start from one of the server's. */
    private List<Source> named(NDArray A, Held held, NDManager scope) {
        Set<ModelPart> fitting = new LinkedHashSet<>(List.of(held.state.type.parameters()));
        fitting.addAll(parts.getOrDefault(held.state, Set.of()));
        fitting.removeIf(part -> part.layout().size() != A.size());
        List<NDArray> given = fromServer.stream()
                .filter(one -> one.size() == A.size() && one.getDataType() == A.getDataType())
                .map(one -> view(one, scope))
                .toList();
        List<Source> all = new ArrayList<>();
        for (ModelPart part : fitting) {
            boolean model = held.state.name.equals(RoundParty.MODEL);
            WeightsOf origin = new WeightsOf(part, model, held.reference, held.received);
            Source own = source(A, 0, held, part::pack, Optional.of(origin), scope);
            if (held.received || given.isEmpty()) all.add(own);
            for (NDArray start : given) {
                NDArray current =
                        (held.state.changed || visited.containsKey(held.state)) && !held.received ? own.current : start;
                all.add(new Source(A, 0, start, current, own.gradients, Optional.empty()));
            }
        }
        return all;
    }

    /** A narrower array may be some layers of the network, if it is far nearer to them than prototypes are to a head. A wider one may begin or end with it. */
    private List<Source> cut(NDArray A, Held held, NDManager scope) {
        long p = A.size(), d = held.state.type.size();
        double size = distance(A, A.zerosLike());
        return ObservedReferences.offsets(held.state.type.parameters().whole(), Math.max(p, d), Math.min(p, d), p < d)
                .mapToObj(offset -> p < d
                        ? source(A, 0, held, X -> columns(X, offset, p), Optional.empty(), scope)
                        : source(columns(A, offset, d), offset, held, X -> X, Optional.empty(), scope))
                .filter(one -> p > d || one.nearest() < ObservedReferences.NEAR * size)
                .toList();
    }

    private Source source(
            NDArray A,
            long offset,
            Held held,
            UnaryOperator<NDArray> cut,
            Optional<WeightsOf> origin,
            NDManager scope) {
        return new Source(
                A,
                offset,
                cut.apply(view(held.reference, scope)),
                cut.apply(view(current(held.state), scope)),
                gradients.getOrDefault(held.state, List.of()).stream()
                        .map(G -> cut.apply(view(G, scope)))
                        .toList(),
                origin);
    }

    /** Steps by hand may leave the network as it was. Their last gradient then shows how far they have come. */
    private NDArray current(NetworkState state) {
        return state.weights() == state.reference() ? visited.getOrDefault(state, state.weights()) : state.weights();
    }

    private static NDArray view(NDArray constant, NDManager scope) {
        return LazyCopy.view(constant, constant.getShape(), scope);
    }
}
