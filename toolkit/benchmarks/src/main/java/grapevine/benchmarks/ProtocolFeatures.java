package grapevine.benchmarks;

import static grapevine.benchmarks.Feature.alone;

import ai.djl.ndarray.NDArray;
import grapevine.Experiment;
import grapevine.core.Client;
import grapevine.core.ClientAlgorithm;
import grapevine.core.Federation;
import grapevine.core.Gradients;
import grapevine.core.Inference;
import grapevine.core.Learner;
import grapevine.core.Server;
import grapevine.data.ByColumns;
import grapevine.tasks.Models;
import java.util.List;

/** Split and vertical learning, written client by client as in the manual. */
final class ProtocolFeatures {
    private static final int ROUNDS = 20, WIDTH = 16;

    static final List<Feature> ALL = List.of(
            alone(
                    "splitLearning",
                    "clients, 20 rounds",
                    4,
                    (n, _) -> rounds(clients(n).algorithm(new Split(0.1)))),
            alone(
                    "verticalLearning",
                    "clients, 20 rounds",
                    2,
                    (n, _) -> rounds(clients(n).partition(new ByColumns()).algorithm(new Vertical(0.1)))));

    private ProtocolFeatures() {}

    private static Experiment clients(int n) {
        return Experiment.federated(n, n)
                .data(Workload.noise("mlp", 4096, 20))
                .batch(Workload.BATCH)
                .evaluateEvery(Integer.MAX_VALUE);
    }

    private static Feature.Job rounds(Experiment experiment) {
        return () -> experiment.run(ROUNDS);
    }

    /** Each client trains its own body, and the server one head. */
    record Split(double learningRate) implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.clients(me -> me.sendToServer(
                    "features",
                    me.model().part("body").forward(me.batch(0).inputs()),
                    me.batch(0).labels()));
            all.server(server -> server.inbox("features").forEach(message -> {
                Learner head = server.model().part("head");
                head.forward(message.part(0));
                Gradients found = head.backward(outputs -> server.loss(outputs, message.part(1)));
                head.step(learningRate, found.weights());
                server.sendTo(message.sender(), "gradient", found.inputs());
            }));
            all.clients(me -> learn(me.model().part("body"), me, learningRate));
        }

        @Override
        public NDArray predict(Client me, Server server, NDArray inputs) {
            return server.model().part("head").apply(me.model().part("body").apply(inputs));
        }
    }

    /** Each client embeds its columns, and the server classifies the mean. */
    record Vertical(double learningRate) implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.clients(
                    me -> me.sendToServer("z", bottom(me).forward(me.batch(0).inputs())));
            all.server(server -> {
                Learner top = top(server);
                top.forward(server.inbox("z").weightedMean());
                Gradients found = top.backward(
                        outputs -> server.loss(outputs, server.batch(0).labels()));
                top.step(learningRate, found.weights());
                server.sendToClients("gradient", found.inputs().div(all.size()));
            });
            all.clients(me -> learn(bottom(me), me, learningRate));
        }

        @Override
        public NDArray predict(Inference all) {
            all.clients(me -> me.sendToServer("z", bottom(me).apply(all.inputs(me))));
            return all.byServer(server -> top(server).apply(server.inbox("z").weightedMean()));
        }

        private static Learner bottom(Client me) {
            return me.network("bottom " + me.id(), () -> Models.affine(WIDTH), me.inputShape());
        }

        private static Learner top(Server server) {
            return server.network("top", () -> Models.mlp(server.outputs(), WIDTH), WIDTH);
        }
    }

    /** A step along the gradient that the server has sent for the part's outputs. */
    private static void learn(Learner part, Client me, double learningRate) {
        part.step(learningRate, part.backward(me.inbox("gradient").value()).weights());
    }
}
