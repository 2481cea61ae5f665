package grapevine.simulation.network;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.types.Shape;
import grapevine.checkpoint.parts.SavedNetwork.StoreKey;
import grapevine.checkpoint.parts.SavedNetwork.Use;
import grapevine.core.Averages;
import grapevine.core.Consensus;
import grapevine.core.MessageKind;
import grapevine.core.Messages.Message;
import grapevine.core.Promise;
import grapevine.machine.fusion.Fusion;
import grapevine.privacy.accounting.DrawsNoise;
import grapevine.simulation.links.DamagedMessages;
import grapevine.simulation.links.Delivery;
import grapevine.simulation.links.Links;
import grapevine.simulation.plan.Route;
import grapevine.simulation.plan.RunPlan;
import grapevine.simulation.state.Rows;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Merges the {@link DenseRows} that have arrived with each client's own, as {@link MessageRules} decides. */
public final class Mixer {
    private final Exchange exchange;
    private final RunPlan plan;
    private final DenseRows payload;
    private final MessageRules rules;
    private final DenseRows.Encoded encoded;
    private final NDList parts, sent; // before and after compression
    private final Optional<Arrival> arrived;
    private Optional<Supplier<NDArray>> balanced = Optional.empty();

    Mixer(Exchange exchange, DenseRows payload, DenseRows.Encoded encoded, Optional<Arrival> arrived) {
        this.exchange = exchange;
        this.payload = payload;
        this.encoded = encoded;
        this.arrived = arrived;
        plan = exchange.plan;
        rules = payload.rules();
        sent = encoded.message().parts();
        parts = rules.gathered() ? sent : payload.parts();
    }

    Network.Mixed merge() {
        Optional<NDList> defended = defended();
        NDList merged = defended.orElseGet(this::mixed);
        boolean oneAnswer = defended.isPresent() || rules.treatsOwnRowLikeOthers();
        NDList rows = plan.compressesAnswers() && exchange.reachesServer()
                ? new MeanAnswer(exchange, encoded, rules).encoded(merged, oneAnswer)
                : merged;
        ended(rules.relative() ? new NDList() : rows, oneAnswer);
        int call = exchange.traffic.lastCall();
        return new Network.Mixed() {
            @Override
            public NDList rows() {
                return rows;
            }

            @Override
            public Optional<NDList> sent() {
                return Optional.of(sent);
            }

            @Override
            public List<List<Message>> inboxes() {
                exchange.traffic.readOneByOne(call);
                return messages();
            }

            @Override
            public Optional<NDArray> balanced() {
                return balanced.map(Supplier::get);
            }

            @Override
            public Optional<NDArray> compressionError(int part) {
                boolean made =
                        plan.channel().compress() != null && !plan.channel().remembers();
                return made ? Optional.of(sent.get(part).sub(parts.get(part))) : Optional.empty();
            }
        };
    }

    private void ended(NDList results, boolean oneAnswer) {
        exchange.references.ended(encoded.id(), encoded.references(), sent, results, oneAnswer);
    }

    /** The messages of each client, with CHOCO's step in the parts that take it. */
    List<List<Message>> inboxes() {
        ended(new NDList(), false);
        return messages();
    }

    private List<List<Message>> messages() {
        if (arrived.isEmpty()) return Envelopes.emptyInboxes(exchange.clients.length);
        Arrival arrival = arrived.get();
        List<List<Message>> inboxes = arrival.links().received(arrival.received(), arrival.damaged());
        for (int part = 0; part < parts.size(); part++) {
            if (!rules.correctsReceived(part)) continue;
            NDArray rest = parts.get(part).sub(sent.get(part).mul(rules.step()));
            for (int i = 0; i < inboxes.size(); i++)
                for (Message one : inboxes.get(i))
                    one.parts()
                            .set(part, one.parts().get(part).mul(rules.step()).add(rest.get(Rows.at(i))));
        }
        return inboxes;
    }

    private NDList mixed() {
        if (apart()) return shared();
        NDList merged = withDroppedShares(arrived.map(this::merged).orElseGet(this::withoutNews), sent);
        boolean fromBeforeFork = sharesInTransit() && rules.route() == Route.MODELS;
        return fromBeforeFork ? withArrivedShares(merged) : merged;
    }

    private NDList withoutNews() {
        if (rules.how().isEmpty()) return parts;
        Consensus how = rules.how().get();
        return Route.onlyShares(plan.mixing().usual())
                ? payload.way().now.links().keep(parts, how)
                : alone(parts, how);
    }

    private NDList merged(Arrival arrival) {
        int staleness = plan.channel().staleness();
        if (staleness > 0 && rules.linear())
            balanced = Optional.of(() -> arrival.average(parts, arrival.sent(), rules.step() / (4.0 * staleness))
                    .head());
        NDList own = rules.own(parts, rules.comparesSameAge() ? arrival.sent() : sent);
        if (rules.how().isEmpty() || (rules.linear() && plan.channel().compress() != null))
            return arrival.average(parts, own, rules.step());
        if (rules.needsCentre()) return byOperator(arrival, arrival.received()); // a server has only what arrives
        if (!rules.plan().compressesBetweenClients()) return byOperator(arrival, rules.relative() ? own : parts);
        return stepped(own, byOperator(arrival, own));
    }

    private NDList byOperator(Arrival arrival, NDList own) {
        Consensus how = seeded();
        if (plan.consensus() != null && exchange.log.isPresent()) {
            MessageLog.Page log = exchange.log.get();
            String name = encoded.id().name();
            if (plan.defendsAtServer() && how.promises().contains(Promise.OWN_LIKE_OTHERS))
                log.defendedAtServer(how, name, 0, own.size(), Optional.empty());
            else log.defended(how, name, exchange.clients, own, arrival.links().delivery());
        }
        return arrival.merge(own, how);
    }

    private Consensus seeded() {
        long[] path = payload.way().arriving.orElseThrow().path();
        Consensus how = rules.how().orElseThrow();
        Supplier<RandomGenerator> stream = () -> plan.streams().of("consensus", path);
        boolean secret = plan.streams().secret().containsKey("consensus");
        return secret && how instanceof DrawsNoise noisy
                ? noisy.drawingFrom(stream)
                : how.seeded(stream.get().nextLong());
    }

    /**
     * CHOCO's step A + gamma (merge(S) - S). An operator's results need not be like its arguments, so A and S stand for
     * what it makes of them alone. The order of the terms keeps positive parts positive despite rounding.
     */
    private NDList stepped(NDList own, NDList merged) {
        Consensus how = rules.how().orElseThrow();
        NDList A = alone(parts, how), S = alone(own, how), stepped = new NDList();
        for (int k = 0; k < merged.size(); k++)
            stepped.add(
                    merged.get(k).getDataType().isFloating()
                            ? A.get(k)
                                    .sub(S.get(k).mul(rules.step()))
                                    .add(merged.get(k).mul(rules.step()))
                            : merged.get(k));
        return stepped;
    }

    /** A server's defence merges each part of the uploads by itself, and averages counters. Empty if it does not. */
    private Optional<NDList> defended() {
        if (plan.consensus() == null || !exchange.reachesServer()) return Optional.empty();
        Arrival arrival = arrived.orElseThrow();
        NDList merged = new NDList();
        for (int part = 0; part < parts.size(); part++) {
            if (rules.spec().kind(part) == MessageKind.COUNTER) {
                merged.add(arrival.links().average(arrival.received().get(part)));
                continue;
            }
            NDArray all = arrival.received().get(part);
            Optional<NDArray> centre = rules.needsCentre()
                    ? exchange.serverReferences()
                            .centre(
                                    encoded.id(),
                                    part,
                                    parts,
                                    rules,
                                    () -> Rows.some(all, exchange.contributing().toArray(), all.getManager()))
                    : Optional.empty();
            if (centre.isEmpty() && rules.merge() == MessageRules.Merge.AVERAGE) return Optional.empty();
            merged.add(defended(arrival, part, centre));
        }
        return Optional.of(merged);
    }

    private NDArray defended(Arrival arrival, int part, Optional<NDArray> around) {
        Consensus how = seeded();
        NDList uploads = new NDList(arrival.received().get(part));
        return centred(exchange, encoded.id(), part, around, centre -> {
            exchange.log.ifPresent(log -> log.defendedAtServer(how, encoded.id().name(), part, part + 1, centre));
            return arrival.links().byServer(uploads, how, centre.orElse(null)).singletonOrThrow();
        });
    }

    /** Lets a server's defence merge a part around its reference, which the last aggregate moves if the defence asks for that. */
    static NDArray centred(
            Exchange exchange,
            MessageId id,
            int part,
            Optional<NDArray> around,
            Function<Optional<NDArray>, NDArray> merge) {
        if (around.isEmpty() || part > 0 || !exchange.plan.centresOnLastAggregate()) return merge.apply(around);
        NDArray centre = around.get();
        StoreKey key = id.key(Use.AGGREGATE, MessageId.ALL, part);
        NDArray merged =
                merge.apply(exchange.store.row(key, centre).map(centre::add).or(() -> around));
        exchange.store.put(key, new NDList(merged.get(Rows.at(0)).sub(centre)));
        return merged;
    }

    private boolean sharesInTransit() {
        return payload.way().shares.isPresent() && !payload.way().shares.get().isEmpty();
    }

    /** Whether shares have to be given up and added separately, since one product with W cannot do both. */
    private boolean apart() {
        if (rules.route() == Route.MODELS) return false;
        Delivery delivery = payload.way().now.links(rules.route()).delivery();
        return plan.lateness() > 0 || delivery.overtaking() || sharesInTransit() || !delivery.missing.isEmpty();
    }

    /** Clients give up their shares, and add those that arrive. In pairs, overtaken ones come with the next exchange. */
    private NDList shared() {
        Broadcast way = payload.way();
        double gamma = rules.step();
        Links links = way.now.links(rules.route());
        NDList S = Rows.read(sent), forged = payload.forgedNow(encoded, S);
        NDList kept = links.kept(parts, S, gamma);
        DamagedMessages damaged = payload.damaged(
                way.now, way.shares.isEmpty() ? way.before : Optional.empty(), payload.keptNow(encoded, S));
        NDList given = withDroppedShares(links.fromOthers(forged, gamma, damaged), forged);
        if (plan.lateness() == 0) kept = Rows.sum(kept, given);
        if (way.shares.isEmpty()) return kept;
        int call = encoded.id().call();
        long due = (long) way.now.round() + plan.lateness();
        if (plan.lateness() > 0) way.shares.get().send(call, due, given);
        if (links.delivery().overtaking()) way.shares.get().send(call, due + 1, links.fromOthers(forged, true, gamma));
        return withArrivedShares(kept);
    }

    private NDList withDroppedShares(NDList rows, NDList given) {
        if (rules.route() != Route.COUNTED_SHARES) return rows;
        return new DroppedShares(
                        exchange,
                        encoded.id(),
                        payload.way().now.links(rules.route()).delivery())
                .added(rows, given, rules.step());
    }

    private NDList withArrivedShares(NDList rows) {
        return payload.way()
                .shares
                .orElseThrow()
                .added(
                        rows,
                        encoded.id().call(),
                        exchange.now.round(),
                        Rows.mask(plan.clients(), exchange.outcome::present));
    }

    /** Each client merges only its own rows. */
    public static NDList alone(NDList parts, Consensus how) {
        NDArray A = parts.head();
        Optional<NDList> atOnce = Fusion.isLazy(A) ? how.merge(parts, new Alone()) : Optional.empty();
        if (atOnce.isPresent()) return atOnce.get();
        long n = A.getShape().get(0);
        NDArray one = A.getManager().ones(new Shape(n, 1, 1), A.getDataType());
        return how.merge(
                new NDList(parts.stream().map(part -> part.reshape(n, 1, -1)).toList()), one);
    }

    /** The averages of clients without neighbours. */
    private record Alone() implements Averages {
        @Override
        public NDArray mean(NDArray A) {
            return A.duplicate();
        }

        @Override
        public Optional<NDList> moments(NDArray A) {
            return Optional.of(new NDList(A.duplicate(), A.zerosLike()));
        }

        @Override
        public Optional<NDArray> differences(NDArray A, double exponent) {
            return Optional.of(A.zerosLike());
        }
    }
}
