package grapevine.lab.cards;

import grapevine.charts.card.CardCell;
import grapevine.charts.card.CardPart;
import grapevine.charts.card.CardTable;
import grapevine.checkpoint.parts.SavedTimeline.TimedRound;
import grapevine.core.Messages.Message;
import grapevine.core.text.NumberText;
import grapevine.core.traits.ReceivedMessage;
import grapevine.simulation.Simulation;
import grapevine.simulation.network.RoundLog;
import grapevine.simulation.plan.RunPlan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;

/** What reached a client or its server in a round, and what did not. */
final class InboxSection {

    private static final int ROWS = 25, NAMED = 12;

    private final VectorColumns columns;
    private final RoundLog log;
    private final int round;
    private final SortedMap<Integer, List<List<CardCell>>> bySender = new TreeMap<>();
    private final Map<CardCell, SortedSet<Integer>> byFate = new LinkedHashMap<>();

    private InboxSection(VectorColumns columns, RoundLog log, int round) {
        this.columns = columns;
        this.log = log;
        this.round = round;
    }

    static CardPart of(Simulation<?> loop, int client, VectorColumns columns) {
        RunPlan plan = loop.plan();
        InboxSection inbox = new InboxSection(columns, loop.lastRound().details(), loop.round());
        List<ReceivedMessage> arrived = loop.lastRound().to(client);
        arrived.forEach(message -> inbox.add(message, plan.pairwise()));
        List<RoundLog.Missing> missing = inbox.log.missingAt(client);
        for (RoundLog.Missing one : missing)
            inbox.addWithout(
                    one.sender(),
                    (one.dropped() ? "dropped" : "still in transit")
                            + (plan.lateness() > 0 ? ", sent in round " + one.round() : ""),
                    one.dropped());
        if (!plan.served() && !plan.pairwise()) {
            IntPredicate available = loop.available(loop.round() - 1);
            for (int j : plan.mixing().usual().topology().neighbors(client))
                if (!inbox.bySender.containsKey(j))
                    inbox.addWithout(
                            j,
                            !available.test(j)
                                    ? "was absent"
                                    : plan.mixing().availability().joined(j, client, loop.round() - 1)
                                            ? "sent it nothing"
                                            : "was beyond a network partition",
                            false);
        }
        int missed = Optional.ofNullable(plan.mixing().timeline().rounds().get(loop.round() - 1))
                .map(TimedRound::missed)
                .orElse(0);
        return CardPart.section(
                plan.served() ? "What reached the server" : "What reached it",
                inbox.table(
                        NumberText.count(arrived.size(), "message") + " arrived, and " + missing.size() + " did not."),
                CardPart.note(
                        missed == 0
                                ? ""
                                : "The server went on without " + NumberText.count(missed, "client")
                                        + " that had not finished."));
    }

    /** An exchange of a pair may last while others do their rounds, which makes none of its messages late. */
    private void add(ReceivedMessage message, boolean pairwise) {
        int late = pairwise ? 0 : round - message.round(), stale = log.staleness(message.sender());
        StringJoiner words =
                new StringJoiner(", ").add(late == 0 ? "arrived" : NumberText.count(late, "round") + " late");
        if (stale > 0) words.add("from a model " + NumberText.count(stale, "round") + " old");
        if (!message.fault().isEmpty()) words.add(message.fault());
        CardCell fate = CardCell.words(words.toString())
                .shaded(late + stale > 0 || !message.fault().isEmpty() ? -0.6 : 0);
        for (int part = 0; part < message.parts().size(); part++)
            add(
                    message.sender(),
                    fate,
                    columns.row(
                            message.parts().get(part),
                            sender(message.sender()),
                            CardCell.words(name(
                                    message.name(),
                                    message.call(),
                                    part,
                                    message.parts().size())),
                            fate,
                            CardCell.number(message.weight())));
    }

    /** Such as {@code tracker} or {@code message 0, array 1}. */
    static String name(String name, int call, int part, int parts) {
        return (name.isEmpty() ? "message " + call : name) + (parts > 1 ? ", array " + part : "");
    }

    private void addWithout(int sender, String why, boolean fault) {
        CardCell fate = fault
                ? CardCell.words(why).shaded(-0.6).bold()
                : CardCell.words(why).pale();
        add(sender, fate, List.of(sender(sender), CardCell.EMPTY, fate));
    }

    private static CardCell sender(int sender) {
        return CardCell.words(sender == Message.SERVER ? "server, to this client" : "client " + sender);
    }

    private void add(int sender, CardCell fate, List<CardCell> row) {
        byFate.computeIfAbsent(fate, first -> new TreeSet<>()).add(sender);
        bySender.computeIfAbsent(sender, first -> new ArrayList<>()).add(row);
    }

    private CardPart table(String totals) {
        List<List<CardCell>> rows =
                bySender.values().stream().flatMap(List::stream).toList();
        if (rows.isEmpty()) return CardPart.note("Nothing was sent to it.");
        CardTable table = columns.table("from", "", "", "link's weight");
        for (int k : CardTable.ends(rows.size(), ROWS))
            table.row(k == CardTable.GAP ? List.of(CardCell.GAP) : rows.get(k));
        CardPart numbers = CardPart.column(List.of(
                table.part(),
                CardPart.note(rows.size() > ROWS ? totals + " received(client) lists all arrivals." : "")));
        return columns.isSample()
                ? CardPart.column(List.of(fates(), numbers.folded("Each message in numbers")))
                : numbers;
    }

    /** Whose messages arrived, and whose did not. The text form has that in its unfolded table. */
    private CardPart fates() {
        CardTable table = new CardTable();
        byFate.forEach((fate, senders) -> table.row(CardCell.words(names(senders)), fate));
        return new CardPart(table.part().html(), "");
    }

    private static String names(SortedSet<Integer> senders) {
        List<String> clients = senders.stream()
                .filter(j -> j != Message.SERVER)
                .map(String::valueOf)
                .toList();
        String named = clients.size() > NAMED
                ? NumberText.count(clients.size(), "client")
                : (clients.size() > 1 ? "clients " : "client ") + String.join(", ", clients);
        if (!senders.contains(Message.SERVER)) return named;
        return sender(Message.SERVER).text() + (clients.isEmpty() ? "" : "; " + named);
    }
}
