package grapevine.training;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import grapevine.base.Change;
import grapevine.base.Quoted;
import grapevine.core.Layout;
import grapevine.core.Layout.Slice;
import grapevine.core.LocalOptimizer;
import grapevine.core.networks.ModelPart;
import grapevine.core.networks.NamePatterns;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Muon as the optimizer of local steps: each weight matrix moves along its momentum, made nearly orthogonal.
 *
 * <pre>
 *   B &lt;- mu B + (1 - mu) G,     U = (1 - mu) G + mu B,  or B without Nesterov     (1)
 *   O &lt;- a O + b (O O') O + c (O O')^2 O,   five times from O = U / ||U||         (2)
 *   D =  s O + lambda X,   s = sqrt(max(1, rows / columns))                       (3)
 * </pre>
 *
 * <p>The algorithm gets D in place of G. A step X - eta D is that of PyTorch's {@code Muon}, but (2) is computed in the
 * models' type instead of bfloat16. The filters of a convolution count as a matrix with a row for each. All other
 * tensors are trained by {@link AdamW}, and so are embeddings, the output layer and a convolution that reads the input,
 * as Muon's authors advise. Muon does train that convolution if the model has no other hidden matrix. {@link #except}
 * leaves more matrices to AdamW, and {@link #include} fewer.
 *
 * <pre>{@code Experiment.ring(8).gossipSgd(0.02).trainWith(new Muon().othersRate(0.1))}</pre>
 *
 * <p>Jordan et al., <a href="https://kellerjordan.github.io/posts/muon/">Muon: An optimizer for hidden layers in neural
 * networks</a>, 2024.
 *
 * <p>{@code TensorOptimizersTest} compares it with PyTorch's Muon made to compute in float64. With PyTorch's usual
 * bfloat16, the weights of that case differ by up to 3 % of the largest.
 *
 * @param momentum mu in (1), in [0, 1)
 * @param nesterov which form of (1)
 * @param weightDecay lambda in (3), >= 0
 * @param matchAdamW whether s = 0.2 sqrt(max(rows, columns)), which suits AdamW's learning rates; PyTorch's {@code match_rms_adamw}
 * @param except names or patterns of the layers and matrices that are left to AdamW
 * @param include names or patterns of the embeddings, first convolutions and output layers that Muon trains too, unless except has them
 * @param others the optimizer of the other tensors
 * @param othersRate their learning rate divided by the algorithm's, >= 0
 * @param reset whether all buffers start at zero in each round
 */
public record Muon(
        double momentum,
        boolean nesterov,
        double weightDecay,
        boolean matchAdamW,
        List<String> except,
        List<String> include,
        AdamW others,
        double othersRate,
        boolean reset)
        implements LocalOptimizer {
    private static final double A = 3.4445, B = -4.7750, C = 2.0315, LEAST_NORM = 1e-7;
    private static final int ITERATIONS = 5;

    public Muon {
        require(momentum >= 0 && momentum < 1, "Muon needs 0 <= momentum < 1, got " + momentum);
        require(
                weightDecay >= 0 && Double.isFinite(weightDecay),
                "Muon needs a finite weightDecay >= 0, got " + weightDecay);
        except = names("except", except);
        include = names("include", include);
        require(others != null, "others(optimizer) needs an optimizer, got null; new AdamW() is one");
        require(
                !others.reset(),
                "others(optimizer) needs one without a reset of its own, got one with; call Muon's reset(true)");
        require(
                othersRate >= 0 && Double.isFinite(othersRate),
                "othersRate(factor) needs a finite factor >= 0, got " + othersRate);
    }

    private static List<String> names(String call, List<String> names) {
        require(
                names != null && names.stream().allMatch(Objects::nonNull),
                call + "(names) needs names of layers, got null");
        return List.copyOf(names);
    }

    /** PyTorch's defaults: Nesterov's momentum 0.95 and the decay 0.1 for the hidden matrices, and {@code new AdamW()} at the same rate for the rest. */
    public Muon() {
        this(0.95, true, 0.1, false, List.of(), List.of(), new AdamW(), 1, false);
    }

    /** A copy with this momentum. */
    public Muon momentum(double mu) {
        return Change.of(this, Muon::momentum).to(mu);
    }

    /** A copy with or without Nesterov's form. */
    public Muon nesterov(boolean nesterov) {
        return Change.of(this, Muon::nesterov).to(nesterov);
    }

    /** A copy with this weight decay of the matrices. */
    public Muon weightDecay(double lambda) {
        return Change.of(this, Muon::weightDecay).to(lambda);
    }

    /** A copy whose steps are about as long as AdamW's, so that one learning rate suits all tensors, or one with the original scale. */
    public Muon matchAdamW(boolean match) {
        return Change.of(this, Muon::matchAdamW).to(match);
    }

    /** A copy that leaves the layers or matrices with these names or patterns to AdamW. */
    public Muon except(String... names) {
        return Change.of(this, Muon::except).to(names == null ? null : Arrays.asList(names));
    }

    /** A copy that also orthogonalises the embeddings, first convolutions and output layers with these names or patterns; {@code "*"} is all. */
    public Muon include(String... names) {
        return Change.of(this, Muon::include).to(names == null ? null : Arrays.asList(names));
    }

    /** A copy that trains the other tensors with this optimizer. */
    public Muon others(AdamW optimizer) {
        return Change.of(this, Muon::others).to(optimizer);
    }

    /** A copy that trains the other tensors at so many times the algorithm's learning rate. */
    public Muon othersRate(double factor) {
        return Change.of(this, Muon::othersRate).to(factor);
    }

    /** A copy that starts at zero in each round, or is kept. */
    public Muon reset(boolean reset) {
        return Change.of(this, Muon::reset).to(reset);
    }

    @Override
    public void check(Layout model) {
        List<String> names = model.slices().stream().map(Slice::name).toList();
        for (String name : Stream.concat(except.stream(), include.stream()).toList())
            if (names.stream().noneMatch(NamePatterns.anywhere(name)))
                throw new IllegalArgumentException(
                        (except.contains(name) ? "except" : "include") + "(names) needs layers or parameters among "
                                + NamePatterns.listed(names) + ", got " + Quoted.of(name) + "; layout() lists all");
        require(
                matrices(model, true).isPresent(),
                "Muon needs a hidden weight matrix to train, got none among " + NamePatterns.listed(names)
                        + (except.isEmpty() ? "" : " that except(names) leaves")
                        + "; use new AdamW(), or include(names) for a first convolution or an output layer");
    }

    /** A buffer holds B of the matrices, and then AdamW's buffer for the rest. */
    @Override
    public int bufferSize(Layout layout) {
        return size(layout, true)
                + matrices(layout, false).map(others::bufferSize).orElse(0);
    }

    @Override
    public NDArray buffers(NDArray M, NDArray G, NDArray X, Layout layout) {
        int p = size(layout, true);
        Map<String, NDArray> gradients = layout.split(G);
        NDList next = new NDList();
        matrices(layout, true)
                .ifPresent(own -> next.add(M.get(":, :{}", p)
                        .mul(momentum)
                        .add(joined(own, gradients).mul(1 - momentum)))); // (1)
        matrices(layout, false)
                .ifPresent(rest -> next.add(others.buffers(M.get(":, {}:", p), joined(rest, gradients))));
        return NDArrays.concat(next, 1);
    }

    @Override
    public NDArray directions(NDArray M, NDArray G, NDArray X, Layout layout) {
        int p = size(layout, true);
        Map<String, NDArray> gradients = layout.split(G), weights = layout.split(X), D = new HashMap<>();
        matrices(layout, true).ifPresent(own -> {
            NDArray buffer = M.get(":, :{}", p);
            NDArray U = nesterov ? joined(own, gradients).mul(1 - momentum).add(buffer.mul(momentum)) : buffer; // (1)
            orthogonal(own, U)
                    .forEach((name, O) -> D.put(name, O.add(weights.get(name).mul(weightDecay)))); // (3)
        });
        matrices(layout, false)
                .ifPresent(rest -> D.putAll(rest.split(
                        others.directions(M.get(":, {}:", p), joined(rest, gradients), joined(rest, weights), rest)
                                .mul(othersRate))));
        return layout.join(D);
    }

    /** s O for each matrix in U. Those of one shape are computed together, which saves most calls of the engine. */
    private Map<String, NDArray> orthogonal(Layout own, NDArray U) {
        Map<String, NDArray> matrices = own.split(U);
        Map<List<Long>, List<String>> byShape = own.slices().stream()
                .collect(Collectors.groupingBy(Slice::shape, Collectors.mapping(Slice::name, Collectors.toList())));
        for (List<String> names : byShape.values()) {
            NDArray all = scaledOrthogonal(
                    NDArrays.concat(new NDList(names.stream().map(matrices::get).toList())));
            long n = U.size(0);
            for (int k = 0; k < names.size(); k++) matrices.put(names.get(k), all.get("{}:{}", k * n, k * n + n));
        }
        return matrices;
    }

    /** s O for the matrices along the first axis. A tall one is transposed, which makes O O' smaller. */
    private NDArray scaledOrthogonal(NDArray U) {
        NDArray O = U.reshape(U.size(0), U.size(1), -1);
        double rows = O.size(1), columns = O.size(2);
        if (rows > columns) O = O.swapAxes(1, 2);
        O = O.div(O.square().sum(new int[] {1, 2}, true).sqrt().maximum(LEAST_NORM));
        for (int k = 0; k < ITERATIONS; k++) {
            NDArray gram = O.matMul(O.swapAxes(1, 2));
            O = O.mul(A).addi(gram.mul(B).addi(gram.matMul(gram).muli(C)).matMul(O)); // (2)
        }
        double s = matchAdamW ? 0.2 * Math.sqrt(Math.max(rows, columns)) : Math.sqrt(Math.max(1, rows / columns));
        return (rows > columns ? O.swapAxes(1, 2) : O).mul(s).reshape(U.getShape());
    }

    /** The layout of the tensors that Muon trains itself, or of the others; empty if there are none. */
    private Optional<Layout> matrices(Layout layout, boolean own) {
        Predicate<String> left = anyOf(except), added = anyOf(include);
        Set<String> names = layout.slices().stream()
                .filter(one ->
                        own == (isMatrix(one) && !left.test(one.name()) && (!one.outer() || added.test(one.name()))))
                .map(Slice::name)
                .collect(Collectors.toSet());
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(ModelPart.all(layout).where(names::contains).layout());
    }

    private static Predicate<String> anyOf(List<String> patterns) {
        return patterns.stream().map(NamePatterns::anywhere).reduce(name -> false, Predicate::or);
    }

    private static boolean isMatrix(Slice tensor) {
        return tensor.kind() == Layout.Kind.WEIGHT && tensor.shape().size() >= 2;
    }

    private int size(Layout layout, boolean own) {
        return matrices(layout, own).map(Layout::size).orElse(0);
    }

    private static NDArray joined(Layout some, Map<String, NDArray> all) {
        return some.join(some.slices().stream().map(Slice::name).collect(Collectors.toMap(name -> name, all::get)));
    }
}
