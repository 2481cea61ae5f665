package grapevine.charts.figure;

import grapevine.charts.json.ArrayNode;
import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The names of methods or classes along a heat map, bars or boxes. They are text, unless the user typed them. */
public final class AxisNames {
    private static final String TYPED = "typed";

    private AxisNames() {}

    /** Says along which axes a heat map has its methods or classes: x, xy, or y, which is the default. */
    public static void declare(ObjectNode heatMap, String letters) {
        heatMap.withObject("/meta").put("names", letters);
    }

    private static List<String> letters(JsonNode trace) {
        String type = trace.path("type").asText();
        if (type.equals("heatmap"))
            return List.of(trace.at("/meta/names").asText("y").split(""));
        return Stream.of("x", "y")
                .filter(letter -> type.matches("bar|box|histogram")
                        && trace.path(letter).path(0).isTextual())
                .toList();
    }

    private static List<String> of(JsonNode trace) {
        Set<String> names = new LinkedHashSet<>();
        for (String letter : letters(trace)) trace.path(letter).forEach(name -> names.add(name.asText()));
        return List.copyOf(names);
    }

    /** Those of some figures, in the order of their axes. */
    static List<String> of(List<ObjectNode> figures) {
        Set<String> names = new LinkedHashSet<>();
        for (ObjectNode figure : figures) for (JsonNode trace : figure.path("data")) names.addAll(of(trace));
        return List.copyOf(names);
    }

    /** Replaces the names that the map has. Other names, and figures in which two would become equal, stay. */
    static void rename(ObjectNode figure, Map<String, String> renamed) {
        UnaryOperator<String> change = name -> renamed.getOrDefault(name, name);
        List<String> old = of(List.of(figure));
        if (old.stream().noneMatch(renamed::containsKey)
                || old.stream().map(change).distinct().count() < old.size()) return;
        for (JsonNode trace : figure.path("data")) {
            if (isSingle(trace))
                ((ObjectNode) trace).put("name", change.apply(of(trace).get(0)));
            for (String letter : letters(trace)) {
                ArrayNode names = trace.withArray("/" + letter);
                for (int i = 0; i < names.size(); i++)
                    names.set(i, change.apply(names.path(i).asText()));
                figure.withObject("/layout/" + letter + "axis").put("type", "category");
            }
        }
        allowFormulas(figure, renamed.values());
    }

    /** Lets those of a figure's names hold formulas that are among these, which the user typed. */
    public static void allowFormulas(ObjectNode figure, Collection<String> typed) {
        for (String letter : List.of("x", "y")) {
            Set<String> names = new LinkedHashSet<>();
            for (JsonNode trace : figure.path("data"))
                for (JsonNode name : trace.path(letter))
                    if (name.isTextual() && name.asText().contains("$") && typed.contains(name.asText()))
                        names.add(name.asText());
            if (names.isEmpty()) continue;
            ObjectNode axis = figure.withObject("/layout/" + letter + "axis");
            names.addAll(typed(axis));
            names.forEach(axis.putArray(TYPED)::add);
        }
    }

    /** Makes all names of a figure text again. */
    public static void forbidFormulas(ObjectNode figure) {
        for (String letter : List.of("x", "y"))
            if (figure.at("/layout/" + letter + "axis") instanceof ObjectNode axis) axis.remove(TYPED);
    }

    /** The names along an axis that may hold formulas. */
    public static List<String> typed(JsonNode axis) {
        List<String> names = new ArrayList<>();
        axis.path(TYPED).forEach(name -> names.add(name.asText()));
        return names;
    }

    /**
     * Gives each bar or box a trace of its own, which has its name and can have its own colour.
     *
     * @return those traces; none if a legend names the figure's bars or boxes, or if several stand at one name
     */
    static List<ObjectNode> split(ObjectNode figure) {
        List<String> all = new ArrayList<>();
        for (JsonNode trace : figure.path("data")) {
            if (!isBarOrBox(trace)) continue;
            boolean named = trace.path("showlegend").asBoolean(true)
                    && !trace.path("name").asText().isEmpty();
            if (named
                    || letters(trace).size() != 1
                    || !trace.at("/marker/color").isTextual()) return List.of();
            all.addAll(of(trace));
        }
        if (all.isEmpty() || Set.copyOf(all).size() < all.size()) return List.of();
        List<ObjectNode> singles = new ArrayList<>();
        ArrayNode data = new ArrayNode();
        for (JsonNode trace : figure.path("data")) {
            if (!isBarOrBox(trace)) data.add(trace);
            else
                for (String name : of(trace)) {
                    singles.add(single(trace, name));
                    data.add(singles.get(singles.size() - 1));
                }
        }
        figure.set("data", data);
        if (!figure.at("/layout/barmode").asText().matches("stack|relative"))
            figure.withObject("/layout").put("barmode", "overlay");
        return Collections.unmodifiableList(singles);
    }

    private static boolean isBarOrBox(JsonNode trace) {
        return trace.path("type").asText().matches("bar|box");
    }

    private static boolean isSingle(JsonNode trace) {
        return isBarOrBox(trace)
                && !trace.path("showlegend").asBoolean(true)
                && of(trace).equals(List.of(trace.path("name").asText()));
    }

    /** The part of a trace that stands at one name. */
    private static ObjectNode single(JsonNode trace, String name) {
        JsonNode names = trace.path(letters(trace).get(0));
        ObjectNode single = new ObjectNode();
        for (Map.Entry<String, JsonNode> field : trace.properties()) {
            JsonNode value = field.getValue();
            if (value.isArray() && value.size() == names.size()) {
                ArrayNode part = single.putArray(field.getKey());
                for (int i = 0; i < names.size(); i++)
                    if (names.path(i).asText().equals(name)) part.add(value.path(i));
            } else single.set(field.getKey(), value.deepCopy());
        }
        return single.put("name", name).put("showlegend", false);
    }
}
