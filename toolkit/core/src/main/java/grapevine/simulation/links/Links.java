package grapevine.simulation.links;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.index.NDIndex;
import ai.djl.ndarray.types.DataType;
import grapevine.core.Averages;
import grapevine.core.Consensus;
import grapevine.core.Messages.Message;
import grapevine.core.Promise;
import grapevine.core.traits.IgnoresRowOrder;
import grapevine.core.traits.TrimsCoordinates;
import grapevine.machine.OnHeap;
import grapevine.machine.RowSums;
import grapevine.machine.fusion.Fusion;
import grapevine.machine.fusion.SparseRows;
import grapevine.machine.fusion.SparseWeights;
import grapevine.machine.rows.DifferenceSums;
import grapevine.machine.rows.FloatRows;
import grapevine.machine.rows.RowCopies;
import grapevine.machine.rows.SortedColumns;
import grapevine.simulation.state.ClientByClient;
import grapevine.simulation.state.Rows;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Who receives from whom in one exchange, and with what weight: the graph of the round without dropped messages. */
public final class Links implements Averages {
    private static final int BLOCK = 1 << 18; // numbers of the clients that a thread merges at once
    private static final int FEW = 64; // clients, who merge a complete graph's short rows fastest all together

    private final Delivery delivery;
    private final int clients;
    private final List<List<Integer>> heard;
    private final NDManager manager;
    private final DataType type;
    private NDArray W; // made when a matrix product is needed
    private RowSums sums; // made when an ordinary array is mixed
    private SparseWeights sparse; // made when a lazy array is mixed
    private DifferenceSums differences; // made when first needed
    private Map<Integer, List<Integer>> alike; // likewise
    private Links inTurn; // likewise
    private List<List<Integer>> receivers; // likewise

    /** @param delivery which messages arrive, and with what weight */
    public Links(Delivery delivery, NDManager manager, DataType type) {
        this(delivery, delivery.heard, manager, type);
    }

    private Links(Delivery delivery, List<List<Integer>> heard, NDManager manager, DataType type) {
        this.delivery = delivery;
        this.manager = manager;
        this.type = type;
        clients = delivery.clients;
        this.heard = heard;
    }

    /** A copy in which each client merges only the messages of these senders; the operator must ignore weights. */
    public Links only(List<List<Integer>> senders) {
        return new Links(delivery, senders, manager, type);
    }

    /** The clients whose messages each client merges. */
    public List<List<Integer>> senders() {
        return heard;
    }

    public Delivery delivery() {
        return delivery;
    }

    /** The same links, but with the messages from these senders to one client dropped. */
    public Links without(int receiver, List<Integer> senders, NDManager owner) {
        return new Links(delivery.without(receiver, senders), owner, type);
    }

    DataType type() {
        return type;
    }

    /** The clients to which each client sends, whether or not its messages arrive, in ascending order. */
    public List<List<Integer>> receivers() {
        if (receivers == null) receivers = receivers(delivery.senders);
        return receivers;
    }

    /** The receivers of each client, from the senders of each. */
    public static List<List<Integer>> receivers(int[][] senders) {
        List<List<Integer>> receivers = new ArrayList<>();
        for (int j = 0; j < senders.length; j++) receivers.add(new ArrayList<>());
        for (int i = 0; i < senders.length; i++)
            for (int j : senders[i]) if (j != i) receivers.get(j).add(i);
        return receivers;
    }

    /** Whether each client sends or receives anything. */
    public boolean[] linked() {
        boolean[] linked = new boolean[clients];
        for (int i = 0; i < clients; i++)
            if (delivery.senders[i].length > 1) for (int j : delivery.senders[i]) linked[j] = true;
        return linked;
    }

    /** What clients keep when they give up shares of S: A - gamma (I - D) S. */
    public NDList kept(NDList own, NDList sent, double gamma) {
        double[] change = IntStream.range(0, clients)
                .mapToDouble(i -> delivery.weight(i, i) - 1)
                .toArray();
        NDArray factor =
                column(change, own.head().getManager(), own).reshape(-1, 1).mul(gamma);
        return Rows.sum(own, new NDList(sent.stream().map(S -> S.mul(factor)).toList()));
    }

    /** The sum of the shares that each client gets from others: in their turn, or after they were overtaken. */
    public NDList fromOthers(NDList sent, boolean overtaken, double gamma) {
        if (inTurn == null) inTurn = new Links(delivery.fromOthers(false), manager, type);
        Links some = overtaken ? new Links(delivery.fromOthers(true), manager, type) : inTurn;
        return new NDList(sent.stream().map(S -> some.average(S).mul(gamma)).toList());
    }

    /**
     * The clients' rows after an exchange of averages or shares: A + gamma (W S' + D (S - S') - S), where D is the
     * diagonal of W, since clients know their own rows. This is W A if honest clients send everything in time, and W S'
     * with a server.
     *
     * @param own A, the clients' rows
     * @param sent S, what they sent; the same arrays if that is everything, and not late
     * @param received S', what arrives of it
     */
    public NDList average(NDList own, NDList sent, NDList received, double gamma, DamagedMessages damaged) {
        NDList mixed = new NDList();
        for (int part = 0; part < own.size(); part++)
            mixed.add(average(own.get(part), sent.get(part), received.get(part), gamma));
        return withChanges(mixed, received, gamma, damaged, (i, part) -> Rows.window(
                        Fusion.read(own.get(part)), i, mixed.head().getManager())
                .add(Rows.window(Fusion.read(sent.get(part)), i, mixed.head().getManager())
                        .mul(gamma * (delivery.weight(i, i) - 1))));
    }

    /** The shares that each client gets from others in their turn, as they arrive. */
    public NDList fromOthers(NDList sent, double gamma, DamagedMessages damaged) {
        NDList sums = fromOthers(sent, false, gamma);
        return withChanges(sums, sent, gamma, damaged, (i, part) -> sums.get(part)
                .get(Rows.at(i))
                .zerosLike());
    }

    /**
     * Adds up again, in place, the rows of those who get another message than was just sent to all. So not even their rounding
     * depends on what has not arrived.
     *
     * @param kept gives a client's row of a part without the messages
     */
    private NDList withChanges(
            NDList sums,
            NDList sent,
            double gamma,
            DamagedMessages damaged,
            BiFunction<Integer, Integer, NDArray> kept) {
        List<Delivery.Odd> odd = damaged.changes(delivery);
        odd.stream()
                .filter(one -> one.kind() != Delivery.Kind.EXTRA)
                .map(Delivery.Odd::receiver)
                .distinct()
                .forEach(i -> {
                    List<Message> arrived =
                            received(Rows.read(sent), i, sums.head().getManager(), damaged);
                    for (int part = 0; part < sums.size(); part++) {
                        NDArray row = kept.apply(i, part);
                        for (Message one : arrived)
                            row = row.add(one.part(part).mul(gamma * delivery.weight(i, one.sender())));
                        sums.get(part).set(Rows.at(i), row);
                    }
                });
        return damaged.withOvertakenShares(odd, sums, sent, gamma);
    }

    private NDArray average(NDArray A, NDArray S, NDArray R, double gamma) {
        if (delivery.served || (A == S && S == R && gamma == 1)) return average(R);
        NDArray sent = Rows.lazyLike(A, S), received = R == S ? sent : Rows.lazyLike(A, R);
        NDArray mean = Fusion.adoptLike(A, average(byRows(received) ? received : R));
        if (R != S) mean.addi(sent.sub(received).muli(own(new NDList(A)).reshape(-1, 1)));
        NDArray mixed = A == S && gamma == 1 ? mean : A.add(mean.subi(sent).muli(gamma));
        Fusion.read(mixed); // while S and R are certain to exist
        return mixed;
    }

    public NDArray average(NDArray A) {
        if (byRows(A)) return Fusion.meanByRows(sparse(), A);
        Optional<NDArray> fused = Fusion.isLazy(A) ? Fusion.mean(sparse(), A) : Optional.empty();
        return fused.orElseGet(() -> Fusion.adoptLike(A, averageNow(Fusion.read(A), Fusion.isLazy(A))));
    }

    /** Whether W A is recorded although W has many rows. It then has the bits of {@link RowSums}. */
    private boolean byRows(NDArray A) {
        return Fusion.isLazy(A) && sparse().rowByRow() && sums().inPlaceFor(A);
    }

    /** @param lazy whether the result will be read only through a lazy array */
    private NDArray averageNow(NDArray A, boolean lazy) {
        // The engine "Java" adds up each row of a product by itself, so one row has the bits of all.
        boolean rowByRow = A instanceof OnHeap && A.getDataType() == DataType.FLOAT64;
        if (delivery.served && (A.size(1) >= Rows.WIDE || (delivery.oneRow && rowByRow))) return serverMean(A, lazy);
        return sums().of(A).orElseGet(() -> product(A));
    }

    /** One mean for all clients, who then have the same bits. */
    private NDArray serverMean(NDArray A, boolean lazy) {
        double[] w = IntStream.range(0, clients)
                .mapToDouble(j -> delivery.weight(0, j))
                .toArray();
        NDArray mean =
                column(w, A.getManager(), new NDList(A)).reshape(1, clients).matMul(A);
        return lazy ? SparseRows.repeating(mean, clients) : mean.repeat(0, clients);
    }

    private RowSums sums() {
        if (sums == null) sums = new RowSums(delivery.senders, delivery.weights);
        return sums;
    }

    /** The clients by how many messages they receive, to be merged at once. */
    private Map<Integer, List<Integer>> alike() {
        if (alike == null)
            alike = IntStream.range(0, clients)
                    .boxed()
                    .collect(Collectors.groupingBy(i -> heard.get(i).size(), TreeMap::new, Collectors.toList()));
        return alike;
    }

    private SparseWeights sparse() {
        if (sparse == null) sparse = new SparseWeights(delivery.senders, delivery.weights);
        return sparse;
    }

    @Override
    public NDArray mean(NDArray A) {
        return average(A);
    }

    @Override
    public Optional<NDList> moments(NDArray A) {
        Optional<NDList> fused = Fusion.isLazy(A) ? Fusion.moments(sparse(), A) : Optional.empty();
        return fused.or(() -> sums().moments(Fusion.read(A))
                .map(both -> new NDList(Fusion.adoptLike(A, both.get(0)), Fusion.adoptLike(A, both.get(1)))));
    }

    @Override
    public Optional<NDArray> differences(NDArray A, double exponent) {
        if (differences == null) differences = new DifferenceSums(delivery.senders, delivery.weights);
        return differences.of(Fusion.read(A), exponent).map(made -> Fusion.adoptLike(A, made));
    }

    /** W A, written over A if that is faster. */
    public NDArray averageInPlace(NDArray A) {
        Optional<NDArray> fused = Fusion.isLazy(A) ? Fusion.meanInPlace(sparse(), A) : Optional.empty();
        if (fused.isPresent()) return fused.get();
        if (delivery.served || !sums().inPlaceFor(A)) return average(A);
        NDArray own = Fusion.take(A);
        return sums().inPlace(own) ? own : average(own);
    }

    private NDArray product(NDArray A) {
        if (W == null) W = manager.create(full()).toType(type, false).reshape(clients, clients);
        NDArray mixed = W.matMul(A);
        mixed.attach(A.getManager());
        return mixed;
    }

    private double[] full() {
        double[] full = new double[clients * clients];
        for (int i = 0; i < clients; i++)
            for (int j : delivery.senders[i]) full[i * clients + j] = delivery.weight(i, j);
        return full;
    }

    /**
     * Merges each client's own row with what it received.
     *
     * @param own the clients' rows
     * @param sent what they sent; the same arrays if nothing is late
     */
    public NDList merge(NDList own, NDList sent, Consensus how, DamagedMessages damaged) {
        if (!damaged.changes(delivery).isEmpty()) {
            NDManager scope = own.head().getManager();
            NDList merged = ClientByClient.concat(IntStream.range(0, clients)
                    .mapToObj(client -> merge(own, sent, client, scope, how, damaged))
                    .toList());
            return how.averages() ? damaged.withOvertakenShares(delivery.odd, merged, sent, 1) : merged;
        }
        boolean once = delivery.served && how.promises().contains(Promise.OWN_LIKE_OTHERS);
        boolean large = Fusion.isLazy(own.head()) || (!once && ClientByClient.large(own));
        Optional<NDList> atOnce = own == sent && large ? how.merge(own, this) : Optional.empty();
        if (atOnce.isPresent()) return atOnce.get();
        if (once) return byServer(sent, how, null);
        if (how instanceof IgnoresRowOrder && (ClientByClient.large(own) || clients > FEW) && complete())
            return onceForAll(own, sent, how);
        if (ClientByClient.pays(own)) return inBlocks(Rows.read(own), Rows.read(sent), how);
        List<NDList> merged = alike().values().stream()
                .map(clients -> merge(own, sent, clients, own.head().getManager(), how))
                .toList();
        if (merged.size() == 1) return merged.get(0);
        List<Integer> order = alike().values().stream().flatMap(List::stream).toList();
        int[] places = new int[clients];
        for (int k = 0; k < clients; k++) places[order.get(k)] = k;
        NDIndex arranged = new NDIndex("{}", own.head().getManager().create(places));
        return new NDList(ClientByClient.concat(merged).stream()
                .map(rows -> rows.get(arranged))
                .toList());
    }

    private NDList inBlocks(NDList own, NDList sent, Consensus how) {
        if (how instanceof TrimsCoordinates
                && Stream.concat(own.stream(), sent.stream()).allMatch(FloatRows::fits))
            return new NDList(IntStream.range(0, own.size())
                    .mapToObj(k -> SortedColumns.trimmedMeans(own.get(k), sent.get(k), heard, how::toleratedAttackers))
                    .toList());
        List<List<Integer>> blocks = new ArrayList<>();
        alike().forEach((messages, some) -> {
            int size = (int) Math.max(1, BLOCK / ((messages + 1) * own.head().size(1)));
            for (int k = 0; k < some.size(); k += size) blocks.add(some.subList(k, Math.min(some.size(), k + size)));
        });
        return ClientByClient.each(own, blocks, null, (some, nearby) -> merge(own, sent, some, nearby, how));
    }

    /** Whether all clients receive from all, with the same weights. */
    private boolean complete() {
        return IntStream.range(0, clients).allMatch(j -> delivery.weight(0, j) > 0) && sparse().equalRows();
    }

    /** On a complete graph, all clients merge the same rows, except those whose own row is not what they sent. */
    private NDList onceForAll(NDList own, NDList sent, Consensus how) {
        NDManager scope = own.head().getManager();
        List<List<Integer>> others = IntStream.range(0, clients)
                .filter(client ->
                        own != sent && !Rows.windows(own, client, scope).equals(Rows.windows(sent, client, scope)))
                .mapToObj(List::of)
                .toList();
        NDList merged = byServer(sent, how, null);
        ClientByClient.each(own, others, merged, (one, nearby) -> merge(own, sent, one, nearby, how));
        return merged;
    }

    /** Merges what the participants sent once, for all clients, around a centre of one row unless that is null. */
    public NDList byServer(NDList sent, Consensus how, NDArray centre) {
        int[] senders = IntStream.range(0, clients)
                .filter(j -> delivery.weight(0, j) > 0)
                .toArray();
        NDManager scope = sent.head().getManager();
        NDList parts = new NDList(sent.stream()
                .map(part -> Rows.some(part, senders, scope).expandDims(0))
                .toList());
        double[] w =
                Arrays.stream(senders).mapToDouble(j -> delivery.weight(0, j)).toArray();
        return new NDList(mergeOnce(parts, w, how, centre).stream()
                .map(row -> row.repeat(0, clients))
                .toList());
    }

    /** Merges k messages with these weights, from parts of shape (1, k, p), around a server's centre unless that is null. */
    public static NDList mergeOnce(NDList parts, double[] w, Consensus how, NDArray centre) {
        NDArray each = column(w, parts.head().getManager(), parts).reshape(1, w.length, 1);
        return centre == null
                ? how.merge(parts, each)
                : how.mergeAtServer(
                        new NDList(centre.expandDims(0).concat(parts.singletonOrThrow(), 1)),
                        each.get(":, 0:1").zerosLike().concat(each, 1));
    }

    /** The messages that each client receives, as they arrive. */
    public List<List<Message>> received(NDList sent, DamagedMessages damaged) {
        return IntStream.range(0, clients)
                .mapToObj(client -> received(sent, client, sent.head().getManager(), damaged))
                .toList();
    }

    private List<Message> received(NDList sent, int client, NDManager scope, DamagedMessages damaged) {
        Map<Integer, NDList> instead = damaged.heardBy(client, damaged.changes(delivery), sent);
        instead.values().forEach(rows -> rows.attach(scope));
        return heard.get(client).stream()
                .map(j -> new Message(
                        j,
                        instead.containsKey(j) ? instead.get(j) : Rows.windows(sent, j, scope),
                        delivery.linkWeight(client, j)))
                .toList();
    }

    /** Merges one client's own rows with what it received. */
    private NDList merge(NDList own, NDList sent, int client, NDManager scope, Consensus how, DamagedMessages damaged) {
        List<Message> all = new ArrayList<>(List.of(new Message(client, Rows.windows(own, client, scope))));
        all.addAll(received(sent, client, scope, damaged));
        NDList parts = new NDList();
        for (int k = 0; k < own.size(); k++) {
            int part = k;
            NDList rows = new NDList(all.stream().map(m -> m.parts().get(part)).toList());
            parts.add(NDArrays.concat(rows, 0).expandDims(0));
        }
        double[] w = all.stream()
                .mapToDouble(m -> delivery.weight(client, m.sender()))
                .toArray();
        return how.merge(parts, column(w, scope, own).reshape(1, w.length, 1));
    }

    /** Merges for several clients that receive the same number of messages. */
    private NDList merge(NDList own, NDList sent, List<Integer> clients, NDManager scope, Consensus how) {
        int g = clients.size(), k = 1 + heard.get(clients.get(0)).size();
        int[] senders = clients.stream()
                .flatMap(i -> Stream.concat(Stream.of(i), heard.get(i).stream()))
                .mapToInt(j -> j)
                .toArray();
        double[] w = IntStream.range(0, senders.length)
                .mapToDouble(at -> delivery.weight(clients.get(at / k), senders[at]))
                .toArray();
        int[] first = clients.stream().mapToInt(i -> i).toArray();
        NDList parts = new NDList();
        for (int part = 0; part < own.size(); part++) {
            NDArray A = own.get(part),
                    S = sent.get(part),
                    rows = RowCopies.gathered(S, senders, scope).reshape(g, k, -1);
            if (A != S) { // the clients' own rows are newer than what they sent
                NDArray now = RowCopies.gathered(A, first, scope).expandDims(1);
                if (FloatRows.fits(rows) && FloatRows.fits(now)) rows.set(new NDIndex(":, 0:1"), now);
                else rows = k == 1 ? now : now.concat(rows.get(":, 1:"), 1);
            }
            parts.add(rows);
        }
        return how.merge(parts, column(w, scope, own).reshape(g, k, 1));
    }

    /** Each client merges only its own share, while those of the others are still in transit. */
    public NDList keep(NDList own, Consensus how) {
        long n = clients;
        return how.merge(
                new NDList(own.stream().map(part -> part.reshape(n, 1, -1)).toList()), own(own).reshape(n, 1, 1));
    }

    /** The diagonal of W. */
    private NDArray own(NDList parts) {
        double[] diagonal = IntStream.range(0, clients)
                .mapToDouble(i -> delivery.weight(i, i))
                .toArray();
        return column(diagonal, parts.head().getManager(), parts);
    }

    private static NDArray column(double[] numbers, NDManager scope, NDList like) {
        return scope.create(numbers).toType(like.head().getDataType(), false);
    }
}
