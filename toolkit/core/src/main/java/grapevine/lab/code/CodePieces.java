package grapevine.lab.code;

import grapevine.graph.Topology;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** The pieces of a user's code in an experiment, each of which is tried once before its saved runs are reused. */
public final class CodePieces {
    private CodePieces() {}

    /**
     * A name for each piece in a value, valid in this session. Records of one class that differ only in
     * fractional numbers, such as a learning rate, are one piece.
     */
    public static Stream<String> in(Object value) {
        if (value == null || value instanceof Class<?>) return Stream.empty();
        if (value instanceof Object[] array) return Arrays.stream(array).flatMap(CodePieces::in);
        if (value instanceof Topology) return Stream.empty(); // it has only numbers, but may have billions
        if (value instanceof Collection<?> all) return all.stream().flatMap(CodePieces::in);
        Class<?> type = value.getClass();
        if (type.isArray() || type.getClassLoader() == null) return Stream.empty();
        boolean open = value instanceof Record || type.isHidden();
        List<Object> parts = open
                ? Fields.declared(type).map(field -> Fields.read(field, value)).toList()
                : List.of();
        Stream<String> within = parts.stream().flatMap(CodePieces::in);
        if (CodeHash.isToolkit(type)) return within;
        List<Object> choices = parts.stream()
                .filter(part -> part instanceof String
                        || part instanceof Integer
                        || part instanceof Long
                        || part instanceof Boolean
                        || part instanceof Enum<?>
                        || part instanceof Path)
                .toList();
        return Stream.concat(
                Stream.of(type.getName() + choices + (value instanceof Enum<?> constant ? constant.name() : "")),
                within);
    }
}
