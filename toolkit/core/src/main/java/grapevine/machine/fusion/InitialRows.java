package grapevine.machine.fusion;

import ai.djl.engine.EngineException;
import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.index.NDIndex;
import ai.djl.pytorch.engine.PtNDArray;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The equal models with which an algorithm begins. The usual operations of an {@code init}, such as {@code zerosLike} and
 * arithmetic with a number, are done on one row, and give arrays of this class.
 */
public final class InitialRows extends SparseRows {
    private final List<BooleanSupplier>
            views; // for each that was made of any such array: whether it is still true to it
    private boolean viewed;

    private InitialRows(NDArray row, long rows, NDManager owner, List<BooleanSupplier> views) {
        super(row, rows, owner);
        this.views = views;
    }

    /**
     * What a function makes of models with one row for all.
     *
     * @return empty if it needs an ordinary array, since it relies on views that share their memory with one
     */
    public static <T> Optional<T> given(SparseRows models, Function<NDArray, T> init) {
        List<BooleanSupplier> views = new ArrayList<>();
        NDArray row = models.distinctRows().get(0).duplicate();
        try {
            T made = init.apply(new InitialRows(row, models.size(0), models.getManager(), views));
            return views.stream().allMatch(BooleanSupplier::getAsBoolean) ? Optional.of(made) : Optional.empty();
        } catch (EngineException failed) {
            if (views.isEmpty()) throw failed;
            return Optional.empty(); // PyTorch refuses to write to a view that repeats its rows
        }
    }

    @Override
    public synchronized NDArray get(NDManager owner, NDIndex index) {
        if (!deferred()) return super.get(owner, index);
        if (!viewed) {
            NDArray row = row(), before = row.duplicate();
            views.add(() -> deferred() && row.toByteBuffer(true).equals(before.toByteBuffer(true)));
        }
        viewed = true;
        return readable(owner).get(owner, index);
    }

    private NDArray row() {
        return super.get(getManager(), new NDIndex().addSliceDim(0, 1));
    }

    private PtNDArray each(UnaryOperator<NDArray> operation, Supplier<NDArray> ordinary) {
        return deferred()
                ? new InitialRows(operation.apply(row()), shape.get(0), getManager(), views)
                : (PtNDArray) ordinary.get();
    }

    @Override
    public NDArray duplicate() {
        return each(NDArray::duplicate, super::duplicate);
    }

    @Override
    public NDArray zerosLike() {
        return each(NDArray::zerosLike, super::zerosLike);
    }

    @Override
    public NDArray onesLike() {
        return each(NDArray::onesLike, super::onesLike);
    }

    @Override
    public PtNDArray square() {
        return each(NDArray::square, super::square);
    }

    @Override
    public PtNDArray add(Number n) {
        return each(row -> row.add(n), () -> super.add(n));
    }

    @Override
    public PtNDArray mul(Number n) {
        return each(row -> row.mul(n), () -> super.mul(n));
    }

    @Override
    public PtNDArray div(Number n) {
        return each(row -> row.div(n), () -> super.div(n));
    }

    @Override
    public NDArray concat(NDArray other, int axis) {
        return axis == 1 && other instanceof InitialRows more && more.deferred() && more.size(0) == size(0)
                ? each(row -> row.concat(more.row(), 1), () -> super.concat(other, axis))
                : super.concat(other, axis);
    }
}
