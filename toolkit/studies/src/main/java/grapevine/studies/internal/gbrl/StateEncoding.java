package grapevine.studies.internal.gbrl;

import static grapevine.base.Records.require;

import grapevine.studies.Environment.Observation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Turns observations into states: their numbers, and then a code for each label, counted from 0 in each field. */
public final class StateEncoding {
    private static final int UNKNOWN = -1, MAX_LABELS = 10_000;

    private final List<Map<String, Integer>> codes = new ArrayList<>();
    private int numbers = -1; // until the first observation

    /** The encoding of this many numbers, and of fields whose labels stand in the order of their codes. */
    public static StateEncoding of(int numbers, List<List<String>> names) {
        StateEncoding encoding = new StateEncoding();
        encoding.numbers = numbers;
        for (List<String> field : names) {
            Map<String, Integer> known = new HashMap<>();
            for (String label : field) known.putIfAbsent(label, known.size());
            require(known.size() == field.size(), "it has a label twice");
            encoding.codes.add(known);
        }
        return encoding;
    }

    /** The labels of each field, in the order of their codes. */
    public List<List<String>> names() {
        return codes.stream()
                .map(known -> known.keySet().stream()
                        .sorted(Comparator.comparing(known::get))
                        .toList())
                .toList();
    }

    /** How many fields of a state are numbers. */
    public int numbers() {
        return numbers;
    }

    /** The number of known labels in each categorical field. */
    public int[] labels() {
        return codes.stream().mapToInt(Map::size).toArray();
    }

    /** The state of an observation, whose new labels get codes. The first observation sets the shape. */
    double[] learn(Observation observation) {
        if (numbers < 0) {
            numbers = observation.numbers().length;
            while (codes.size() < observation.labels().size()) codes.add(new HashMap<>());
        }
        double[] state = state(observation);
        for (int k = 0; k < codes.size(); k++) {
            if (state[numbers + k] != UNKNOWN) continue;
            Map<String, Integer> known = codes.get(k);
            if (known.size() == MAX_LABELS)
                throw new IllegalArgumentException("an environment needs at most " + MAX_LABELS
                        + " different labels in a field, got more at index " + k + "; give quantities as numbers");
            state[numbers + k] = known.size();
            known.put(observation.labels().get(k), known.size());
        }
        return state;
    }

    /** The state of an observation; a label that is not known has the code -1. */
    public double[] state(Observation observation) {
        if (observation == null) throw new IllegalArgumentException("a policy needs an observation, got null");
        double[] given = observation.numbers();
        List<String> labels = observation.labels();
        if (given.length != numbers || labels.size() != codes.size())
            throw new IllegalArgumentException("a policy needs observations like the first, with " + numbers
                    + " numbers and " + codes.size() + " labels, got " + given.length + " and " + labels.size());
        double[] state = Arrays.copyOf(given, numbers + labels.size());
        for (int k = 0; k < labels.size(); k++)
            state[numbers + k] = codes.get(k).getOrDefault(labels.get(k), UNKNOWN);
        return state;
    }
}
