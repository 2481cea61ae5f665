package grapevine.data;

import grapevine.core.Records;
import grapevine.data.internal.coupling.Coupling;
import grapevine.data.internal.coupling.DeclaredCouplings;
import grapevine.data.internal.io.Memory;
import java.util.List;

/**
 * A table that is read by earlier rules, for the runs that were saved with them.
 *
 * <p>Release 0.4.0 let guesses overrule declared types, kept subtotals as examples, and took each shard for a client.
 * A saved run gets this source by itself if its data would change otherwise. Use the table itself for new experiments.
 *
 * <pre>{@code Experiment.ring(8).data(new EarlierTable(new Csv("vowel.arff", "class")))}</pre>
 *
 * @param table the file with its options
 */
public record EarlierTable(Csv table) implements Source {
    /**
     * Checks the table, and reads no file.
     *
     * @throws IllegalArgumentException if it has {@code legacy(true)}, which chooses a still earlier reader
     */
    public EarlierTable {
        Records.require(
                table != null && !table.legacy(), "EarlierTable(table) needs a Csv without legacy(true), got " + table);
    }

    @Override
    public Dataset load() {
        return Memory.recall(List.of(this, table.states(true)), () -> Notes.print(table.readAs(true)));
    }

    @Override
    public Partition partition() {
        return table.partition(true);
    }

    static {
        DeclaredCouplings.declare(EarlierTable.class, EarlierTable::couplings);
    }

    List<Coupling> couplings() {
        return TableSources.couplings(table.testSplit(true), table.window());
    }
}
