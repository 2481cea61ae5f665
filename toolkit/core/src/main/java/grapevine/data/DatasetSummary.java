package grapevine.data;

import grapevine.base.Quoted;
import grapevine.data.labels.LabelSpace;
import grapevine.data.tables.ColumnSummary;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The text that shows a data set: its size, its columns, and its examples per class and client. */
final class DatasetSummary {
    private static final int MAX_ROWS = 40, MAX_CLASSES_PER_CLIENT = 6;

    private DatasetSummary() {}

    static String of(Dataset data) {
        Samples train = data.train(), test = data.test();
        List<String> blocks = new ArrayList<>();
        blocks.add(data.name() + ": " + train.size() + " training and " + test.size() + " test examples, "
                + data.shape().stream().map(String::valueOf).collect(Collectors.joining(" x "))
                + (train.width() == 1 ? " feature, " : " features, ")
                + task(data));
        if (!data.metadata().columns().isEmpty())
            blocks.add(columns(data.metadata().columns()));
        LabelSpace space = data.metadata().labelSpace();
        if (space != null && space.kind() == LabelSpace.Kind.MULTI_LABEL) blocks.add(labels(data, space.names()));
        int classes = data.classes().size();
        blocks.add(table(
                1,
                List.of(
                        column(classTitle(data), data.classes().stream()),
                        counts("training", Arrays.stream(train.labels()), classes),
                        counts("test", Arrays.stream(test.labels()), classes))));
        if (!data.clients().isEmpty()) blocks.add(clients(data));
        if (!data.notes().isEmpty()) blocks.add("notes() lists what the reader did");
        return String.join("\n\n", blocks);
    }

    private static String task(Dataset data) {
        LabelSpace space = data.metadata().labelSpace();
        if (space != null) return space + ", of " + space.names().size();
        return data.numeric()
                ? "regression"
                : data.masked() ? "segmentation" : data.classes().size() + " classes";
    }

    private static String classTitle(Dataset data) {
        return data.metadata().labelSpace() != null ? "rarest label" : data.numeric() ? "target" : "class";
    }

    /** How many examples have each of several labels. */
    private static String labels(Dataset data, List<String> names) {
        Function<Samples, IntStream> present = samples -> IntStream.range(0, samples.targets().length)
                .filter(k -> samples.targets()[k] == 1)
                .map(k -> k % names.size());
        return table(
                1,
                List.of(
                        column("label", names.stream()),
                        counts("training", present.apply(data.train()), names.size()),
                        counts("test", present.apply(data.test()), names.size())));
    }

    /** Of many columns, those come first that are not plain features. */
    private static String columns(List<ColumnSummary> all) {
        List<ColumnSummary> columns = new ArrayList<>(all);
        if (all.size() > MAX_ROWS) columns.sort(Comparator.comparing(one -> one.features() == 1 && one.filled() == 0));
        return table(
                2,
                List.of(
                        column("column", columns.stream().map(ColumnSummary::name)),
                        column("read as", columns.stream().map(ColumnSummary::use)),
                        column("features", columns.stream().map(one -> one.features() == 0 ? "" : one.features())),
                        column("filled", columns.stream().map(one -> one.filled() == 0 ? "" : one.filled()))));
    }

    private static String clients(Dataset data) {
        int clients = data.clients().size();
        Samples train = data.train();
        List<List<String>> columns = new ArrayList<>();
        columns.add(column(
                "client",
                IntStream.range(0, clients)
                        .mapToObj(i -> i + " " + data.clients().get(i))));
        columns.add(counts("training", Arrays.stream(train.subjects()), clients));
        if (!data.numeric() && data.classes().size() <= MAX_CLASSES_PER_CLIENT)
            IntStream.range(0, data.classes().size())
                    .forEach(label -> columns.add(counts(
                            "(" + data.classes().get(label) + ")",
                            IntStream.range(0, train.size())
                                    .filter(i -> train.labels()[i] == label)
                                    .map(i -> train.subjects()[i]),
                            clients)));
        if (data.test().subjects().length > 0)
            columns.add(counts("test", Arrays.stream(data.test().subjects()), clients));
        return table(1, columns);
    }

    private static List<String> counts(String title, IntStream values, int size) {
        int[] counts = new int[size];
        values.filter(value -> value >= 0 && value < size).forEach(value -> counts[value]++);
        return column(title, Arrays.stream(counts).boxed());
    }

    private static List<String> column(String title, Stream<?> cells) {
        return Stream.concat(Stream.of(title), cells)
                .map(cell -> Quoted.of(cell.toString()).replaceAll("\\p{Cntrl}", " "))
                .toList();
    }

    /** Aligns the first columns on the left and the others on the right. */
    private static String table(int left, List<List<String>> columns) {
        int all = columns.get(0).size(), rows = Math.min(all, MAX_ROWS + 1);
        String[] lines = new String[rows];
        Arrays.fill(lines, "");
        for (int c = 0; c < columns.size(); c++) {
            List<String> cells = columns.get(c).subList(0, rows);
            int width = cells.stream().mapToInt(String::length).max().orElseThrow();
            for (int row = 0; row < rows; row++) {
                String cell = cells.get(row), padding = " ".repeat(width - cell.length());
                lines[row] += (c < left ? cell + padding : padding + cell) + "  ";
            }
        }
        return Arrays.stream(lines).map(String::stripTrailing).collect(Collectors.joining("\n"))
                + (all > rows ? "\nand " + (all - rows) + " more" : "");
    }
}
