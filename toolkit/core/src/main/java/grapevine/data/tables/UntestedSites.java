package grapevine.data.tables;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Names the sites that have no test rows. */
public final class UntestedSites {
    private UntestedSites() {}

    /** A note, unless all sites have test rows or these name no sites; {@code tested} has the site of each test row. */
    public static Optional<String> note(List<String> sites, int[] tested) {
        BitSet has = new BitSet();
        Arrays.stream(tested).filter(site -> site >= 0).forEach(has::set);
        List<String> none = IntStream.range(0, sites.size())
                .filter(site -> !has.get(site))
                .mapToObj(sites::get)
                .toList();
        return tested.length == 0 || none.isEmpty()
                ? Optional.empty()
                : Optional.of("there are no test rows of " + Cells.listed(none) + ", so scores by site leave "
                        + (none.size() == 1 ? "it" : "them") + " out");
    }
}
