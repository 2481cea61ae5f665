package grapevine.kernel;

import grapevine.kernel.internal.widgets.PanelItem;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A slider, a menu or a switch for {@link Display#interact}. It starts at its first value.
 *
 * <pre>{@code
 * interact(Control.range("drop", 0, 0.9, 0.1), Control.menu("graph", List.of(Topology.ring(8), Topology.star(8))),
 *         (q, graph) -> Experiment.on(graph).channel(c -> c.drop(q)).run(50));
 * }</pre>
 *
 * @param <T> the type of its values
 */
public final class Control<T> {
    private static final int MOST = 10_000; // values of a range

    private final PanelItem.Kind kind;
    private final String name;
    private final List<T> values;
    private final List<String> labels;
    private int index;

    private Control(PanelItem.Kind kind, String name, List<T> values, int index) {
        require(name != null, "a control needs a name, got null");
        require(values != null && !values.isEmpty(), "interact needs at least one value, got " + values);
        this.kind = kind;
        this.name = name;
        this.values = Collections.unmodifiableList(new ArrayList<>(values)); // null may be one of them
        this.labels = distinct(this.values.stream().map(String::valueOf).toList());
        this.index = index;
    }

    /** A slider with a position for each of these values. */
    public static <T> Control<T> slider(String name, List<T> values) {
        return new Control<>(PanelItem.Kind.SLIDER, name, values, 0);
    }

    /** A slider over the whole numbers from one to another, both included. */
    public static Control<Integer> range(String name, int from, int to) {
        require(from <= to, "range(name, from, to) needs from <= to, got " + from + " and " + to);
        requireFew(BigDecimal.valueOf((long) to - from + 1));
        return slider(name, IntStream.rangeClosed(from, to).boxed().toList());
    }

    /** A slider from one number up to another, in decimal steps: the third step of 0.1 gives exactly {@code 0.3}. */
    public static Control<Double> range(String name, double from, double to, double step) {
        require(
                Double.isFinite(from) && Double.isFinite(to) && Double.isFinite(step) && from <= to && step > 0,
                "range(name, from, to, step) needs finite numbers with from <= to and step > 0, got " + from + ", " + to
                        + " and " + step);
        BigDecimal first = BigDecimal.valueOf(from), each = BigDecimal.valueOf(step);
        BigDecimal steps = BigDecimal.valueOf(to).subtract(first).divide(each, 0, RoundingMode.FLOOR);
        requireFew(steps.add(BigDecimal.ONE));
        return slider(
                name,
                IntStream.rangeClosed(0, steps.intValue())
                        .mapToObj(k ->
                                first.add(each.multiply(BigDecimal.valueOf(k))).doubleValue())
                        .toList());
    }

    /** A menu of these values. */
    public static <T> Control<T> menu(String name, List<T> values) {
        return new Control<>(PanelItem.Kind.MENU, name, values, 0);
    }

    /** A switch, which is off at first. */
    public static Control<Boolean> toggle(String name) {
        return new Control<>(PanelItem.Kind.SWITCH, name, List.of(false, true), 0);
    }

    /**
     * A copy that starts at this value.
     *
     * @throws IllegalArgumentException if it is none of the control's values
     */
    public Control<T> startAt(T value) {
        require(
                values.contains(value),
                "startAt(value) needs one of the values of " + name + ", from " + labels.get(0) + " to "
                        + labels.get(labels.size() - 1) + ", got " + value);
        return new Control<>(kind, name, values, values.indexOf(value));
    }

    /** The value that is chosen now. */
    public T value() {
        return values.get(index);
    }

    /** The name and the chosen value. */
    @Override
    public String toString() {
        return name + ": " + labels.get(index);
    }

    String name() {
        return name;
    }

    int index() {
        return index;
    }

    void choose(int chosen) {
        index = chosen;
    }

    PanelItem item() {
        return new PanelItem(kind, name, labels, index, "", false);
    }

    /** A menu tells its options apart by their labels, so equal ones get their positions. */
    private static List<String> distinct(List<String> labels) {
        if (labels.stream().distinct().count() == labels.size()) return labels;
        return IntStream.range(0, labels.size())
                .mapToObj(i -> labels.get(i) + " (" + (i + 1) + ")")
                .toList();
    }

    private static void requireFew(BigDecimal values) {
        require(
                values.compareTo(BigDecimal.valueOf(MOST)) <= 0,
                "a range needs at most " + MOST + " values, got " + values.round(new MathContext(10)));
    }

    private static void require(boolean condition, String message) {
        if (!condition) throw new IllegalArgumentException(message);
    }
}
