package grapevine.kernel.internal.protocol;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.regex.Pattern;
import org.dflib.jjava.jupyter.messages.request.HistoryRequest;

/**
 * The cells that were run, for front ends that offer a history. It is kept in memory and ends with the kernel: its only
 * session is number 1, and requests for older ones find nothing.
 */
public final class History {

    /** How many characters of a result are kept. */
    static final int RESULT = 10_000;

    private static final int SESSION = 1;

    private final List<Entry> entries = new ArrayList<>();

    /**
     * A cell.
     *
     * @param count its execution count
     * @param result the text of its value; null if it has none
     */
    private record Entry(int count, String code, String result) {

        List<?> triple(boolean output) {
            return List.of(SESSION, count, output ? Arrays.asList(code, result) : code);
        }
    }

    /** Adds a cell; only the beginning of a long result is kept. */
    public synchronized void add(int count, String code, String result) {
        boolean isLong = result != null && result.length() > RESULT;
        entries.add(new Entry(count, code, isLong ? result.substring(0, RESULT) : result));
    }

    /** Answers a request with the protocol's lists of session, count and code, oldest first. */
    public synchronized List<?> answer(HistoryRequest request) {
        List<Entry> found =
                switch (request.getAccessType()) {
                    case TAIL -> last(entries, ((HistoryRequest.Tail) request).getMaxReturnLength());
                    case RANGE -> range((HistoryRequest.Range) request);
                    case SEARCH -> search((HistoryRequest.Search) request);
                };
        return found.stream()
                .map(entry -> entry.triple(request.includeOutput()))
                .toList();
    }

    /** Sessions 0 and 1 both mean this one; -1 would be the previous one. */
    private List<Entry> range(HistoryRequest.Range request) {
        if (request.getSessionIndex() != 0 && request.getSessionIndex() != SESSION) return List.of();
        return entries.stream()
                .filter(e -> e.count() >= request.getStart() && e.count() < request.getStop())
                .toList();
    }

    private List<Entry> search(HistoryRequest.Search request) {
        Pattern pattern = glob(request.getPattern());
        List<Entry> found = entries.stream()
                .filter(e -> pattern.matcher(e.code()).matches())
                .toList();
        if (request.filterUnique()) found = newestOfEachCode(found);
        return last(found, request.getMaxReturnLength());
    }

    private static List<Entry> newestOfEachCode(List<Entry> all) {
        SequencedMap<String, Entry> newest = new LinkedHashMap<>();
        for (Entry entry : all) newest.putLast(entry.code(), entry);
        return List.copyOf(newest.values());
    }

    private static List<Entry> last(List<Entry> all, int count) {
        return all.subList(Math.max(0, all.size() - Math.max(0, count)), all.size());
    }

    /** Converts a glob: {@code *} matches anything and {@code ?} one character, line ends included. */
    private static Pattern glob(String glob) {
        StringBuilder pattern = new StringBuilder();
        for (char c : glob.toCharArray())
            pattern.append(
                    switch (c) {
                        case '*' -> ".*";
                        case '?' -> ".";
                        default -> Pattern.quote(String.valueOf(c));
                    });
        return Pattern.compile(pattern.toString(), Pattern.DOTALL);
    }
}
