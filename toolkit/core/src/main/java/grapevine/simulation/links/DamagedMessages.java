package grapevine.simulation.links;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.index.NDIndex;
import grapevine.core.Compression;
import grapevine.simulation.state.Rows;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Creates the messages that do not arrive as they were sent, but late, with a flipped bit, with a NaN, or forged for
 * their receiver.
 *
 * @param faultDraws decides which messages are damaged
 * @param call the number of the message
 * @param before what was sent in the same call of the previous exchange; null: nothing
 * @param compression how messages are compressed; null: not at all
 * @param forged what attackers send over single links, by receiver and sender
 */
public record DamagedMessages(
        FaultDraws faultDraws, long call, NDList before, Compression compression, Map<List<Integer>, NDList> forged) {

    public static final DamagedMessages NONE = new DamagedMessages(null, 0, null, null, Map.of());

    /** These damaged messages with their forged arrays replaced, for example by copies. */
    public DamagedMessages with(UnaryOperator<NDList> other) {
        Map<List<Integer>, NDList> own = new LinkedHashMap<>();
        forged.forEach((link, rows) -> own.put(link, other.apply(rows)));
        return new DamagedMessages(faultDraws, call, before == null ? null : other.apply(before), compression, own);
    }

    /** The messages of a delivery that differ from those which their senders have just sent to all. */
    public List<Delivery.Odd> changes(Delivery links) {
        if (forged.isEmpty()) return links.odd;
        Set<List<Integer>> left = new LinkedHashSet<>(forged.keySet());
        for (Delivery.Odd odd : links.odd)
            if (odd.kind() != Delivery.Kind.EXTRA) left.remove(List.of(odd.receiver(), odd.sender()));
        List<Delivery.Odd> all = new ArrayList<>(links.odd);
        for (List<Integer> link : left) {
            int i = link.get(0), j = link.get(1);
            if (links.heard.get(i).contains(j))
                all.add(new Delivery.Odd(i, j, links.weight(i, j), Delivery.Kind.FORGED));
        }
        return all;
    }

    /** Adds the shares that were overtaken to the receivers' rows, in place. */
    NDList withOvertakenShares(List<Delivery.Odd> odd, NDList mixed, NDList said, double gamma) {
        for (Delivery.Odd message : odd) {
            NDList heard = message.kind() == Delivery.Kind.EXTRA ? heard(message, said) : null;
            NDIndex receiver = Rows.at(message.receiver());
            for (int part = 0; heard != null && part < mixed.size(); part++)
                mixed.get(part)
                        .set(
                                receiver,
                                mixed.get(part)
                                        .get(receiver)
                                        .add(heard.get(part).mul(gamma * message.weight())));
        }
        return mixed;
    }

    /** The changed messages that a client receives, by sender; each part has shape (1, p). */
    Map<Integer, NDList> heardBy(int client, List<Delivery.Odd> odd, NDList said) {
        Map<Integer, NDList> instead = new LinkedHashMap<>();
        for (Delivery.Odd message : odd)
            if (message.receiver() == client && message.kind() != Delivery.Kind.EXTRA) {
                NDList heard = heard(message, said);
                if (heard != null) instead.put(message.sender(), heard);
            }
        return instead;
    }

    /** Null if nothing was sent in the previous exchange. */
    public NDList heard(Delivery.Odd message, NDList said) {
        boolean old = message.overtaken();
        if (old && before == null) return null;
        NDList rows = new NDList(), own = forged.get(List.of(message.receiver(), message.sender()));
        for (int part = 0; part < said.size(); part++)
            rows.add(
                    own != null
                            ? own.get(part).duplicate()
                            : (old ? before : said).get(part).get(Rows.at(message.sender())));
        if (!old && message.kind() != Delivery.Kind.FORGED) damage(rows, message);
        return rows;
    }

    /** Replaces one of the rows by a damaged one. */
    public void damage(NDList rows, Delivery.Odd message) {
        RandomGenerator random = faultDraws.random("damage", message.receiver(), message.sender(), call);
        long width = rows.stream().mapToLong(NDArray::size).sum();
        if (width == 0) return;
        long place = random.nextLong(width);
        int part = 0;
        while (place >= rows.get(part).size()) place -= rows.get(part++).size();
        NDArray row = rows.get(part);
        if (message.kind() == Delivery.Kind.CORRUPTED) rows.set(part, garbled(row, (int) place));
        else if (compression == null) rows.set(part, Compression.withFlippedBit(row, (int) place, random));
        else rows.set(part, compression.flipped(row, (int) place, random));
    }

    private static NDArray garbled(NDArray row, int place) {
        double[] numbers = Rows.doubles(row);
        numbers[place] = Double.NaN;
        return row.getManager().create(numbers, row.getShape()).toType(row.getDataType(), false);
    }
}
