package grapevine.simulation.internal.rounds;

import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import grapevine.core.Messages.Message;
import grapevine.simulation.internal.network.Envelope;
import grapevine.simulation.internal.network.MessageId;
import grapevine.simulation.internal.network.MessageRules;
import grapevine.simulation.internal.network.SilentNetwork;
import grapevine.simulation.internal.network.UsageRecorder;
import grapevine.simulation.internal.plan.RunPlan;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** The network of a step on trial. Nothing is sent, but the algorithm goes on as if it had neighbours and a server's answer. */
final class TrialNetwork extends SilentNetwork {

    private final RunPlan plan;

    TrialNetwork(RunPlan plan, int rows) {
        super(rows, new UsageRecorder(plan, 0));
        this.plan = plan;
    }

    @Override
    public List<Message> toServer(IntFunction<NDList> upload, MessageRules rules, NDManager scope) {
        List<Envelope> all = IntStream.range(0, rows)
                .boxed()
                .flatMap(row -> envelope(row, upload.apply(row), scope).stream())
                .toList();
        return all.stream()
                .map(one -> new Message(one.sender(), one.parts(), 1.0 / all.size()))
                .toList();
    }

    @Override
    public List<List<Message>> fromServer(IntFunction<NDList> answer, MessageRules rules, NDManager scope) {
        return IntStream.range(0, rows)
                .mapToObj(row -> envelope(row, answer.apply(row), scope).stream()
                        .map(one -> new Message(Message.SERVER, one.parts(), 1))
                        .toList())
                .toList();
    }

    private static Optional<Envelope> envelope(int row, NDList parts, NDManager scope) {
        return Envelope.of(new MessageId(MessageId.UNNAMED, 0), row, row, parts, scope);
    }

    @Override
    public List<Integer> neighbors(int row, boolean outgoing) {
        if (plan.served()) return List.of();
        return rows == plan.clients() ? plan.mixing().usual().topology().neighbors(row) : List.of(1 - row);
    }

    @Override
    public boolean reachesServer() {
        return true;
    }
}
