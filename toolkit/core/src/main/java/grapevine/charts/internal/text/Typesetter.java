package grapevine.charts.internal.text;

import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import java.text.Bidi;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Measures the texts of a figure, and breaks them into lines.
 *
 * @param math whether TeX between two dollar signs is a formula
 */
public record Typesetter(Typeface face, boolean math) {

    private static final double ASCENT = 0.97, DESCENT = 0.28; // of a line of text, in font sizes

    /** The size of an exponent, in font sizes. */
    public static final double EXPONENT = 0.7;

    private static final Pattern LETTER = Pattern.compile("(?s)\\P{M}\\p{M}*|.");
    private static final Pattern LETTER_OR_FORMULA =
            Pattern.compile("\\\\\\$|\\$(?:\\\\.|[^$\\\\\n])++\\$|" + LETTER.pattern());
    private static final String RAISED = "⁰¹²³⁴⁵⁶⁷⁸⁹⁻", LOWERED = "0123456789−";
    private static final String BREAK_AFTER = ",;(_-/=";

    /** How a part of a line is drawn. */
    public enum Kind {
        TEXT,
        /** Smaller and higher, in a font that has no superscripts. */
        EXPONENT,
        /** By a font of the system, since ours lack the characters or they run from right to left. */
        FOREIGN,
        FORMULA
    }

    /** A part of a line; the text of a formula is its TeX. */
    public record Piece(Kind kind, Typeface face, String text) {
        /** At a font size of 1. */
        public double width() {
            return kind == Kind.FORMULA
                    ? Formula.of(text).width()
                    : face.width(text) * (kind == Kind.EXPONENT ? EXPONENT : 1);
        }
    }

    /** The one that a figure names. */
    public static Typesetter of(JsonNode figure) {
        boolean serif = figure.at("/layout/font/family").asText().equals(Typeface.SERIF.css());
        return new Typesetter(
                serif ? Typeface.SERIF : Typeface.SANS,
                figure.at("/layout/meta/math").asBoolean());
    }

    /** Names it in a figure. */
    public void write(ObjectNode figure) {
        figure.withObject("/layout/font").put("family", face.css());
        if (math) figure.withObject("/layout/meta").put("math", true);
        else if (figure.at("/layout/meta") instanceof ObjectNode meta) meta.remove("math");
    }

    /** A text that is set as this one was typed, whatever dollar signs it has. */
    public String literal(String text) {
        return math ? text.replace("$", "\\$") : text;
    }

    /** What cannot be broken: letters with their accents, and formulas. */
    public List<String> atoms(String text) {
        return (math ? LETTER_OR_FORMULA : LETTER)
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .toList();
    }

    /** Whether an atom is a formula. */
    public boolean isFormula(String atom) {
        return math && atom.length() > 2 && atom.startsWith("$") && atom.endsWith("$");
    }

    /** What an atom shows: a letter, or the TeX of a formula. */
    public String content(String atom) {
        return isFormula(atom) ? atom.substring(1, atom.length() - 1) : atom.equals("\\$") ? "$" : atom;
    }

    /** The parts of a line, from left to right. */
    public List<Piece> pieces(String line) {
        boolean turned = Bidi.requiresBidi(line.toCharArray(), 0, line.length());
        List<Piece> pieces = new ArrayList<>();
        for (String atom : atoms(line)) {
            Piece next = piece(atom, turned), last = pieces.isEmpty() ? null : pieces.get(pieces.size() - 1);
            if (last != null && last.kind == next.kind && last.face == next.face && next.kind != Kind.FORMULA)
                pieces.set(pieces.size() - 1, new Piece(last.kind, last.face, last.text + next.text));
            else pieces.add(next);
        }
        return pieces;
    }

    private Piece piece(String atom, boolean turned) {
        String text = content(atom);
        if (isFormula(atom)) return new Piece(Kind.FORMULA, face, text);
        if (turned) return new Piece(Kind.FOREIGN, Typeface.SANS, text);
        if (Character.isISOControl(text.charAt(0))) return new Piece(Kind.TEXT, face, " ");
        int raised = text.length() == 1 ? RAISED.indexOf(text) : -1;
        if (raised >= 0 && face == Typeface.SERIF)
            return new Piece(Kind.EXPONENT, face, LOWERED.substring(raised, raised + 1));
        for (Typeface candidate : List.of(face, Typeface.SANS))
            if (text.codePoints().allMatch(candidate::has)) return new Piece(Kind.TEXT, candidate, text);
        return new Piece(Kind.FOREIGN, Typeface.SANS, text);
    }

    /** The width of the longest line, in the unit of the font size. */
    public double width(String text, double size) {
        return size
                * text.lines()
                        .mapToDouble(line ->
                                pieces(line).stream().mapToDouble(Piece::width).sum())
                        .max()
                        .orElse(0);
    }

    /** The height of all lines, in the unit of the font size. */
    public double height(String text, double size) {
        return size
                * text.lines().mapToDouble(line -> ascent(line) + descent(line)).sum();
    }

    /** From the top of a line to its baseline, at a font size of 1. */
    public double ascent(String line) {
        return formulas(line)
                .mapToDouble(formula -> -formula.outline().getBounds2D().getMinY())
                .reduce(ASCENT, Math::max);
    }

    private double descent(String line) {
        return formulas(line)
                .mapToDouble(formula -> formula.outline().getBounds2D().getMaxY())
                .reduce(DESCENT, Math::max);
    }

    private Stream<Formula> formulas(String text) {
        return math
                ? atoms(text).stream().filter(this::isFormula).map(atom -> Formula.of(content(atom)))
                : Stream.empty();
    }

    /** The width of the widest formula; 0 if there is none. */
    public double widestFormula(String text, double size) {
        return size * formulas(text).mapToDouble(Formula::width).max().orElse(0);
    }

    /** The width of the widest part between two spaces. */
    public double widestWord(String text, double size) {
        double widest = 0, word = 0;
        for (String atom : atoms(text)) {
            word = atom.isBlank() ? 0 : word + width(atom, size);
            widest = Math.max(widest, word);
        }
        return widest;
    }

    /**
     * The text with line breaks instead of some spaces. A word that is wider than the limit breaks too, after a comma
     * or the like if it can. A formula stays whole.
     */
    public String wrap(String text, double size, double width) {
        List<String> lines = new ArrayList<>();
        for (String paragraph : text.split("\n", -1)) {
            List<String> rest = atoms(paragraph);
            do {
                int end = end(rest, size, width);
                lines.add(String.join("", rest.subList(0, end)));
                rest = rest.subList(end < rest.size() && rest.get(end).equals(" ") ? end + 1 : end, rest.size());
            } while (!rest.isEmpty());
        }
        return String.join("\n", lines);
    }

    /** How many atoms go into the next line. */
    private int end(List<String> atoms, double size, double width) {
        int space = 0, mark = 0;
        double used = 0;
        for (int i = 0; i < atoms.size(); i++) {
            if (atoms.get(i).equals(" ")) space = i;
            if (i > 0
                    && Character.isUpperCase(atoms.get(i).charAt(0))
                    && Character.isLowerCase(atoms.get(i - 1).charAt(0)))
                mark = i; // between the words of a name such as GradientTracking
            used += piece(atoms.get(i), false).width() * size;
            if (used > width + 1e-6 && i > 0) return space > 0 ? space : mark > i / 2 ? mark : i;
            if (BREAK_AFTER.contains(atoms.get(i))) mark = i + 1;
        }
        return atoms.size();
    }
}
