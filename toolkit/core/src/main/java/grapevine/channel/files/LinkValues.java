package grapevine.channel.files;

import java.util.List;
import java.util.function.DoubleBinaryOperator;

/** Looks up links in a matrix. That between a client and a server has the client's number at both ends. */
public record LinkValues(String label, List<String> names, List<List<Double>> values) {

    public double time(int sender, int receiver) {
        return value(sender, receiver, Math::max);
    }

    public double bandwidth(int sender, int receiver) {
        return value(sender, receiver, Math::min);
    }

    public boolean perClient() {
        return values.get(0).size() == 1;
    }

    /** The values among the clients of some rows. */
    public List<List<Double>> among(List<Integer> rows) {
        List<Integer> columns = perClient() ? List.of(0) : rows;
        return rows.stream()
                .map(values::get)
                .<List<Double>>map(row -> NumberList.of(columns.stream().mapToDouble(row::get)))
                .toList();
    }

    /** The time to the server's row and back; 0 for a gap. At that row itself, a gap means no delay. */
    public double roundTrip(int client, int server) {
        if (has(client, server) && has(server, client)) return (cell(client, server) + cell(server, client)) / 2;
        return client == server ? Double.MIN_NORMAL : 0;
    }

    /** The bandwidth to or from the server's row; 0 for a gap. At that row itself, a gap means no limit. */
    public double serverBandwidth(int sender, int receiver) {
        return sender == receiver && !has(sender, receiver) ? Double.MAX_VALUE : cell(sender, receiver);
    }

    public boolean has(int sender, int receiver) {
        return perClient() ? cell(sender, 0) > 0 && cell(receiver, 0) > 0 : cell(sender, receiver) > 0;
    }

    private double value(int sender, int receiver, DoubleBinaryOperator slower) {
        if (!has(sender, receiver)) throw gap(sender, receiver);
        return perClient() ? slower.applyAsDouble(cell(sender, 0), cell(receiver, 0)) : cell(sender, receiver);
    }

    private double cell(int row, int column) {
        return values.get(row).get(column);
    }

    public IllegalArgumentException gap(int sender, int receiver) {
        String needs = label + " needs a value > 0 for ";
        if (perClient())
            return new IllegalArgumentException(
                    needs + name(has(sender, sender) ? receiver : sender) + ", got none; fill it in");
        if (sender == receiver)
            return new IllegalArgumentException(
                    needs + "the link between " + name(sender)
                            + " and the server, got none on the diagonal; call serverAt(name), or use a file with one value per client");
        return new IllegalArgumentException(needs + "the link from " + name(sender) + " to " + name(receiver)
                + ", got none; fill it in, or use a graph without this link");
    }

    /** The error for a gap between the rows of a client and of the server. */
    public IllegalArgumentException serverGap(int sender, int receiver) {
        return new IllegalArgumentException(label + " needs a value > 0 for the link from " + names.get(sender) + " to "
                + names.get(receiver) + ", got none; add it to the file, or choose another row with serverAt(name)");
    }

    private String name(int client) {
        return "client " + (names.isEmpty() ? "" + client : names.get(client));
    }
}
