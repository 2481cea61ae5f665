package grapevine.channel.files;

import static grapevine.base.Records.require;

import grapevine.base.files.FileLabels;
import grapevine.base.files.NaturalOrder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** A seeded choice among the rows of a matrix or a trace. It depends on their names, and not on their order. */
public record RowSample(String label, List<String> names, List<Integer> rows) {
    /** The choice of so many clients, to which the row of a server is added. */
    public static RowSample of(
            String label, List<String> names, int size, int clients, long seed, Optional<String> server) {
        List<String> all = ClientOrder.orNumbers(names, size), pool = new ArrayList<>(all);
        server.ifPresent(pool::remove);
        require(
                clients >= 1 && clients <= pool.size(),
                "sample(clients, seed) needs from 1 to " + pool.size() + " clients, got " + clients);
        pool.sort(NaturalOrder.comparator());
        Collections.shuffle(pool, new Random(new SplittableRandom(seed).nextLong()));
        List<String> chosen = Stream.concat(pool.stream().limit(clients), server.stream())
                .sorted(NaturalOrder.comparator())
                .toList();
        return new RowSample(
                FileLabels.then(label, ".sample(" + clients + ", " + seed + (seed == (int) seed ? "" : "L") + ")"),
                chosen,
                chosen.stream().map(ClientOrder.places(all)::get).toList());
    }

    public <T> List<T> from(List<T> all) {
        return rows.stream().map(all::get).toList();
    }
}
