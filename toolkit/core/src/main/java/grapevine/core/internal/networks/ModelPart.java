package grapevine.core.internal.networks;

import static grapevine.core.Records.require;

import ai.djl.ndarray.NDArray;
import grapevine.core.Layout;
import grapevine.core.ParameterSubsets;
import grapevine.core.ParameterSubsets.Range;
import grapevine.core.Quoted;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Some of a model's parameters.
 *
 * @param whole the model's layout, with the names that users type
 * @param slices the positions of the chosen ones, in ascending order
 * @param layers the positions of the slices of each of the model's layers, in the order in which these run
 */
public record ModelPart(Layout whole, List<Integer> slices, List<List<Integer>> layers) {
    public static final String HEAD = "head", BODY = "body";

    /** All parameters of a model, which have these names. */
    public static ModelPart all(Layout layout, List<String> names) {
        List<Layout.Slice> named = new ArrayList<>();
        for (Layout.Slice one : layout.slices())
            named.add(new Layout.Slice(names.get(named.size()), one.offset(), one.shape(), one.kind()));
        return new ModelPart(
                new Layout(List.copyOf(named)),
                IntStream.range(0, named.size()).boxed().toList(),
                LayeredNames.layers(names));
    }

    /** The same part of a model whose layers are taken to run in the order of its layout. */
    public ModelPart asDeclared() {
        return new ModelPart(
                whole,
                slices,
                LayeredNames.layers(
                        whole.slices().stream().map(Layout.Slice::name).toList()));
    }

    private ModelPart with(List<Integer> chosen) {
        return new ModelPart(whole, chosen, layers);
    }

    /** The layer of a parameter. One without a dot in its name is a layer of its own. */
    public static String layer(String parameter) {
        int dot = parameter.lastIndexOf('.');
        return dot < 0 ? parameter : parameter.substring(0, dot);
    }

    /** Whether this is the name of the parameter, or of a layer or block that has it. */
    public static boolean covers(String name, String parameter) {
        return parameter.equals(name) || parameter.startsWith(name + ".");
    }

    /** Those of its parameters that have one of these names. A model's own "head" or "body" takes precedence. */
    public ModelPart named(String... names) {
        require(names != null && names.length > 0, "part(names) needs a name, got none; \"head\" is one");
        Set<Integer> chosen = new TreeSet<>();
        for (String name : names) {
            List<Integer> found = find(name);
            if (found.isEmpty() && BODY.equals(name))
                throw new IllegalArgumentException("part(\"body\") needs a network with several layers, got only "
                        + Quoted.of(toString()) + "; choose one such as model(\"mlp(64)\")");
            if (found.isEmpty())
                throw new IllegalArgumentException("part(names) needs head, body, or layers or parameters among "
                        + Quoted.of(toString()) + ", got " + Quoted.of(String.valueOf(name)) + "; layout() lists all");
            chosen.addAll(found);
        }
        return with(List.copyOf(chosen));
    }

    private List<Integer> find(String name) {
        List<Integer> own = where(parameter -> covers(name, parameter)).slices;
        if (!own.isEmpty()) return own;
        if (HEAD.equals(name)) return lastLayer().slices;
        List<Integer> head = BODY.equals(name) ? find(HEAD) : slices;
        return slices.stream().filter(slice -> !head.contains(slice)).toList();
    }

    /** Its parameters in the last of its layers to run. */
    public ModelPart lastLayer() {
        List<Integer> last = layers.stream()
                .filter(layer -> !Collections.disjoint(layer, slices))
                .reduce((before, next) -> next)
                .orElseThrow();
        return with(slices.stream().filter(last::contains).toList());
    }

    /** Those of its parameters whose names pass a test. */
    public ModelPart where(Predicate<String> test) {
        return with(slices.stream().filter(slice -> test.test(name(slice))).toList());
    }

    /** The model's other parameters. */
    public ModelPart rest() {
        return with(IntStream.range(0, whole.slices().size())
                .filter(slice -> !slices.contains(slice))
                .boxed()
                .toList());
    }

    public ModelPart union(ModelPart other) {
        return with(Stream.concat(slices.stream(), other.slices.stream())
                .distinct()
                .sorted()
                .toList());
    }

    public boolean isWhole() {
        return slices.size() == whole.slices().size();
    }

    /** The layout of its own numbers, side by side. */
    public Layout layout() {
        if (isWhole()) return whole;
        List<Layout.Slice> packed = new ArrayList<>();
        int offset = 0;
        for (int slice : slices) {
            Layout.Slice one = whole.slices().get(slice);
            packed.add(new Layout.Slice(one.name(), offset, one.shape(), one.kind()));
            offset += one.size();
        }
        return new Layout(packed);
    }

    /** Its columns in the model, with adjacent ones joined. */
    public List<Range> ranges() {
        List<Range> ranges = new ArrayList<>();
        for (int slice : slices) {
            Layout.Slice one = whole.slices().get(slice);
            boolean joins = !ranges.isEmpty() && ranges.get(ranges.size() - 1).to() == one.offset();
            int from = joins ? ranges.remove(ranges.size() - 1).from() : one.offset();
            ranges.add(new Range(from, one.offset() + one.size()));
        }
        return ranges;
    }

    /** Its columns in each of so many rows. */
    public ParameterSubsets columns(int rows) {
        return new ParameterSubsets(Collections.nCopies(rows, ranges()), layout().size());
    }

    /** Its numbers in a model of shape (1, d); the model itself if it is whole. */
    public NDArray pack(NDArray model) {
        return isWhole() ? model : columns(1).pack(model);
    }

    /** A model of shape (1, d) with these numbers in its place; these themselves if it is whole. */
    public NDArray unpack(NDArray packed, NDArray model) {
        return isWhole() ? packed : columns(1).unpack(packed, model);
    }

    private String name(int slice) {
        return whole.slices().get(slice).name();
    }

    @Override
    public String toString() {
        return slices.stream().map(this::name).collect(Collectors.joining(", "));
    }
}
