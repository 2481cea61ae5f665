package grapevine.data.tables;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Refuses sites that disagree about labels, categories, units or gaps. Such faults look like heterogeneity.
 *
 * <p>Sites that merely have other classes or values must pass, so the checks ask for evidence. They look at
 * up to 2,000 rows of each of at most 1,000 sites. Swapped codes are not found, and if one site counts its codes from 0
 * and another from 1, the advised order is a guess. Pounds, inches or Fahrenheit are found only under an English name
 * such as weight. A factor of 100 is usually found, but a factor of 10 only about half of the time.
 */
final class SiteMismatch {

    private SiteMismatch() {}

    static void doubt(TypedColumn label, List<TypedColumn> features, Sites sites, boolean scaledBySite, Report report) {
        List<TypedColumn> all =
                Stream.concat(features.stream(), Stream.of(label)).toList();
        if (label.isWords()) CategoryMismatch.doubt(label, sites, features, report);
        for (TypedColumn feature : features) {
            if (feature.encoding.type() != ColumnEncoding.Type.DATE)
                CategoryMismatch.doubt(feature, sites, List.of(), report);
            List<Integer> without = IntStream.range(0, sites.count())
                    .filter(site -> sites.rows(List.of(site)).allMatch(row -> Double.isNaN(feature.values[row])))
                    .filter(site -> sites.rows(List.of(site)).count() >= Sites.MIN_ROWS)
                    .boxed()
                    .toList();
            if (!without.isEmpty())
                report.note(
                        "filled all of {} at " + sites.listed(without) + " from the other sites",
                        feature.encoding.name());
        }
        UnitMismatch.doubt(scaledBySite ? List.of(label) : all, sites, report);
        GapCodes.doubt(all, sites, report);
    }
}
