package grapevine.benchmarks;

import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Activation;
import ai.djl.nn.Block;
import ai.djl.nn.Blocks;
import ai.djl.nn.SequentialBlock;
import ai.djl.nn.convolutional.Conv2d;
import ai.djl.nn.core.Linear;
import ai.djl.nn.pooling.Pool;
import grapevine.Experiment;
import grapevine.data.TextSource;
import grapevine.data.Texts;
import grapevine.privacy.DpSgd;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.openjdk.jmh.runner.options.Options;

/** Networks that users bring, each beside the same round in PyTorch, or in Opacus if it is private. */
final class NetworksReport extends PeerReport {
    static final String NAME = "Networks";

    private static final String PRIVATE = "Private", TRANSFORMER = "transformer";
    private static final Map<String, Supplier<Block>> ACTIVATIONS = Map.of(
            "relu",
            Activation::reluBlock,
            "tanh",
            Activation::tanhBlock,
            "gelu",
            Activation::geluBlock,
            "mish",
            Activation::mishBlock);
    private static final List<String> ROWS = List.of( // the peers' scripts know them, without the ending Exported
            "relu",
            "tanh",
            "gelu",
            "reluExported",
            "reluPrivate",
            "tanhPrivate",
            "mishPrivate",
            "resNet8",
            "resNet8Private",
            "resNet20",
            "resNet20BatchNorm",
            "resNet20BatchNormExported",
            "resNet18",
            TRANSFORMER,
            TRANSFORMER + PRIVATE);

    /** Random letters. */
    private record Letters() implements TextSource {
        @Override
        public Texts texts() {
            SplittableRandom random = new SplittableRandom(0);
            List<Texts.Example> all = Stream.generate(
                            () -> random.ints(62, 'a', 'z').mapToObj(Character::toString))
                    .limit(4096 + 2) // each is one passage, with the empty line after it
                    .map(letters -> new Texts.Example(letters.collect(Collectors.joining()), 0))
                    .toList();
            return new Texts(
                    "letters", List.of("text", "none"), List.of(), all.subList(2, all.size()), all.subList(0, 2));
        }
    }

    /** A block has several rounds, since it ends in a measurement. */
    NetworksReport(Options line) {
        super(
                NAME,
                line,
                ROWS.stream().map(NetworksReport::trial).toList(),
                new Budget(0, 8, 3, 3, 120, 0.75),
                new Budget(0, 0.5, 3, 2, 120, 0.75));
    }

    private static Trial trial(String row) {
        if (row.equals(TRANSFORMER + PRIVATE))
            return Trial.against(
                    row,
                    "with DpSgd, to without",
                    () -> experiment(TRANSFORMER).trainWith(new DpSgd(1, 1)),
                    () -> experiment(TRANSFORMER));
        return Trial.of(row, "ring(8).gossipSgd()", () -> experiment(row));
    }

    private static Experiment experiment(String row) {
        if (row.equals(TRANSFORMER))
            return Experiment.ring(8).data(new Letters()).model(row).batch(8).gossipSgd(0.001);
        String network = row.replace(EXPORTED, "").replace(PRIVATE, "");
        Experiment ring = Experiment.ring(8)
                .data(Workload.noise(network, 4096, 16))
                .batch(Workload.BATCH)
                .gossipSgd(0.001);
        if (row.endsWith(EXPORTED)) return ring.model(Peer.exported("torch_networks.py", network));
        Experiment plain = ACTIVATIONS.containsKey(network)
                ? ring.model(() -> small(ACTIVATIONS.get(network)))
                : ring.model(network);
        return row.endsWith(PRIVATE) ? plain.trainWith(new DpSgd(1, 1)) : plain;
    }

    private static Block small(Supplier<Block> activation) {
        SequentialBlock network = new SequentialBlock();
        for (int filters : new int[] {6, 16})
            network.add(Conv2d.builder()
                            .setFilters(filters)
                            .setKernelShape(new Shape(5, 5))
                            .build())
                    .add(activation.get())
                    .add(Pool.maxPool2dBlock(new Shape(2, 2)));
        return network.add(Blocks.batchFlattenBlock())
                .add(Linear.builder().setUnits(120).build())
                .add(activation.get())
                .add(Linear.builder().setUnits(10).build());
    }

    @Override
    String caption() {
        return """
                Noise in the shape of CIFAR-10, batches of 32, no measurements.
                relu, tanh, gelu, mish: two 5x5 convolutions with max-pooling, and two dense layers; mish has no fast path.
                Exported: written in PyTorch. Private: with DpSgd; Opacus takes the steps and mixes nothing.
                transformer: on random letters, in batches of 8 passages of 64.
                """;
    }

    @Override
    Function<String, List<Peer>> peers() throws InterruptedException {
        List<Peer> torch = Peer.find("PyTorch", "torch"), opacus = Peer.find("Opacus", "opacus");
        return row -> row.endsWith(PRIVATE) ? opacus : torch;
    }
}
