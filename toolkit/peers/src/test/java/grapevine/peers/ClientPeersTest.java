package grapevine.peers;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import grapevine.Experiment;
import grapevine.core.Client;
import grapevine.core.ClientAlgorithm;
import grapevine.core.Federation;
import grapevine.data.Digits;
import grapevine.tasks.Architectures;
import grapevine.training.Momentum;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Real peers with algorithms that are written client by client. */
class ClientPeersTest {
    private static final Experiment DIGITS =
            Experiment.ring(3).data(new Digits(300, 100, 0)).dirichlet(0.5).model("mlp(8)");

    /** Sends a further network, which teaches the model, and remembers a number. */
    record Proxy() implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.clients(me -> {
                var proxy = me.network("proxy", "mlp(4)");
                double rate = me.memory().get("rate", 0.1);
                me.memory().put("rate", 0.9 * rate);
                proxy.train(rate);
                me.model().train(rate, pass -> pass.loss()
                        .add(me.model()
                                .apply(pass.inputs())
                                .sub(proxy.apply(pass.inputs()))
                                .square()
                                .mean()));
                me.sendToNeighbors("proxy", proxy.weights());
            });
            all.clients(
                    me -> me.network("proxy", "mlp(4)").set(me.inbox("proxy").weightedMean()));
        }
    }

    record ToTheNext() implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.clients(me -> me.sendTo((me.id() + 1) % 3, "model", me.model().weights()));
        }
    }

    record OwnRule() implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.clients(me -> me.model().train(0.1));
        }

        @Override
        public NDArray predict(Client me, NDArray inputs) {
            return me.model().apply(inputs).neg();
        }
    }

    @Test
    @Tag("slow")
    void furtherNetworksAndMemoryAreThoseOfTheSimulation() {
        Experiment experiment = DIGITS.trainWith(new Momentum(0.5)).algorithm(new Proxy());
        double[][] simulated = experiment.run(6).models();
        double[][] real = Peers.onThisMachine(experiment)
                .timeout(TestSites.LONGER_THAN_A_TEST)
                .run(6)
                .models();
        for (int i = 0; i < 3; i++) assertArrayEquals(simulated[i], real[i], 1e-4);
    }

    @Test
    void whatPeersCannotDoIsRefusedBeforeTheFirstRound() {
        for (Experiment experiment : List.of(
                DIGITS.algorithm(new ToTheNext()),
                DIGITS.algorithm(new OwnRule()),
                DIGITS.model(new Architectures("mlp(4)", "mlp(8)")).algorithm(new Proxy()))) {
            String message = assertThrows(IllegalArgumentException.class, () -> Peers.onThisMachine(experiment)
                            .run(2))
                    .getMessage();
            assertTrue(message.contains("real peers need "), message);
        }
    }
}
