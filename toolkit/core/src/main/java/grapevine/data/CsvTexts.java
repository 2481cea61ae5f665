package grapevine.data;

import static grapevine.base.Records.require;

import grapevine.base.Quoted;
import grapevine.core.gradients.Exposure;
import grapevine.data.io.Memory;
import grapevine.data.privacy.RowWise;
import grapevine.data.tables.SourceInputs;
import grapevine.data.tables.loading.TextRows;
import java.util.List;

/**
 * A column of texts in a CSV file, each with the class in the table's column of labels. Other columns are ignored.
 *
 * <pre>{@code
 *   var reviews = new Csv(Path.of("reviews.csv"), "stars").clients("shop").texts("review");
 *   Experiment.ring(8).data(new Features(reviews, "sentence-transformers/all-MiniLM-L6-v2"))
 * }</pre>
 *
 * <p>The file is read and split as {@link Csv} does it, and copies of a text stay on one side of the split. An empty
 * text is refused unless the table has {@code fillMissing(true)}. A row with a label is never skipped as a total.
 * Without a column of labels, the texts get classes as those of {@link TextFiles} do.
 *
 * @param table the file with its label, clients, test file and format
 * @param column the name of the column of texts
 */
public record CsvTexts(Csv table, String column) implements TextSource, RowWise {

    /**
     * Checks the values, and reads no file.
     *
     * @throws IllegalArgumentException if the column has another use, or the labels are numbers to predict
     */
    public CsvTexts {
        require(table != null, "CsvTexts(table, column) needs a table, got null");
        require(column != null, "texts(column) needs the name of a column, got null");
        require(
                !column.equals(table.label())
                        && !column.equals(table.choices().columns().clients())
                        && !table.choices().columns().leaveOut().contains(column),
                "texts(column) needs another column than the label, the clients and those left out, got "
                        + Quoted.of(column)
                        + (column.equals(table.label()) ? "; use new Csv(file) if there is no label" : ""));
        require(table.target() != Target.NUMBER, "texts(column) needs labels that are classes, got Target.NUMBER");
        require(
                table.label() != null || !table.choices().corrections().dropUnlabelled(),
                "dropUnlabelled(true) needs a column of labels, got none; leave it out");
        require(table.window() == null, "texts(column) needs single rows, got a Window");
        require(
                !table.choices().columns().scaleBySite(),
                "texts(column) needs no scaling, got scaleBySite(true); leave it out");
    }

    /**
     * Reads the file, or returns the texts from memory.
     *
     * @throws IllegalArgumentException with a line for each column that cannot be used
     * @throws java.io.UncheckedIOException if a file cannot be read
     */
    @Override
    public Texts texts() {
        return contents().texts();
    }

    @Override
    public Dataset load() {
        return texts().wordCounts(table.rules().lenient());
    }

    /** For the toolkit's own use: the test rows and the classes, as a saved run holds them. */
    public SourceInputs inputs() {
        return contents().inputs();
    }

    /** For the toolkit's own use: how far a row reaches. */
    public Exposure exposure() {
        return contents().exposure();
    }

    private record Contents(Texts texts, SourceInputs inputs, Exposure exposure) {}

    private Contents contents() {
        return Memory.recall(List.of(this, table.states()), this::read);
    }

    private Contents read() {
        TextRows rows = TableSources.withReader(
                table.options(), table.dialect(), table.rules(), reader -> reader.readTexts(table.siteFiles(), column));
        List<Texts.Example> train = examples(rows.train()), test = examples(rows.test());
        Texts texts = table.label() == null
                ? Texts.unlabelled(rows.name(), rows.clients(), train, test)
                : new Texts(rows.name(), rows.classes(), rows.clients(), train, test);
        return new Contents(texts.noted(rows.notes()), table.named(rows.inputs()), rows.exposure());
    }

    private static List<Texts.Example> examples(List<TextRows.Row> rows) {
        return rows.stream()
                .map(row -> new Texts.Example(row.text(), row.label(), row.client()))
                .toList();
    }

    @Override
    public Partition partition() {
        return table.partition();
    }
}
