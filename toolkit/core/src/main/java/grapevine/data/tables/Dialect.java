package grapevine.data.tables;

import grapevine.base.Quoted;
import grapevine.base.Records;
import grapevine.base.stored.Added;
import grapevine.base.stored.Persistent;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Objects;

/**
 * What the user says about the form of a file. What is null is inferred.
 *
 * @param separator between cells; a space stands for any run of spaces
 * @param charset the name of the character encoding
 * @param header whether the first row names the columns
 * @param skipLines the number of lines above the table
 * @param columns names for the columns; empty if none are given
 * @param hint whether this describes another file, so that it applies only where inference fails
 * @param quotes whether quotes enclose cells, instead of being text
 * @param sheet the name of the sheet in a workbook
 */
@Persistent("model files and job files")
public record Dialect(
        String separator,
        String charset,
        Boolean header,
        Integer skipLines,
        List<String> columns,
        boolean hint,
        @Added Boolean quotes,
        @Added String sheet) {
    /** Everything is inferred. */
    public static final Dialect AUTO = new Dialect(null, null, null, null, List.of(), false, null, null);

    public Dialect {
        Records.require(
                separator == null || separator.matches("[^\"\\r\\n\\p{Alnum}]{1,4}"),
                "separator(text) needs 1 to 4 characters other than letters, digits, quotes and line ends, got "
                        + Quoted.of(separator));
        Records.require(
                charset == null || (charset.matches("\\p{Alnum}[\\w.:+-]*") && Charset.isSupported(charset)),
                "charset(name) needs an encoding such as UTF-8, windows-1251 or Shift_JIS, got " + Quoted.of(charset));
        Records.require(skipLines == null || skipLines >= 0, "skipLines(lines) needs lines >= 0, got " + skipLines);
        Records.require(
                columns != null && columns.stream().allMatch(Objects::nonNull),
                "columns(names) needs names of columns, got " + columns);
        columns = List.copyOf(columns);
    }

    public boolean hasHeader() {
        return header == null ? columns.isEmpty() : header;
    }

    /** For files of new rows, given the names of all columns of the training file. */
    public Dialect asHint(List<String> names) {
        return new Dialect(separator, charset, header, skipLines, hasHeader() ? columns : names, true, quotes, sheet);
    }

    /** The same with other choices. */
    public Dialect with(Integer lines, Boolean enclose) {
        return new Dialect(separator, charset, header, lines, columns, hint, enclose, sheet);
    }
}
