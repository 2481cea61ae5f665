package grapevine.kernel;

import grapevine.kernel.internal.docs.Spelling;
import grapevine.kernel.internal.jshell.Failure;
import grapevine.kernel.internal.jshell.Stopwatch;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.dflib.jjava.jupyter.kernel.display.DisplayData;

/** The magics, commands to the kernel that begin with {@code %}; they have the same names as in JJava and IPython. */
final class Magics {

    /** The only magic whose argument is Java code. */
    static final String TIME = "time";

    private static final Set<String> WITHOUT_ARGUMENTS = Set.of("who", "whos", "lsmagic", "magics");
    private static final Map<String, String> HELP = new LinkedHashMap<>();

    static {
        HELP.put("%time", "STATEMENT       runs a statement and prints how long it took");
        HELP.put("%%time", "               runs the cell and prints how long it took");
        HELP.put("%classpath", "PATH ...   adds jars, folders of classes, or globs of them");
        HELP.put("%jars", "PATH ...        the same");
        HELP.put(
                "%maven",
                "G:A:V ...      adds artifacts and what they need; --repo URL searches there as well, -q is quiet");
        HELP.put("%mavenRepo", "ID URL     searches one more repository from now on");
        HELP.put("%load", "FILE ...        runs a .jsh or .java file, or the cells of a notebook");
        HELP.put("%who", "                 lists the names of the variables");
        HELP.put("%whos", "                lists the variables with their types and values");
        HELP.put("%lsmagic", "             lists the magics; so does %magics");
        HELP.put("%magics", "              lists the magics");
        HELP.put("%%html", "               shows the cell as HTML");
        HELP.put("%%svg", "                shows the cell as an SVG picture");
        HELP.put("%%markdown", "           shows the cell as Markdown");
        HELP.put("%%latex", "              shows the cell as LaTeX");
        HELP.put("%%javascript", "         runs the cell in the browser");
    }

    private final Evaluator evaluator;
    private final Libraries libraries;
    private final Loading loading;

    Magics(Evaluator evaluator, Libraries libraries) {
        this.evaluator = evaluator;
        this.libraries = libraries;
        loading = new Loading(evaluator);
    }

    /** Whether there is a magic of this name with one sign. */
    static boolean isKnown(String name) {
        return HELP.containsKey("%" + name);
    }

    /** The names of all magics, with their signs. */
    static Set<String> titles() {
        return HELP.keySet();
    }

    /** Explains the magic with this title, if there is one. */
    static Optional<String> help(String title) {
        return Optional.ofNullable(HELP.get(title)).map(text -> title + " " + text.replaceAll(" {2,}", "  "));
    }

    /** Runs a piece that is a magic. */
    Optional<Failure> run(Piece piece, Consumer<Object> show) {
        MagicLine line = MagicLine.of(piece);
        if (!HELP.containsKey(line.title())) return Optional.of(failure(piece, unknown(line.title())));
        try {
            if (line.whole() || WITHOUT_ARGUMENTS.contains(line.name())) refuseArguments(line);
            return switch (line.name()) {
                case TIME -> time(piece, line, show);
                case "load" -> loading.load(line, show);
                default -> onThread(piece, () -> run(line));
            };
        } catch (IllegalArgumentException e) {
            return Optional.of(failure(piece, e.getMessage()));
        }
    }

    /** Runs a magic that evaluates no Java. */
    private void run(MagicLine line) {
        switch (line.name()) {
            case "classpath", "jars" -> libraries.addPaths(line);
            case "maven" -> libraries.addArtifacts(line);
            case "mavenRepo" -> libraries.addRepository(line);
            case "who" -> printVariables(name -> name);
            case "whos" -> printVariables(this::described);
            case "lsmagic", "magics" -> HELP.forEach((title, text) -> System.out.print(title + " " + text + "\n"));
            case "html" -> display(line, Display::html);
            case "svg" -> display(line, Display::svg);
            case "markdown" -> display(line, Display::markdown);
            case "latex" -> display(line, Display::latex);
            case "javascript" -> display(line, Display::javascript);
            default -> throw new IllegalStateException("Bug: " + line.title() + " has only its help");
        }
    }

    private static void refuseArguments(MagicLine line) {
        if (Pieces.skipBlank(line.line(), 0) < line.line().length())
            throw new IllegalArgumentException(line.title() + " needs nothing else on its line, got " + line.line()
                    + "; move that to the next line");
    }

    private static String unknown(String title) {
        if (title.endsWith("%loadFromPOM"))
            return "a magic that exists is needed, got " + title
                    + "; add each dependency with %maven GROUP:ARTIFACT:VERSION";
        String nearest = Spelling.nearest(title, titles(), 4).orElse(null);
        return "a magic that exists is needed, got " + title + "; "
                + (nearest == null ? "" : "did you mean " + nearest + "? ") + "%lsmagic lists all";
    }

    private static Failure failure(Piece piece, String message) {
        Piece.Place place = piece.at(0);
        return new Failure(
                "MagicError",
                message,
                List.of(
                        Failure.bold(message),
                        "    at " + place + ": " + place.text().strip()));
    }

    private void printVariables(Function<String, String> text) {
        List<String> names = evaluator.variables();
        if (names.isEmpty()) System.out.println("There are no variables yet.");
        names.forEach(name -> System.out.println(text.apply(name)));
    }

    /** A variable in one line, with the beginning of its value. */
    private String described(String name) {
        String declared = evaluator.variable(name).orElseThrow();
        if (!evaluator.hasValue(name)) return declared + " has no value";
        try {
            String value = ValueText.of(evaluator.value(name)).strip().replaceAll("\\s+", " ");
            return declared + " = " + value.replaceFirst("(?s)^(.{80}).+", "$1...");
        } catch (RuntimeException e) {
            return declared + " cannot be shown: " + e;
        }
    }

    /** Runs work that may take long on the user's thread, where it can be interrupted. */
    private Optional<Failure> onThread(Piece piece, Runnable work) {
        String[] refused = {null};
        Optional<Failure> failure = evaluator.onThread(() -> {
            try {
                work.run();
            } catch (IllegalArgumentException e) {
                refused[0] = e.getMessage();
            }
        });
        return refused[0] == null ? failure : Optional.of(failure(piece, refused[0]));
    }

    private Optional<Failure> time(Piece piece, MagicLine line, Consumer<Object> show) {
        int start = line.whole() ? line.bodyStart() : line.argumentsStart();
        String code = piece.cell().substring(0, piece.end());
        if (Pieces.skipBlank(code, start) == code.length())
            throw new IllegalArgumentException(
                    line.title() + " needs code to run, got none; %time f() times a statement, %%time a cell");
        List<Optional<Failure>> ended = new ArrayList<>();
        Stopwatch.Time time =
                evaluator.stopwatch().during(() -> ended.add(evaluator.run(piece.label(), code, start, show)));
        Optional<Failure> failure = ended.get(0);
        if (failure.isEmpty()) System.out.println(time);
        return failure;
    }

    private static void display(MagicLine line, Function<String, DisplayData> representation) {
        if (line.body().isBlank())
            throw new IllegalArgumentException(
                    line.title() + " needs something to show on the lines below it, got an empty cell");
        Display.display(representation.apply(line.body().stripTrailing()));
    }
}
