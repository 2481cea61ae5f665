package grapevine.combinations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.index.NDIndex;
import grapevine.algorithms.FedAvg;
import grapevine.algorithms.GossipSgd;
import grapevine.algorithms.GradientTracking;
import grapevine.algorithms.Scaffold;
import grapevine.base.Records;
import grapevine.core.Algorithm;
import grapevine.core.Client;
import grapevine.core.ClientAlgorithm;
import grapevine.core.Compression;
import grapevine.core.Federation;
import grapevine.core.Learner;
import grapevine.core.MessageKind;
import grapevine.core.Server;
import grapevine.training.LocalLayers;
import java.util.List;
import java.util.stream.Stream;

/** Four shipped algorithms, written client by client. */
final class ClientForms {
    private static final double RATE = 0.1;
    private static final List<Algorithm<?>> SHIPPED =
            List.of(new GossipSgd(RATE), new GradientTracking(RATE), new FedAvg(RATE), new Scaffold(RATE));

    private ClientForms() {}

    record Gossip() implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.clients(me -> {
                me.model().train(RATE);
                me.sendToNeighbors("model", me.model().weights());
            });
            all.clients(me -> me.model().set(me.inbox("model").weightedMean()));
        }
    }

    record Tracking() implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            double eta = all.scheduled(RATE);
            all.clients(me -> {
                NDArray zeros = me.model().weights().zerosLike();
                me.repeat(me.steps() - 1, k -> track(me, me.memory().get("y", zeros), eta));
                me.sendToNeighbors("tracker", me.memory().get("y", zeros)).as(MessageKind.SHARES);
            });
            all.clients(me -> {
                track(me, me.inbox("tracker").weightedMean(), eta);
                me.sendToNeighbors("model", me.model().weights());
            });
            all.clients(me -> me.model().set(me.inbox("model").weightedMean()));
        }

        private static void track(Client me, NDArray mixed, double eta) {
            NDArray g = me.model().gradient(), y = mixed.add(g).sub(me.memory().get("g", g.zerosLike()));
            me.memory().put("y", y);
            me.memory().put("g", g);
            me.model().set(me.model().weights().sub(y.mul(eta)));
        }
    }

    record Averaging() implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.server(Server::shareModel);
            all.clients(me -> {
                me.model().train(RATE);
                me.sendToServer("model", me.model().weights());
            });
            all.server(server -> server.model().set(server.inbox("model").weightedMean()));
        }
    }

    private static NDArray zeros(Server server) {
        return server.array(new double[server.model().layout().size()]);
    }

    /** With the shipped algorithm's rules for a defence and for a compressor without error feedback. */
    record Scaffolding(
            boolean ownStarts, boolean defended, boolean feedback, boolean localHead, Compression compression)
            implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.server(server -> {
                if (!ownStarts || server.memory().has("c")) download(server);
            });
            all.clients(me -> train(me, all.scheduled(RATE)));
            all.clients(me -> {
                NDArray change = me.memory().get("change");
                if (!defended && !feedback) change = me.uploaded("update").get(1);
                else if (localHead)
                    change.set(
                            new NDIndex("{}:", me.model().part("body").layout().size()), 0);
                if (me.arrived("update"))
                    me.memory()
                            .put("c", me.memory().get("c", change.zerosLike()).add(change));
                me.memory().remove("change");
            });
            all.server(server -> {
                boolean first = ownStarts && !server.memory().has("c");
                NDList mean = server.inbox("update").weightedMeans();
                server.model().set(mean.get(0));
                server.memory().put("c", common(server).add(mean.get(1).mul(server.participantsShare())));
                if (first) download(server);
            });

            if (ownStarts) all.clients(me -> me.inbox("c")); // the next round brings it again
        }

        private static NDArray common(Server server) {
            return server.memory().get("c", zeros(server));
        }

        private static void download(Server server) {
            server.shareModel();
            server.sendToClients("c", common(server));
        }

        private void train(Client me, double eta) {
            Learner model = me.model();
            NDArray x = model.weights(), c = me.inbox("c").valueOr(x.zerosLike());

            NDArray correction = c.sub(me.memory().get("c", x.zerosLike()));
            me.repeat(
                    me.steps(),
                    k -> model.set(
                            model.weights().sub(model.gradient().add(correction).mul(eta))));
            NDArray change = eta == 0
                    ? x.zerosLike()
                    : x.sub(model.weights()).div(me.steps() * eta).sub(c);
            if (!defended && !feedback && compression != null && compression.unbiased())
                change = change.div(1 + Math.max(0, compression.squaredError(x.size())));
            me.memory().put("change", change);
            me.sendToServer("update", model.weights(), defended ? change.sub(correction) : change)
                    .relativeTo(x, x.zerosLike());
        }
    }

    /** A case of one of the shipped algorithms that is not refused. */
    static Case drawn(long seed) {
        CaseGenerator generator = new CaseGenerator(seed);
        return Stream.generate(() -> generator.next(SHIPPED.get(Math.floorMod(seed, SHIPPED.size()))))
                .filter(ClientForms::runs)
                .findFirst()
                .orElseThrow();
    }

    /** Attackers and defences keep gossipUntil from ending. Where the shipped algorithm diverges, its twin has to. */
    private static boolean runs(Case c) {
        if (c.has("gossipUntil") && (c.has("attack") || c.has("consensus"))) return false;
        try {
            return !Trial.of(c).refused();
        } catch (IllegalStateException diverged) {
            assertThrows(diverged.getClass(), () -> Trial.of(twin(c)), c::code);
            return false;
        }
    }

    /** The case with its algorithm written client by client. */
    static Case twin(Case c) {
        boolean ownStarts = (c.has("differentStarts") && c.problem().hasData()) || c.problem() == Problem.BOWLS;
        boolean localHead = c.options().contains(new Option("trainWith", new LocalLayers(1)));
        Compression compression = (Compression) c.value("compress");
        List<ClientAlgorithm> twins = List.of(
                new Gossip(),
                new Tracking(),
                new Averaging(),
                new Scaffolding(
                        ownStarts,
                        c.has("consensus"),
                        compression != null && compression.remembers(),
                        localHead,
                        compression));
        return Records.with(c, "algorithm", twins.get(SHIPPED.indexOf(c.algorithm())));
    }

    /** The case and its twin give the same bytes, time and models. */
    static String check(Case c) {
        requireSame(c, twin(c));
        return "same";
    }

    private static void requireSame(Case c, Case twin) {
        Outcome expected = Trial.of(c).outcome(), found = Trial.of(twin).outcome();
        assertEquals(expected.bytes(), found.bytes(), "bytes");
        assertEquals(expected.time(), found.time(), 1e-9 * expected.time(), "time");
        // In float32, a compressor turns a last bit into a whole level or another coordinate, and later rounds spread
        // that.
        if (c.problem().hasData() && c.has("compress")) {
            expected = Outcome.of(c.experiment(), 1);
            found = Outcome.of(twin.experiment(), 1);
        }

        assertEquals(0, expected.modelDistance(found), c.problem().hasData() ? 1e-4 : 1e-8, "models");
        if (Trial.of(c).warnings().isEmpty())
            assertEquals(List.of(), Trial.of(twin).warnings());
    }
}
