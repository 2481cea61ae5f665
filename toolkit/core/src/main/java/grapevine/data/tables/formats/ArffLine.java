package grapevine.data.tables.formats;

import grapevine.data.tables.Cells;

/** Splits a line of ARFF. Values may be in single or double quotes, with backslashes; % begins a comment. */
final class ArffLine {
    private final String text, file;
    private final long number;
    private int at;
    private boolean quoted;

    ArffLine(String text, String file, long number) {
        this.text = text;
        this.file = file;
        this.number = number;
    }

    boolean atEnd() {
        while (at < text.length() && text.charAt(at) <= ' ') at++;
        return at == text.length() || text.charAt(at) == '%';
    }

    boolean at(char mark) {
        return !atEnd() && text.charAt(at) == mark;
    }

    /** Moves past this mark if it comes next. */
    boolean take(char mark) {
        if (!at(mark)) return false;
        at++;
        return true;
    }

    /** Whether a comma follows the next field. If not, spaces separate the values. */
    boolean hasComma() {
        int start = at;
        field();
        boolean comma = at(',');
        at = start;
        return comma;
    }

    /** The next value; without quotes, it ends at a space. */
    String value() {
        return next(' ');
    }

    /** The next value; without quotes, it may have spaces, as people write it by hand. */
    String field() {
        return next((char) (' ' - 1));
    }

    boolean wasQuoted() {
        return quoted;
    }

    String rest() {
        return text.substring(at);
    }

    private String next(char lastSeparator) {
        quoted = at('\'') || at('"');
        if (quoted) return unquote(text.charAt(at++));
        int start = at;
        while (at < text.length() && text.charAt(at) > lastSeparator && ",{}%".indexOf(text.charAt(at)) < 0) at++;
        return text.substring(start, at).strip();
    }

    private String unquote(char quote) {
        StringBuilder value = new StringBuilder();
        while (at < text.length()) {
            char c = text.charAt(at++);
            if (c == quote) return value.toString();
            if (c == '\\' && at < text.length()) {
                c = text.charAt(at++);
                int control = "nrt".indexOf(c);
                if (control >= 0) c = "\n\r\t".charAt(control);
                else if ("\\'\"%".indexOf(c) < 0) value.append('\\');
            }
            value.append(c);
        }
        throw problem("a closing quote", value.toString(), "write a quote within a value as \\" + quote);
    }

    IllegalArgumentException problem(String needs, String got, String remedy) {
        return new IllegalArgumentException(
                file + " line " + number + " needs " + needs + ", got " + Cells.shown(got) + "; " + remedy);
    }
}
