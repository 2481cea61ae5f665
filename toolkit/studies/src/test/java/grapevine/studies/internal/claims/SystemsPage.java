package grapevine.studies.internal.claims;

import grapevine.ClaimEffect;
import grapevine.Judgement;
import grapevine.Judgement.Role;
import grapevine.core.ConfidenceInterval;
import grapevine.core.measures.SeedCount;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tech.tablesaw.api.Table;

/** The text of {@code notebooks/systems/verdicts.md}, from the descriptions of the systems and their saved judgements. */
final class SystemsPage {
    static final Path FILE = Path.of("../../notebooks/systems/verdicts.md");

    private static final List<Role> ROLES = List.of(Role.values()); // in the order of tables

    private static final String INTRODUCTION =
            """
            # Published systems

            Grapevine runs 35 published systems. Each was tested in a small setting, on at least one claim. The methods
            that are compared got equal tuning and the same seeds.

            ![The lead of each system over its rival, with its 95 % interval and the answer, sorted by size](../../docs/images/verdicts.svg)

            The claims have different metrics, so the chart divides each lead by the smallest difference that matters in that claim, its
            [equivalence margin](../../docs/how-to/claims.md#three-questions). For accuracy that is one point, or two where a claim allows a loss of two.
            Ratios enter as logarithms. The axis is linear near 0 and logarithmic far from it, where an interval can be narrower than its dot.
            A claim holds if its interval lies to the right of 0, or of its black mark if it has one. We chose these units, and the rivals differ, so the
            order is no ranking of the systems. The table below states each claim, under the same number.

            Each test gives three answers:

            - **Does it hold?** The system is compared with the rival that the claim names.
            - **Does the idea help?** It is compared with itself without its new idea. Often that is the rival. "No control" means that no such test was made.
            - **Is it better than a simple baseline?** It is compared with clients that train alone, with doing nothing, or with the plainest method.

            "Yes" and "no" mean that the 95 % confidence interval of the difference decides the question. "No difference" means that the
            interval contains 0 and rules out any difference that would matter, which is usually one point of accuracy (0.01). "Too noisy" means that the
            runs cannot tell. Some claims allow the system to be worse by a margin. "At the margin" means that it is worse by about that much:
            the interval contains the margin, and lies between 0 and twice the margin.

            A "weak yes" is true, but says little about the system. Either the rival's score is fixed, the same with every seed, so that no competing
            method was beaten. Or the claim only sets a bar, by such a score or by a margin, and the control clears it too, without the system's idea.
            Models and runs are far smaller than the papers', so an answer neither confirms nor refutes a paper.

            A claim is **the paper's** if the paper says it, in its abstract or by the comparisons that it reports. The setting, the equal budget
            and any margin are still ours. A claim is **ours** if it has a rival, a score or a condition that the paper does not have, so a "no" there
            contradicts nothing that the authors say.""";

    private static final String HEADER =
            """
            | system | claim | Whose claim? | Does it hold? | Does the idea help? | Better than a simple baseline? |
            |---|---|---|---|---|---|""";

    private static final String METHOD =
            """
            Scores are means over 20 seeds unless a section says otherwise, and brackets hold 95 % intervals. The settings and the number of seeds
            were fixed before these ran. Hyperparameters were tuned on held-out data with three other seeds, by [the protocol of claims](../../docs/how-to/claims.md),
            whose word for the simple baseline is *floor*. `./lab claims` measures the claims again and writes this page and its chart.
            The intervals leave out the noise of tuning: where two rates score nearly the same, another processor may choose the other one, and an answer can change.
            Claims with *fresh seeds* were written when the other answers were known, and judged on seeds that nothing had used. Those that name a
            *precondition* repeat a claim that failed, in a setting chosen to suit the method. The two settings differ in more than that, so they do not prove that the precondition is the cause.
            [The saved judgements](results/claims) hold each contender's code and every score.""";

    private SystemsPage() {}

    static String text() {
        List<String> summary = new ArrayList<>(List.of(HEADER)), sections = new ArrayList<>();
        Claims.byNotebook().forEach((notebook, systems) -> {
            for (PublishedSystem system : systems) {
                String anchor = system.name()
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\w -]", "")
                        .replace(' ', '-');
                String link = "[" + system.name() + "](#" + anchor + ")";
                for (PublishedClaim claim : system.claims()) summary.add(summary(link + number(system, claim), claim));
                sections.add(section(system, notebook));
            }
        });
        return String.join(
                        "\n\n",
                        INTRODUCTION,
                        counts(),
                        String.join("\n", summary),
                        METHOD,
                        String.join("\n\n", sections))
                + "\n";
    }

    /** What follows a system's name to tell its claims apart; empty if it has only one. */
    static String number(PublishedSystem system, PublishedClaim claim) {
        return system.claims().size() == 1 ? "" : " (" + (system.claims().indexOf(claim) + 1) + ")";
    }

    /** How often each answer was given to the question whether a claim holds. */
    private static String counts() {
        List<String> rows = new ArrayList<>(List.of(
                row(Stream.concat(Stream.of("Does it hold?"), ClaimEffect.KINDS.stream())
                        .toList()),
                "|---".repeat(1 + ClaimEffect.KINDS.size()) + "|"));
        for (Origin origin : Origin.values()) {
            List<String> answers = Claims.all()
                    .filter(claim -> claim.origin() == origin)
                    .map(claim -> new ClaimEffect(Judgement.from(ClaimRecords.judged(claim))).kind())
                    .toList();
            List<String> cells = new ArrayList<>(List.of(answers.size() + " claims that are " + origin));
            for (String answer : ClaimEffect.KINDS) cells.add("" + Collections.frequency(answers, answer));
            rows.add(row(cells));
        }
        return String.join("\n", rows);
    }

    private static String summary(String link, PublishedClaim claim) {
        Judgement judged = Judgement.from(ClaimRecords.judged(claim));
        String scores = judged.metric() + " " + mean(judged, Role.SYSTEM) + " against " + mean(judged, Role.RIVAL);
        return row(List.of(
                link,
                sentence(judged.statement()),
                claim.origin().toString(),
                answer(judged, Role.RIVAL) + " (" + scores + ")",
                against(judged, Role.CONTROL),
                against(judged, Role.FLOOR)));
    }

    private static String against(Judgement judged, Role other) {
        return answer(judged, other) + " (" + judged.table().getString(ROLES.indexOf(other), "contender") + ": "
                + mean(judged, other) + ")";
    }

    private static String answer(Judgement judged, Role other) {
        if (other == Role.RIVAL) return "**" + new ClaimEffect(judged).answer() + "**";
        return "**" + Judgement.summary(judged).getString(0, ROLES.indexOf(other)) + "**";
    }

    private static String mean(Judgement judged, Role role) {
        double mean = judged.score(role).mean();
        if (Double.isNaN(mean)) return "diverged";
        SeedCount seeds = SeedCount.ofScores("", judged.values(role));
        return new ConfidenceInterval(mean, Double.NaN, Double.NaN)
                + (seeds.failed() == 0 ? "" : " on " + SeedCount.of(seeds.scored(), seeds.all()));
    }

    private static String section(PublishedSystem system, String notebook) {
        List<String> parts = new ArrayList<>(List.of(
                "## " + system.name(),
                sentence(system.paper()) + " Notebook: [" + notebook + "](" + notebook + ".ipynb).",
                "```java\n" + system.line().strip() + "\n```",
                "*What differs.* " + sentence(system.differs())));
        for (PublishedClaim claim : system.claims()) {
            Judgement judged = Judgement.from(ClaimRecords.judged(claim));
            parts.add((claim.origin() == Origin.PAPER ? "*The paper's claim.* " : "*Our claim.* ")
                    + sentence(judged.statement()) + " Does it hold? " + answer(judged, Role.RIVAL) + ".");
            parts.add("*The paper.* " + sentence(claim.reported()));
            if (!claim.precondition().isEmpty()) parts.add("*The precondition.* " + sentence(claim.precondition()));
            parts.add("*Here.* " + sentence(claim.data()) + seeds(claim));
            parts.add(table(judged.table()));
        }
        return String.join("\n\n", parts);
    }

    private static String seeds(PublishedClaim claim) {
        if (claim.firstSeed() == PublishedClaim.FIRST_SEED) return "";
        return " Judged on " + claim.seeds() + " fresh seeds.";
    }

    private static String sentence(String text) {
        String stripped = text.strip();
        return Character.toUpperCase(stripped.charAt(0)) + stripped.substring(1) + (stripped.endsWith(".") ? "" : ".");
    }

    private static String table(Table table) {
        return IntStream.range(0, Role.values().length)
                .mapToObj(i -> row(table.columns().stream()
                        .map(column -> column.getString(i))
                        .toList()))
                .collect(Collectors.joining(
                        "\n", row(table.columnNames()) + "\n" + "|---".repeat(table.columnCount()) + "|\n", ""));
    }

    private static String row(List<String> cells) {
        return cells.stream().map(cell -> cell.replace("|", "\\|")).collect(Collectors.joining(" | ", "| ", " |"));
    }
}
