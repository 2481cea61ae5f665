package grapevine.tasks;

import static grapevine.base.Records.require;

import ai.djl.nn.Block;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Different architectures for different clients. With k of them, client i has the one at position i mod k.
 *
 * <pre>{@code Experiment.federated(9, 9).model(new Architectures("mlp(16)", "mlp(128)", "leNet"))}</pre>
 *
 * <p>Weights cannot be averaged then, so this needs a {@link grapevine.core.ClientAlgorithm}, or clients that train alone.
 * Runs measure neither the mean model nor the distance between the models.
 *
 * <p>For your own blocks, write {@code new Architectures(List.of(() -> block, new Exported(file)))}. A narrow network
 * computes and sends only its own weights, but every client has a row as wide as the largest model, which {@code
 * run.models()} fills up with zeros. Batch normalisation has each client's own statistics. {@code server.model()},
 * {@code startFrom}, {@code LocalLayers}, {@code centralized()} and {@code play()} are refused.
 *
 * @param names of models, as {@code Experiment.model} takes them
 * @param blocks suppliers of uninitialised DJL blocks, which follow the named models
 */
public record Architectures(List<String> names, List<Supplier<? extends Block>> blocks) {

    public Architectures {
        require(
                names != null
                        && blocks != null
                        && Stream.concat(names.stream(), blocks.stream()).allMatch(Objects::nonNull),
                "Architectures needs names or suppliers of blocks, got null");
        require(!names.isEmpty() || !blocks.isEmpty(), "Architectures needs at least one model, got none");
        names.forEach(Models::named);
        names = List.copyOf(names);
        blocks = List.copyOf(blocks);
    }

    /** Models by name, such as {@code "mlp(16)", "leNet"}. */
    public Architectures(String... names) {
        this(names == null ? null : Arrays.asList(names), List.of());
    }

    /** Your own models, such as {@code List.of(() -> block, new Exported(file))}. */
    public Architectures(List<Supplier<? extends Block>> blocks) {
        this(List.of(), blocks);
    }

    @Override
    public String toString() {
        String named = names.stream().map(name -> '"' + name + '"').collect(Collectors.joining(", "));
        if (blocks.isEmpty()) return "new Architectures(" + named + ")";
        String own = blocks.stream()
                .map(block -> block instanceof Record made ? made.toString() : "() -> ...")
                .collect(Collectors.joining(", "));
        return "new Architectures(" + (names.isEmpty() ? "" : "List.of(" + named + "), ") + "List.of(" + own + "))";
    }
}
