package grapevine.graph;

import static grapevine.base.Records.require;

import grapevine.base.files.FileLabels;
import grapevine.base.files.FileNames;
import grapevine.base.stored.Added;
import grapevine.graph.files.GraphFile;
import grapevine.graph.files.NamedGraph;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiPredicate;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * A graph over the clients {@code 0 .. n-1}: who sends to whom. In most graphs every link goes both ways; in directed
 * ones client i may receive from client j without sending to it.
 *
 * @param name the call that makes the graph, such as {@code ring(8)}
 * @param neighbors {@code neighbors.get(i)} lists the clients from which client {@code i} receives, in rising order,
 *     without {@code i} itself
 * @param participants with a server, how many clients take part in a round: they send to the server, which replies to
 *     all; 0: there is no server
 * @param names what a file, or the graph of which this is a part, calls each client; empty if that is 0 .. n-1. Graphs
 *     that differ only in these are equal
 */
public record Topology(String name, List<List<Integer>> neighbors, int participants, @Added("[]") List<String> names) {
    private static final int MOST = 1_000_000;
    private static final int MOST_LISTED = 1000; // links in a name
    private static final int MOST_DENSE = 10_000; // clients that are all linked to each other

    /** Rejects links to missing clients or to the client itself. */
    public Topology {
        require(name != null, "a topology needs a name, got null");
        boolean served = neighbors instanceof ServedNeighbors; // valid and immutable, and not to be written out
        if (!served) neighbors = sorted(neighbors);
        int n = neighbors.size(), most = n == 1 ? 0 : n;
        require(n >= 1, "a topology needs at least 1 client, got 0");
        if (participants < 0 || participants > most)
            throw new IllegalArgumentException(
                    "a topology of " + n + " clients needs from 0 to " + most + " participants, got " + participants);
        for (int i = 0; i < n && !served; i++) for (int j : neighbors.get(i)) requireLink(i, j, n);
        names = checked(names, n);
    }

    private static List<String> checked(List<String> names, int n) {
        require(
                names != null && names.stream().allMatch(Objects::nonNull),
                "a topology needs names for its clients or an empty list, got null");
        if (!names.isEmpty() && (names.size() != n || Set.copyOf(names).size() != n))
            throw new IllegalArgumentException(
                    "a topology of " + n + " clients needs as many different names or none, got "
                            + Set.copyOf(names).size() + " in a list of " + names.size());
        boolean numbers =
                IntStream.range(0, names.size()).allMatch(i -> names.get(i).equals(Integer.toString(i)));
        return numbers ? List.of() : List.copyOf(names);
    }

    private static List<List<Integer>> sorted(List<List<Integer>> neighbors) {
        require(
                neighbors != null
                        && neighbors.stream()
                                .noneMatch(
                                        heard -> heard == null || heard.stream().anyMatch(Objects::isNull)),
                "a topology needs the neighbors of every client, got null");
        requireSize("a topology", neighbors.size(), 0);
        return neighbors.stream()
                .map(list -> list.stream().sorted().distinct().toList())
                .toList();
    }

    private static void requireLink(int i, int j, int n) {
        if (j < 0 || j >= n)
            throw new IllegalArgumentException("a link needs clients in 0 .. " + (n - 1) + ", got " + i + "-" + j);
        if (i == j) throw new IllegalArgumentException("a link needs two different clients, got " + i + "-" + j);
    }

    /** A graph whose clients have no names. */
    public Topology(String name, List<List<Integer>> neighbors, int participants) {
        this(name, neighbors, participants, List.of());
    }

    /** A graph without a server. */
    public Topology(String name, List<List<Integer>> neighbors) {
        this(name, neighbors, 0);
    }

    /**
     * Federated learning with a server and n clients, some of which, drawn at random, take part in each round.
     *
     * @param participants from 1 to n
     */
    public static Topology federated(int n, int participants) {
        requireSize("federated(clients, participants)", n, 2);
        require(
                participants >= 1 && participants <= n,
                "federated(clients, participants) needs from 1 to " + n + " participants, got " + participants);
        List<List<Integer>> all = new ServedNeighbors(n, IntStream.range(0, n).toArray());
        return new Topology("federated(" + n + ", " + participants + ")", all, participants);
    }

    /**
     * A server with n clients, of which only the given ones take part. To choose the participants of each round
     * yourself, give one such graph for each round to a {@link GraphSequence}.
     */
    public static Topology served(int n, int... participants) {
        requireSize("served(clients, participants)", n, 2);
        require(participants != null, "served(clients, participants) needs participants, got null");
        int[] senders = participants.clone();
        Arrays.sort(senders);
        for (int k = 1; k < senders.length; k++)
            if (senders[k] == senders[k - 1])
                throw new IllegalArgumentException("served(clients, participants) needs different participants, got "
                        + Arrays.toString(participants));
        for (int j : senders) requireLink(j == 0 ? 1 : 0, j, n);
        return new Topology(
                "served(" + n + ", " + Arrays.toString(participants) + ")",
                new ServedNeighbors(n, senders),
                senders.length);
    }

    /** A single client with all the data. */
    public static Topology single() {
        return linked("single()", 1, (i, j) -> true);
    }

    /** A cycle of {@code n >= 3} clients; every client has degree 2. */
    public static Topology ring(int n) {
        requireSize("ring(clients)", n, 3);
        return near("ring(" + n + ")", n, i -> around(i, n, 1));
    }

    /** A cycle in which every client is also linked to its neighbours' neighbours: degree 4, {@code n >= 5}. */
    public static Topology twoHopRing(int n) {
        requireSize("twoHopRing(clients)", n, 5);
        return near("twoHopRing(" + n + ")", n, i -> around(i, n, 1, 2));
    }

    /** A tree filled level by level from client 0, in which every client has up to {@code branching >= 1} children. */
    public static Topology tree(int n, int branching) {
        requireSize("tree(clients, branching)", n, 2);
        require(branching >= 1, "tree(clients, branching) needs branching >= 1, got " + branching);
        return near("tree(" + n + ", " + branching + ")", n, i -> {
            long first = (long) i * branching + 1;
            IntStream children = IntStream.range((int) Math.min(n, first), (int) Math.min(n, first + branching));
            return i == 0 ? children : IntStream.concat(IntStream.of((i - 1) / branching), children);
        });
    }

    /** A rectangle of clients, numbered row by row, each linked to those on its left and right, above and below. */
    public static Topology grid(int rows, int columns) {
        requireSize("grid(rows, columns)", (long) rows * columns, 0);
        require(
                rows >= 1 && columns >= 1 && rows * columns >= 2,
                "grid(rows, columns) needs at least 2 clients, got " + rows + " x " + columns);
        return near("grid(" + rows + ", " + columns + ")", rows * columns, i -> IntStream.of(
                        i - columns, i % columns == 0 ? -1 : i - 1, (i + 1) % columns == 0 ? -1 : i + 1, i + columns)
                .filter(j -> j >= 0 && j < rows * columns));
    }

    /** A grid whose opposite sides are joined; every client has degree 4. */
    public static Topology torus(int rows, int columns) {
        requireSize("torus(rows, columns)", (long) rows * columns, 0);
        require(
                rows >= 3 && columns >= 3,
                "torus(rows, columns) needs at least 3 x 3 clients, got " + rows + " x " + columns
                        + "; for less use grid(rows, columns)");
        return near("torus(" + rows + ", " + columns + ")", rows * columns, i -> {
            int row = i / columns * columns;
            return IntStream.concat(
                    around(i % columns, columns, 1).map(column -> row + column),
                    around(i / columns, rows, 1).map(other -> other * columns + i % columns));
        });
    }

    /** Client 0 is linked to all others, and they only to client 0. */
    public static Topology star(int n) {
        requireSize("star(clients)", n, 2);
        return near("star(" + n + ")", n, i -> i == 0 ? IntStream.range(1, n) : IntStream.of(0));
    }

    /** All clients are linked to each other; every client has degree {@code n-1}. */
    public static Topology complete(int n) {
        requireSize("complete(clients)", n, 2);
        requireDense("complete(clients)", n);
        return linked("complete(" + n + ")", n, (i, j) -> true);
    }

    /** The {@code 2^dimension} corners of a cube, linked along its edges; every client has degree {@code dimension}. */
    public static Topology hypercube(int dimension) {
        require(
                dimension >= 1 && dimension <= 19,
                "hypercube(dimension) needs a dimension in 1 .. 19, got " + dimension);
        return near("hypercube(" + dimension + ")", 1 << dimension, i -> IntStream.range(0, dimension)
                .map(k -> i ^ 1 << k));
    }

    /**
     * Every client is linked to those 1, 2, 4, 8, ... places away around the circle, in both directions.
     *
     * <p>Ying et al., <a href="https://arxiv.org/abs/2110.13363">Exponential Graph is Provably Efficient for
     * Decentralized Deep Training</a>, NeurIPS 2021 (there with one direction only, as in
     * {@link #directedExponential}).
     */
    public static Topology exponential(int n) {
        requireSize("exponential(clients)", n, 2);
        int[] hops = IntStream.iterate(1, hop -> hop < n, hop -> 2 * hop).toArray();
        return near("exponential(" + n + ")", n, i -> around(i, n, hops));
    }

    /**
     * Each link is present with probability {@code u}, independently. The graph is connected with high probability only
     * for {@code u > ln(n) / n}; {@link #connected()} tells.
     *
     * @param u the probability of a link, in (0, 1]
     * @param seed the same seed gives the same graph
     */
    public static Topology erdosRenyi(int n, double u, long seed) {
        requireSize("erdosRenyi(clients, u, seed)", n, 2);
        requireDense("erdosRenyi(clients, u, seed)", n);
        require(u > 0 && u <= 1, "erdosRenyi(clients, u, seed) needs a probability 0 < u <= 1, got " + u);
        SplittableRandom random = new SplittableRandom(seed);
        return linked(
                "erdosRenyi(" + n + ", " + u + ", " + seed + (seed == (int) seed ? "" : "L") + ")",
                n,
                (i, j) -> random.nextDouble() < u);
    }

    /**
     * A random graph in which every client has {@code degree} neighbours. From degree 3 on, it is almost always
     * connected and mixes nearly as fast as any graph of that degree. {@link RandomRegular} draws a new one in each round.
     *
     * @param degree from 1 to n - 1; it or n must be even
     * @param seed the same seed gives the same graph
     */
    public static Topology randomRegular(int n, int degree, long seed) {
        requireSize("randomRegular(clients, degree, seed)", n, 2);
        RandomRegular.requirePossible("randomRegular(clients, degree, seed)", n, degree);
        return new Topology(
                "randomRegular(" + n + ", " + degree + ", " + seed + (seed == (int) seed ? "" : "L") + ")",
                RandomRegular.neighbors(n, degree, new SplittableRandom(seed)));
    }

    /** A graph with these links, each given once as {@code {i, j}}; its clients are 0 to the highest number in them. */
    public static Topology of(int[]... edges) {
        require(
                edges != null && edges.length >= 1,
                "of(edges) needs at least one edge {i, j}, got none; Topology.of(clients, edges) also takes none");
        requirePairs("of(edges) needs pairs {i, j}", edges);
        requireSize("of(edges)", 1L + highest(edges), 0);
        return heard("of" + list(edges), 1 + highest(edges), edges, true);
    }

    /** A graph of n clients with these links; a client need not have any link. */
    public static Topology of(int n, int[]... edges) {
        requireSize("of(clients, edges)", n, 1);
        require(edges != null, "of(clients, edges) needs edges, got null");
        requirePairs("of(clients, edges) needs pairs {i, j}", edges);
        for (int[] edge : edges)
            if (Math.max(edge[0], edge[1]) >= n)
                throw new IllegalArgumentException(
                        "of(clients, edges) needs clients in 0 .. " + (n - 1) + ", got " + Arrays.toString(edge));
        return heard("of(" + n + (edges.length == 0 ? ")" : ", " + list(edges).substring(1)), n, edges, true);
    }

    /**
     * A graph with these one-way links, each given as {@code {from, to}}; its clients are 0 to the highest number in
     * them.
     */
    public static Topology directed(int[]... links) {
        require(
                links != null && links.length >= 1,
                "directed(links) needs at least one link {from, to}, got none; Topology.of(clients) has no links");
        requirePairs("directed(links) needs pairs {from, to}", links);
        requireSize("directed(links)", 1L + highest(links), 0);
        return heard("directed" + list(links), 1 + highest(links), links, false);
    }

    /**
     * The graph in an edge list, an adjacency matrix, or a file of GML, GraphML or Matrix Market: {@code
     * Topology.read("sites.edges")}. The links of an edge list go both ways; the other formats say which do.
     * Clients are numbered from 0 in the order of their numbers or {@link #names}. The file is read now, and a saved run
     * contains the graph. {@link MixingMatrix#read} also keeps the weights of a matrix.
     *
     * <p>Comments begin with #. Names are ordered with {@code n2} before {@code n10}. In GML, a node's name is its
     * {@code label} or {@code name}, or its {@code id} if those repeat; in GraphML it is the {@code id}. Weights and
     * self-loops are left out, with a note. A file may have 64 MB of text after unpacking gzip, which GML reaches
     * before a million clients. Some files can be read in two ways:
     *
     * <ul>
     *   <li>Three lines of three numbers are weighted links if each line links two different whole numbers. Otherwise
     *       they are a matrix if that is binary, symmetric, stochastic or zero on the diagonal. Lines that make sense in both ways are refused; a header, or names of rows and columns, decides.
     *   <li>A first line such as {@code 5 6} holds the counts of clients and links if it fits them, and is refused if it can be a link too. Put the header {@code source target} above a link, or # before the counts.
     *   <li>The first line {@code 0,1} is pandas' header if the clients below it have names, and otherwise a link.
     *   <li>In a matrix with one-way links, a row sends to the columns. Transpose it for the other reading.
     *   <li>A triangular matrix has links that go both ways, unless you call {@code readDirected}.
     * </ul>
     *
     * @throws IllegalArgumentException if the file is missing or no graph; the message names the line
     */
    public static Topology read(Path file) {
        return fromFile("read", file, false);
    }

    /** As {@link #read(Path)}, by the file's name: {@code read("sites.edges")}. */
    public static Topology read(String file) {
        return read(FileNames.path("read(file)", file));
    }

    /**
     * Like {@link #read}, for an edge list in which the first client of a line sends to the second.
     *
     * @throws IllegalArgumentException if the file is missing or no graph
     */
    public static Topology readDirected(Path file) {
        return fromFile("readDirected", file, true);
    }

    /** As {@link #readDirected(Path)}, by the file's name: {@code readDirected("sites.edges")}. */
    public static Topology readDirected(String file) {
        return readDirected(FileNames.path("readDirected(file)", file));
    }

    /**
     * What a file calls the clients 0, 1, ... of {@link #read}.
     *
     * @throws IllegalArgumentException if the file is missing or no graph
     */
    public static List<String> readNames(Path file) {
        return GraphFile.read(file, false, NamedGraph::names);
    }

    /** As {@link #readNames(Path)}, by the file's name: {@code readNames("sites.edges")}. */
    public static List<String> readNames(String file) {
        return readNames(FileNames.path("readNames(file)", file));
    }

    /**
     * How {@link #read} understands a file, and what it skips: a line for each decision.
     *
     * <p>Tables of links and matrices may be workbooks. Titles, a row of units, a repeated header,
     * last rows of sums or means, and footnotes are skipped.
     *
     * @throws IllegalArgumentException if the file is missing or no graph
     */
    public static List<String> readNotes(Path file) {
        return GraphFile.read(file, false, NamedGraph::notes);
    }

    /** As {@link #readNotes(Path)}, by the file's name. */
    public static List<String> readNotes(String file) {
        return readNotes(FileNames.path("readNotes(file)", file));
    }

    private static Topology fromFile(String call, Path file, boolean directed) {
        return GraphFile.read(file, directed, graph -> fromFile(call, file, graph));
    }

    static Topology fromFile(String call, Path file, NamedGraph graph) {

        return new Topology(GraphFile.label(call + "(Path.of(", file, "))"), graph.neighbors(), 0, graph.names());
    }

    /** A cycle of {@code n >= 2} clients with one-way links: client i sends only to client i + 1. */
    public static Topology directedRing(int n) {
        requireSize("directedRing(clients)", n, 2);
        int[][] links =
                IntStream.range(0, n).mapToObj(i -> new int[] {i, (i + 1) % n}).toArray(int[][]::new);
        return heard("directedRing(" + n + ")", n, links, false);
    }

    /**
     * Every client sends to those 1, 2, 4, 8, ... places further around the circle, in one direction. Information
     * reaches every client over at most log2(n) links, rounded up.
     *
     * <p>Ying et al., <a href="https://arxiv.org/abs/2110.13363">Exponential Graph is Provably Efficient for
     * Decentralized Deep Training</a>, NeurIPS 2021 (the static exponential graph); Assran et al., <a
     * href="https://arxiv.org/abs/1811.10792">Stochastic Gradient Push</a>, ICML 2019.
     */
    public static Topology directedExponential(int n) {
        requireSize("directedExponential(clients)", n, 2);
        int[][] links = IntStream.range(0, n)
                .boxed()
                .flatMap(i -> IntStream.iterate(1, hop -> hop < n, hop -> 2 * hop)
                        .mapToObj(hop -> new int[] {i, (i + hop) % n}))
                .toArray(int[][]::new);
        return heard("directedExponential(" + n + ")", n, links, false);
    }

    /** The number of clients n. */
    public int clients() {
        return neighbors.size();
    }

    /** The clients from which client {@code i} receives, without {@code i}. */
    public List<Integer> neighbors(int i) {
        requireClient("neighbors", i);
        return neighbors.get(i);
    }

    /** The number of clients from which client {@code i} receives. */
    public int degree(int i) {
        requireClient("degree", i);
        return neighbors.get(i).size();
    }

    /** The fewest models merged in a round: a client's own and its neighbours', or those that a server gets. */
    public int fewest() {
        if (participants > 0) return participants;
        return 1 + neighbors.stream().mapToInt(List::size).min().orElseThrow();
    }

    /** Whether a client takes part in the round; without a server, all do. */
    public boolean participates(int i) {
        requireClient("participates", i);
        return participants == 0 || Collections.binarySearch(neighbors.get(i == 0 ? 1 : 0), i) >= 0;
    }

    /** The clients that {@linkplain #participates take part} in the round, in ascending order. */
    public int[] participating() {
        if (participants > 0 && neighbors instanceof ServedNeighbors served) return served.senders();
        return IntStream.range(0, clients()).filter(this::participates).toArray();
    }

    /** Whether every link goes both ways. */
    public boolean symmetric() {
        int[] matched = new int[clients()]; // of each client's neighbours, which are sorted
        for (int i = 0; i < clients(); i++)
            for (int j : neighbors.get(i)) {
                List<Integer> back = neighbors.get(j);
                if (matched[j] == back.size() || back.get(matched[j]++) != i) return false;
            }
        return true;
    }

    /**
     * The number of one-way links, 2|E| if all go both ways; with a server, two for each participant. If all clients
     * send, one message travels over each link.
     */
    public int links() {
        if (participants > 0) return 2 * participants;
        return neighbors.stream().mapToInt(List::size).sum();
    }

    /** Whether there is a path from every client to every other (strongly connected, if links are one-way). */
    public boolean connected() {
        if (neighbors.stream().allMatch(heard -> heard.size() == clients() - 1)) return true; // without a search
        return reachesAll(neighbors) && (symmetric() || reachesAll(listeners()));
    }

    /**
     * The largest part in which a path leads from every client to every other; with one-way links, the largest strongly
     * connected component. Of equally large ones it is that with the lowest client. Its clients keep their order and are
     * numbered from 0, and {@link #names} says who they were. A connected graph returns itself.
     */
    public Topology largestComponent() {
        if (participants > 0 || connected()) return this;
        int[] kept = Components.largest(neighbors, listeners());
        List<List<Integer>> lists = Arrays.stream(kept)
                .mapToObj(i -> neighbors.get(i).stream()
                        .map(j -> Arrays.binarySearch(kept, j))
                        .filter(j -> j >= 0)
                        .toList())
                .toList();
        List<String> keptNames = Arrays.stream(kept)
                .mapToObj(i -> names.isEmpty() ? Integer.toString(i) : names.get(i))
                .toList();
        return new Topology(FileLabels.then(name, ".largestComponent()"), lists, 0, keptNames);
    }

    /** Whether all links go both ways and form no cycle: a tree, or several if the graph is not connected. */
    public boolean acyclic() {
        return symmetric()
                && 2 * spanningLinks().length
                        == neighbors.stream().mapToInt(List::size).sum();
    }

    /** A tree of this graph's links with the shortest paths from client 0; for connected graphs with two-way links. */
    public Topology spanningTree() {
        require(
                symmetric() && connected() && clients() > 1,
                "spanningTree() needs a connected graph of two clients or more, with links that go both ways, got "
                        + this);
        return of(spanningLinks());
    }

    /** The links over which a breadth-first search reaches the clients of each connected part. */
    private int[][] spanningLinks() {
        List<int[]> links = new ArrayList<>();
        boolean[] seen = new boolean[clients()];
        for (int root = 0; root < clients(); root++) {
            if (seen[root]) continue;
            seen[root] = true;
            List<Integer> queue = new ArrayList<>(List.of(root));
            for (int head = 0; head < queue.size(); head++)
                for (int j : neighbors.get(queue.get(head)))
                    if (!seen[j]) {
                        seen[j] = true;
                        queue.add(j);
                        links.add(new int[] {queue.get(head), j});
                    }
        }
        return links.toArray(int[][]::new);
    }

    private static boolean reachesAll(List<List<Integer>> next) {
        int[] reached = new int[next.size()];
        boolean[] seen = new boolean[next.size()];
        seen[0] = true;
        int count = 1;
        for (int head = 0; head < count; head++)
            for (int j : next.get(reached[head]))
                if (!seen[j]) {
                    seen[j] = true;
                    reached[count++] = j;
                }
        return count == seen.length;
    }

    /** The number of links on the shortest path from client {@code i} to each client; -1 if there is none. */
    public List<Integer> distances(int i) {
        requireClient("distances", i);
        return distances(i, listeners());
    }

    private List<Integer> distances(int i, List<List<Integer>> next) {
        Integer[] distance = new Integer[clients()];
        Arrays.fill(distance, -1);
        distance[i] = 0;
        List<Integer> queue = new ArrayList<>(List.of(i));
        for (int head = 0; head < queue.size(); head++)
            for (int reached : next.get(queue.get(head)))
                if (distance[reached] < 0) {
                    distance[reached] = distance[queue.get(head)] + 1;
                    queue.add(reached);
                }
        return List.of(distance);
    }

    /** lambda_2 of the Laplacian L = D - A, > 0 if and only if the graph is connected; not for one-way links. */
    public double algebraicConnectivity() {
        require(
                symmetric(),
                "algebraicConnectivity() needs links that go both ways, got " + this
                        + "; MixingMatrix.columnStochastic(topology).spectralGap() tells how fast news mixes");
        if (clients() > MixingMatrix.SMALL) return sparseConnectivity();
        return Laplacian.eigenvalues(Laplacian.unit("a Laplacian", this))[Math.min(1, clients() - 1)];
    }

    /** I - L / c is a mixing matrix without negative eigenvalues if c is twice the largest degree. */
    private double sparseConnectivity() {
        double c = Math.max(1, 2 * neighbors.stream().mapToInt(List::size).max().orElseThrow());
        return c
                * MixingMatrix.filled("I - L / c", this, (i, j) -> i == j ? 1 - degree(i) / c : 1 / c)
                        .spectralGap();
    }

    /**
     * The largest effective resistance of a link, in (0, 1], if each link is a resistor of 1 ohm: 1 for a link without
     * which the graph falls apart, 2/n in a complete graph. Only for connected graphs.
     */
    public double resistance() {
        require(
                symmetric() && connected() && clients() > 1,
                "resistance() needs a connected graph of two clients or more, with links that go both ways, got "
                        + this);
        return Laplacian.resistance(Laplacian.unit("a Laplacian", this));
    }

    /** The two clients (i, j) of each link with i &lt; j, ordered by i and then as the neighbours of i. */
    public List<int[]> pairs() {
        List<int[]> pairs = new ArrayList<>();
        for (int i = 0; i < clients(); i++) for (int j : neighbors(i)) if (i < j) pairs.add(new int[] {i, j});
        return pairs;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Topology that
                && name.equals(that.name)
                && participants == that.participants
                && neighbors.equals(that.neighbors);
    }

    @Override
    public int hashCode() {
        return Objects.hash(name, participants > 0 ? clients() : neighbors, participants);
    }

    @Override
    public String toString() {
        if (!name.startsWith("served(")) return "Topology." + FileLabels.printed(name);
        return "Topology." + name.replace(", []", "").replaceAll("[\\[\\]]", ""); // files hold the name with brackets
    }

    private static void requireSize(String call, long clients, int least) {
        String remedy = least > 2 ? "; for fewer use complete(clients)" : "";
        if (clients < least)
            throw new IllegalArgumentException(call + " needs at least " + least + " clients, got " + clients + remedy);
        if (clients > MOST)
            throw new IllegalArgumentException(call + " needs at most " + MOST + " clients, got " + clients);
    }

    private static void requireDense(String call, int clients) {
        if (clients > MOST_DENSE)
            throw new IllegalArgumentException(call + " needs at most " + MOST_DENSE + " clients, got " + clients
                    + "; ring(clients) and torus(rows, columns) take a million");
    }

    private void requireClient(String call, int i) {
        if (i < 0 || i >= clients())
            throw new IllegalArgumentException(call + "(i) needs a client in 0 .. " + (clients() - 1) + ", got " + i);
    }

    /** For each client, those who receive from it, in new lists. */
    List<List<Integer>> listeners() {
        List<List<Integer>> lists = new ArrayList<>();
        for (int i = 0; i < clients(); i++) lists.add(new ArrayList<>());
        for (int i = 0; i < clients(); i++)
            for (int j : neighbors.get(i)) lists.get(j).add(i);
        return lists;
    }

    private static void requirePairs(String what, int[]... links) {
        for (int[] link : links)
            require(
                    link != null && link.length == 2 && Math.min(link[0], link[1]) >= 0,
                    what + " of clients >= 0, got " + Arrays.toString(link));
    }

    /** The links as an argument in Java, unless there are so many that no chart could show its title. */
    private static String list(int[]... links) {
        if (links.length > MOST_LISTED) return "(links)";
        return "(new int[][] " + Arrays.deepToString(links).replace('[', '{').replace(']', '}') + ")";
    }

    private static int highest(int[]... links) {
        return Arrays.stream(links).flatMapToInt(Arrays::stream).max().orElseThrow();
    }

    /** The graph over n clients in which, for each link, the first client sends to the second. */
    private static Topology heard(String name, int n, int[][] links, boolean both) {
        List<List<Integer>> lists = new ArrayList<>();
        for (int i = 0; i < n; i++) lists.add(new ArrayList<>());
        for (int[] link : links) {
            lists.get(link[1]).add(link[0]);
            if (both) lists.get(link[0]).add(link[1]);
        }
        return new Topology(name, lists);
    }

    /** The clients these hops away around a circle, in both directions. */
    private static IntStream around(int i, int n, int... hops) {
        return Arrays.stream(hops).flatMap(hop -> IntStream.of((i + hop) % n, (i - hop % n + n) % n));
    }

    /** The graph over n clients in which client i is linked to these neighbours. */
    private static Topology near(String name, int n, IntFunction<IntStream> neighbors) {
        return new Topology(
                name,
                IntStream.range(0, n)
                        .mapToObj(i -> neighbors.apply(i).boxed().toList())
                        .toList());
    }

    /** The graph over n clients with a link i-j, i &lt; j, wherever the rule holds. */
    private static Topology linked(String name, int n, BiPredicate<Integer, Integer> rule) {
        List<List<Integer>> lists = new ArrayList<>();
        for (int i = 0; i < n; i++) lists.add(new ArrayList<>());
        for (int i = 0; i < n; i++)
            for (int j = i + 1; j < n; j++)
                if (rule.test(i, j)) {
                    lists.get(i).add(j);
                    lists.get(j).add(i);
                }
        return new Topology(name, lists);
    }
}
