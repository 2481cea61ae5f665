package grapevine.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import grapevine.core.ClientAlgorithm;
import grapevine.core.Federation;
import grapevine.data.Digits;
import grapevine.fixtures.Refusals;
import grapevine.graph.Topology;
import java.util.Arrays;
import java.util.List;

/** What the tests of algorithms in phases share. */
final class ClientFixtures {
    static final Experiment DIGITS = Experiment.ring(4)
            .data(new Digits(200, 60, 0))
            .model("mlp(8)")
            .batch(8)
            .evaluateEvery(1000);
    static final Experiment SERVED = DIGITS.topology(Topology.federated(6, 3));

    private ClientFixtures() {}

    record Gossip(double learningRate) implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.clients(me -> {
                me.model().train(learningRate);
                me.sendToNeighbors("model", me.model().weights());
            });
            all.clients(me -> me.model().set(me.inbox("model").weightedMean()));
        }
    }

    /** FedAvg on some parts of the model. */
    record Averaging(double learningRate, List<String> parts) implements ClientAlgorithm {
        Averaging(double learningRate) {
            this(learningRate, List.of("head", "body"));
        }

        @Override
        public void round(Federation all) {
            String[] names = parts.toArray(String[]::new);
            all.server(server -> server.shareModel(names));
            all.clients(me -> {
                me.model().train(learningRate);
                me.sendToServer("model", me.model().part(names).weights());
            });
            all.server(server ->
                    server.model().part(names).set(server.inbox("model").weightedMean()));
        }
    }

    static void assertRows(double[][] expected, double[][] found, double tolerance) {
        assertEquals(expected.length, found.length);
        for (int i = 0; i < expected.length; i++) assertArrayEquals(expected[i], found[i], tolerance, "row " + i);
    }

    static void assertRefusal(String part, Experiment experiment) {
        String message = Refusals.refusal(() -> experiment.run(2));
        assertTrue(message.contains(part), message);
    }

    static double[] column(double[][] rows) {
        return Arrays.stream(rows).mapToDouble(row -> row[0]).toArray();
    }
}
