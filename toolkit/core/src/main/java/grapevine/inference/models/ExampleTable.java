package grapevine.inference.models;

import grapevine.charts.card.CardCell;
import grapevine.charts.card.CardPart;
import grapevine.charts.card.CardTable;
import grapevine.charts.card.ExampleImages;
import grapevine.charts.play.Labels;
import grapevine.charts.play.Thumbnails;
import grapevine.data.Dataset;
import grapevine.data.Samples;
import grapevine.data.io.OriginalTexts;
import grapevine.data.labels.LabelSpace;
import grapevine.data.tables.ColumnEncoding;
import grapevine.data.tables.Metadata;
import grapevine.data.tables.Scaling;
import java.time.LocalDate;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A few examples on a card, side by side: their images, texts or first features, and their labels. */
public record ExampleTable(
        List<Integer> shape, List<String> classes, Metadata metadata, Samples examples, List<String> texts) {

    private static final int FEATURES = 5, POINTS = 200;

    /** At most so many of some samples, the same in each call. */
    public static ExampleTable of(Dataset data, Samples all, int most) {
        List<String> texts = OriginalTexts.of(all.features());
        int[] few = new Random(0)
                .ints(0, Math.max(1, all.size()))
                .distinct()
                .limit(Math.min(most, all.size()))
                .toArray();
        return new ExampleTable(
                data.shape(),
                data.classes(),
                data.metadata(),
                all.at(few),
                texts.size() == all.size()
                        ? IntStream.of(few).mapToObj(texts::get).toList()
                        : List.of());
    }

    /** Some training examples: a picture of points in the plane, or a table. */
    public static CardPart training(Dataset data, int most) {
        boolean plane = data.train().width() == 2
                && data.train().targetWidth() == 0
                && data.metadata().encoding() == null;
        if (!plane) return of(data, data.train(), most).table().part();
        Samples some = of(data, data.train(), POINTS).examples;
        IntFunction<double[]> axis = k -> IntStream.range(0, some.size())
                .mapToDouble(i -> some.features()[2 * i + k])
                .toArray();
        return CardPart.image(
                "svg+xml",
                Thumbnails.points(axis.apply(0), axis.apply(1), some.labels()),
                Thumbnails.SIDE,
                Thumbnails.SIDE,
                "training examples in the plane");
    }

    /** A table with a column for each example. */
    CardTable table() {
        CardTable table = new CardTable();
        if (ExampleImages.fit(shape)) table.row("", each(one -> ExampleImages.thumbnail(one.features(), shape)));
        else if (!texts.isEmpty())
            table.row("text", texts.stream().map(text -> CardCell.words(Labels.shortened(text, 50))
                    .wrapped()
                    .styled("max-width:100px")));
        else if (metadata.encoding() != null
                && metadata.encoding().rowWidth() == examples.width()
                && (metadata.encoding().bySite() == null || examples.subjects().length > 0)) addColumns(table);
        else
            for (int k : CardTable.ends(examples.width(), FEATURES))
                if (k == CardTable.GAP) table.row(CardCell.GAP);
                else table.row("input " + k, each(one -> CardCell.number(one.features()[k])));
        if (examples.maskWidth() > 0) return table.row("mask", each(this::mask));
        if (metadata.labelSpace() != null) return table.row("labels", each(one -> names(labels(one))));
        if (examples.targetWidth() > 0)
            return table.row(
                    examples.targetWidth() == 1 ? "target" : "first target",
                    each(one -> CardCell.number(metadata.targetScale().restore(one.targets()[0]))));
        return table.row("class", each(one -> names(List.of(classes.get(one.labels()[0])))));
    }

    /** The first columns of a table, with their own words and in their own units. */
    private void addColumns(CardTable table) {
        List<ColumnEncoding> columns = metadata.encoding().columns();
        int offset = 0;
        for (int c = 0; c < Math.min(FEATURES, columns.size()); c++) {
            ColumnEncoding column = columns.get(c);
            int first = offset, position = c;
            table.row(column.name(), each(one -> cell(column, scaling(position, one), k -> unscaled(one, first + k))));
            offset += column.width();
        }
        if (columns.size() > FEATURES) table.row(CardCell.GAP);
    }

    private Scaling scaling(int column, Samples one) {
        return metadata.encoding().scaling(column, one.subjects().length == 0 ? 0 : one.subjects()[0]);
    }

    private double unscaled(Samples one, int feature) {
        List<Scaling> scales = metadata.featureScales();
        return (scales.isEmpty() ? Scaling.NONE : scales.get(feature)).restore(one.features()[feature]);
    }

    private static CardCell cell(ColumnEncoding column, Scaling scaling, IntToDoubleFunction feature) {
        if (column.type() == ColumnEncoding.Type.WORDS)
            return names(IntStream.range(0, column.width())
                    .filter(k -> feature.applyAsDouble(k) > 0.5)
                    .mapToObj(column.words()::get)
                    .toList());
        double value = scaling.restore(feature.applyAsDouble(0));
        if (column.type() == ColumnEncoding.Type.DATE)
            return names(List.of(
                    LocalDate.ofEpochDay((long) Math.floor(value + 0.01)).toString()));
        // In float32, a standardised 0 comes back as a rounding error.
        return CardCell.number(Math.abs(value) < 1e-6 * Math.abs(scaling.mean()) ? 0 : value);
    }

    private List<String> labels(Samples one) {
        LabelSpace space = metadata.labelSpace();
        IntStream positions = IntStream.range(0, one.targetWidth());
        IntStream labels = space.kind() == LabelSpace.Kind.PER_TOKEN
                ? positions.map(k -> (int) one.targets()[k])
                : positions.filter(k -> one.targets()[k] > 0);
        return labels.mapToObj(
                        k -> k >= 0 && k < space.names().size() ? space.names().get(k) : "-")
                .toList();
    }

    static CardCell names(List<String> names) {
        return CardCell.words(Labels.shortened(String.join(", ", names), 16)).centred();
    }

    private CardCell mask(Samples one) {
        return pixels(one.maskWidth(), k -> one.masks()[k]);
    }

    /** A mask or a reconstruction of so many numbers. */
    CardCell pixels(int count, IntToDoubleFunction pixel) {
        if (!ExampleImages.fit(shape)) return CardCell.GAP;
        float[] numbers = new float[count];
        for (int k = 0; k < count; k++) numbers[k] = (float) pixel.applyAsDouble(k);
        int height = shape.get(1), width = shape.get(2);
        return ExampleImages.thumbnail(numbers, List.of(count / (height * width), height, width))
                .asText("(image)");
    }

    private Stream<CardCell> each(Function<Samples, CardCell> cell) {
        return IntStream.range(0, examples.size()).mapToObj(examples::at).map(cell);
    }
}
