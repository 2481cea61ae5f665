package grapevine.charts.tidy;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDArray;
import grapevine.base.Quoted;
import grapevine.charts.figure.TimeScale;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.BaseStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tech.tablesaw.api.BooleanColumn;
import tech.tablesaw.columns.Column;

/** A column of a plot: a copy of some numbers, times or texts. A time is kept as seconds, and a text as the number of its category. */
public final class DataColumn {

    /** The most values of a column. */
    public static final int MOST = 10_000_000;

    static final String COUNT = "count";

    /** The most values of a factor. */
    public static final int FEW = 12;

    private static final Pattern NUMBER = Pattern.compile("[+-]?(\\d+\\.?\\d*|\\.\\d+)([eE][+-]?\\d+)?");

    /** A number as PyTorch and NumPy print it. */
    private static final Pattern PRINTED = Pattern.compile("(tensor|array|np\\.\\w+)\\(.*\\)");

    private static final double LONG = 1e12; // whole numbers from here on would be written with an exponent

    private final String name;
    private final double[] values; // NaN if missing
    private final List<Level> categories; // empty for numbers
    private final Map<Double, Long> ids = new HashMap<>(); // all digits of its long whole numbers
    private Optional<TimeScale> time = Optional.empty();
    private boolean counts;
    private volatile double[] distinct; // null until it is needed

    private DataColumn(String name, double[] values, List<Level> categories) {
        this.name = name;
        this.values = values;
        this.categories = categories;
    }

    /** A column that owns these numbers. */
    public static DataColumn numbers(String name, double[] values) {
        return new DataColumn(name, values, List.of());
    }

    /** The numbers from 0 to one less than the size. */
    public static DataColumn index(String name, int size) {
        return numbers(name, IntStream.range(0, size).asDoubleStream().toArray());
    }

    /** Stands for the number of rows at each place. */
    static DataColumn count(int size) {
        DataColumn column = numbers(COUNT, new double[size]);
        column.counts = true;
        return column;
    }

    /** Whether it stands for the number of rows. */
    public boolean isCount() {
        return counts;
    }

    /** Copies a column of a table. */
    public static DataColumn of(String call, Column<?> column) {
        requireFew(call, column.size());
        DataColumn copy = of(call, column.name(), column.size(), row -> column.isMissing(row) ? null : column.get(row));
        return column instanceof BooleanColumn ? copy.underItsName() : copy;
    }

    /** Copies an array, a list, a stream, an NDArray or a table's column, whose name it keeps. */
    public static DataColumn of(String call, Object sequence) {
        if (sequence instanceof Column<?> column) return of(call, column);
        List<?> all = elements(call, sequence);
        return of(call, "", all.size(), all::get);
    }

    private static DataColumn of(String call, String name, int size, IntFunction<Object> element) {
        double[] values = new double[size];
        Map<Object, Integer> texts = new LinkedHashMap<>();
        DataColumn numbers = numbers(name, values);
        Object number = null;
        boolean merged = false; // whether two ids have become one double
        for (int row = 0; row < size; row++) {
            Object value = element.apply(row);
            if (isSequence(value))
                throw new IllegalArgumentException(call + " needs one value at each place, got a list");
            if (value == null) values[row] = Double.NaN;
            else if (value instanceof Number known) {
                values[row] = known instanceof Float ? Double.parseDouble(known.toString()) : known.doubleValue();
                if (known instanceof Long id && Math.abs(values[row]) >= LONG)
                    merged |= !id.equals(numbers.ids.computeIfAbsent(values[row], rounded -> id));
                number = value;
            } else
                values[row] = texts.computeIfAbsent(
                        TimeScale.read(value).isPresent() ? value : value.toString(), text -> texts.size());
        }
        if (number != null && !texts.isEmpty())
            throw new IllegalArgumentException(call + " needs either numbers or texts, got " + number + " and \""
                    + texts.keySet().iterator().next() + "\"");
        if (merged)
            return of(call, name, size, row -> Objects.toString(element.apply(row), null))
                    .underItsName();
        if (texts.isEmpty()) return numbers;
        List<TimeScale.Time> times = texts.keySet().stream()
                .flatMap(key -> TimeScale.read(key).stream())
                .toList();
        TreeSet<TimeScale> scales =
                new TreeSet<>(times.stream().map(TimeScale.Time::scale).toList());
        if (times.size() < texts.size() || (scales.size() > 1 && scales.contains(TimeScale.CLOCK)))
            return new DataColumn(
                    name,
                    values,
                    texts.keySet().stream()
                            .map(text -> Level.category(text.toString()))
                            .toList());
        Arrays.setAll(
                values,
                row -> Double.isNaN(values[row])
                        ? Double.NaN
                        : times.get((int) values[row]).seconds());
        numbers.time = Optional.of(scales.last());
        return numbers;
    }

    /** The same texts, which a legend writes as "name = text". */
    private DataColumn underItsName() {
        return new DataColumn(
                name,
                values,
                categories.stream()
                        .map(level -> new Level(name + " = " + level.label(), level.label(), null))
                        .toList());
    }

    private static boolean isSequence(Object value) {
        return value instanceof Iterable
                || value instanceof BaseStream
                || value instanceof NDArray
                || (value != null && value.getClass().isArray());
    }

    /** The rows of a matrix or of a list of lists; empty for a sequence of single values. */
    public static Optional<List<DataColumn>> rows(String call, List<?> elements) {
        if (elements.isEmpty() || !isSequence(elements.get(0))) return Optional.empty();
        requireFew(call, (long) elements.size() * (elements.get(0) instanceof List<?> first ? first.size() : 1));
        return Optional.of(elements.stream().map(row -> of(call, row)).toList());
    }

    /** The elements of an array, a list, a stream or an NDArray; those of a matrix are its rows. */
    public static List<?> elements(String call, Object sequence) {
        require(
                isSequence(sequence),
                call + " needs an array, a list, a stream, an NDArray or a table's column, got "
                        + (sequence instanceof String text
                                ? "the text \"" + text + "\"; Plot.of(table, x, y) takes the names of columns"
                                : sequence == null
                                        ? "null"
                                        : "a " + sequence.getClass().getSimpleName()));
        if (sequence instanceof NDArray array) return elements(call, array);
        List<Object> all = new ArrayList<>();
        if (sequence.getClass().isArray()) {
            requireFew(call, Array.getLength(sequence));
            for (int k = 0; k < Array.getLength(sequence); k++) all.add(Array.get(sequence, k));
            return all;
        }
        var each = sequence instanceof Iterable<?> list ? list.iterator() : ((BaseStream<?, ?>) sequence).iterator();
        while (each.hasNext()) {
            all.add(each.next());
            requireFew(call, all.size());
        }
        return all;
    }

    /** A single column counts as a vector. */
    private static List<?> elements(String call, NDArray array) {
        int axes = array.getShape().dimension();
        require(axes == 1 || axes == 2, call + " needs an NDArray with one or two axes, got " + array.getShape());
        requireFew(call, array.size());
        List<Number> flat = Arrays.asList(array.toArray());
        int width = axes == 1 ? 1 : (int) array.size(1);
        if (width <= 1) return flat;
        return IntStream.range(0, flat.size() / width)
                .mapToObj(row -> flat.subList(row * width, (row + 1) * width))
                .toList();
    }

    /** Rejects more than {@link #MOST} values. */
    public static void requireFew(String call, long size) {
        if (size > MOST)
            throw new IllegalArgumentException(
                    call + " needs at most 10,000,000 values, got more; plot a sample of them");
    }

    /** Empty for an array. */
    public String name() {
        return name;
    }

    public int size() {
        return values.length;
    }

    /** A number, or the number of a category; NaN if it is missing. */
    public double get(int row) {
        return values[row];
    }

    public boolean isText() {
        return !categories.isEmpty();
    }

    /** The scale of its dates, times or durations; empty for other values. */
    public Optional<TimeScale> time() {
        return time;
    }

    /** Whether it holds dates, which say where a value stands, as names do. */
    boolean isDates() {
        return time.filter(scale -> scale != TimeScale.CLOCK).isPresent();
    }

    /** Names, of which a missing one is called as in "no region", so that its rows keep a place along an axis. */
    DataColumn withMissingNamed() {
        boolean names = isText()
                && categories.stream().allMatch(level -> number(level.name()).isEmpty());
        if (!names || Arrays.stream(values).noneMatch(Double::isNaN)) return this;
        return new DataColumn(
                name,
                Arrays.stream(values)
                        .map(value -> Double.isNaN(value) ? categories.size() : value)
                        .toArray(),
                Stream.concat(categories.stream(), Stream.of(Level.category("no " + name)))
                        .toList());
    }

    /** The same values again and again. */
    public DataColumn repeated(int times) {
        double[] all = new double[times * values.length];
        Arrays.setAll(all, row -> values[row % values.length]);
        DataColumn copy = new DataColumn(name, all, categories);
        copy.ids.putAll(ids);
        copy.time = time;
        return copy;
    }

    /** Its finite values, each once: numbers from the lowest, and categories in their order. */
    public double[] distinct() {
        if (distinct == null) distinct = sortedOnce();
        return distinct;
    }

    /** Whether it has as few different values as a factor. */
    public boolean hasFewValues() {
        return distinct().length <= FEW;
    }

    /** Whether it holds texts, or numbers that recur as those of a factor or the rounds do. */
    boolean isRepeated() {
        return isText()
                || (2 * distinct().length <= size()
                        && (hasFewValues() || Arrays.stream(distinct()).allMatch(value -> value == Math.rint(value))));
    }

    /** As {@link #withInfinities}, but a factor such as epsilon keeps "inf" as the name of one of its few values. */
    DataColumn unlessFactor() {
        boolean factor = categories.size() <= FEW
                && categories.stream().anyMatch(level -> level.name().matches("(?i)[+-]?inf.*"));
        return factor ? this : withInfinities();
    }

    /** This column as numbers, if a table's reader took it for texts only because of an "inf" or a "nan". */
    DataColumn withInfinities() {
        double[] read = categories.stream()
                .flatMapToDouble(level -> number(level.name()).stream())
                .toArray();
        if (read.length < categories.size() || Arrays.stream(read).noneMatch(Double::isNaN)) return this;
        return numbers(
                name,
                Arrays.stream(values)
                        .map(value -> Double.isNaN(value) ? value : read[(int) value])
                        .toArray());
    }

    /** Rejects a text that keeps it from being a column of numbers, which most of its rows are. */
    void requireNoTextAmongNumbers(String role) {
        List<Boolean> numeric = categories.stream()
                .map(level -> number(level.name()).isPresent())
                .toList();
        double[] cells = Arrays.stream(values)
                .filter(value -> isText() && !Double.isNaN(value))
                .toArray();
        long numbers =
                Arrays.stream(cells).filter(cell -> numeric.get((int) cell)).count();
        for (int k = 0; k < categories.size(); k++) {
            String text = categories.get(k).name();
            boolean printed = PRINTED.matcher(text).matches();
            if (printed || (2 * numbers > cells.length && !numeric.get(k)))
                throw new IllegalArgumentException("a plot needs numbers for " + role + ", got \"" + Quoted.of(text)
                        + (name.isEmpty() ? "\"" : "\" among those of " + Quoted.of(name)) + "; "
                        + (printed
                                ? "new Csv(file).table() reads such cells as numbers"
                                : "leave out its rows, or take them all as names with bars() or boxes()"));
        }
    }

    /** Reads a number, also one that is not finite as Python, R and Java write it. */
    private static OptionalDouble number(String text) {
        if (text.matches("(?i)[+-]?(inf|infinity|nan)")) return OptionalDouble.of(Double.NaN);
        return NUMBER.matcher(text).matches() ? OptionalDouble.of(Double.parseDouble(text)) : OptionalDouble.empty();
    }

    private double[] sortedOnce() {
        double[] sorted = Arrays.stream(values)
                .filter(Double::isFinite)
                .map(value -> value + 0.0) // -0.0 + 0.0 is 0
                .sorted()
                .toArray();
        return IntStream.range(0, sorted.length)
                .filter(k -> k == 0 || sorted[k] != sorted[k - 1])
                .mapToDouble(k -> sorted[k])
                .toArray();
    }

    /** One of its values in words. */
    public Level level(double value) {
        if (Double.isNaN(value)) return new Level("no " + name, "none", null);
        if (isText()) return categories.get((int) value);
        if (time.isPresent()) return Level.category(time.get().text(value));
        Long id = ids.get(value);
        return id == null ? Level.of(name, value) : new Level(name + " = " + id, id.toString(), value);
    }
}
