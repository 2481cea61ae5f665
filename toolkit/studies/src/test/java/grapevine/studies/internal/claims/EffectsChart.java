package grapevine.studies.internal.claims;

import grapevine.ClaimEffect;
import grapevine.Judgement;
import grapevine.charts.figure.Quantity;
import grapevine.core.ConfidenceInterval;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.apache.commons.math3.util.FastMath;

/** The forest plot of all claims. Its SVG depends on no font or renderer, so a test compares it as it does the page. */
final class EffectsChart {
    static final Path FILE = Path.of("../../docs/images/verdicts.svg");

    private static final int WIDTH = 960, TOP = 84, ROW = 17, LEFT = 205, RIGHT = 625; // pixels
    private static final String INK = "#333333", PALE = "#666666";
    private static final List<String> COLORS = // of ClaimEffect.KINDS
            List.of("#0072B2", "#4A9FD0", "#D55E00", INK, "#882255", "#777777");

    private record Row(String name, Origin origin, ClaimEffect effect) {}

    private final List<Row> rows = new ArrayList<>();
    private final StringBuilder svg = new StringBuilder();
    private final double from, to; // the ends of the axis, after asinh

    private EffectsChart() {
        Claims.byNotebook().values().stream().flatMap(List::stream).forEach(system -> {
            for (PublishedClaim claim : system.claims())
                rows.add(new Row(
                        system.name() + SystemsPage.number(system, claim),
                        claim.origin(),
                        new ClaimEffect(Judgement.from(ClaimRecords.judged(claim)))));
        });
        rows.sort(Comparator.comparingDouble(row -> -row.effect.lead().mean()));
        List<ConfidenceInterval> leads =
                rows.stream().map(row -> row.effect.lead()).toList();
        from = FastMath.asinh(
                leads.stream().mapToDouble(ConfidenceInterval::low).reduce(-10, Math::min));
        to = FastMath.asinh(leads.stream().mapToDouble(ConfidenceInterval::high).reduce(100, Math::max));
        if (!Double.isFinite(to - from))
            throw new IllegalStateException("the chart of effects needs an interval for each claim, got " + leads);
    }

    static String svg() {
        return new EffectsChart().draw();
    }

    private String draw() {
        int bottom = TOP + ROW * (rows.size() + 2 * Origin.values().length), y = TOP;
        svg.append(String.format(
                Locale.ROOT,
                "<svg xmlns='http://www.w3.org/2000/svg' width='%1$d' height='%2$d' viewBox='0 0 %1$d %2$d'"
                        + " font-family='Helvetica, Arial, sans-serif' font-size='12'>\n",
                WIDTH,
                bottom + 50));
        box(0, WIDTH, 0, bottom + 50, "white");
        text(10, 24, "How far is each system ahead of its rival?", INK, "font-size='17'");
        text(
                10,
                44,
                "Means and 95 % intervals. In the grey band, a difference is too small to matter."
                        + " A black mark is the loss that a claim allows.",
                PALE,
                "");
        axis(bottom);
        for (Origin origin : Origin.values()) {
            y += ROW;
            text(10, y + 4, "Claims that are " + origin, INK, "font-weight='bold'");
            text(RIGHT + 16, y + 4, "Does it hold?", INK, "font-weight='bold'");
            text(RIGHT + 110, y + 4, "Metric", INK, "font-weight='bold'");
            y += ROW;
            for (Row row : rows)
                if (row.origin == origin) {
                    row(row, y);
                    y += ROW;
                }
        }
        return svg + "</svg>\n";
    }

    private void axis(int bottom) {
        box(x(-1), x(1), TOP, bottom, "#EEEEEE");
        for (int tick : new int[] {-10, -3, -1, 0, 1, 3, 10, 30, 100}) {
            box(x(tick) - 0.5, x(tick) + 0.5, TOP, bottom, tick == 0 ? PALE : "#DDDDDD");
            for (int y : new int[] {TOP - 5, bottom + 15})
                text(x(tick), y, ("" + tick).replace('-', '−'), INK, "text-anchor='middle'");
        }
        text(x(-1), TOP - 20, "rival is better", PALE, "text-anchor='end'");
        text(x(1), TOP - 20, "system is better", PALE, "");
        text(
                (LEFT + RIGHT) / 2.0,
                bottom + 36,
                "lead, in multiples of the smallest difference that matters (for accuracy, usually one point)",
                INK,
                "text-anchor='middle'");
    }

    private void row(Row row, int y) {
        ConfidenceInterval lead = row.effect.lead();
        String color = COLORS.get(ClaimEffect.KINDS.indexOf(row.effect.kind()));
        box(10, WIDTH - 10, y + 8, y + 8.5, "#E4E4E4");
        text(10, y + 4, row.name, INK, "");
        box(x(lead.low()), x(lead.high()), y - 1, y + 1, color);
        svg.append(
                String.format(Locale.ROOT, "<circle cx='%.1f' cy='%d' r='3' fill='%s'/>\n", x(lead.mean()), y, color));
        double allowed = x(-row.effect.allowedLoss());
        if (row.effect.allowedLoss() > 0) box(allowed - 0.7, allowed + 0.7, y - 6, y + 6, "black");
        text(RIGHT + 16, y + 4, row.effect.kind(), color, "");
        text(RIGHT + 110, y + 4, Quantity.words(row.effect.judged().metric()), PALE, "font-size='11'");
    }

    /** Linear near 0 and logarithmic far from it, since the leads have both signs and span three powers of ten. */
    private double x(double lead) {
        return LEFT + (RIGHT - LEFT) * (FastMath.asinh(lead) - from) / (to - from);
    }

    private void box(double left, double right, double top, double bottom, String color) {
        svg.append(String.format(
                Locale.ROOT,
                "<rect x='%.1f' y='%.1f' width='%.1f' height='%.1f' fill='%s'/>\n",
                left,
                top,
                right - left,
                bottom - top,
                color));
    }

    private void text(double x, int y, String text, String color, String attributes) {
        svg.append(String.format(
                Locale.ROOT,
                "<text x='%.1f' y='%d' fill='%s' %s>%s</text>\n",
                x,
                y,
                color,
                attributes,
                text.replace("&", "&amp;").replace("<", "&lt;")));
    }
}
