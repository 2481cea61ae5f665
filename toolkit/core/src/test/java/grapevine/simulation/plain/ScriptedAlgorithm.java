package grapevine.simulation.plain;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import grapevine.core.Algorithm;
import grapevine.core.MessageKind;
import grapevine.core.MessageReference;
import grapevine.core.Messages;
import grapevine.core.Messages.Message;
import grapevine.core.NamedMessage;
import grapevine.core.Round;
import grapevine.core.relay.Relaying;
import grapevine.simulation.network.Arrival;
import grapevine.simulation.plain.Script.Call;
import grapevine.simulation.plain.Script.Trait;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.BiFunction;
import java.util.function.IntFunction;

/** Runs a script on the product. It uses the first columns of the models, and keeps any others at 0. */
public record ScriptedAlgorithm(Script script, boolean asynchronous, boolean separable)
        implements Algorithm<ScriptedAlgorithm.State> {
    /** The thread is interrupted when this many further steps have sent their messages; never if it is 0. */
    static final ThreadLocal<Integer> STEPS_LEFT = ThreadLocal.withInitial(() -> 0);

    /** How often a step was called. */
    static final ThreadLocal<Integer> STEPS = ThreadLocal.withInitial(() -> 0);

    public record State(NDArray models, NDArray memory, NDArray server) implements Algorithm.State {}

    @Override
    public State init(NDArray X0) {
        NDArray used = X0.get(":, 0:" + Script.WIDTH);
        return new State(
                X0,
                used.zerosLike(),
                asynchronous ? used.zerosLike() : used.get("0:1").duplicate());
    }

    @Override
    public State step(State state, Round round) {
        List<Integer> clients = Arrays.stream(round.messages().active()).boxed().toList();
        Adapter network = new Adapter(
                round,
                round.messages(),
                clients,
                state.models.getManager(),
                (int) state.models.size(1),
                script.declared(),
                new NDList());
        STEPS.set(STEPS.get() + 1);
        double[][] X = network.byClient(state.models), M = network.byClient(state.memory);
        double[] server = state.server.toDoubleArray();
        int t = asynchronous ? Script.digest(X[clients.get(0)]) : round.local().t();
        script.step(network, t, clients, X, M, server);
        int left = STEPS_LEFT.get();
        STEPS_LEFT.set(Math.max(0, left - 1));
        if (left == 1) {
            Thread.currentThread().interrupt();
            throw new CancellationException();
        }
        return new State(network.models(X), network.rows(M), network.manager.create(server, state.server.getShape()));
    }

    private record Adapter(
            Round round,
            Messages messages,
            List<Integer> clients,
            NDManager manager,
            int width,
            boolean declared,
            NDList memories)
            implements Network {
        @Override
        public void remember(double[][] M) {
            memories.add(rows(M));
        }

        private Messages messages(Call call) {
            if (!declared) return messages;
            return call.is(Trait.RELATIVE)
                    ? messages.relativeTo(memories.get(memories.size() - 1))
                    : messages.relativeTo(MessageReference.ZERO);
        }

        @Override
        public List<Integer> neighbors(int client, boolean outgoing) {
            int row = clients.indexOf(client);
            return (outgoing ? messages.outNeighbors(row) : messages.inNeighbors(row))
                    .stream().map(clients::get).toList();
        }

        @Override
        public boolean initiates(int client) {
            return messages.initiates(clients.indexOf(client));
        }

        @Override
        public double[][] gradients(double[][] X) {
            return byClient(round.gradients(models(X)));
        }

        @Override
        public double[][] gradientsWhileSending(double[][] X) {
            return messages.whileSending(() -> gradients(X));
        }

        @Override
        public double[][] mix(Call call, double[][] A) {
            return byClient(named(call).mix(rows(A)));
        }

        @Override
        public List<Arrival> received(Call call, double[][] A) {
            return arrivals(named(call).received(new NDList(rows(A))));
        }

        @Override
        public List<Arrival> send(
                Call call, IntFunction<List<Integer>> choice, BiFunction<Integer, Integer, Payload> message) {
            BiFunction<Integer, Integer, NDList> parts = (i, j) -> parts(call, message.apply(client(i), client(j)));
            IntFunction<List<Integer>> chosen =
                    i -> choice.apply(client(i)).stream().map(clients::indexOf).toList();
            return switch (call.way()) {
                case SEND -> arrivals(named(call).send(parts));
                case CHOSEN -> arrivals(named(call).send(chosen, parts));
                case PULL -> arrivals(named(call).pull(chosen, parts));
                case RELAY -> arrivals(Relaying.relay(messages(call), parts, kinds(call)));
                case FROM_SERVER -> arrivals(named(call).fromServer(i -> parts.apply(SERVER, i)));
                case TO_SERVER ->
                    named(call).toServer(i -> parts.apply(i, SERVER)).stream()
                            .map(m -> arrival(m, SERVER))
                            .toList();
                case MIX, RECEIVED -> throw new AssertionError(call);
            };
        }

        private NamedMessage named(Call call) {
            return messages(call).named(call.name(), kinds(call));
        }

        private static MessageKind[] kinds(Call call) {
            MessageKind first = call.is(Trait.SHARES) ? MessageKind.SHARES : MessageKind.MODEL;
            if (call.is(Trait.TAGGED)) return new MessageKind[] {first, MessageKind.COUNTER};
            return call.is(Trait.SHARES) ? new MessageKind[] {first} : new MessageKind[0];
        }

        /** A single number is sent as a scalar. */
        private NDList parts(Call call, Payload payload) {
            if (payload == null) return null;
            double[] numbers = payload.numbers();
            NDList parts = new NDList(numbers.length == 1 ? manager.create(numbers[0]) : manager.create(numbers));
            if (call.is(Trait.TAGGED)) parts.add(manager.create(payload.tags()));
            return parts;
        }

        private List<Arrival> arrivals(List<List<Message>> inboxes) {
            List<Arrival> all = new ArrayList<>();
            for (int row = 0; row < inboxes.size(); row++) for (Message m : inboxes.get(row)) all.add(arrival(m, row));
            return all;
        }

        private Arrival arrival(Message m, int row) {
            int[] tags = m.parts().size() > 1 ? m.parts().get(1).toIntArray() : new int[0];
            return new Arrival(
                    client(m.sender()),
                    client(row),
                    new Payload(m.parts().head().toDoubleArray(), tags),
                    m.weight());
        }

        private int client(int row) {
            return row == Message.SERVER ? SERVER : clients.get(row);
        }

        private NDArray models(double[][] byClient) {
            return rows(
                    Arrays.stream(byClient).map(x -> Arrays.copyOf(x, width)).toArray(double[][]::new));
        }

        private NDArray rows(double[][] byClient) {
            return manager.create(clients.stream().map(i -> byClient[i]).toArray(double[][]::new));
        }

        private double[][] byClient(NDArray rows) {
            double[] flat = rows.toDoubleArray();
            double[][] all = new double[messages.clients()][Script.WIDTH];
            for (int row = 0; row < clients.size(); row++)
                System.arraycopy(flat, row * (int) rows.size(1), all[client(row)], 0, Script.WIDTH);
            return all;
        }
    }
}
