package grapevine.teaching;

import grapevine.base.FailedChecks;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * The experiments in which a law is broken; see {@link Laws#locality} and {@link Laws#same}.
 *
 * <pre>{@code Laws.same(new Mine(0.1), new FedAvg(0.1)).hold()}</pre>
 *
 * <p>Unless a cell asks for {@link #hold} or {@link #broken}, a broken law counts like a failed {@link Check}.
 */
public final class Findings {
    private final String law;
    private final Map<String, String> broken = new LinkedHashMap<>();
    private int tried, refused;

    /** @param test says how the law is broken, and throws an IllegalArgumentException if the scenario is refused */
    Findings(String law, List<List<Scenario>> networks, Function<Scenario, Optional<String>> test) {
        this.law = law;
        Map<String, String> refusals = new LinkedHashMap<>();
        for (List<Scenario> scenarios : networks)
            for (int k = 0; k < scenarios.size(); k++) {
                Scenario scenario = scenarios.get(k);
                try {
                    Optional<String> how = test.apply(scenario);
                    tried++;
                    String rest = k == 0 ? " So no options were tried on this network." : "";
                    how.ifPresent(why -> broken.put(scenario.toString(), why + rest));
                    if (k == 0 && how.isPresent()) break;
                } catch (IllegalArgumentException refusal) {
                    refused++;
                    if (k == 0) refusals.put(scenario.toString(), describe(refusal));
                }
            }
        if (tried == 0) broken.putAll(refusals);
        if (!broken.isEmpty()) FailedChecks.add(this, "Not yet:\n" + text());
    }

    static String describe(RuntimeException failure) {
        return failure instanceof IllegalArgumentException
                ? "It is refused: " + Objects.toString(failure.getMessage(), failure.toString()) + "."
                : "It stopped with " + failure + ".";
    }

    /** Whether the law holds in all experiments that were not refused, and there was at least one. */
    public boolean hold() {
        return broken().isEmpty();
    }

    /** What went wrong, by the calls of its experiment, such as {@code ring(8).localSteps(3)}. */
    public Map<String, String> broken() {
        FailedChecks.remove(this);
        return Collections.unmodifiableMap(broken);
    }

    private String text() {
        StringBuilder text = new StringBuilder(broken.isEmpty() ? "yes  " : "no   ").append(law);
        text.append(" (" + tried + (tried == 1 ? " experiment tried" : " experiments tried")
                + (refused > 0 ? ", " + refused + " more refused)" : ")"));
        broken.forEach((calls, why) -> text.append("\n     " + calls + Laws.indented(why)));
        return text.toString();
    }

    /** The verdict, and a few lines for each experiment that breaks the law. */
    @Override
    public String toString() {
        FailedChecks.markShown(this);
        return text();
    }
}
