package grapevine.tasks.models;

import ai.djl.ndarray.NDList;
import ai.djl.nn.LambdaBlock;
import ai.djl.nn.ParallelBlock;
import ai.djl.nn.norm.BatchNorm;
import ai.djl.nn.norm.Dropout;
import ai.djl.nn.recurrent.RecurrentBlock;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads what DJL has no methods for: a block's function or rate, and the values that a lambda has captured. If another
 * version of DJL lacks a field, the answer is empty, and the block counts as unknown.
 */
public final class BlockFields {
    private BlockFields() {}

    /** The function of the block. */
    @SuppressWarnings("unchecked") // the type of DJL's field
    public static Optional<Function<NDList, NDList>> lambda(LambdaBlock block) {
        return read(block, LambdaBlock.class, "lambda", Function.class).map(found -> (Function<NDList, NDList>) found);
    }

    /** The same without the wrapper of {@code LambdaBlock.singleton}. */
    public static Optional<Object> function(LambdaBlock block) {
        return lambda(block)
                .flatMap(outer -> outer.getClass().getNestHost() == LambdaBlock.class
                        ? Optional.of(captured(outer))
                                .filter(held -> held.size() == 1)
                                .map(held -> held.get(0))
                        : Optional.of(outer));
    }

    /** The function that joins the branches. */
    @SuppressWarnings("unchecked") // the type of DJL's field
    public static Optional<Function<List<NDList>, NDList>> join(ParallelBlock block) {
        return read(block, ParallelBlock.class, "function", Function.class)
                .map(found -> (Function<List<NDList>, NDList>) found);
    }

    /** The share of the numbers that it drops. */
    public static Optional<Float> rate(Dropout block) {
        return read(block, Dropout.class, "rate", Float.class);
    }

    /** A setting of a recurrent block, by the name of its field. */
    public static <T> Optional<T> setting(RecurrentBlock block, String name, Class<T> type) {
        return read(block, RecurrentBlock.class, name, type);
    }

    /** A setting of batch normalisation, by the name of its field. */
    public static <T> Optional<T> setting(BatchNorm block, String name, Class<T> type) {
        return read(block, BatchNorm.class, name, type);
    }

    /** The values that a lambda holds, which may be null. It must not be one of the JDK's. */
    public static List<Object> captured(Object lambda) {
        return Arrays.stream(lambda.getClass().getDeclaredFields())
                .filter(field -> !Modifier.isStatic(field.getModifiers()))
                .map(field -> {
                    try {
                        return value(field, lambda);
                    } catch (IllegalAccessException e) {
                        throw new IllegalStateException("Bug: a lambda's values cannot be read", e);
                    }
                })
                .toList();
    }

    private static <T> Optional<T> read(Object block, Class<?> owner, String name, Class<T> type) {
        try {
            return Optional.ofNullable(value(owner.getDeclaredField(name), block))
                    .filter(type::isInstance)
                    .map(type::cast);
        } catch (ReflectiveOperationException | InaccessibleObjectException changed) {
            System.getLogger(BlockFields.class.getName()).log(System.Logger.Level.DEBUG, "another DJL", changed);
            return Optional.empty();
        }
    }

    private static Object value(Field field, Object owner) throws IllegalAccessException {
        field.setAccessible(true);
        return field.get(owner);
    }
}
