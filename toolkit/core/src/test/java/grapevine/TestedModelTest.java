package grapevine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import grapevine.algorithms.FedAvg;
import grapevine.algorithms.FineTunedFedAvg;
import grapevine.algorithms.LocalOnly;
import grapevine.core.Client;
import grapevine.core.ClientAlgorithm;
import grapevine.core.Federation;
import grapevine.core.MessageKind;
import grapevine.core.Server;
import grapevine.data.Digits;
import grapevine.inference.TrainedModel;
import grapevine.training.LocalLayers;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** A run shows and exports the models that its accuracy has tested. */
class TestedModelTest {
    private static final Experiment SERVED =
            Experiment.federated(2, 2).data(new Digits(200, 50, 0)).model("softmax");

    record AtServer(double learningRate) implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.server(s -> s.sendToClients("x", s.model().weights()));
            all.clients(me -> me.sendToServer(
                            "g", me.model().at(me.inbox("x").value()).rawGradient())
                    .as(MessageKind.SHARES));
            all.server(s -> s.model().step(learningRate, s.inbox("g").weightedMean()));
        }

        @Override
        public NDArray predict(Client me, Server server, NDArray inputs) {
            return server.model().apply(inputs);
        }
    }

    /** Adds the outputs of the untrained model, times a factor, to those of the personal one. */
    record Personal(double factor) implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.clients(me -> me.model("personal").train(0.1));
        }

        @Override
        public NDArray predict(Client me, NDArray inputs) {
            return me.model().apply(inputs).mul(factor).add(me.model("personal").apply(inputs));
        }
    }

    private static void assertSameWeights(TrainedModel expected, TrainedModel actual) {
        expected.weights()
                .forEach((name, numbers) ->
                        assertArrayEquals(numbers, actual.weights().get(name), 1e-5f, name));
    }

    private static String refusal(Executable call) {
        return assertThrows(IllegalArgumentException.class, call).getMessage();
    }

    @Test
    void theModelAtAServerIsScoredAndExported() {
        try (Run run = SERVED.algorithm(new AtServer(0.3)).run(5);
                Run same = SERVED.algorithm(new FedAvg(0.3)).run(5)) {
            assertEquals(run.accuracy(), run.scores().accuracy(), 1e-9);
            assertSameWeights(same.model(), run.model());
            assertSameWeights(same.model(), run.model(1));
        }
    }

    @Test
    void aClientsModelIsTheNetworkWithWhichItPredicts() {
        Experiment ring = Experiment.complete(2).data(new Digits(200, 50, 0)).model("softmax");
        try (Run run = ring.algorithm(new Personal(0)).run(3);
                Run same = ring.algorithm(new LocalOnly(0.1)).run(3)) {
            assertSameWeights(same.model(1), run.model(1));
            assertEquals(
                    "model() needs one model for all clients, got clients that predict differently; call model(client)",
                    refusal(run::model));
            assertEquals(
                    "scores() needs one model for all clients, got clients that predict differently; call"
                            + " scores(client)",
                    refusal(run::scores));
        }
    }

    @Test
    void aRuleThatNoNetworkFollowsIsNotExported() {
        try (Run run = SERVED.algorithm(new Personal(1)).run(1)) {
            assertEquals(
                    "model(client) needs predictions that are the outputs of one copy of the experiment's model, got"
                            + " others from the algorithm's predict; scores(client) follows these, and"
                            + " personalModel(client) is the client's model() alone",
                    refusal(() -> run.model(0)));
        }
    }

    @Test
    void localLayersHaveNoCommonModel() {
        try (Run run = SERVED.model("mlp(4)")
                .algorithm(new FedAvg(0.1))
                .trainWith(new LocalLayers(1))
                .run(1)) {
            assertEquals(
                    "model() needs one model for all clients, got clients with local layers; call model(client)",
                    refusal(run::model));
            for (Executable call : List.<Executable>of(run::scores, run::confusionChart))
                assertTrue(refusal(call).endsWith("(client)"));
        }
    }

    @Test
    void aPersonalModelIsNotTheTestedOne() {
        try (Run run = SERVED.dirichlet(0.1).algorithm(new FineTunedFedAvg()).run(2)) {
            assertSameWeights(run.model(), run.model(1));
            assertEquals(
                    run.state("personal")[1][0], run.personalModel(1).weights().get("1.weight")[0]);
        }
    }
}
