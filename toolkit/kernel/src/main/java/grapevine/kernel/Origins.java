package grapevine.kernel;

import grapevine.kernel.internal.values.WrapperNames;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import jdk.jshell.Snippet;
import jdk.jshell.SourceCodeAnalysis;

/** Maps the classes that JShell makes to the pieces of cells from which they come. */
final class Origins {

    /** The class in which JShell wraps a piece, with its package and number; letters follow if it was changed. */
    static final Pattern WRAPPER = Pattern.compile("REPL\\.\\$JShell\\$(\\d+)[A-Z]*[.$]?");

    private final SourceCodeAnalysis analysis;
    private final Map<Snippet, Piece> pieces = new ConcurrentHashMap<>();
    private final Map<String, Origin> byWrapper = new ConcurrentHashMap<>();

    Origins(SourceCodeAnalysis analysis) {
        this.analysis = analysis;
    }

    private record Origin(Snippet snippet, Piece piece) {}

    /** Remembers where a snippet comes from, so that errors of later cells can name its lines. */
    void remember(Snippet snippet, Piece piece, Snippet.Status status) {
        pieces.put(snippet, piece);
        if (status.isDefined() && snippet.kind() != Snippet.Kind.IMPORT) compiledAgain(snippet);
    }

    /** Remembers the present class of a snippet. One that was kept after an edit has the line numbers of its old source. */
    void compiledAgain(Snippet snippet) {
        piece(snippet)
                .ifPresent(piece -> byWrapper.merge(
                        analysis.wrapper(snippet).fullClassName(),
                        new Origin(snippet, piece),
                        (old, now) -> snippet.kind() == Snippet.Kind.TYPE_DECL
                                        && !old.piece().source().equals(piece.source())
                                ? old
                                : now));
    }

    /** The piece of a snippet, if it comes from a cell. */
    Optional<Piece> piece(Snippet snippet) {
        return Optional.ofNullable(pieces.get(snippet));
    }

    /** Whether the frame belongs to code from a cell. */
    static boolean isOwn(StackTraceElement frame) {
        return WRAPPER.matcher(frame.getClassName()).lookingAt();
    }

    /** The place of a frame's code, if it is known. */
    Optional<Piece.Place> place(StackTraceElement frame) {
        Origin origin = byWrapper.get(WrapperNames.wrapperOf(frame.getClassName()));
        return origin == null ? Optional.empty() : Optional.of(place(origin, frame.getLineNumber()));
    }

    /** Finds the first character of the piece that is on the wrapped line; JShell wraps each part in its own way. */
    private Piece.Place place(Origin origin, int wrappedLine) {
        SourceCodeAnalysis.SnippetWrapper wrapper = analysis.wrapper(origin.snippet());
        String wrapped = wrapper.wrapped();
        int start = 0;
        for (int line = 1; line < wrappedLine && start >= 0; line++) start = wrapped.indexOf('\n', start) + 1;
        int end = wrapped.indexOf('\n', start);
        for (int i = 0; i < origin.piece().source().length(); i++) {
            int position = wrapper.sourceToWrappedPosition(i);
            if (position >= start
                    && position <= end
                    && !Character.isWhitespace(origin.piece().source().charAt(i)))
                return origin.piece().at(i);
        }
        return origin.piece().at(0);
    }
}
