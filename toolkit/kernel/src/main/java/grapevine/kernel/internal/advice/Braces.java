package grapevine.kernel.internal.advice;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Finds a brace without a partner. The compiler only notices it where the code stops making sense. */
public final class Braces {

    private record Block(int brace, int indent) {}

    private Braces() {}

    /** The errors of some code, or instead the one brace from which they follow. */
    public static List<Problem> explain(String code, List<Problem> errors) {
        SourceText text = new SourceText(code);
        if (code.startsWith("}")) return at(0, "this } closes nothing; remove it, or add the { that is missing above");
        if (!text.hasClosedStrings()
                || text.find("\\{").count() <= text.find("}").count()) return errors;
        return at(unclosed(text.mask()), "this { is never closed; add its }");
    }

    /** The first block that ends further left than its statement begins, or else the innermost one that never ends. */
    private static int unclosed(String mask) {
        Deque<Block> open = new ArrayDeque<>();
        int offset = 0, statement = 0;
        boolean begins = true;
        for (String line : mask.split("\n", -1)) {
            int indent = line.length() - line.stripLeading().length();
            if (begins) statement = indent;
            if (!line.isBlank()) begins = line.matches("(?s).*[;{}]\\s*");
            for (int i = 0; i < line.length(); i++) {
                if (line.charAt(i) == '{') open.push(new Block(offset + i, statement));
                if (line.charAt(i) != '}' || open.isEmpty()) continue;
                Block block = open.pop();
                if (i == indent && indent < block.indent()) return block.brace();
            }
            offset += line.length() + 1;
        }
        return open.getFirst().brace();
    }

    private static List<Problem> at(int brace, String message) {
        return List.of(new Problem("brace", brace, brace + 1, brace, message));
    }
}
