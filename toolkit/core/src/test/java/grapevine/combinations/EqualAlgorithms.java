package grapevine.combinations;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import grapevine.algorithms.FedAvg;
import grapevine.algorithms.FedNova;
import grapevine.algorithms.FedProx;
import grapevine.algorithms.GossipSgd;
import grapevine.attacks.ALittleIsEnough;
import grapevine.attacks.GaussianNoise;
import grapevine.attacks.InnerProductManipulation;
import grapevine.attacks.Mimic;
import grapevine.attacks.SignFlip;
import grapevine.channel.Choco;
import grapevine.channel.Qsgd;
import grapevine.channel.Quantized;
import grapevine.channel.RandomK;
import grapevine.channel.TopK;
import grapevine.consensus.Bucketing;
import grapevine.consensus.CentredClipping;
import grapevine.consensus.CoordinateMedian;
import grapevine.consensus.GeometricMedian;
import grapevine.consensus.NearestNeighbours;
import grapevine.consensus.TrimmedMean;
import grapevine.core.Algorithm;
import grapevine.core.Attack;
import grapevine.core.MessageKind;
import grapevine.core.Messages.Message;
import grapevine.core.NamedMessage;
import grapevine.core.Round;
import grapevine.graph.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The law that algorithms which are equal without faults, and send the same information, stay equal with them. */
final class EqualAlgorithms {
    private static final double RATE = 0.1;

    private EqualAlgorithms() {}

    enum Form {
        MODEL,
        NAMED_MODEL,
        UPDATE,
        UPLOADED_MODEL,
        UPLOADED_UPDATE,
        PUSHED_MODEL
    }

    /** Local SGD as users write it. */
    record LocalSgd(Form form) implements Algorithm<GossipSgd.State> {
        @Override
        public boolean stepsItself() {
            return true;
        }

        @Override
        public GossipSgd.State init(NDArray X0) {
            return new GossipSgd.State(X0);
        }

        @Override
        public GossipSgd.State step(GossipSgd.State state, Round round) {
            NDArray X = state.models(),
                    Y =
                            round.local()
                                    .descend(
                                            X,
                                            round.scheduled(RATE),
                                            round.local().steps());
            NamedMessage named = round.messages()
                    .named("model", form == Form.UPLOADED_UPDATE ? MessageKind.SHARES : MessageKind.MODEL);
            return new GossipSgd.State(
                    switch (form) {
                        case MODEL -> round.mix(Y);
                        case NAMED_MODEL -> named.mix(Y);
                        case UPDATE -> X.add(round.messages().mix(Y.sub(X), MessageKind.SHARES));

                        case UPLOADED_MODEL ->
                            X.zerosLike().add(moved(X.get(0), named.toServer(i -> new NDList(Y.get(i)))));
                        case UPLOADED_UPDATE ->
                            X.add(moved(
                                    X.get(0).zerosLike(),
                                    named.toServer(i -> new NDList(Y.get(i).sub(X.get(i))))));
                        case PUSHED_MODEL -> {
                            NDList rows = new NDList();
                            for (List<Message> inbox : named.send((i, j) -> new NDList(Y.get(i))))
                                rows.add(moved(Y.get(rows.size()), inbox));
                            yield NDArrays.stack(rows);
                        }
                    });
        }

        private static NDArray moved(NDArray own, List<Message> inbox) {
            NDArray x = own;
            for (Message one : inbox) x = x.add(one.parts().head().sub(own).mul(one.weight()));
            return x;
        }
    }

    /** A case for {@link #check}, whose algorithm is FedAvg or gossip SGD. */
    static Case drawn(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int n = Problem.CLIENTS;
        Topology graph = List.of(Topology.federated(n, n), Topology.federated(n, 5), Topology.complete(n))
                .get(random.nextInt(3));
        boolean served = graph.participants() > 0;
        Map<String, List<?>> values = new TreeMap<>(Map.of(
                "compress",
                        List.of(
                                new Quantized(3),
                                new Qsgd(7),
                                new RandomK(0.5),
                                new TopK(0.3),
                                new Choco(new Quantized(4), served ? 1 : 0.5)),
                "drop", List.of(0.2, 0.6),
                "churn", List.of(0.2),
                "localSteps", List.of(3),
                "consensus",
                        List.of(
                                new CoordinateMedian(),
                                new TrimmedMean(1),
                                new GeometricMedian(),
                                new Bucketing(),
                                new CentredClipping(0.1),
                                new CentredClipping(0.1).history(served),
                                new NearestNeighbours(1)),
                "attack",
                        Stream.of(
                                        new SignFlip(),
                                        new InnerProductManipulation(),
                                        new ALittleIsEnough(),
                                        new Mimic(),
                                        new GaussianNoise())
                                .map(Attack::onUpdates)
                                .toList()));
        if (!served) values.putAll(Map.of("staleness", List.of(1, 2), "reorder", List.of(0.3)));
        List<Option> options = new ArrayList<>();
        values.forEach((name, some) -> {
            if (random.nextBoolean()) options.add(new Option(name, some.get(random.nextInt(some.size()))));
        });
        Problem problem = random.nextInt(12) == 0 ? Problem.WIDE_PARABOLAS : Problem.PARABOLAS;
        return new Case(graph, problem, served ? new FedAvg(RATE) : new GossipSgd(RATE), options, seed);
    }

    static String check(Case c) {
        for (Algorithm<?> twin : twins(c))
            assertEquals(
                    0,
                    Trial.of(c)
                            .outcome()
                            .modelDistance(Outcome.of(c.experiment().algorithm(twin), c.rounds())),
                    1e-8,
                    twin::toString);
        return "same";
    }

    private static List<Algorithm<?>> twins(Case c) {
        List<Algorithm<?>> all = new ArrayList<>(List.of(new FedProx(RATE, 0), new LocalSgd(Form.MODEL)));
        boolean read = !c.has("consensus");
        all.add(new LocalSgd(Form.NAMED_MODEL));
        if (!c.served()) {
            // A message for one receiver has a copy for each link, and is forged by itself.
            boolean perLink = new GaussianNoise().onUpdates().equals(c.value("attack"))
                    || (c.has("compress") && (c.has("churn") || c.has("staleness") || c.has("reorder")));
            if (read && !perLink) all.add(new LocalSgd(Form.PUSHED_MODEL));
            return all;
        }
        all.addAll(List.of(new GossipSgd(RATE), new FedNova(RATE), new LocalSgd(Form.UPDATE)));

        if (read) all.addAll(List.of(new LocalSgd(Form.UPLOADED_MODEL), new LocalSgd(Form.UPLOADED_UPDATE)));
        return all;
    }
}
