package grapevine.heap;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.engine.EngineException;
import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.index.NDIndex;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import grapevine.core.Engines;
import grapevine.fixtures.TestEngines;
import grapevine.fixtures.TestSize;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Calls each operation of arrays with generated arguments, on PyTorch and on the other engines. */
class EnginesAgreeTest {
    private static final int CASES = TestSize.LONG ? 200 : 8;
    private static final List<DataType> TYPES =
            List.of(DataType.FLOAT64, DataType.FLOAT32, DataType.FLOAT32, DataType.INT64, DataType.INT32);
    private static final long[][] SHAPES = {{3}, {1}, {2, 3}, {2, 3}, {2, 1}, {1, 3}, {3, 2}, {3, 3}, {2, 3, 2}};

    /** They need complex numbers, gradients or devices, or return uninitialised memory. */
    private static final String NOT_COMPARED = ".*fft.*|stft|complex|conj|real|getGradient|like";

    /** PyTorch leaves an axis that is longer than 1, and casts NaN to the lowest whole number. */
    private static final String MAY_REFUSE = "squeeze|cumProd|toType|take|get";

    /**
     * MXNet has other results for mod 0, negative powers of whole numbers, the roots of negative ones, a lower bound
     * above the upper one, the order of ties, an empty part, and repeats or places for fewer axes than the array has.
     */
    private static final String OWN_EDGES = "modi?|powi?|norm|cbrt|clip|argSort|split|repeat|gatherNd";

    private static final Map<Class<?>, BiFunction<NDManager, SplittableRandom, Object>> ARGUMENTS = Map.of(
            NDArray.class, EnginesAgreeTest::array,
            Number.class,
                    (manager, random) -> List.<Number>of(2, -1, 0.5, 3f, 2L).get(random.nextInt(5)),
            int.class, (manager, random) -> random.nextInt(-2, 4),
            long.class, (manager, random) -> random.nextLong(1, 4),
            double.class, (manager, random) -> 0.5,
            boolean.class, (manager, random) -> random.nextBoolean(),
            int[].class,
                    (manager, random) ->
                            random.ints(random.nextInt(1, 3), -2, 3).toArray(),
            long[].class,
                    (manager, random) ->
                            random.longs(random.nextInt(1, 3), -1, 4).toArray(),
            Shape.class, (manager, random) -> new Shape(SHAPES[random.nextInt(SHAPES.length)]),
            DataType.class, (manager, random) -> TYPES.get(random.nextInt(TYPES.size())));

    private record Outcome(String call, List<NDArray> arrays, Optional<Throwable> error) {}

    private static NDArray array(NDManager manager, SplittableRandom random) {
        Shape shape = new Shape(SHAPES[random.nextInt(SHAPES.length)]);
        DataType type = TYPES.get(random.nextInt(TYPES.size()));
        double[] numbers = type.isFloating()
                ? random.ints(shape.size(), -8, 9).mapToDouble(k -> k / 2.0).toArray()
                : random.ints(shape.size(), 0, 2).asDoubleStream().toArray();
        return manager.create(numbers, shape).toType(type, true);
    }

    private static Outcome call(Method method, NDManager manager, long seed) throws IllegalAccessException {
        SplittableRandom random = new SplittableRandom(seed);
        NDArray array = array(manager, random);
        Object[] arguments = Stream.of(method.getParameterTypes())
                .map(type -> ARGUMENTS.get(type).apply(manager, random))
                .toArray();
        String call = method + " with seed " + seed + " on " + array.getDataType() + array.getShape();
        try {
            Object result = method.invoke(array, arguments);
            List<NDArray> arrays = result instanceof NDList all ? all : List.of((NDArray) result);
            arrays.forEach(NDArray::toByteBuffer); // MXNet reports some errors only now
            return new Outcome(call, arrays, Optional.empty());
        } catch (EngineException late) {
            return new Outcome(call, List.of(), Optional.of(late));
        } catch (InvocationTargetException thrown) {
            return new Outcome(call, List.of(), Optional.of(thrown.getCause()));
        }
    }

    @Test
    @Tag("slow")
    void whatPyTorchComputesJavaComputesAlike() throws IllegalAccessException {
        int compared = 0;
        for (Method method : operations()) {
            try (NDManager torch = Engines.manager("PyTorch");
                    NDManager java = Engines.manager("Java")) {
                for (long seed = 0; seed < CASES; seed++) {
                    Outcome theirs = call(method, torch, seed);
                    if (theirs.error().isPresent()) continue;
                    Outcome ours = call(method, java, seed);
                    if (ours.error().isPresent() && method.getName().matches(MAY_REFUSE)) continue;
                    assertEquals(Optional.empty(), ours.error(), ours.call());
                    for (int k = 0; k < theirs.arrays().size(); k++)
                        assertAlike(theirs.arrays().get(k), ours.arrays().get(k), ours.call());
                    compared++;
                }
            }
        }
        assertTrue(compared > 80 * CASES, compared + " cases");
    }

    @Test
    @Tag("slow")
    void whatBothComputeMxnetComputesAlike() throws IllegalAccessException {
        TestEngines.assumeMxnet();
        int compared = 0;
        for (Method method : operations()) {
            if (method.getName().matches(OWN_EDGES)) continue;
            try (NDManager torch = Engines.manager("PyTorch");
                    NDManager mxnet = Engines.manager("MXNet")) {
                for (long seed = 0; seed < CASES; seed++) {
                    Outcome theirs = call(method, torch, seed);
                    if (theirs.error().isPresent()) continue;
                    Outcome ours = call(method, mxnet, seed);
                    if (ours.error().isPresent()) continue;
                    assertSameValues(theirs.arrays().getFirst(), ours.arrays().getFirst(), ours.call());
                    compared++;
                }
            }
        }
        assertTrue(compared > 60 * CASES, compared + " cases");
    }

    @Test
    void masksHalvesAndNanGiveNumPysResultsOnEachEngine() {
        for (String engine : TestEngines.ALL)
            try (NDManager manager = Engines.manager(engine)) {
                NDArray x = manager.create(new float[] {2.5f, -2.5f, 1.5f});
                assertArrayEquals(new double[] {0.5, 0, 0.5}, x.gt(0).mul(0.5).toDoubleArray(), engine);
                assertArrayEquals(new boolean[3], x.gt(0).eq(2).toBooleanArray(), engine);
                assertArrayEquals(new float[] {2, -2, 2}, x.round().toFloatArray(), engine);
                NDArray holes = manager.create(new float[] {3, Float.NaN, 1, 2});
                assertArrayEquals(
                        new float[] {1, 2, 3, Float.NaN}, holes.sort(0).toFloatArray(), engine);
                assertArrayEquals(new long[] {2, 3, 0, 1}, holes.argSort(0).toLongArray(), engine);
            }
    }

    private static List<Method> operations() {
        return Stream.of(NDArray.class.getMethods())
                .filter(method -> List.of(NDArray.class, NDList.class).contains(method.getReturnType())
                        && !method.getName().matches(NOT_COMPARED)
                        && ARGUMENTS.keySet().containsAll(List.of(method.getParameterTypes())))
                .toList();
    }

    private static void assertAlike(NDArray expected, NDArray found, String call) {
        assertEquals(expected.getDataType(), found.getDataType(), call);
        assertSameValues(expected, found, call);
    }

    private static void assertSameValues(NDArray expected, NDArray found, String call) {
        assertEquals(expected.getShape(), found.getShape(), call);
        double[] theirs = expected.toType(DataType.FLOAT64, true).toDoubleArray();
        double largest =
                Arrays.stream(theirs).filter(Double::isFinite).map(Math::abs).reduce(1, Math::max);
        assertArrayEquals(theirs, found.toType(DataType.FLOAT64, true).toDoubleArray(), 2e-6 * largest, call);
    }

    @Test
    void aWrongShapeOrPlaceIsAnErrorOnEachEngine() {
        List<Function<NDArray, NDArray>> wrong = List.of(
                X -> X.reshape(-1, -1),
                X -> X.flatten(1, 0),
                X -> X.sum(new int[] {1, -1}),
                X -> X.swapAxes(0, 2),
                X -> X.add(X.transpose()),
                X -> X.stack(X.transpose()),
                X -> X.get(2),
                X -> X.get(-3),
                X -> X.get("..., 3"),
                X -> X.get(X.getManager().create(new long[] {2})),
                X -> set(X, "2", X.get(0)),
                X -> set(X, "1", X));
        for (String engine : TestEngines.ALL)
            try (NDManager manager = Engines.manager(engine)) {
                NDArray X = manager.ones(new Shape(2, 3));
                for (var operation : wrong)
                    assertThrows(RuntimeException.class, () -> operation.apply(X), engine + wrong.indexOf(operation));
            }
    }

    private static NDArray set(NDArray X, String index, NDArray value) {
        X.set(new NDIndex(index), value);
        return X;
    }

    @Test
    void javaTakesNoColumnForAVector() {
        try (NDManager java = Engines.manager("Java")) {
            NDArray X = java.zeros(new Shape(2, 2)), column = java.create(new float[][] {{1}, {2}});
            assertThrows(IllegalArgumentException.class, () -> set(X, ":, 0", column));
            assertArrayEquals(
                    new float[] {1, 0, 2, 0}, set(X, ":, 0", column.transpose()).toFloatArray());
        }
    }

    @Test
    void javaSpacesNumbersEvenlyAndRoundsNoWholeNumber() {
        try (NDManager java = Engines.manager("Java")) {
            assertArrayEquals(new float[] {0, 0.5f, 1}, java.linspace(0f, 1f, 3).toFloatArray());
            assertThrows(ArithmeticException.class, () -> java.create(new long[] {(1L << 53) + 1}));
        }
    }
}
