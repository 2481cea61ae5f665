package grapevine.machine.fusion;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.NDScope;
import ai.djl.ndarray.index.NDIndex;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import ai.djl.training.GradientCollector;
import grapevine.core.Engines;
import grapevine.fixtures.TestSize;
import grapevine.graph.MixingMatrix;
import grapevine.graph.Topology;
import grapevine.machine.Parallel;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Recorded operations give the numbers that the engine gives, whatever happens between them. */
class FusionTest {
    private static final int N = 5, D = 10_007;
    private static final Shape SHAPE = new Shape(N, D);
    private static final List<MixingMatrix> WEIGHTS = List.of(
            MixingMatrix.metropolis(Topology.ring(N)),
            MixingMatrix.metropolis(Topology.star(N)),
            MixingMatrix.metropolis(Topology.complete(N)));

    private final NDManager manager = Engines.manager("PyTorch");
    private final NDArray state = random(new Random(0), SHAPE);
    private final Fusion fusion = new Fusion(state);
    private final NDArray lazy = fusion.constant(state);

    @AfterEach
    void close() {
        System.clearProperty("grapevine.threads");
        fusion.close();
        manager.close();
    }

    private NDArray random(Random random, Shape shape) {
        float[] numbers = new float[(int) shape.size()];
        for (int k = 0; k < numbers.length; k++) numbers[k] = random.nextFloat(-1, 1);
        return manager.create(numbers, shape);
    }

    private static SparseWeights sparse(MixingMatrix W) {
        return new SparseWeights(W.senders(), W.nearWeights());
    }

    private NDArray dense(MixingMatrix W) {
        return manager.create(W.weights()).toType(DataType.FLOAT32, false);
    }

    private NDList moments(MixingMatrix W, NDArray A) {
        return Fusion.moments(sparse(W), A).orElseGet(() -> {
            NDArray mean = dense(W).matMul(A);
            return new NDList(mean, dense(W).matMul(A.square()).sub(mean.square()));
        });
    }

    /** A random program; the arrays that it leaves. Its numbers stay small, so that rounding does not grow. */
    private List<NDArray> program(long seed, boolean recorded) {
        Random random = new Random(seed);
        List<NDArray> all = new ArrayList<>(List.of(recorded ? lazy : state));
        for (int k = 0; k < 2; k++) all.add(recorded ? fusion.adopt(random(random, SHAPE)) : random(random, SHAPE));
        all.add(random(random, SHAPE)); // never lazy
        for (int k = 0; k < 30; k++) {
            NDArray a = all.get(random.nextInt(all.size())), b = all.get(random.nextInt(all.size()));
            if (random.nextInt(4) == 0) change(all.get(1 + random.nextInt(all.size() - 1)), b, random);
            else all.add(operation(a, operand(b, random), b, random));
        }
        return all;
    }

    private NDArray operand(NDArray full, Random random) {
        Shape[] small = {new Shape(N, 1), new Shape(1, D), new Shape(D), new Shape(1, 1), new Shape()};
        return random.nextBoolean() ? full : random(random, small[random.nextInt(small.length)]);
    }

    private NDArray operation(NDArray a, NDArray b, NDArray full, Random random) {
        double s = random.nextDouble(0.5, 1);
        MixingMatrix W = WEIGHTS.get(random.nextInt(WEIGHTS.size()));
        return switch (random.nextInt(17)) {
            case 0 -> a.mul(s).add(b).div(2);
            case 1 -> a.sub(b.mul(s)).mul(0.5);
            case 2 -> a.clip(-s, s).mul(b);
            case 3 -> a.div(b.abs().add(1));
            case 4 -> a.neg().maximum(b);
            case 5 -> a.minimum(b).sub(s).mul(0.5);
            case 6 -> a.mul(s).square().add(s).sqrt().mul(0.5);
            case 7 -> a.pow(2).add(1).pow(-1);
            case 8 -> a.abs().add(1).pow(0.5).minimum(1.2);
            case 9 -> a.maximum(-s).duplicate();
            case 10 -> a.zerosLike().add(b);
            case 11 -> a.tanh().add(full).mul(0.5);
            case 12 -> NDArrays.div(1, a.abs().add(1));
            case 13 -> NDArrays.where(a.gt(100), a, full);
            case 14 -> moments(W, a.mul(s)).head();
            case 15 -> moments(W, a.clip(-1, 1)).get(1);
            default -> moments(W, moments(W, a).head().add(b)).head().mul(0.5);
        };
    }

    private void change(NDArray a, NDArray b, Random random) {
        switch (random.nextInt(6)) {
            case 0 -> a.addi(operand(b, random)).muli(0.5);
            case 1 -> a.subi(0.25).divi(2);
            case 2 -> a.muli(b.clip(-1, 1)).subi(operand(b, random).clip(-1, 1));
            case 3 -> a.divi(b.square().add(1)).addi(0.1);
            case 4 -> a.get("1:3").muli(-1); // through a view
            default -> Fusion.read(a);
        }
    }

    static IntStream seeds() {
        return IntStream.range(0, TestSize.LONG ? 300 : 25);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("slow")
    void aRandomProgramGivesTheEnginesNumbers(int seed) {
        Parallel.alone("PyTorch", SHAPE.size(), () -> compare(seed)); // as in a run
    }

    private void compare(int seed) {
        List<NDArray> expected = program(seed, false), made = program(seed, true);
        fusion.compute(made.subList(made.size() - 1 - seed % 8, made.size()));
        for (int k = made.size() - 1; k >= 0; k--)
            assertEquals(0, expected.get(k).sub(made.get(k)).abs().max().getFloat(), 1e-4f, "array " + k);
    }

    @Test
    void theNumberOfThreadsChangesNoBit() {
        List<NDArray> expected = program(1, true);
        fusion.compute(expected);
        System.setProperty("grapevine.threads", "3");
        List<NDArray> made = program(1, true);
        for (int k = 0; k < made.size(); k++)
            assertArrayEquals(expected.get(k).toFloatArray(), made.get(k).toFloatArray());
    }

    private long inMemory() {
        return manager.getManagedArrays().stream()
                .filter(array -> !Fusion.isLazy(array))
                .count();
    }

    @Test
    void onlyWhatIsAskedForTakesMemory() {
        long before = inMemory();
        NDArray stepped = lazy.sub(lazy.square().add(1).sqrt().mul(0.1));
        Fusion.read(moments(WEIGHTS.get(0), stepped).head().maximum(0));
        assertEquals(before + 1, inMemory());
    }

    @Test
    void aLoopThatFreesItsStepsTakesTheMemoryOfOneAndSparesOlderArrays() {
        NDArray older = lazy.add(1), Y = lazy;
        long before = inMemory();
        int mark = fusion.mark();
        for (int k = 0; k < 10; k++) {
            Y = Y.add(fusion.adopt(state.duplicate())).add(older).sub(fusion.adopt(state));
            fusion.freeSince(mark, Y);
        }
        assertEquals(before + 2, inMemory()); // Y, and older, which was needed twice
        assertArrayEquals(state.add(1).toFloatArray(), older.toFloatArray());
        assertArrayEquals(state.mul(11).add(10).toFloatArray(), Y.toFloatArray(), 1e-4f);
    }

    @Test
    void aLoopInPlaceTakesTheMemoryOfOneStep() {
        NDArray sum = lazy.zerosLike(), Y = lazy.duplicate();
        long before = inMemory();
        int mark = fusion.mark();
        for (int k = 0; k < 10; k++) {
            sum.addi(fusion.adopt(state.duplicate()).muli(2));
            fusion.freeSince(mark, Y.addi(1));
        }
        assertEquals(before + 2, inMemory());
        assertArrayEquals(state.mul(20).toFloatArray(), sum.toFloatArray(), 1e-4f);
    }

    @Test
    void anArrayThatALoopHasFreedSaysHowToKeepIt() {
        int mark = fusion.mark();
        NDArray inside = lazy.add(1);
        fusion.freeSince(mark, lazy);
        assertTrue(assertThrows(IllegalStateException.class, () -> inside.mul(2))
                .getMessage()
                .contains("make that array before the loop"));
    }

    @Test
    void aChangeOfAConstantLeavesEarlierResultsAlone() {
        List<Consumer<NDArray>> changes = List.of(
                A -> A.addi(1),
                A -> A.subi(A.mul(3)),
                A -> A.divi(2),
                A -> A.powi(2),
                A -> A.modi(0.5),
                NDArray::negi,
                NDArray::signi,
                A -> A.set(new NDIndex("0"), 2),
                A -> A.set(new NDIndex("1"), row -> row.add(1)),
                A -> A.setScalar(new NDIndex("2, 2"), 7),
                A -> A.set(A.gt(0), 3),
                A -> A.add(1).copyTo(A),
                A -> A.intern(A.add(1)));
        for (Consumer<NDArray> change : changes) {
            NDArray A = fusion.constant(state.duplicate()), expected = state.duplicate();
            NDArray twice = A.mul(2), copy = Fusion.duplicate(A);
            change.accept(A);
            change.accept(expected);
            assertArrayEquals(state.mul(2).toFloatArray(), twice.toFloatArray());
            assertArrayEquals(state.toFloatArray(), copy.toFloatArray());
            assertArrayEquals(expected.toFloatArray(), A.mul(1).toFloatArray());
        }
    }

    @Test
    void aRunningSumIsNotComputedFromItsStartAtEveryStep() {
        NDArray sum = lazy.zerosLike();
        for (int k = 0; k < 20; k++) {
            sum = sum.add(lazy);
            Fusion.read(sum.abs());
        }
        assertTrue(((LazyArray) sum).node().a.depth() <= 1);
        assertArrayEquals(state.mul(20).toFloatArray(), sum.toFloatArray(), 1e-4f);
    }

    @Test
    @Tag("slow")
    void aLongChainDoesNotOverflowTheStack() {
        NDArray chain = lazy;
        for (int k = 0; k < 10_000; k++) chain = chain.maximum(0);
        assertArrayEquals(state.maximum(0).toFloatArray(), chain.toFloatArray());
    }

    @Test
    void factorsOutsideTheRangeOfFloatsAreAppliedOneByOne() {
        NDArray zeros = lazy.zerosLike();
        assertEquals(0, zeros.mul(1e30).mul(1e30).getFloat(0, 0));
        assertEquals(1, zeros.add(1e30).mul(1e-30).mul(1e-30).getFloat(0, 0) * 1e30, 1e-6);
        assertEquals(1, zeros.add(3e38).div(3e38).getFloat(0, 0));
        assertEquals(Float.POSITIVE_INFINITY, zeros.add(1).div(0).getFloat(0, 0));
    }

    @Test
    void aResultIsKnownToBeFiniteOnlyIfItIs() {
        NDArray finite = lazy.add(1), hole = manager.zeros(SHAPE);
        fusion.compute(List.of(finite));
        assertTrue(fusion.knownFinite(Fusion.read(finite)));
        hole.get((N - 1) + ":, " + (D - 1) + ":").addi(Float.NaN);
        NDArray last = lazy.add(fusion.adopt(hole)).maximum(0);
        fusion.compute(List.of(last));
        assertFalse(fusion.knownFinite(Fusion.read(last)));
    }

    @Test
    void aMixInPlaceSparesWhatIsStillNeeded() {
        MixingMatrix W = WEIGHTS.get(0);
        NDArray free = state.duplicate(), needed = fusion.adopt(state.duplicate()), twice = needed.mul(2);
        float[] expected = dense(W).matMul(state).toFloatArray();
        assertSame(
                free,
                Fusion.read(Fusion.meanInPlace(sparse(W), fusion.adopt(free)).orElseThrow()));
        assertArrayEquals(expected, free.toFloatArray(), 1e-6f);
        assertArrayEquals(
                expected, Fusion.meanInPlace(sparse(W), needed).orElseThrow().toFloatArray(), 1e-6f);
        assertArrayEquals(state.mul(2).toFloatArray(), twice.toFloatArray());
    }

    @Test
    void anOperandMayBeClosedBeforeTheResultIsComputed() {
        NDArray result;
        try (NDScope scope = new NDScope()) {
            scope.suppressNotUsedWarning();
            result = fusion.adopt(state.mul(2)).add(manager.ones(new Shape(1, D)));
            NDScope.unregister(result);
        }
        assertArrayEquals(state.mul(2).add(1).toFloatArray(), result.toFloatArray());
    }

    @Test
    void aClosedArrayIsRefusedLikeAnyOther() {
        NDArray closed = lazy.add(1);
        assertFalse(closed.isReleased());
        closed.close();
        assertTrue(closed.isReleased());
        assertThrows(IllegalStateException.class, () -> lazy.add(closed));
    }

    @Test
    void anArrayInAnotherManagerOutlivesTheStep() {
        NDArray kept;
        try (NDManager step = manager.newSubManager()) {
            NDArray X = state.duplicate();
            X.attach(step);
            kept = new Fusion(X).constant(X).mul(2);
            kept.attach(manager);
        }
        assertArrayEquals(state.mul(2).toFloatArray(), kept.toFloatArray());
    }

    @Test
    void anAlgorithmCanDifferentiateAutomatically() {
        NDArray Y = lazy.add(1);
        Y.setRequiresGradient(true);
        try (GradientCollector collector = manager.getEngine().newGradientCollector()) {
            collector.backward(
                    lazy.mul(Y.mul(1)).mul(Y.get("0:1").mul(0).add(1)).sum());
        }
        assertArrayEquals(state.toFloatArray(), Y.getGradient().toFloatArray());
    }

    @Test
    void smallArraysAndDoublesAreLeftToTheEngine() {
        assertTrue(fusion.records());
        assertFalse(new Fusion(manager.ones(new Shape(N, 100))).records());
        assertFalse(new Fusion(state.toType(DataType.FLOAT64, true)).records());
    }
}
