package grapevine.teaching;

import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Compares and prints answers by their contents, whatever their Java types are. */
final class Values {
    private static final double LARGEST_PLAIN = 1e18;

    private Values() {}

    /** Numbers are compared by value, arrays and lists in their order, sets and maps in any order. */
    static boolean same(Object yours, Object expected) {
        if (yours instanceof Number a && expected instanceof Number b) return sameNumber(a, b);
        if (yours instanceof Set<?> a && expected instanceof Set<?> b)
            return a.size() == b.size() && containsAll(a, b) && containsAll(b, a);
        if (yours instanceof Map<?, ?> a && expected instanceof Map<?, ?> b) return same(a.entrySet(), b.entrySet());
        if (yours instanceof Map.Entry<?, ?> a && expected instanceof Map.Entry<?, ?> b)
            return same(a.getKey(), b.getKey()) && same(a.getValue(), b.getValue());
        if (yours instanceof Optional<?> a && expected instanceof Optional<?> b)
            return same(a.orElse(null), b.orElse(null));
        if (!isSequence(yours) || !isSequence(expected)) return Objects.equals(expected, yours);
        List<?> a = elements(yours), b = elements(expected);
        return a.size() == b.size() && IntStream.range(0, a.size()).allMatch(k -> same(a.get(k), b.get(k)));
    }

    /** A fraction such as 1/3 is compared with the precision of the coarser type; whole numbers are not rounded. */
    private static boolean sameNumber(Number a, Number b) {
        if (!isFinite(a) || !isFinite(b))
            return isFinite(a) == isFinite(b) && Double.compare(a.doubleValue(), b.doubleValue()) == 0;
        if (exact(a).compareTo(exact(b)) == 0) return true;
        if (!isBinary(a) && !isBinary(b)) return false;
        if (isCount(a) || isCount(b)) return false;
        return (a instanceof Float || b instanceof Float)
                ? Float.compare(a.floatValue(), b.floatValue()) == 0 && Float.isFinite(a.floatValue())
                : Double.compare(a.doubleValue(), b.doubleValue()) == 0;
    }

    /** Whether it is whole and small enough to be printed in full. */
    private static boolean isCount(Number x) {
        return Math.abs(x.doubleValue()) < LARGEST_PLAIN
                && exact(x).stripTrailingZeros().scale() <= 0;
    }

    private static boolean isBinary(Number x) {
        return x instanceof Double || x instanceof Float;
    }

    private static boolean isFinite(Number x) {
        return x instanceof BigDecimal || x instanceof BigInteger || Double.isFinite(x.doubleValue());
    }

    private static BigDecimal exact(Number x) {
        if (x instanceof BigDecimal decimal) return decimal;
        if (x instanceof BigInteger integer) return new BigDecimal(integer);
        boolean whole = !isBinary(x) && (double) x.longValue() == x.doubleValue();
        return whole ? BigDecimal.valueOf(x.longValue()) : new BigDecimal(x.doubleValue());
    }

    private static boolean containsAll(Set<?> all, Set<?> wanted) {
        Map<Integer, List<Object>> buckets = all.stream().collect(Collectors.groupingBy(Values::hash));
        return wanted.stream().allMatch(one -> buckets.getOrDefault(hash(one), List.of()).stream()
                .anyMatch(other -> same(other, one)));
    }

    /** Equal for values that are the same, so that large sets take no quadratic time. */
    private static int hash(Object value) {
        if (value instanceof Number number) return Float.hashCode(Math.abs((float) number.doubleValue()));
        if (value instanceof Map.Entry<?, ?> entry) return hash(entry.getKey());
        if (isSequence(value))
            return elements(value).stream().map(Values::hash).toList().hashCode();
        return value instanceof String ? value.hashCode() : 0;
    }

    static boolean isSequence(Object value) {
        return value instanceof Collection
                ? !(value instanceof Set)
                : value != null && value.getClass().isArray();
    }

    /** Those of an array or a collection. */
    static List<?> elements(Object value) {
        if (value instanceof Collection<?> collection) return Collections.unmodifiableList(new ArrayList<>(collection));
        return IntStream.range(0, Array.getLength(value))
                .mapToObj(k -> Array.get(value, k))
                .toList();
    }

    /** A sentence in which two different values do not look the same. */
    static String difference(Object yours, Object expected) {
        for (boolean typed : new boolean[] {false, true}) {
            String mine = text(yours, typed), right = text(expected, typed);
            if (!mine.equals(right)) return right + " is expected, and yours is " + mine + ".";
        }
        return "yours prints as " + text(yours, false)
                + ", like the expected value, but equals() says that they differ.";
    }

    /** A value with all its digits, and with the type of each element if {@code typed}. */
    static String text(Object value, boolean typed) {
        if (value instanceof Map<?, ?> map) return text(map.entrySet(), typed);
        if (value instanceof Map.Entry<?, ?> entry)
            return text(entry.getKey(), typed) + "=" + text(entry.getValue(), typed);
        if (value instanceof Optional<?> optional)
            return optional.map(one -> "Optional[" + text(one, typed) + "]").orElse("Optional.empty");
        if (value instanceof Set || isSequence(value)) {
            String inner = elements(value).stream().map(one -> text(one, typed)).collect(Collectors.joining(", "));
            return value instanceof Set ? "{" + inner + "}" : "[" + inner + "]";
        }
        return plain(value) + (typed && value != null ? " (" + value.getClass().getSimpleName() + ")" : "");
    }

    private static String plain(Object value) {
        if (value instanceof String) return "\"" + value + "\"";
        if (value instanceof Character) return "'" + value + "'";
        if (value instanceof Number x && isBinary(x) && isCount(x)) return Long.toString(x.longValue());
        return String.valueOf(value);
    }
}
