package grapevine.simulation.clients;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import grapevine.base.Quoted;
import grapevine.core.FrozenWeights;
import grapevine.core.networks.FrozenLayers;
import grapevine.core.networks.TaskNetworks;
import grapevine.machine.engines.MemoryLimit;
import grapevine.machine.fusion.LazyCopy;
import grapevine.simulation.local.ClientMemory;
import grapevine.simulation.local.DivergenceSearch;
import java.util.List;
import java.util.function.Function;

/** The frozen weights, as one party reads and changes them. Changed matrices are kept in the run's memory. */
record FrozenView(RoundParty party, TaskNetworks networks, FrozenLayers model) implements FrozenWeights {

    static FrozenView of(RoundParty party) {
        TaskNetworks networks = party.round.run().networks("frozen()");
        return new FrozenView(
                party,
                networks,
                networks.frozen()
                        .orElseThrow(
                                () -> new IllegalArgumentException(
                                        "frozen() needs a pretrained model with adapters, got another; call model(new Lora(name))")));
    }

    @Override
    public List<String> layers() {
        return networks.adaptedLayers();
    }

    @Override
    public double scale(int client) {
        return networks.adapterScale(party.client("scale(client)", client));
    }

    @Override
    public NDArray get(String layer) {
        NDArray stored = stored("get(layer)", layer);
        if (!model.transposed()) return LazyCopy.of(stored, stored.getShape(), party.manager());
        try (NDArray flat = party.arrays().view(stored).transpose().flatten()) { // a copy, in the usual order
            return flat.reshape(shape(stored));
        }
    }

    private NDArray stored(String call, String layer) {
        party.arrays();
        require(
                layer != null && layers().contains(layer),
                call + " needs one of layers(), such as " + layers().get(0) + ", got " + Quoted.of(layer));
        return model.matrix(layer);
    }

    /** (outputs, inputs). */
    private Shape shape(NDArray stored) {
        return model.transposed() ? new Shape(stored.size(1), stored.size(0)) : stored.getShape();
    }

    @Override
    public void add(String layer, NDArray change) {
        String call = "add(layer, change)";
        Shape shape = shape(stored(call, layer));
        require(
                PhaseArrays.given(call, change).getShape().equals(shape),
                call + " needs the shape " + shape + " for " + layer + ", got " + change.getShape());
        add(call, layer, scope -> floats(change, scope), change);
    }

    @Override
    public void add(String layer, NDArray B, NDArray A) {
        String call = "add(layer, B, A)";
        Shape shape = shape(stored(call, layer)),
                left = PhaseArrays.given(call, B).getShape(),
                right = PhaseArrays.given(call, A).getShape();
        require(
                left.dimension() == 2
                        && left.get(0) == shape.get(0)
                        && right.equals(new Shape(left.get(1), shape.get(1))),
                call + " needs the shapes (" + shape.get(0) + ", k) and (k, " + shape.get(1) + ") for " + layer
                        + ", got " + left + " and " + right);
        add(call, layer, scope -> floats(B, scope).matMul(floats(A, scope)), B, A);
    }

    private static NDArray floats(NDArray array, NDManager scope) {
        return LazyCopy.constant(array, array.getShape(), scope).toType(DataType.FLOAT32, false);
    }

    private void add(String call, String layer, Function<NDManager, NDArray> change, NDArray... sent) {
        if (!(party instanceof RoundServer server))
            throw new IllegalArgumentException(call + " needs the server, since all clients share the frozen weights,"
                    + " got a client; send it the change, and call this in all.server");
        require(
                party.plan.timing().buffer() == 0,
                call
                        + " needs clients that all train on the latest frozen weights, got buffer(uploads); leave that out");
        require(
                !party.plan.channel().allReduce(),
                call + " needs a server that sends the change, got allReduce(true); leave that out");
        server.frozenUpdates.send(call, layer, sent);
        try (NDManager scope = party.manager().newSubManager()) {
            requireMemory(call, scope);
            NDArray stored = model.matrix(layer), more = change.apply(scope);
            NDArray sum =
                    LazyCopy.view(stored, stored.getShape(), scope).add(model.transposed() ? more.transpose() : more);
            new DivergenceSearch(party.plan, party.round.t(), 0).kept("the frozen " + layer, sum);
            party.round.keep(ClientMemory.frozenKey(layer), sum);
        }
    }

    /** A round that fails changes nothing, so the matrices before and after it exist side by side. */
    private void requireMemory(String call, NDManager scope) {
        MemoryLimit limit = MemoryLimit.of(scope);
        double copy = layers().stream()
                .mapToDouble(layer -> (double) model.matrix(layer).size() * Float.BYTES)
                .sum();
        double bytes = networks.bytesBesideRows(0) + 2 * copy;
        require(
                !limit.strict() || bytes <= limit.bytes(),
                call + " needs at least " + MemoryLimit.text(bytes) + " of memory for the model and two copies of the"
                        + " adapted layers, got " + limit + "; choose fewer layers(k) or targets(names)");
    }
}
