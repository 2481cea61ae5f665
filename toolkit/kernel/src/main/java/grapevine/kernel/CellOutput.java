package grapevine.kernel;

import java.util.function.Consumer;

/**
 * Receives the values of a cell that somebody looks at.
 *
 * @param result receives the value of the last expression
 * @param discarded receives the values that earlier statements make and throw away
 */
record CellOutput(Consumer<Object> result, Consumer<Object> discarded) implements Consumer<Object> {

    @Override
    public void accept(Object value) {
        result.accept(value);
    }
}
