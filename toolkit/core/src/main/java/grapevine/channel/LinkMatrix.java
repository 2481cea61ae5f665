package grapevine.channel;

import static grapevine.base.Records.require;

import grapevine.base.Quoted;
import grapevine.base.files.FileLabels;
import grapevine.base.files.FileNames;
import grapevine.base.stored.Added;
import grapevine.channel.files.ClientOrder;
import grapevine.channel.files.ClientRows;
import grapevine.channel.files.LinkMatrixReader;
import grapevine.channel.files.LinkValues;
import grapevine.channel.files.NumberList;
import grapevine.channel.files.RowSample;
import grapevine.graph.files.GraphFile;
import grapevine.graph.files.NamedGraph;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * A measured latency or bandwidth for each link, read from a CSV file. A row is a sender, and a column is a receiver.
 *
 * <pre>{@code
 *   ring.timing(t -> t.link(LinkMatrix.read("ping.csv").scale(0.001)))
 *       .channel(c -> c.bandwidth(LinkMatrix.read("mbit.csv").scale(125_000)))
 * }</pre>
 *
 * <p>{@link #serverAt} says at which row a server stands. One value per client is that of its link to a server, and makes
 * a link between two clients as slow as its slower end. A run refuses a gap on a link that it can use.
 *
 * <p>A run joins the rows with its clients by name, also within {@link Stragglers}. A record of your own that calls
 * {@link #draw} gets them in the order of {@code names}.
 *
 * @param label what charts and printed experiments show instead of the values
 * @param names the client of each row and column; empty if they have no names
 * @param values n rows of n numbers, or of one; finite and >= 0, where 0 is a gap
 * @param server the name of the row at which a server stands; null: none, which a square matrix needs for a run with a server
 */
public record LinkMatrix(String label, List<String> names, List<List<Double>> values, @Added String server)
        implements Times {
    /** A matrix that does not say where a server stands. */
    public LinkMatrix(String label, List<String> names, List<List<Double>> values) {
        this(label, names, values, null);
    }

    public LinkMatrix {
        String call = "LinkMatrix(label, names, values)";
        require(label != null, call + " needs a label, got null");
        values = ClientOrder.checkedRows(call, values);
        names = ClientOrder.checkedNames(call, names, values.size());
        int width = values.get(0).size() == 1 ? 1 : values.size();
        for (List<Double> row : values)
            require(row.size() == width, call + " needs rows of length " + width + ", got " + row.size());
        if (server != null) {
            require(
                    width > 1,
                    "serverAt(name) needs a square matrix, got one value per client in " + label
                            + "; these are the links to a server already");
            require(
                    names.contains(server),
                    "serverAt(name) needs one of " + ClientOrder.listed(names) + ", got " + Quoted.of(server));
        }
    }

    /**
     * The square matrix, single column or list of links ({@code from,to,latency}) in a file, with or without a header
     * and names. Named clients are numbered in the order of their names, and a negative number is a gap. {@link #readNotes} says how the file was understood. It is read now, and a saved run contains its values.
     *
     * <p>An empty cell, 0, a dash or NaN is a gap too. The file may be an Excel workbook or compressed as {@code .gz}, and the values take 8
     * bytes for each pair of clients, listed or not. Unclear files are read as follows:
     *
     * <ul>
     *   <li>Several values for a link give their median.
     *   <li>A link in one direction holds for both if no link has both directions. Otherwise the other direction is a
     *       gap.
     *   <li>Three lines of three numbers are a matrix, and are refused if they make sense as links too.
     *   <li>Fractions as names, with an empty first cell and an empty diagonal, are values without names. Write {@code
     *       site} into the first cell to keep them as names.
     *   <li>{@code Oslo} beside {@code OSLO} is refused. So is a row {@code Total}, unless it is last and has the sums.
     * </ul>
     *
     * @throws IllegalArgumentException if the file is missing or holds something else
     */
    public static LinkMatrix read(Path file) {
        ClientRows read = LinkMatrixReader.read(file, null);
        return new LinkMatrix(GraphFile.label("LinkMatrix.read(", file, ")"), read.names(), read.rows());
    }

    /** As {@link #read(Path)}, by the file's name: {@code read("ping.csv")}. */
    public static LinkMatrix read(String file) {
        return read(FileNames.path("read(file)", file));
    }

    /**
     * How a file is understood, and what is skipped: a line for each decision.
     *
     * @param column as for {@link #read(Path, String)}; null for {@link #read(Path)}
     * @throws IllegalArgumentException if the file is missing or holds something else
     */
    public static List<String> readNotes(Path file, String column) {
        return LinkMatrixReader.read(file, column).notes();
    }

    /**
     * One column of a list of links, such as {@code from,to,latency,bandwidth}, or of a table with a line for each
     * client, such as {@code device,compute,upload,download}. The file is read now, and a saved run contains the values.
     *
     * @param column its name in the header, in any letter case, with or without its unit in brackets
     * @throws IllegalArgumentException if the file or the column is missing, or holds something else
     */
    public static LinkMatrix read(Path file, String column) {
        require(
                column != null && !column.isBlank(),
                "read(file, column) needs the name of a column, got " + (column == null ? "null" : "an empty string")
                        + "; read(file) takes the only one");
        ClientRows read = LinkMatrixReader.read(file, column);
        return new LinkMatrix(
                GraphFile.label("LinkMatrix.read(", file, ", " + FileLabels.literal(column) + ")"),
                read.names(),
                read.rows());
    }

    /** One column of a list of links or a table of clients, by the file's name: {@code read("devices.csv", "upload")}. */
    public static LinkMatrix read(String file, String column) {
        return read(FileNames.path("read(file, column)", file), column);
    }

    /** All values times a factor, such as 0.001 for milliseconds to seconds, or 125,000 for Mbit to bytes. */
    public LinkMatrix scale(double factor) {
        require(factor > 0 && Double.isFinite(factor), "scale(factor) needs a finite factor > 0, got " + factor);
        return new LinkMatrix(
                FileLabels.then(label, ".scale(" + factor + ")"),
                names,
                values.stream()
                        .<List<Double>>map(row -> NumberList.of(row.stream().mapToDouble(value -> value * factor)))
                        .toList(),
                server);
    }

    /**
     * Places a server at the row with this name, or with this number from 0 if rows have no names. Bandwidths then apply
     * to each direction, and a round trip takes the mean of the two latencies. A client of that name is linked by the
     * diagonal, or without any delay if that is empty.
     *
     * @throws IllegalArgumentException if there is no such row
     */
    public LinkMatrix serverAt(String name) {
        require(name != null, "serverAt(name) needs the name of a row, got null");
        return new LinkMatrix(
                FileLabels.then(label, ".serverAt(" + FileLabels.literal(name) + ")"),
                ClientOrder.orNumbers(names, values.size()),
                values,
                names.contains(name) ? name : NamedGraph.name(name));
    }

    /**
     * The values of so many clients, drawn at random, and of the server. They keep their names, and so select their rows
     * from other files.
     *
     * @throws IllegalArgumentException if the matrix has fewer
     */
    public LinkMatrix sample(int clients, long seed) {
        RowSample sample = RowSample.of(label, names, values.size(), clients, seed, Optional.ofNullable(server));
        return new LinkMatrix(
                sample.label(), sample.names(), new LinkValues(label, names, values).among(sample.rows()), server);
    }

    /** The matrix with these names for its rows, in the order of {@link #names()}, such as {@code data.load().clients()}. */
    public LinkMatrix rename(List<String> clients) {
        return new LinkMatrix(
                ClientOrder.renamed(label, clients, values.size()),
                clients,
                values,
                server == null ? null : clients.get(names.indexOf(server)));
    }

    @Override
    public double draw(RandomGenerator random, int... who) {
        LinkValues links = new LinkValues(label, names, values);
        int sender = who[0], receiver = who[who.length - 1];
        return server != null && sender == receiver
                ? links.roundTrip(sender, names.indexOf(server))
                : links.time(sender, receiver);
    }

    @Override
    public String toString() {
        return FileLabels.printed(label);
    }
}
