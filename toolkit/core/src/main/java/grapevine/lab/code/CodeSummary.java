package grapevine.lab.code;

import java.lang.reflect.Field;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The code of a class from a cell, of the notebook's classes and methods that it uses, and of the jars that the notebook
 * added for them.
 *
 * @param fields the static fields of these classes, among which are the notebook's variables
 * @param texts their string literals
 */
public record CodeSummary(String hash, List<Field> fields, Set<String> texts, Set<FileUse> fileUses) {

    /** Keeps the summary of each class until a cell edits something. */
    public static final class Cache extends ClassValue<Cache.Entry> {
        private final Function<Class<?>, Optional<CodeSummary>> reader;

        record Entry(String revision, Optional<CodeSummary> code) {}

        public Cache(Function<Class<?>, Optional<CodeSummary>> reader) {
            this.reader = reader;
        }

        @Override
        protected Entry computeValue(Class<?> type) {
            return new Entry(CellTypes.revision(type), reader.apply(type));
        }

        /** Empty if the kernel hides the code, or if it uses classes from a folder. */
        public Optional<CodeSummary> of(Class<?> type) {
            if (!get(type).revision().equals(CellTypes.revision(type))) remove(type);
            return get(type).code();
        }
    }
}
