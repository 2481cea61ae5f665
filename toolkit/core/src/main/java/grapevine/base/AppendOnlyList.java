package grapevine.base;

import java.io.Serializable;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;

/** A list that only grows, so that an unmodifiable copy of it takes constant time and memory. */
public final class AppendOnlyList<E> {
    private Object[] elements = new Object[16];
    private int size;

    /** Like {@link List#copyOf}, but a copy that this class made is returned as it is. */
    public static <E> List<E> copyOf(List<E> list) {
        return list instanceof Prefix ? list : List.copyOf(list);
    }

    public void add(E element) {
        if (size == elements.length) elements = Arrays.copyOf(elements, size + size / 2);
        elements[size++] = Objects.requireNonNull(element);
    }

    /** The last element; null if there is none. */
    @SuppressWarnings("unchecked")
    public E last() {
        return size == 0 ? null : (E) elements[size - 1];
    }

    /** The elements so far. */
    public List<E> copy() {
        return new Prefix<>(elements, size, null);
    }

    /** The elements so far and one more, which is not added. */
    public List<E> copyWith(E last) {
        return new Prefix<>(elements, size, Objects.requireNonNull(last));
    }

    /** The first elements of an array in which they never change, and perhaps a last one. */
    private static final class Prefix<E> extends AbstractList<E> implements RandomAccess, Serializable {
        private static final long serialVersionUID = 1;
        private final transient Object[] shared;
        private final transient int length;
        private final transient E last;

        Prefix(Object[] shared, int length, E last) {
            this.shared = shared;
            this.length = length;
            this.last = last;
        }

        @Override
        @SuppressWarnings("unchecked")
        public E get(int index) {
            return Objects.checkIndex(index, size()) < length ? (E) shared[index] : last;
        }

        @Override
        public int size() {
            return last == null ? length : length + 1;
        }

        /** Job files hold a plain list. */
        private Object writeReplace() {
            return List.copyOf(this);
        }
    }
}
