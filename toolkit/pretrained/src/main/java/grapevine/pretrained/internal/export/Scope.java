package grapevine.pretrained.internal.export;

import static grapevine.base.Records.require;

import grapevine.pretrained.internal.files.Json;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the names in one graph of the file stand for. */
final class Scope {
    static final int MAX_RANK = 8;

    private static final int MAX_VALUES = 5_000;
    private static final String SYMBOL = "Symbol\\('(\\w{1,20})'[\\w=, ]{0,100}\\)";
    private static final Pattern ALONE = Pattern.compile(SYMBOL);
    private static final Pattern MULTIPLE = Pattern.compile("Mul\\(Integer\\((\\d{1,9})\\), " + SYMBOL + "\\)");
    private static final Pattern CONSTANT = Pattern.compile("Integer\\((-?\\d{1,9})\\)");

    private final Json graph;
    private final String batchSymbol;
    private final AtomicInteger count;
    private final Map<String, Value> values = new HashMap<>();

    /** The scope of the main graph, which has this input. */
    Scope(Json graph, String input) {
        this(graph, batchSymbol(graph.get("tensor_values").get(input)), new AtomicInteger());
    }

    private Scope(Json graph, String batchSymbol, AtomicInteger count) {
        this.graph = graph;
        this.batchSymbol = batchSymbol;
        this.count = count;
    }

    private static String batchSymbol(Json input) {
        List<Json> sizes = input.get("sizes").list();
        require(!sizes.isEmpty(), "its input has no batch dimension; " + ExportArchive.EXPORT);
        Json first = sizes.get(0).only();
        if (first.key().equals("as_int"))
            throw new IllegalArgumentException(
                    "its batch size is fixed at " + first.integer() + "; " + ExportArchive.EXPORT);
        Matcher symbol = ALONE.matcher(first.get("expr_str").text());
        require(symbol.matches(), "it does not take every batch size; " + ExportArchive.EXPORT);
        return symbol.group(1);
    }

    /** The scope of a graph within this one. */
    Scope inner(Json subgraph) {
        return new Scope(subgraph, batchSymbol, count);
    }

    /** The largest batch size that the file allows. */
    long maxBatch(Json constraints) {
        Json range = constraints.get(batchSymbol);
        return range.isNull() || range.get("max_val").isNull()
                ? Long.MAX_VALUE
                : range.get("max_val").integer();
    }

    /** A new tensor of the type and shape that the file declares for this name. */
    Value define(String name) {
        Json declared = graph.get("tensor_values").get(name);
        List<Size> shape = declared.get("sizes").list().stream().map(this::size).toList();
        require(
                shape.size() <= MAX_RANK && shape.stream().allMatch(size -> size.factor() > 0),
                "its tensor " + Json.shown(name) + " is empty or has more than " + MAX_RANK + " dimensions");
        Value value = new Value(next(), ElementType.of(declared.get("dtype")), shape);
        bind(name, value);
        return value;
    }

    /** A new tensor without a name. */
    Value like(Value other) {
        return new Value(next(), other.type(), other.shape());
    }

    private int next() {
        require(count.get() < MAX_VALUES, "it stores and computes more than " + MAX_VALUES + " tensors");
        return count.getAndIncrement();
    }

    void bind(String name, Value value) {
        values.put(name, value);
    }

    /** The tensor that an object with a name refers to. */
    Value tensor(Json reference) {
        String name = reference.get("name").text();
        Value value = values.get(name);
        require(value != null, "it is damaged: " + Json.shown(name) + " is used before it is computed");
        return value;
    }

    /** An integer, given as a number, by name or as an expression. */
    Size size(Json integer) {
        Json part = integer.only();
        if (part.key().equals("as_name"))
            part = graph.get("sym_int_values").get(part.text()).only();
        if (part.key().equals("as_int")) return Size.of(part.integer());
        String expression = part.get("expr_str").text();
        Matcher alone = ALONE.matcher(expression), multiple = MULTIPLE.matcher(expression);
        Matcher constant = CONSTANT.matcher(expression);
        if (constant.matches()) return Size.of(Long.parseLong(constant.group(1)));
        if (alone.matches() && alone.group(1).equals(batchSymbol)) return new Size(1, true);
        require(
                multiple.matches() && multiple.group(2).equals(batchSymbol),
                "it has a size that is neither fixed nor a multiple of the batch size; make only dimension 0 dynamic");
        return new Size(Long.parseLong(multiple.group(1)), true);
    }
}
