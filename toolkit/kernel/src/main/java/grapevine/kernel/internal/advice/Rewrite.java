package grapevine.kernel.internal.advice;

import com.sun.source.tree.Tree;
import java.util.List;

/**
 * A habit in a part of some code.
 *
 * @param forms the Java that may replace that part, the most likely first; none if it is only explained
 * @param certain whether it is this habit even if no form compiles
 */
record Rewrite(Habit habit, int start, int end, List<String> forms, boolean certain) {

    static Rewrite of(Habit habit, int start, int end, String... forms) {
        return new Rewrite(habit, start, end, List.of(forms), true);
    }

    static Rewrite of(Habit habit, Compilation code, Tree tree, String... forms) {
        return of(habit, code.start(tree), code.end(tree), forms);
    }

    Rewrite onlyIfItCompiles() {
        return new Rewrite(habit, start, end, forms, false);
    }

    /** The code with a form in place. The form takes one line, and later lines keep their numbers. */
    String apply(String code, String form) {
        int lineEnd = SourceText.lineEnd(code, end);
        return code.substring(0, start)
                + form.replaceAll("\\s*\n\\s*", " ")
                + code.substring(end, lineEnd)
                + code.substring(start, end).replaceAll("[^\n]", "")
                + code.substring(lineEnd);
    }
}
