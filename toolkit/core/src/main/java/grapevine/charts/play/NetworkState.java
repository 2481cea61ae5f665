package grapevine.charts.play;

import grapevine.charts.figure.Range;
import java.util.List;

/**
 * The clients and their links at one moment.
 *
 * @param clients those that are drawn: all, or the first ones of very many
 * @param total how many clients the run has
 * @param drop the probability that a link drops a message
 * @param classes their names, if clients show examples and decision regions; else empty
 * @param valueName what the clients' values are
 * @param scale the range of the colours of these values
 */
public record NetworkState(
        ClientLayout layout,
        List<Client> clients,
        int total,
        List<Link> links,
        double drop,
        List<String> classes,
        String valueName,
        Range scale) {

    /**
     * One client.
     *
     * @param value NaN if it was not measured
     * @param regions null if there are none to show
     */
    public record Client(
            boolean attacks,
            boolean cutOff,
            boolean absent,
            double value,
            List<Example> examples,
            DecisionRegions regions) {}

    /** A training example in the unit square, whose y grows downwards. */
    public record Example(double x, double y, int label) {}

    /** A link; a one-way link carries messages from the first end to the second. */
    public record Link(int from, int to, boolean oneWay, Use use) {}

    /** Whether a link carries messages in the next round. */
    public enum Use {
        ACTIVE,
        IDLE,
        CUT
    }

    /** In words, for readers who cannot see the picture. */
    String description() {
        return total + " clients, " + count(Use.ACTIVE) + " active links, " + count(Use.CUT) + " cut links, "
                + clients.stream().filter(Client::attacks).count() + " attacking";
    }

    private long count(Use use) {
        return links.stream().filter(link -> link.use() == use).count();
    }
}
