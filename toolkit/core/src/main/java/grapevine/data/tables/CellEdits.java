package grapevine.data.tables;

import grapevine.base.Records;
import grapevine.base.stored.Persistent;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The user's corrections to cells, which {@code CellEditor} makes before the types of the columns are decided. */
@Persistent("model files and job files")
public record CellEdits(List<Replacement> replacements, List<GapMark> gaps, List<Rescaling> rescalings) {

    /** No corrections. */
    public static final CellEdits NONE = new CellEdits(List.of(), List.of(), List.of());

    /** A correction in one column. */
    public sealed interface Edit {
        String column();

        /** The sites whose rows it changes; empty: all rows. */
        List<String> clients();

        /** The option, as in messages. */
        String call();
    }

    /** Cells that read {@code from} become {@code to}. */
    @Persistent("saved runs, pictures, sweep keys, model files and job files")
    public record Replacement(String column, String from, String to, List<String> clients) implements Edit {
        public Replacement {
            clients = checked("replace(column, from, to)", clients, column, from, to);
        }

        @Override
        public String call() {
            return Cells.call("replace", column, from, to);
        }
    }

    /** Cells that read {@code mark} become empty. */
    @Persistent("saved runs, pictures, sweep keys, model files and job files")
    public record GapMark(String column, String mark, List<String> clients) implements Edit {
        public GapMark {
            clients = checked("missingIn(column, mark)", clients, column, mark);
        }

        @Override
        public String call() {
            return Cells.call("missingIn", column, mark);
        }
    }

    /** Each number x becomes factor x + offset. */
    @Persistent("saved runs, pictures, sweep keys, model files and job files")
    public record Rescaling(String column, double factor, double offset, List<String> clients) implements Edit {
        public Rescaling {
            clients = checked("rescale(column, factor)", clients, column);
            Records.require(
                    Double.isFinite(factor) && factor != 0 && Double.isFinite(offset),
                    "rescale(column, factor) needs a finite factor other than 0 and a finite offset, got " + factor
                            + " and " + offset);
        }

        @Override
        public String call() {
            return Cells.call("rescale", column).replaceFirst("\\)$", ", " + factor + ")");
        }
    }

    public CellEdits {
        Records.require(
                Stream.of(replacements, gaps, rescalings)
                        .allMatch(list -> list != null && list.stream().allMatch(Objects::nonNull)),
                "replace, missingIn and rescale need lists of corrections, got null");
        replacements = List.copyOf(replacements);
        gaps = List.copyOf(gaps);
        rescalings = List.copyOf(rescalings);
    }

    private static List<String> checked(String call, List<String> clients, String... texts) {
        Records.require(
                clients != null
                        && Stream.concat(Stream.of(texts), clients.stream()).allMatch(Objects::nonNull),
                call + " needs texts, got null");
        return List.copyOf(clients);
    }

    public List<Edit> all() {
        return Stream.<List<? extends Edit>>of(replacements, gaps, rescalings)
                .<Edit>flatMap(List::stream)
                .toList();
    }

    /** Those that are not among the others. */
    public CellEdits without(CellEdits others) {
        Predicate<Edit> own = Predicate.not(others.all()::contains);
        return new CellEdits(
                replacements.stream().filter(own).toList(),
                gaps.stream().filter(own).toList(),
                rescalings.stream().filter(own).toList());
    }

    /** The rescalings, and these among the corrections that quote a cell. */
    public CellEdits quoting(List<Edit> kept) {
        return new CellEdits(
                replacements.stream().filter(kept::contains).toList(),
                gaps.stream().filter(kept::contains).toList(),
                rescalings);
    }

    /** The columns that are corrected. */
    public List<String> columns() {
        return all().stream().map(Edit::column).distinct().toList();
    }

    /** The words and numbers in the corrections of one of the {@link #columns}. */
    public List<String> texts(String column) {
        return all().stream()
                .filter(edit -> edit.column().equals(column))
                .flatMap(CellEdits::textsOf)
                .distinct()
                .toList();
    }

    private static Stream<String> textsOf(Edit edit) {
        if (edit instanceof Replacement replacement) return Stream.of(replacement.from(), replacement.to());
        if (edit instanceof Rescaling rescaling) return Stream.of(rescaling.factor() + " x + " + rescaling.offset());
        return Stream.of(((GapMark) edit).mark());
    }

    /** The sites that have corrections of their own. */
    public List<String> sites() {
        return all().stream()
                .flatMap(edit -> edit.clients().stream())
                .distinct()
                .toList();
    }

    /** Whether a correction of this column names this cell, in any spelling. */
    public boolean mentions(String column, String cell) {
        return all().stream()
                .filter(edit -> Cells.nameKey(edit.column()).equals(Cells.nameKey(column)))
                .flatMap(CellEdits::textsOf)
                .anyMatch(text -> WordColumn.key(text).equals(WordColumn.key(cell)));
    }
}
