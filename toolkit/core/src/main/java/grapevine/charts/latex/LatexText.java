package grapevine.charts.latex;

import grapevine.charts.internal.text.Formula;
import grapevine.charts.internal.text.Typeface;
import grapevine.charts.internal.text.Typesetter;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes plain text as LaTeX that prints it as typed, with pdfLaTeX and no packages where that is possible. */
public final class LatexText {
    /** Each word is a character followed by its form in math mode. */
    private static final Map<Integer, String> MATH = symbols(
            """
            α\\alpha β\\beta γ\\gamma δ\\delta ε\\epsilon ζ\\zeta η\\eta θ\\theta ι\\iota κ\\kappa λ\\lambda μ\\mu
            ν\\nu ξ\\xi οo π\\pi ρ\\rho ς\\varsigma σ\\sigma τ\\tau υ\\upsilon φ\\phi χ\\chi ψ\\psi ω\\omega
            ϵ\\epsilon ϑ\\vartheta ϕ\\phi ϖ\\varpi ϱ\\varrho
            Γ\\Gamma Δ\\Delta Θ\\Theta Λ\\Lambda Ξ\\Xi Π\\Pi Σ\\Sigma Υ\\Upsilon Φ\\Phi Ψ\\Psi Ω\\Omega
            Α\\mathrm{A} Β\\mathrm{B} Ε\\mathrm{E} Ζ\\mathrm{Z} Η\\mathrm{H} Ι\\mathrm{I} Κ\\mathrm{K}
            Μ\\mathrm{M} Ν\\mathrm{N} Ο\\mathrm{O} Ρ\\mathrm{P} Τ\\mathrm{T} Χ\\mathrm{X}
            << >> || −- ≤\\le ≥\\ge ≠\\ne ≈\\approx ∼\\sim ≃\\simeq ≡\\equiv ∝\\propto ≪\\ll ≫\\gg ∓\\mp
            ∞\\infty ∆\\Delta ∇\\nabla ∂\\partial ∑\\sum ∏\\prod ∫\\int √\\surd ℓ\\ell ′' ″'' ‖\\| ⊤\\top ⊥\\bot
            ∈\\in ∉\\notin ⊂\\subset ⊆\\subseteq ∪\\cup ∩\\cap ∅\\emptyset ∀\\forall ∃\\exists ∧\\wedge ∨\\vee
            ⋅\\cdot ∘\\circ ∗\\ast ★\\star ⊕\\oplus ⊗\\otimes ⊙\\odot ⟨\\langle ⟩\\rangle
            ⌊\\lfloor ⌋\\rfloor ⌈\\lceil ⌉\\rceil
            →\\to ←\\gets ↔\\leftrightarrow ↑\\uparrow ↓\\downarrow ⇒\\Rightarrow ⇔\\Leftrightarrow
            ⁰^0 ¹^1 ²^2 ³^3 ⁴^4 ⁵^5 ⁶^6 ⁷^7 ⁸^8 ⁹^9 ⁺^+ ⁻^- ⁿ^n ᵀ^T
            ₀_0 ₁_1 ₂_2 ₃_3 ₄_4 ₅_5 ₆_6 ₇_7 ₈_8 ₉_9 ₊_+ ₋_- ᵢ_i ⱼ_j ₖ_k ₙ_n ₜ_t
            """);

    private static final Pattern LIGATURE = Pattern.compile("([-',])(?=\\1)"); // two hyphens would be a dash
    private static final Pattern NEEDS_AMS = Pattern.compile(
            "\\\\(text|mathbb|mathfrak|boldsymbol|operatorname|[dt]frac|binom|[lr][vV]ert)(?![a-zA-Z])");
    private static final Pattern NEEDS_T1 = Pattern.compile("[«»ÐÞðþĄąĐđĘęĮįŊŋŲų‚„‹›]");
    private static final Pattern NEEDS_UNICODE =
            Pattern.compile("[^\\x00-\\x{17f}ȘșȚț‐‑–—‘’“”‚„‹›†‡•…‰€™]|[ĦħĸĿŀŉŦŧſ]");

    private LatexText() {}

    private static Map<Integer, String> symbols(String table) {
        Map<Integer, String> symbols = new HashMap<>();
        for (String word : table.strip().split("\\s+", -1)) symbols.put(word.codePointAt(0), word.substring(1));
        return Map.copyOf(symbols);
    }

    /** The text on one line. Characters that have no command stay; {@link #requirements} names them. */
    public static String escape(String text) {
        String escaped = Normalizer.normalize(text, Normalizer.Form.NFC)
                .replaceAll("[\\p{Z}\\p{Cc}]+", " ")
                .codePoints()
                .mapToObj(LatexText::command)
                .collect(Collectors.joining());
        return LIGATURE.matcher(escaped).replaceAll("$1{}");
    }

    /** The same, but TeX between dollar signs stays a formula. What a chart refuses as a formula is refused. */
    public static String withFormulas(String text) {
        Typesetter type = new Typesetter(Typeface.SANS, true);
        StringBuilder latex = new StringBuilder(), plain = new StringBuilder();
        for (String atom : type.atoms(text)) {
            if (type.isFormula(atom)) {
                var _ = Formula.of(type.content(atom));
                latex.append(escape(plain.toString())).append(atom);
                plain.setLength(0);
            } else plain.append(type.content(atom));
        }
        return latex + escape(plain.toString());
    }

    private static String command(int character) {
        return switch (character) {
            case '_', '%', '&', '$', '#', '{', '}' -> "\\" + (char) character;
            case '\\' -> "\\textbackslash{}";
            case '~' -> "\\textasciitilde{}";
            case '^' -> "\\textasciicircum{}";
            case '`' -> "\\textasciigrave{}";
            case '"' -> "\\texttt{\\char34}"; // the default text font has only curly ones
            case '[', '*' -> "{" + (char) character + "}"; // at the start of a row, the line break would read them
            default -> MATH.containsKey(character) ? "$" + MATH.get(character) + "$" : Character.toString(character);
        };
    }

    /** Comment lines that say what a document needs for the characters in this LaTeX. */
    public static List<String> requirements(String latex) {
        List<String> comments = new ArrayList<>();
        String unicode = find(NEEDS_UNICODE, latex), t1 = find(NEEDS_T1, latex);
        if (!unicode.isEmpty())
            comments.add("% needs XeLaTeX or LuaLaTeX, \\usepackage{fontspec} and a font that has " + unicode);
        else if (!t1.isEmpty()) comments.add("% needs \\usepackage[T1]{fontenc} for " + t1);
        if (NEEDS_AMS.matcher(latex).find()) comments.add("% needs \\usepackage{amsmath,amssymb}");
        return comments;
    }

    private static String find(Pattern characters, String text) {
        return characters
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .distinct()
                .collect(Collectors.joining(" "));
    }
}
