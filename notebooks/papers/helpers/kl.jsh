// The printed numbers of the paper on KL consensus, and the kinds of claims in both scorecards.

// ---- The paper's numbers, by the note, for each setting and method

var six = List.of("gossip SGD", "SGP", "GT", "QGM", "Euclidean-Adam", "KL");
Map<String, Double> ofSix(Double... scores) {
    return IntStream.range(0, 6).boxed().collect(Collectors.toMap(six::get, k -> scores[k]));
}
var reported = Map.of("α = 1", ofSix(0.2123, 0.1479, 0.4008, 0.5432, 0.5372, 0.6010),
        "α = 0.1", ofSix(0.1698, 0.1205, 0.2773, 0.4910, 0.4672, 0.5755),
        "α = 0.01", ofSix(0.1077, 0.0889, 0.2861, 0.4085, 0.3518, 0.5439),
        "β = 0.5", ofSix(0.1331, 0.1206, 0.2960, 0.4353, 0.4725, 0.5384),
        "β = 0.02", ofSix(0.1353, 0.1093, 0.2493, 0.4285, 0.4487, 0.5282));
double reportedBound = 0.6457;
var reported16 = Map.of("α = 0.01", Map.of("QGM", 0.3473, "KL", 0.4209));
var reportedDice = Map.of("α = 0.1", Map.of("QGM", 0.720, "KL", 0.767, "centralized Adam", 0.796),
        "noisy clients = 3", Map.of("KL", 0.750));
var reportedIou = Map.of("α = 0.1", Map.of("centralized Adam", 0.699));

// One of these numbers, or NaN if we know none.
double printed(Map<String, Map<String, Double>> known, String row, String method) {
    return known.getOrDefault(row, Map.of()).getOrDefault(method, Double.NaN);
}

// The paper's accuracies along one factor, as a table to plot.
Table printed(String factor, Map<String, Map<String, Double>> known) {
    var all = Table.create(DoubleColumn.create(factor), StringColumn.create("algorithm"),
            DoubleColumn.create("accuracy"));
    for (String method : six)
        new TreeMap<>(known).forEach((row, scores) -> {
            if (!row.startsWith(factor) || !scores.containsKey(method)) return;
            all.column(0).appendCell(row.substring(row.indexOf('=') + 2));
            all.stringColumn(1).append(method);
            all.doubleColumn(2).append(scores.get(method));
        });
    return all;
}

// ---- The paper's numbers beside ours

DoubleFunction<String> percent = x -> Double.isNaN(x) ? "" : String.format("%.1f", 100 * x);

// The names of the rows of a sweep with one factor beside its methods, such as "α = 0.1".
List<String> settings(Results results) {
    var first = results.table().stringColumn(0);
    return first.asList().stream().map(label -> first.name().matches("setting|graph") ? label
            : first.name() + " = " + label).toList();
}

List<String> columns(Results results) { return results.table().removeColumns(0).columnNames(); }

Table titled(String number, String caption, Table table) {
    return paper.table(number, caption, table).setName(caption);
}

void addRow(Table table, String setting, String source, UnaryOperator<String> ofMethod) {
    for (int k = 0; k < table.columnCount(); k++)
        table.stringColumn(k).append(
                k == 0 ? setting : k == 1 ? source : ofMethod.apply(table.column(k).name()));
}

// For each setting, the paper's row if it is known, and a named row for each of the results.
// The first of them decides the settings and the methods.
Table stacked(Map<String, Map<String, Double>> known, String metric, List<String> names,
        Results... results) {
    Table all = results[0].table().emptyCopy().insertColumn(1, StringColumn.create("source"));
    all.column(0).setName("setting");
    for (String setting : settings(results[0])) {
        boolean both = known.containsKey(setting);
        if (both) addRow(all, setting, "paper", by -> percent.apply(printed(known, setting, by)));
        for (int k = 0; k < results.length; k++) {
            Table here = results[k].table(metric, percent);
            int row = settings(results[k]).indexOf(setting);
            addRow(all, both || k > 0 ? "" : setting, names.get(k),
                    by -> row >= 0 && here.containsColumn(by) ? here.getString(row, by) : "");
        }
    }
    return all;
}

Table beside(Map<String, Map<String, Double>> known, Results results) {
    return stacked(known, "accuracy", List.of("here"), results);
}

Table overlaps(Results results) {
    Table dice = stacked(reportedDice, "dice", List.of("here"), results);
    Table iou = stacked(reportedIou, "iou", List.of("here"), results);
    dice.stringColumn(0).set(0, dice.getString(0, 0) + ", Dice");
    iou.stringColumn(0).set(0, iou.getString(0, 0) + ", IoU");
    return dice.append(iou);
}

// The Dice score of each of our seeds, and the paper's where it is known, as a table to plot.
Table diceScores(Results results) {
    var all = Table.create(StringColumn.create("algorithm"), StringColumn.create("source"),
            DoubleColumn.create("dice"));
    for (String row : settings(results))
        for (String method : columns(results)) {
            double[] here = results.values(row, method, "dice");
            double there = printed(reportedDice, row, method);
            for (int i = 0; i < here.length + (Double.isNaN(there) ? 0 : 1); i++) {
                all.stringColumn(0).append(method);
                all.stringColumn(1).append(i < here.length ? "here" : "paper");
                all.doubleColumn(2).append(i < here.length ? here[i] : there);
            }
        }
    return all;
}

// ---- The scorecards

// Whether the results have these runs; a claim on others is left out.
boolean has(Results results, String row, String... methods) {
    return settings(results).contains(row) && columns(results).containsAll(List.of(methods));
}

// The claims of one section, with the paper's numbers for them.
record Claims(String section, Map<String, Map<String, Double>> known, String metric) {

    // KL's lead over a rival in the paper, in points.
    double lead(String row, String rival) {
        return 100 * (printed(known, row, "KL") - printed(known, row, rival));
    }

    // Judges the lead of one of our readings of the paper's method.
    void judge(String claim, Results here, String row, String reading, String rival) {
        if (!has(here, row, reading, rival)) return;
        var gain = here.difference(row, reading, rival, metric).times(100);
        double lead = lead(row, rival);
        if (!Double.isNaN(lead)) paper.card().difference(section, claim, lead, gain, 1);
        else paper.card().claim(section, claim,
                six.contains(rival) ? "no number known" : "our question", gain.format(1),
                gain.above(0));
    }

    void ahead(Results here, String row, String rival, String how) {
        judge("KL is ahead of " + rival + ", " + row + how, here, row, "KL", rival);
    }

    // A rival whose tuned rate is over ten times the shared one gives no verdict.
    void aheadAtOneRate(Results shared, Results tuned, String row, String rival) {
        if (!has(shared, row, "KL", rival) || !has(tuned, row, rival)) return;
        double factor = tuned.rate(row, rival) / shared.rate(row, rival);
        var gain = shared.difference(row, "KL", rival, metric).times(100);
        if (factor <= 10) ahead(shared, row, rival, ", one rate");
        else paper.card().notTested(section, "KL is ahead of " + rival + ", " + row + ", one rate",
                String.format(Locale.ROOT, "%+.1f", lead(row, rival)),
                gain.format(1) + ", at 1/" + Math.round(factor) + " of the rival's tuned rate");
    }

    // One seed gives no interval, and so no verdict.
    void aheadIfJudged(Results here, String row, String rival, String how) {
        if (!has(here, row, "KL", rival)) return;
        double gain = 100 * (here.mean(row, "KL", metric) - here.mean(row, rival, metric));
        if (here.values(row, "KL", metric).length > 1) ahead(here, row, rival, how);
        else paper.card().claim(section, "KL is ahead of " + rival + ", " + row + how,
                String.format(Locale.ROOT, "%+.1f", lead(row, rival)),
                String.format(Locale.ROOT, "%+.1f with one seed", gain), Verdict.INCONCLUSIVE);
    }

    void readAs(String reading, String column, Results here, String row, String how) {
        judge(reading + " is ahead of Euclidean-Adam" + how, here, row, column, "Euclidean-Adam");
    }

    void ourQuestion(String claim, String here, Verdict verdict) {
        paper.card().claim(section, claim, "our question", here, verdict);
    }
}

// Begins the claims under a heading of the notebook.
Claims claims(String heading, String there, String here,
        Map<String, Map<String, Double>> known, String metric) {
    String section = "#" + heading.replace(' ', '-');
    paper.card().item(section, there, here);
    return new Claims(section, known, metric);
}
