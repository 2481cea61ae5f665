package grapevine.training;

import static grapevine.base.Records.require;

import grapevine.base.Quoted;
import grapevine.core.LocalParameters;
import grapevine.core.networks.LayeredNames;
import grapevine.core.networks.NamePatterns;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Personalisation layers (FedPer): each client keeps some layers to itself, and the clients share only the others.
 *
 * <pre>
 *   mix([A_shared, A_local]) = [W A_shared, A_local]                             (1)
 * </pre>
 *
 * <p>The algorithm trains local layers like all others, but they are never sent. This helps if the clients' labels follow
 * different rules, and it hurts if they follow one rule and have few examples each. Judge such a run by the model that
 * each client uses, {@code run.model(client)}, on its own test rows.
 *
 * <pre>{@code
 *   recipe.trainWith(new LocalLayers(1));              // the last layer
 *   recipe.trainWith(new LocalLayers("1", "3.bias"));  // by the names in run.model(0).weights()
 * }</pre>
 *
 * <p>Arivazhagan, Aggarwal, Singh, Choudhary, <a href="https://arxiv.org/abs/1912.00818">Federated Learning with
 * Personalization Layers</a>, 2019.
 *
 * <p>A client that sits out a round keeps its local layers. With a server, a round takes time only for its
 * participants, and a model takes memory once for each client that has taken part. Measurements treat local layers as follows:
 *
 * <ul>
 *   <li>{@code run.model(client)}, {@code OwnTestScores}, {@code SiteScores} and {@code SiteGains} use each client's
 *       own model.
 *   <li>{@code accuracy} tests each client's model on the test examples of all sites.
 *   <li>{@code run.model()} and {@code run.scores()} are refused. {@code meanModelAccuracy} averages the local layers
 *       too, which gives a model that no client uses.
 *   <li>{@code consensusDistance}, {@code V}, {@code E_t}, {@code gossipUntil} and {@code trigger} measure only the
 *       shared layers.
 *   <li>A fork with other local layers keeps the models, and starts the rest of the algorithm's state anew.
 * </ul>
 *
 * @param last how many of the last layers with trained parameters are local; 0: only the named ones
 * @param names of further parameters, such as {@code 3.bias}, or of layers and blocks, such as {@code 3}, or patterns as in {@link grapevine.core.Learner#part}, such as {@code lora_B}
 */
public record LocalLayers(int last, List<String> names) implements LocalParameters {

    public LocalLayers {
        require(
                names != null && names.stream().allMatch(Objects::nonNull),
                "LocalLayers(names) needs names of layers, got null");
        require(
                last > 0 || (last == 0 && !names.isEmpty()),
                "LocalLayers(last) needs last >= 1 or the name of a layer, got " + last);
        names = List.copyOf(names);
    }

    /** The last layers to run that have trained parameters; a normalisation counts as a layer. */
    public LocalLayers(int last) {
        this(last, List.of());
    }

    /** Parameters, layers or blocks by name. */
    public LocalLayers(String... names) {
        this(0, names == null ? null : Arrays.asList(names));
    }

    @Override
    public List<String> among(List<String> parameters) {
        List<List<Integer>> layers = LayeredNames.layers(parameters);
        Set<String> named = new HashSet<>();
        for (String name : names) {
            List<String> found = parameters.stream()
                    .filter(NamePatterns.among(parameters, name))
                    .toList();
            if (found.isEmpty())
                throw new IllegalArgumentException(
                        "LocalLayers(names) needs trained layers or parameters of the model, "
                                + NamePatterns.listed(parameters) + ", got " + Quoted.of(name)
                                + "; run.model(0).weights().keySet() lists the names");
            named.addAll(found);
        }
        List<String> ofLast = layers.stream()
                .skip(Math.max(0, layers.size() - last))
                .flatMap(List::stream)
                .map(parameters::get)
                .toList();
        return parameters.stream()
                .filter(parameter -> ofLast.contains(parameter) || named.contains(parameter))
                .toList();
    }
}
