package grapevine.charts.render;

import grapevine.charts.figure.AxisNames;
import grapevine.charts.figure.Range;
import grapevine.charts.figure.Theme;
import grapevine.charts.internal.text.Typesetter;
import grapevine.charts.json.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The ticks of an axis of names. Names break into lines, and below a plot they slant if their words do not fit side by
 * side. Only where numbers count the rows, or very many names stand along an axis, some have no label.
 */
final class NameTicks {
    private static final int MOST = 100; // names that are all written
    private static final double SLANT = 35;
    private static final double SHORT = 100, LONG = 220, LONGEST_WORD = 150; // pixels of a line of a name
    private static final String BETWEEN_WORDS = "(?<=[,;(_/=-])|(?<=\\p{Ll})(?=\\p{Lu})"; // as in GossipSgd(0.1)

    private NameTicks() {}

    static AxisTicks of(JsonNode figure, String id, AxisTicks.Spacing spacing) {
        List<Double> places = places(figure, id);
        double slot = spacing.length() * slot(places, spacing.ends());
        if (!spacing.horizontal()) return upright(places, beside(figure, id), slot, spacing);
        Typesetter type = spacing.type();
        List<String> names = names(figure, id);
        double room = slot - spacing.extent("") - 2;
        if (widestWord(type, names) <= room) return upright(places, wrapped(type, names, room), slot, spacing);
        if (areCounted(names)) return upright(places, names, slot, spacing);
        List<String> slanted = inLines(type, names, slot * Math.sin(Math.toRadians(SLANT)));
        if (slot * Math.sin(Math.toRadians(SLANT)) >= Frame.LINE && widest(type, slanted) <= SHORT)
            return ticks(places, slanted, 1, SLANT);
        return ticks(places, inLines(type, names, slot), (int) Math.ceil(Theme.PIXELS / slot), 90);
    }

    /** The length in pixels at which an axis has room for all its names; 0 if it need not have. */
    static double leastLength(JsonNode figure, String id) {
        List<String> names = beside(figure, id);
        if (names.isEmpty() || names.size() > MOST || areCounted(names)) return 0;
        double slot = slot(places(figure, id), StillAxis.range(figure, id));
        if (id.equals("x")) return Theme.PIXELS / slot + (StillAxis.hasDots(figure, id) ? 2 * StillAxis.DOT : 0);
        Typesetter type = Typesetter.of(figure);
        double highest = names.stream()
                .mapToDouble(name -> type.height(name, Theme.PIXELS))
                .max()
                .orElseThrow();
        return highest / slot;
    }

    /** The names that have none of these labels, unless a reader can count them. */
    static List<String> missing(JsonNode figure, String id, List<AxisTicks.Tick> labels) {
        List<String> names = StillAxis.names(figure, id);
        List<Double> places = places(figure, id);
        return IntStream.range(0, areCounted(names) ? 0 : names.size())
                .filter(i -> labels.stream().noneMatch(tick -> tick.value() == places.get(i)))
                .mapToObj(names::get)
                .toList();
    }

    /** Names that come from the data are never formulas. */
    private static List<String> names(JsonNode figure, String id) {
        List<String> names = StillAxis.names(figure, id);
        if (StillAxis.settings(figure, id).has("ticktext")) return names;
        List<String> typed = AxisNames.typed(StillAxis.settings(figure, id));
        Typesetter type = Typesetter.of(figure);
        return names.stream()
                .map(name -> typed.contains(name) ? name : type.literal(name))
                .toList();
    }

    private static List<Double> places(JsonNode figure, String id) {
        JsonNode given = StillAxis.settings(figure, id).path("tickvals");
        return IntStream.range(0, StillAxis.names(figure, id).size())
                .mapToObj(i -> given.path(i).asDouble(i))
                .toList();
    }

    /** The share of the axis between the closest two names. */
    private static double slot(List<Double> places, Range ends) {
        return IntStream.range(1, places.size())
                .mapToDouble(i -> Math.abs(ends.share(places.get(i)) - ends.share(places.get(i - 1))))
                .filter(share -> share > 0)
                .min()
                .orElse(1);
    }

    /** Whether the names are whole numbers, with or without a word in front, so that a reader can count the others. */
    private static boolean areCounted(List<String> names) {
        return names.size() > 2
                && IntStream.range(0, names.size()).allMatch(i -> names.get(i).matches("(\\p{L}+ )?" + i));
    }

    private static List<String> beside(JsonNode figure, String id) {
        Typesetter type = Typesetter.of(figure);
        List<String> names = names(figure, id);
        double words = Math.min(LONGEST_WORD, widestWord(type, names));
        return wrapped(type, names, Math.max(words, Sized.is(figure) ? SHORT : LONG));
    }

    /** The names in short lines, of which this many pixels have room for all; one line at least. */
    private static List<String> inLines(Typesetter type, List<String> names, double room) {
        List<String> parts =
                names.stream().map(name -> name.replaceAll(BETWEEN_WORDS, " ")).toList();
        for (double width = Math.clamp(widestWord(type, parts), SHORT, LONG); ; width *= 1.2) {
            List<String> wrapped = wrapped(type, names, width);
            if (width >= widest(type, names)
                    || wrapped.stream().allMatch(name -> type.height(name, Theme.PIXELS) <= room)) return wrapped;
        }
    }

    private static List<String> wrapped(Typesetter type, List<String> names, double width) {
        return names.stream().map(name -> type.wrap(name, Theme.PIXELS, width)).toList();
    }

    private static double widest(Typesetter type, List<String> names) {
        return type.width(String.join("\n", names), Theme.PIXELS);
    }

    private static double widestWord(Typesetter type, List<String> names) {
        return type.widestWord(String.join("\n", names), Theme.PIXELS);
    }

    private static AxisTicks upright(List<Double> places, List<String> names, double slot, AxisTicks.Spacing spacing) {
        double extent = names.stream().mapToDouble(spacing::extent).max().orElseThrow();
        return ticks(places, names, (int) Math.ceil(extent / slot - 1e-6), 0);
    }

    private static AxisTicks ticks(List<Double> places, List<String> names, int step, double degrees) {
        List<AxisTicks.Tick> ticks = new ArrayList<>();
        for (int i = 0; i < names.size(); i += Math.max(1, step))
            ticks.add(new AxisTicks.Tick(places.get(i), names.get(i)));
        return new AxisTicks(ticks, List.of(), degrees);
    }
}
