package grapevine.simulation.network;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import grapevine.checkpoint.parts.SavedNetwork.Kept;
import grapevine.core.Batch;
import grapevine.core.Consensus;
import grapevine.core.Messages.Message;
import grapevine.core.traits.ReceivedMessage;
import grapevine.simulation.links.DamagedMessages;
import grapevine.simulation.links.Delivery;
import grapevine.simulation.links.FaultDraws;
import grapevine.simulation.plan.RunPlan;
import grapevine.simulation.state.Rows;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Copies of the messages that arrived in the last complete round. It only watches: it sends and counts nothing. */
public final class MessageLog {
    private final RunPlan plan;
    private final NDManager base;
    private Page last;

    /**
     * What arrived in one call of an exchange.
     *
     * @param clients of the rows
     * @param round in which it was sent, from 0
     * @param before the same for messages that were overtaken
     * @param name empty if it has none
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared or changed
    private record Call(
            Delivery delivery,
            int[] clients,
            int round,
            int before,
            NDList rows,
            DamagedMessages damaged,
            String name) {}

    public MessageLog(RunPlan plan, NDManager base) {
        this.plan = plan;
        this.base = base;
        last = new Page();
    }

    /** What one round adds. It has to be {@linkplain #end ended} or closed. */
    public final class Page implements AutoCloseable {
        private final NDManager copying = base.newSubManager();
        private final List<IntFunction<List<ReceivedMessage>>> arriving = new ArrayList<>();
        public final RoundLog details = new RoundLog(plan, copying);

        /** Rows for all neighbours have arrived. The other arguments are those of {@link Call}. */
        void add(String name, int[] clients, Arrival arrival, int round, int before) {
            DamagedMessages damaged = arrival.damaged().with(parts -> copies(parts, copying));
            Call call = new Call(
                    arrival.links().delivery(),
                    clients,
                    round,
                    before,
                    copies(arrival.received(), copying),
                    damaged,
                    name);
            arriving.add(client -> to(client, call));
        }

        /** Each client's defence merges its own rows with the messages that were added last. */
        void defended(Consensus how, String name, int[] clients, NDList own, Delivery links) {
            IntFunction<Stream<DefenceInput.Row>> received = newestRows(parts -> parts);
            IntFunction<Optional<List<double[]>>> kept = details.rows(clients, own);
            details.defended(client -> kept.apply(client).map(parts -> {
                int i = Arrays.binarySearch(clients, client);
                Stream<DefenceInput.Row> others = received.apply(client).filter(row -> row.sender() != client);
                return new DefenceInput(
                        how,
                        name,
                        Stream.concat(Stream.of(new DefenceInput.Row(client, links.weight(i, i), parts)), others)
                                .toList(),
                        Optional.empty());
            }));
        }

        /** The server's defence merges some parts of the messages that were added last. */
        void defendedAtServer(Consensus how, String name, int from, int to, Optional<NDArray> around) {
            IntFunction<Stream<DefenceInput.Row>> uploads = newestRows(parts -> parts.subList(from, to));
            Optional<double[]> centre = around.map(Rows::doubles);
            details.defended(client -> Optional.of(new DefenceInput(
                    how, DefenceInput.name(name, from), uploads.apply(client).toList(), centre)));
        }

        private IntFunction<Stream<DefenceInput.Row>> newestRows(UnaryOperator<List<double[]>> parts) {
            IntFunction<List<ReceivedMessage>> newest = arriving.get(arriving.size() - 1);
            return client -> newest.apply(client).stream()
                    .map(one -> new DefenceInput.Row(one.sender(), one.weight(), parts.apply(one.parts())));
        }

        /** Messages for single receivers have arrived. */
        void add(String name, Collection<Kept> arrived) {
            List<Kept> copies = arrived.stream()
                    .map(one -> one.with(copies(one.parts(), copying)))
                    .toList();
            arriving.add(client -> copies.stream()
                    .filter(one -> one.receiver() == client || one.receiver() == Message.SERVER)
                    .map(one -> new ReceivedMessage(
                            one.sender(),
                            one.round() + 1,
                            0,
                            one.weight(),
                            one.fault(),
                            one.parts().stream()
                                    .map(part -> part.isEmpty() ? new double[0] : Rows.doubles(part))
                                    .toList(),
                            name))
                    .toList());
        }

        /** The round took place. */
        public void end() {
            last.copying.close();
            last = this;
        }

        /** Forgets the round, unless it took place. */
        @Override
        public void close() {
            if (last != this) copying.close();
        }
    }

    /** What else happened in the last round. */
    public RoundLog details() {
        return last.details;
    }

    /** The first mini-batch of the last round in which a client has a row. */
    public Optional<Batch> firstBatch(int client) {
        return last.details.learning.stream()
                .filter(batch -> IntStream.of(batch.clients()).anyMatch(one -> one == client))
                .findFirst();
    }

    /** The positions of the examples behind each gradient that a client took in the last round. */
    public List<int[]> batchesOf(int client) {
        return last.details.learning.stream()
                .flatMap(batch -> IntStream.range(0, batch.clients().length)
                        .filter(row -> batch.clients()[row] == client)
                        .mapToObj(row -> batch.samples()[row].clone()))
                .toList();
    }

    private static NDList copies(NDList parts, NDManager owner) {
        return Rows.copies(Rows.read(parts), owner);
    }

    /** What a client received, by sender. With a server, that is what the server received. */
    public List<ReceivedMessage> to(int client) {
        BitSet attackers = plan.attacking();
        List<ReceivedMessage> all = new ArrayList<>();
        Map<Integer, Integer> counts = new HashMap<>();
        for (IntFunction<List<ReceivedMessage>> call : last.arriving)
            for (ReceivedMessage one : call.apply(client)) {
                boolean attacker = one.sender() >= 0
                        && attackers.get(one.sender())
                        && plan.attackers().activeIn(one.round() - 1);
                all.add(new ReceivedMessage(
                        one.sender(),
                        one.round(),
                        counts.merge(one.sender(), 1, Integer::sum) - 1,
                        one.weight(),
                        joined(attacker ? "from an attacker" : "", one.fault()),
                        one.parts(),
                        one.name()));
            }
        all.sort(Comparator.comparingInt(ReceivedMessage::sender));
        return all;
    }

    /** Overtaken shares come first, and then the message of each sender, changed by the last of its faults. */
    private List<ReceivedMessage> to(int client, Call call) {
        Delivery links = call.delivery();
        int i = links.receiver(call.clients(), client);
        List<ReceivedMessage> all = new ArrayList<>();
        if (i < 0) return all;
        try (NDManager scope = base.newSubManager()) {
            NDList rows = views(call.rows(), scope);
            DamagedMessages damaged = call.damaged().with(parts -> views(parts, scope));
            Map<Integer, Delivery.Odd> changes = new HashMap<>();
            for (Delivery.Odd odd : damaged.changes(links)) {
                if (odd.receiver() != i || (odd.overtaken() && damaged.before() == null)) continue;
                if (odd.kind() != Delivery.Kind.EXTRA) changes.put(odd.sender(), odd);
                else all.add(message(call, i, odd.sender(), odd.weight(), odd, damaged.heard(odd, rows)));
            }
            links.arrivalsAt(i).forEach(j -> {
                Delivery.Odd odd = changes.get(j);
                NDList parts = odd == null ? Rows.windows(rows, j, scope) : damaged.heard(odd, rows);
                all.add(message(call, i, j, links.weight(i, j), odd, parts));
            });
        }
        return all;
    }

    /** @param odd how the message from row j to row i differs from what was just sent; null: not at all */
    private static ReceivedMessage message(Call call, int i, int j, double weight, Delivery.Odd odd, NDList parts) {
        boolean late = odd != null && odd.overtaken();
        String fault = fault(odd, !late && duplicated(call.damaged().faultDraws(), i, j));
        int round = 1 + (late ? call.before() : call.round());
        return new ReceivedMessage(
                call.clients()[j],
                round,
                0,
                weight,
                fault,
                parts.stream().map(Rows::doubles).toList(),
                call.name());
    }

    static boolean duplicated(FaultDraws draws, int receiver, int sender) {
        return draws != null && draws.duplicates(receiver, sender);
    }

    static String fault(Delivery.Odd odd, boolean duplicated) {
        String onLink = odd == null
                ? ""
                : switch (odd.kind()) {
                    case OLD, EXTRA -> "overtaken";
                    case FLIPPED -> "bit flipped";
                    case CORRUPTED -> "corrupted";
                    case FORGED -> "";
                };
        return joined(onLink, duplicated ? "duplicated" : "");
    }

    private static String joined(String... faults) {
        return Stream.of(faults).filter(words -> !words.isEmpty()).collect(Collectors.joining(", "));
    }

    private static NDList views(NDList parts, NDManager scope) {
        return new NDList(parts.stream().map(part -> Rows.view(part, scope)).toList());
    }
}
