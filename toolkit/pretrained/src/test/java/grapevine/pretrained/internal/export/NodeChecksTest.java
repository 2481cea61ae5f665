package grapevine.pretrained.internal.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.engine.EngineException;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import grapevine.core.Engines;
import grapevine.machine.Parallel;
import grapevine.machine.TorchScript;
import grapevine.pretrained.ExportedFixtures;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Single calls with odd arguments and shapes, as a file could declare them consistently. */
class NodeChecksTest {
    private static final int TRIALS = "yes".equals(System.getenv("LAB_LONG")) ? 60 : 1; // of each operator
    private static final int BATCH = 2;
    private static final int LARGEST = 1 << 22; // numbers; larger calls only take time
    private static final long[] INTEGERS = {
        0,
        0,
        1,
        1,
        2,
        3,
        4,
        5,
        9,
        -1,
        -1,
        -2,
        -5,
        30,
        200,
        1000,
        8192,
        Integer.MAX_VALUE,
        -Integer.MAX_VALUE,
        Long.MIN_VALUE
    };
    private static final List<ElementType> TYPES = List.of(ElementType.values());
    private static final double[] FLOATS = {0, -1, 0.01, 0.5, 1, 3, 1e30, Double.NaN, Double.NEGATIVE_INFINITY};

    private final SplittableRandom random = new SplittableRandom(0);
    private int values;

    /** One call of each listed operator that the models of the tests use, by its target. */
    private static Map<String, Node> calls() {
        Map<Operator, Node> first = new LinkedHashMap<>();
        for (String name : List.of("cnn", "lstm", "transformer", "gru", "regression", "unet", "tied", "operators")) {
            Path file = ExportedFixtures.file(name);
            for (Node node :
                    ExportedFiles.model(file, ExportedFiles.checksum(file)).nodes())
                first.putIfAbsent(node.operator(), node);
        }
        Map<String, Node> calls = new TreeMap<>();
        Operator.LISTED.forEach((target, operator) -> {
            if (first.containsKey(operator)) calls.put(target, first.get(operator));
        });
        return calls;
    }

    @Test
    void everyListedOperatorIsInAModelThatIsComparedWithPython() {
        Set<String> missing = new TreeSet<>(Operator.LISTED.keySet());
        missing.removeAll(calls().keySet());
        assertEquals(Set.of(), missing);
    }

    @Test
    @Tag("slow")
    void aCallThatPassesTheChecksStaysWithinItsBoundAndDoesNotEndTheJvm() {
        int[] computed = {0};
        try (NDManager base = Engines.manager("PyTorch")) {
            List<Node> calls = List.copyOf(calls().values());
            Parallel.inOrder("PyTorch", calls.size(), k -> {
                for (int trial = 0; trial < TRIALS; trial++) if (computes(mutated(calls.get(k)), base)) computed[0]++;
            });
        }
        assertTrue(computed[0] > TRIALS * Operator.LISTED.size() / 4, computed[0] + " computed");
    }

    /** PyTorch accepts such strides, and with large enough ones reads outside its memory. */
    @ParameterizedTest
    @ValueSource(strings = {"conv3d", "conv_transpose1d"})
    void aConvolutionWithHugeStridesIsRefused(String name) {
        Node node = calls().get("torch.ops.aten." + name + ".default");
        Map<String, Object> arguments = new LinkedHashMap<>(node.arguments());
        arguments.put("stride", List.of(Size.of(8192)));
        assertThrows(
                IllegalArgumentException.class,
                () -> NodeChecks.bound(new Node(node.operator(), arguments, node.results()), BATCH));
    }

    private static boolean computes(Node node, NDManager base) {
        double bound;
        try {
            bound = NodeChecks.bound(node, BATCH);
        } catch (IllegalArgumentException refused) {
            return false;
        }
        if (!(bound <= LARGEST)) return false;
        String program = program(node);
        try (NDManager manager = base.newSubManager()) {
            long size = new TorchScript(manager, program, "examples")
                    .of(manager.zeros(new Shape(BATCH)))
                    .getLong();
            assertTrue(size <= bound || node.operator().allocatesNothing(), size + " > " + bound + " in " + program);
            return true;
        } catch (EngineException refused) {
            return false;
        }
    }

    /** Makes the tensors, calls the operator, differentiates, and returns the size of the first result. */
    private static String program(Node node) {
        StringBuilder text = new StringBuilder("batch = " + BATCH + "\ndevice = ops.prim.device(examples)\n");
        text.append("leaf = torch.requires_grad_(torch.ones([1])[0])\n");
        for (Value value : node.tensors()) {
            String numbers = "torch.rand(annotate(List[int], " + value.shape() + "))";
            text.append(value.variable() + " = torch.to(" + numbers + " * 2 * leaf, " + value.type().code + ")\n");
        }
        boolean several =
                node.operator().kind() == Operator.Kind.SPLIT || node.results().size() > 1;
        return text + "result = " + ProgramWriter.call(node, true) + (several ? "[0]" : "") + "\n"
                + "if ops.prim.requires_grad(result) and torch.numel(result) <= " + LARGEST + ":\n"
                + "  torch.backward(torch.sum(result))\n"
                + "return torch.tensor(torch.numel(result))";
    }

    private Node mutated(Node node) {
        Map<String, Object> arguments = new LinkedHashMap<>(node.arguments());
        List<String> names = node.operator().arguments().stream()
                .filter(argument -> arguments.get(argument.name()) != null)
                .map(Operator.Argument::name)
                .toList();
        for (int k = random.nextInt(3); k >= 0; k--)
            arguments.compute(names.get(random.nextInt(names.size())), (name, value) -> mutated(value));
        return new Node(node.operator(), arguments, node.results());
    }

    private Object mutated(Object argument) {
        if (argument instanceof Size) return Size.of(INTEGERS[random.nextInt(INTEGERS.length)]);
        if (argument instanceof Double) return FLOATS[random.nextInt(FLOATS.length)];
        if (argument instanceof Boolean flag) return !flag;
        if (argument instanceof ElementType) return TYPES.get(random.nextInt(TYPES.size()));
        if (argument instanceof Value value) return mutated(value);
        if (!(argument instanceof List<?> list) || list.isEmpty()) return argument;
        List<Object> changed = new ArrayList<>(list);
        int at = random.nextInt(list.size());
        switch (random.nextInt(6)) {
            case 0 -> changed.remove(at);
            case 1 -> changed.add(list.get(at));
            case 2 -> Collections.fill(changed, mutated(list.get(at)));
            default -> changed.set(at, mutated(list.get(at)));
        }
        return changed;
    }

    private Value mutated(Value value) {
        List<Size> shape = new ArrayList<>(value.shape());
        ElementType type = value.type();
        Size size = Size.of(random.nextInt(1, 8));
        switch (shape.isEmpty() ? random.nextInt(2) : random.nextInt(7)) {
            case 0 -> type = (ElementType) mutated((Object) type);
            case 1 -> shape.add(size);
            case 2 -> shape.remove(random.nextInt(shape.size()));
            case 3 -> shape.subList(random.nextInt(shape.size()), shape.size()).clear();
            default -> shape.set(random.nextInt(shape.size()), size);
        }
        return new Value(100_000 + values++, type, shape.subList(0, Math.min(shape.size(), Scope.MAX_RANK)));
    }
}
