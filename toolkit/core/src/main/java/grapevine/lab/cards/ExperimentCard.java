package grapevine.lab.cards;

import grapevine.base.Change;
import grapevine.charts.card.CardPart;
import grapevine.charts.card.ShadedMatrix;
import grapevine.charts.card.ShadedMatrix.Axis;
import grapevine.charts.play.Thumbnails;
import grapevine.core.text.NumberText;
import grapevine.data.ByClient;
import grapevine.data.Dataset;
import grapevine.graph.Topology;
import grapevine.inference.models.ExampleTable;
import grapevine.lab.setup.FromData;
import grapevine.lab.setup.Given;
import grapevine.lab.setup.Setup;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/** The card of an experiment: its graph, a few examples, the label split and all settings. */
public final class ExperimentCard {

    private static final int EXAMPLES = 5;
    private static final int MOST_CLIENTS = 1000, MOST_EXAMPLES = 200_000; // that are split in a blink

    private ExperimentCard() {}

    public static CardPart of(String title, Setup setup, LoadedData loaded) {
        List<CardPart> pictures = new ArrayList<>(List.of(graph(setup)));
        Optional<Dataset> data = Optional.empty();
        if (setup.learning() instanceof FromData from) {
            data = loaded.of(from.data());
            pictures.add(data.map(read -> examples(read, from.shift() != null))
                    .orElse(CardPart.section(
                            "Data", CardPart.note("They are not in memory; labelsChart() loads them."))));
            data.filter(read -> !read.masked())
                    .ifPresent(read -> pictures.add(CardPart.section(
                            "Training examples by " + (read.numeric() ? "target" : "class"),
                            split(setup, from, read))));
        }
        return CardPart.card(title, CardPart.column(pictures), SettingsTable.of("Settings", setup, data));
    }

    private static CardPart graph(Setup setup) {
        Topology graph = setup.centralized() ? Topology.single() : setup.topology();
        boolean whole = Thumbnails.fits(graph);
        // Named clients may get other numbers when they are matched with the data's sites.
        BitSet attackers = setup.attackers() != null
                        && whole
                        && graph.names().isEmpty()
                        && setup.attackers().clients() < graph.clients()
                ? setup.attackers().among(graph.clients(), setup.streams())
                : new BitSet();
        return CardPart.section(
                NumberText.count(graph.clients(), "client"),
                CardPart.image(
                        "svg+xml",
                        Thumbnails.graph(graph, attackers::get),
                        Thumbnails.SIDE,
                        Thumbnails.SIDE,
                        graph.name()),
                CardPart.note(
                        graph.participants() > 0
                                ? NumberText.count(graph.participants(), "participant") + " a round"
                                : ""),
                new CardPart(
                        CardPart.note(
                                        !whole
                                                ? "Only a few are drawn."
                                                : attackers.isEmpty() ? "" : "Attackers are orange.")
                                .html(),
                        ""));
    }

    private static CardPart examples(Dataset data, boolean shifted) {
        return CardPart.section(
                "Data: " + data.name() + (shifted ? ", before the shift" : ""),
                ExampleTable.training(data, EXAMPLES),
                CardPart.note(NumberText.count(data.train().size(), "training example")),
                CardPart.note(NumberText.count(data.test().size(), "test example")),
                CardPart.note("inputs of shape " + data.shape()));
    }

    private static CardPart split(Setup setup, FromData from, Dataset data) {
        int clients = setup.topology().clients();
        if (!from.data().forSeed(setup.seed()).equals(from.data()))
            return CardPart.note("Each seed has its own data; call labelsChart().");
        FromData inMemory = Change.of(Change.of(from, FromData::data).to(new Given(data)), FromData::model)
                .to(null);
        try {
            if (clients > MOST_CLIENTS
                    || from.partition().dealt(clients, data.train().size()) > MOST_EXAMPLES)
                return CardPart.note("So large a split takes a while; call labels().");
            int[][] counts = inMemory.labels(clients, setup.centralized(), setup.streams());
            boolean sites =
                    from.partition() instanceof ByClient && data.clients().size() == counts.length;
            return ShadedMatrix.of(
                    "client",
                    sites ? new Axis(counts.length, data.clients()::get) : Axis.numbered(counts.length),
                    new Axis(data.classes().size(), data.classes()::get),
                    (client, label) -> counts[client][label]);
        } catch (IllegalArgumentException unfinished) { // a later call may still make the settings fit
            return CardPart.note(String.valueOf(unfinished.getMessage()));
        }
    }
}
