package grapevine.lab.verify;

import grapevine.charts.Scorecard;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tech.tablesaw.api.Table;

/** A temporary copy of a paper's scorecard, which a notebook may save without changing the paper's files. */
public final class ScorecardCopy {
    private static final Pattern DECIMAL = Pattern.compile("[-+]?\\d+[.,]\\d+");

    private final Path original;
    private final Scorecard card;

    /** Copies the original, if it exists. */
    public ScorecardCopy(Path original) {
        this.original = original;
        try {
            Path folder = Files.createTempDirectory("grapevine-scorecard"), copy = folder.resolve("scorecard.csv");
            folder.toFile().deleteOnExit();
            copy.toFile().deleteOnExit();
            if (Files.exists(original)) Files.write(copy, Files.readAllBytes(original));
            card = new Scorecard(copy);
        } catch (IOException e) {
            throw new UncheckedIOException("Reproduction needs a temporary copy of " + original + ", got " + e, e);
        }
    }

    /** The card in the copy. */
    public Scorecard card() {
        return card;
    }

    /** Says where the card that the notebook has saved first differs from the original. */
    public Optional<String> difference() {
        Table saved = new Scorecard(original).saved(), now = card.saved();
        if (saved.rowCount() != now.rowCount() || !saved.columnNames().equals(now.columnNames()))
            return Optional.of(
                    original.getFileName() + ": " + saved.rowCount() + " rows saved, " + now.rowCount() + " now");
        for (int row = 0; row < saved.rowCount(); row++)
            for (int column = saved.columnCount() - 1; column >= 0; column--) {
                String before = saved.getString(row, column), here = now.getString(row, column);
                if (!alike(before, here))
                    return Optional.of(original.getFileName() + ", " + saved.getString(row, "claim") + ": \"" + before
                            + "\" saved, \"" + here + "\" now");
            }
        return Optional.empty();
    }

    /** Whether two texts differ only in decimal commas, and by one in the last decimals of their numbers. */
    private static boolean alike(String one, String other) {
        Matcher left = DECIMAL.matcher(one), right = DECIMAL.matcher(other);
        while (left.find() && right.find()) {
            BigDecimal saved = new BigDecimal(left.group().replace(',', '.'));
            BigDecimal now = new BigDecimal(right.group().replace(',', '.'));
            if (saved.subtract(now).abs().compareTo(now.ulp()) > 0) return false;
        }
        return left.replaceAll("0").equals(right.replaceAll("0"));
    }
}
