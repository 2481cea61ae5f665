package grapevine.charts;

import grapevine.base.Records;
import grapevine.base.tables.CellFile;
import grapevine.base.tables.CellRow;
import grapevine.base.tables.CellText;
import grapevine.base.tables.TypedCell;
import grapevine.charts.csv.SpreadsheetCsv;
import grapevine.charts.render.Paper;
import grapevine.core.ConfidenceInterval;
import grapevine.core.Verdict;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tech.tablesaw.api.StringColumn;
import tech.tablesaw.api.Table;

/**
 * Compares the claims of a paper with the results here, in a CSV file: a notebook begins with the card that its last
 * run saved, and each of its sections adds a claim to the next card.
 *
 * <pre>{@code
 *   var card = new Scorecard(Path.of("results/scorecard.csv"));
 *   card.saved()                                                        // in the first cell
 *   card.item("#Table-1", "CIFAR-100, ResNet-50", "CIFAR-100, a head on frozen features");
 *   card.claim("#Table-1", "KL is ahead of QGM", "+13.5 points", gain.format(1), gain.above(0));
 *   card.save()                                                         // in the last one
 * }</pre>
 */
public final class Scorecard {
    static final String SECTION = "section";
    private static final List<String> COLUMNS = List.of(SECTION, "claim", "paper", "here", "holds");
    private static final List<String> WITH_ITEMS =
            List.of(SECTION, "data and model there", "data and model here", "claim", "paper", "here", "verdict");

    /** Tells Excel that the file is in UTF-8. */
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private static final int MEGABYTES = 64;

    private final Path file;
    private final Consumer<Table> afterSave;
    private final Map<List<String>, List<String>> claims = new LinkedHashMap<>(); // by section and claim
    private final Map<String, List<String>> items = new LinkedHashMap<>(); // data and model, by section
    private final Set<List<String>> written = new HashSet<>(); // the claims that were not added again since save()
    private String latest = "no claim yet";

    /** @param file the file of the card, which need not exist yet */
    public Scorecard(Path file) {
        this(file, card -> {});
    }

    /** A card that passes itself to {@code afterSave} whenever it is saved, to be written in other forms too. */
    public Scorecard(Path file, Consumer<Table> afterSave) {
        Records.require(file != null, "Scorecard(file) needs a file, got null");
        Records.require(afterSave != null, "Scorecard(file, afterSave) needs a function, got null");
        this.file = file;
        this.afterSave = afterSave;
    }

    private static Table table(List<String> columns, Collection<List<String>> rows) {
        return Table.create(
                "claims",
                IntStream.range(0, columns.size())
                        .mapToObj(i -> StringColumn.create(
                                columns.get(i), rows.stream().map(row -> row.get(i))))
                        .toArray(StringColumn[]::new));
    }

    /** The card as it was saved last; empty if it never was. */
    public Table saved() {
        if (!Files.exists(file)) return table(COLUMNS, List.of());
        try {
            return read(new CellFile(file, "a scorecard", MEGABYTES));
        } catch (IOException e) {
            throw new UncheckedIOException("saved() needs a file that can be read, got " + file + ": " + e, e);
        }
    }

    /**
     * Some claims of the card as it was saved last, in this order, with the paper's result, the result here and the
     * verdict. A claim that the saved card lacks is listed as such, since a notebook's first run has no card yet.
     *
     * @param claims their texts, as they were given to {@link #claim} or {@link #difference}
     */
    public Table verdicts(String... claims) {
        Records.require(
                claims != null && claims.length > 0 && !Arrays.asList(claims).contains(null),
                "verdicts(claims) needs the texts of some claims, got " + Arrays.toString(claims));
        Table saved = saved();
        List<String> columns = saved.columnNames().subList(saved.columnIndex("claim"), saved.columnCount());
        List<List<String>> rows = new ArrayList<>();
        for (String claim : claims) {
            Table found = saved.where(
                    saved.stringColumn("claim").isEqualTo(TypedCell.of(claim).text()));
            if (found.isEmpty()) rows.add(List.of(claim, "", "", "not in the saved card"));
            for (var row : found) rows.add(columns.stream().map(row::getString).toList());
        }
        return table(columns, rows);
    }

    private Table read(CellFile opened) throws IOException {
        String needs = "saved() needs a file that save() wrote, got " + file;
        List<CellRow> lines = opened.withHeader(SECTION).filled();
        List<String> names = lines.isEmpty() ? List.of() : lines.get(0).used();
        Records.require(names.equals(COLUMNS) || names.equals(WITH_ITEMS), needs + " with the columns " + names);
        Records.require(opened.endsWithLine(), needs + ", which is cut within its last line");
        List<List<String>> rows = lines.stream().skip(1).map(CellRow::cells).toList();
        for (List<String> row : rows) Records.require(row.size() == names.size(), needs + " with the row " + row);
        // In a card that has a formula without its apostrophe, every apostrophe is part of the text.
        boolean escaped = rows.stream().flatMap(List::stream).allMatch(cell -> SpreadsheetCsv.escape(
                        SpreadsheetCsv.unescape(cell))
                .equals(cell));
        return table(
                names,
                rows.stream()
                        .map(row -> row.stream()
                                .map(cell -> escaped ? SpreadsheetCsv.unescape(cell) : cell)
                                .toList())
                        .toList());
    }

    /**
     * Adds a claim, or replaces it if its cell runs again.
     *
     * @param section a link to the heading in the notebook: {@code #Table-1}
     * @param paper the result in the paper, in a few words
     * @param here the result here, in a few words
     * @param holds whether the claim holds here
     */
    public Scorecard claim(String section, String claim, String paper, String here, boolean holds) {
        return add("claim(section, claim, paper, here, holds)", section, claim, paper, here, holds ? "yes" : "no");
    }

    /** Adds a claim with a verdict, such as that of {@code results.difference(...).above(0)}. */
    public Scorecard claim(String section, String claim, String paper, String here, Verdict verdict) {
        String words = verdict == null ? null : verdict.toString();
        return add("claim(section, claim, paper, here, verdict)", section, claim, paper, here, words);
    }

    /**
     * Adds a claim for which the paper gives a difference. The verdict says whether its sign holds here, and whether its
     * size does: {@code holds; smaller than in the paper}. The size agrees if the interval contains the paper's number.
     *
     * @param paper not 0, in the unit of the interval
     * @param decimals of all numbers, from 0 to 15; more where {@link ConfidenceInterval#format} needs them
     */
    public Scorecard difference(String section, String claim, double paper, ConfidenceInterval here, int decimals) {
        String call = "difference(section, claim, paper, here, decimals)";
        Records.require(
                here != null && Double.isFinite(paper) && paper != 0,
                call + " needs a finite difference other than 0 and an interval, got " + paper + " and " + here);
        ConfidenceInterval lead = here.times(Math.signum(paper));
        String reported = new ConfidenceInterval(paper, Double.NaN, Double.NaN).format(decimals);
        return add(call, section, claim, reported, here.format(decimals), lead.above(0) + size(lead, Math.abs(paper)));
    }

    /** An interval that reaches from 0 to the paper's number tells nothing about the size. */
    private static String size(ConfidenceInterval lead, double paper) {
        if (lead.above(0) == Verdict.DOES_NOT_HOLD) return "";
        if (lead.high() < paper) return "; smaller than in the paper";
        if (lead.low() > paper) return "; larger than in the paper";
        return lead.low() > 0 ? "; the size agrees" : "";
    }

    /**
     * Says on what a figure or table was measured. The card then has a column for each of the two texts, and lists the
     * item even if it has no claim. After {@link #save()}, this begins the section again, so that an edited cell leaves no
     * claims of its earlier version.
     *
     * @param there the data and the model in the paper
     * @param here the data and the model here
     */
    public Scorecard item(String section, String there, String here) {
        List<String> texts = Arrays.asList(section, there, here);
        Records.require(!texts.contains(null), "item(section, there, here) needs texts, got " + texts);
        items.put(CellText.strip(section), asCells(texts));
        claims.keySet().removeIf(claim -> claim.get(0).equals(CellText.strip(section)) && written.contains(claim));
        latest = "there: " + there + "; here: " + here;
        return this;
    }

    /**
     * Adds a claim that was not tested, like {@link #claim}.
     *
     * @param reason why not, in a few words, such as that the data are missing
     */
    public Scorecard notTested(String section, String claim, String paper, String reason) {
        return add("notTested(section, claim, paper, reason)", section, claim, paper, reason, "not tested");
    }

    private Scorecard add(String call, String... cells) {
        List<String> row = Arrays.asList(cells);
        Records.require(!row.contains(null), call + " needs texts, got " + row);
        row = asCells(row);
        claims.put(row.subList(0, 2), row);
        written.remove(row.subList(0, 2));
        latest = row.get(1) + ": " + row.get(4) + "; " + row.get(3);
        return this;
    }

    /** The texts as a file gives them back. */
    private static List<String> asCells(List<String> texts) {
        return texts.stream().map(text -> TypedCell.of(text).text()).toList();
    }

    /** The claims by item, of which only the first row has the data and the models. */
    private List<List<String>> rowsWithItems() {
        Set<String> sections = new LinkedHashSet<>(items.keySet());
        claims.values().forEach(claim -> sections.add(claim.get(0)));
        List<List<String>> rows = new ArrayList<>();
        for (String section : sections) {
            List<String> item = items.getOrDefault(section, List.of(section, "", ""));
            List<List<String>> own = claims.values().stream()
                    .filter(claim -> claim.get(0).equals(section))
                    .toList();
            for (List<String> claim : own.isEmpty() ? List.of(List.of(section, "", "", "", "")) : own) {
                rows.add(Stream.concat(item.stream(), claim.stream().skip(1)).toList());
                item = List.of(section, "", "");
            }
        }
        return rows;
    }

    /**
     * Writes the claims of this run, which replace those saved before. Without any, the saved ones stay. A file that has
     * them already is not touched.
     */
    public Table save() {
        Table table = items.isEmpty() ? table(COLUMNS, claims.values()) : table(WITH_ITEMS, rowsWithItems());
        byte[] csv = (BYTE_ORDER_MARK + SpreadsheetCsv.format(table)).getBytes(StandardCharsets.UTF_8);
        if (!claims.isEmpty() && !has(csv)) Paper.save("a table needs", file, csv);
        if (!claims.isEmpty()) afterSave.accept(table);
        written.addAll(claims.keySet());
        return table;
    }

    /** What was added last, which a cell shows if it ends with that call. */
    @Override
    public String toString() {
        return latest;
    }

    private boolean has(byte[] csv) {
        try {
            return Files.isRegularFile(file) && Arrays.equals(Files.readAllBytes(file), csv);
        } catch (IOException e) {
            throw new UncheckedIOException("save() needs a file that can be read, got " + file + ": " + e, e);
        }
    }
}
