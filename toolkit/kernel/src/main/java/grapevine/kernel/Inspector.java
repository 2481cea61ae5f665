package grapevine.kernel;

import grapevine.kernel.internal.docs.Javadoc;
import grapevine.kernel.internal.docs.PlainText;
import grapevine.kernel.internal.docs.Signature;
import grapevine.kernel.internal.docs.SourceFile;
import grapevine.kernel.internal.docs.Sources;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.dflib.jjava.jupyter.kernel.display.DisplayData;

/** Explains the name at the cursor: its signatures, its documentation and, on request, its source. */
final class Inspector {

    private static final int OVERLOADS = 8;
    private static final int SOURCE_LINES = 200;

    private final Evaluator evaluator;
    private final Sources sources;

    Inspector(Evaluator evaluator) {
        this.evaluator = evaluator;
        sources = new Sources(evaluator.loader());
    }

    /** One meaning of the name. */
    private record Entry(String signature, String html, String source) {}

    /** Explains the name at the cursor, given in code points. */
    Optional<DisplayData> inspect(String code, int codePoints, boolean withSource) {
        int cursor = Cursor.offset(code, codePoints);
        int end = cursor;
        while (end < code.length() && Character.isJavaIdentifierPart(code.charAt(end))) end++;
        Cursor at = Cursor.of(evaluator.pieces(), code, end);
        if (at.isMagic()) return Magics.help(at.magic().title()).map(DisplayData::new);
        List<Entry> entries = entries(at, code, end);
        if (!entries.isEmpty()) return Optional.of(shown(entries, withSource));
        return evaluator.variable(Cursor.name(code, end)).map(DisplayData::new);
    }

    /** Finds the meanings of the name; JShell explains a method only after its opening parenthesis. */
    private List<Entry> entries(Cursor at, String code, int end) {
        String piece = code.substring(at.start(), end);
        String name = Cursor.name(code, end);
        boolean called = end < code.length() && code.charAt(end) == '(';
        List<Entry> entries = called ? entries(piece + "(") : methodsOfType(piece, name);
        if (entries.isEmpty() && !called) entries = entries(piece);
        if (!entries.isEmpty() || name.isEmpty()) return entries;
        if (!Character.isUpperCase(name.charAt(0))) return called ? List.of() : entries(piece + "(");
        return evaluator.types().importable(name).stream()
                .limit(2)
                .flatMap(qualified -> entries(qualified).stream())
                .toList();
    }

    /** The methods that {@code Type::name} or {@code Type.name} may mean, whether or not they are static. */
    private List<Entry> methodsOfType(String piece, String name) {
        if (name.isEmpty()) return List.of();
        return evaluator
                .types()
                .filter()
                .onValue(piece.substring(0, piece.length() - name.length()))
                .map(value -> entries(value + name + "("))
                .orElse(List.of());
    }

    private List<Entry> entries(String piece) {
        List<Entry> known = evaluator.analysis().documentation(piece, piece.length(), true).stream()
                .map(found ->
                        entry(found.signature(), found.javadoc(), piece.endsWith("("), evaluator.types()::meanings))
                .toList();
        Stream<Entry> missed = CallSite.around(piece, piece.length()).stream()
                .filter(call -> call.arguments().get(call.index()).isEmpty())
                .flatMap(call ->
                        evaluator
                                .methodsAfter(call.head()
                                        .substring(
                                                0,
                                                call.head().length()
                                                        - call.name().length()))
                                .stream()
                                .filter(method -> method.name().equals(call.name())))
                .filter(method -> known.isEmpty() || method.inheritedFromHidden())
                .map(method -> entry(method.signature(), null, true, any -> List.of(method.owner())));
        return Stream.concat(known.stream(), missed).distinct().toList();
    }

    /**
     * Completes a signature from the sources.
     *
     * @param javadoc null if JShell has none
     * @param meanings gives the qualified names that the signature's type may have
     */
    private Entry entry(String text, String javadoc, boolean called, Function<String, List<String>> meanings) {
        Signature signature = Signature.of(text);
        Signature wanted = called || !signature.member().isEmpty() ? signature : signature.asType();
        Optional<SourceFile.Declaration> declared =
                wanted.type().isEmpty() ? Optional.empty() : sources.find(meanings.apply(wanted.type()), wanted);
        String comment = javadoc != null
                ? javadoc
                : declared.map(SourceFile.Declaration::comment).orElse("");
        return new Entry(
                Trace.readable(named(
                        Signature.withoutComponents(text),
                        declared.map(SourceFile.Declaration::parameters).orElse(List.of()))),
                Javadoc.html(comment),
                declared.map(SourceFile.Declaration::source).orElse(""));
    }

    /** Replaces {@code arg0, arg1, ...}, which stand for names missing in a jar, by those in its sources. */
    private static String named(String signature, List<String> parameters) {
        String named = signature;
        for (int i = 0; i < parameters.size(); i++) named = named.replaceFirst("\\barg" + i + "\\b", parameters.get(i));
        return named;
    }

    private static DisplayData shown(List<Entry> entries, boolean withSource) {
        List<Entry> first = entries.subList(0, Math.min(OVERLOADS, entries.size()));
        int more = entries.size() - first.size();
        String text = first.stream().map(e -> text(e, withSource)).collect(Collectors.joining("\n\n"));
        String html = first.stream().map(e -> html(e, withSource)).collect(Collectors.joining("<hr>"));
        DisplayData data = new DisplayData(more == 0 ? text : text + "\n\n... and " + more + " more");
        data.putHTML(more == 0 ? html : html + "<p>... and " + more + " more");
        return data;
    }

    private static String text(Entry entry, boolean withSource) {
        String documentation = PlainText.of(entry.html());
        String text = documentation.isEmpty() ? entry.signature() : entry.signature() + "\n\n" + documentation;
        return withSource && !entry.source().isEmpty() ? text + "\n\n" + shortened(entry.source()) : text;
    }

    private static String html(Entry entry, boolean withSource) {
        String html = "<pre><b>" + Javadoc.escaped(entry.signature()) + "</b></pre>" + entry.html();
        return withSource && !entry.source().isEmpty()
                ? html + "<pre>" + Javadoc.escaped(shortened(entry.source())) + "</pre>"
                : html;
    }

    private static String shortened(String source) {
        List<String> lines = source.lines().toList();
        if (lines.size() <= SOURCE_LINES) return source;
        return String.join("\n", lines.subList(0, SOURCE_LINES)) + "\n... " + (lines.size() - SOURCE_LINES)
                + " more lines";
    }
}
