package grapevine.data.tables.loading;

import grapevine.base.Change;
import grapevine.data.privacy.Protection;
import grapevine.data.sampling.SplitRule;
import grapevine.data.tables.SourceInputs;
import grapevine.data.tables.TableOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * How data are read for a private run, or for a stored one whose examples the usual reading does not give.
 *
 * @param saved the rows and the encoding to take over; null: they are chosen anew
 * @param split null: the usual draw
 * @param reader null: the usual reader of tables
 * @param undeclared whether guesses overrule what a table's files declare, and each shard is a client
 * @param totalsByName whether the name alone makes a table's last row a total
 * @param anyOutputs whether a model is accepted whose outputs do not suit the labels
 * @param lenient whether doubtful cells and files are read as they are written, and no column chooses the test rows
 *     unless an option names it
 * @param privacy null unless a private run reads them
 */
public record ReaderRules(
        SourceInputs saved,
        SplitRule split,
        FileReader reader,
        boolean undeclared,
        boolean totalsByName,
        boolean anyOutputs,
        boolean lenient,
        Protection privacy) {
    /** Those of a new experiment. */
    public static final ReaderRules USUAL = new ReaderRules(null, null, null, false, false, false, false, null);

    /** Reads a table's file instead of {@link TableReader}. */
    public interface FileReader {
        EncodedTable read(Path file, TableOptions options);
    }

    /** These rules, or the usual ones for null. */
    public static ReaderRules orUsual(ReaderRules rules) {
        return rules == null ? USUAL : rules;
    }

    /** A copy for this private run, or for none. */
    public ReaderRules withPrivacy(Protection other) {
        return Change.of(this, ReaderRules::privacy).to(other);
    }

    /** The rows and the encoding to take over. Those of another seed belong to another run. */
    public Optional<SourceInputs> savedWith(long seed) {
        return Optional.ofNullable(saved).filter(inputs -> inputs.seed() == seed);
    }

    /** The positions for testing and for training among so many examples: the saved ones, or else newly drawn ones. */
    public List<int[]> positions(int examples, long seed, Supplier<List<int[]>> draw) {
        return savedWith(seed)
                .map(inputs -> inputs.split(LongStream.range(0, examples).toArray()))
                .orElseGet(draw);
    }

    @Override
    public String toString() {
        return withPrivacy(null).equals(USUAL) ? "usual" : "those of a stored run";
    }
}
