package grapevine.data.formats;

import static grapevine.base.Records.require;

import grapevine.base.Quoted;
import grapevine.data.io.Reading;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The rows of a file in the format of LIBSVM, SVMlight and scikit-learn's {@code dump_svmlight_file}. */
public final class LibSvmFile {
    private static final Pattern BLANKS = Pattern.compile("\\s+");
    private static final Pattern FEATURE = Pattern.compile("(0|[1-9]\\d{0,8}):([^:]+)");
    private static final Pattern QUERY = Pattern.compile("qid:-?\\d+");

    private final Path file;
    private final List<int[]> indices = new ArrayList<>();
    private final List<float[]> values = new ArrayList<>();
    private final List<Float> labels = new ArrayList<>();
    private int firstIndex = 1;
    private int lastIndex = -1;
    private boolean queries;

    private LibSvmFile(Path file) {
        this.file = file;
    }

    /** Reads a file, as it is or gzip'ed. */
    public static LibSvmFile read(Path file) {
        LibSvmFile rows = new LibSvmFile(file);
        Reading.lines(file, rows::add);
        require(rows.size() > 0, file.getFileName() + " needs at least 1 row, got none");
        return rows;
    }

    private void add(int line, String text) {
        if (text.startsWith("# Column indices are zero-based")) firstIndex = 0;
        int comment = text.indexOf('#');
        String row = (comment < 0 ? text : text.substring(0, comment)).strip();
        if (row.isEmpty()) return;
        String[] fields = BLANKS.split(row, -1);
        int start = fields.length > 1 && QUERY.matcher(fields[1]).matches() ? 2 : 1;
        queries |= start == 2;
        int[] at = new int[fields.length - start];
        float[] numbers = new float[at.length];
        Set<Integer> seen = new HashSet<>();
        for (int k = 0; k < at.length; k++) {
            Matcher pair = FEATURE.matcher(fields[start + k]);
            if (!pair.matches())
                throw Reading.bad(
                        file, line, "index:value with an index from 0 to 999999999", Quoted.of(fields[start + k]));
            at[k] = Integer.parseInt(pair.group(1));
            numbers[k] = Reading.number(file, line, "feature " + at[k], pair.group(2));
            if (!seen.add(at[k])) throw Reading.bad(file, line, "different indices", at[k] + " twice");
            firstIndex = Math.min(firstIndex, at[k]);
            lastIndex = Math.max(lastIndex, at[k]);
        }
        labels.add(Reading.number(file, line, "the label", fields[0]));
        indices.add(at);
        values.add(numbers);
    }

    /** The number of rows. */
    public int size() {
        return labels.size();
    }

    /** 0 if that index occurs or scikit-learn's header says so, else 1. */
    public int firstIndex() {
        return firstIndex;
    }

    /** The highest index; -1 if there is none. */
    public int lastIndex() {
        return lastIndex;
    }

    /** Whether rows have a {@code qid}. */
    public boolean hasQueries() {
        return queries;
    }

    /** The features, row by row, with the index {@code first} in column 0. */
    public float[] dense(int width, int first) {
        require(
                firstIndex >= first && lastIndex < first + width,
                file.getFileName() + " needs the indices of the training file, " + first + " .. " + (first + width - 1)
                        + ", got " + (firstIndex < first ? firstIndex : lastIndex));
        RawExamples.requireMemory(FileTree.name(file), size(), width);
        float[] features = new float[size() * width];
        for (int i = 0; i < size(); i++)
            for (int k = 0; k < indices.get(i).length; k++)
                features[i * width + indices.get(i)[k] - first] = values.get(i)[k];
        return features;
    }

    /** The {@link #dense} features with their labels. */
    public RawExamples examples(int width, int first) {
        return new RawExamples(
                List.of(width),
                dense(width, first),
                labels.stream().mapToDouble(Float::doubleValue).toArray(),
                List.of(),
                new int[0]);
    }
}
