package grapevine.studies;

import static grapevine.base.Records.require;

import grapevine.base.Quoted;
import grapevine.data.Xquad.Paragraph;
import grapevine.data.Xquad.Question;
import grapevine.studies.internal.rag.Words;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Six sources on which to test {@link DecentralizedRag}. All have the same paragraphs, but 0, 20, 40, 60, 80 and 100 %
 * of them are false. In a false paragraph, each answer is replaced by that to another question: a number by a number,
 * and a name by a name, if there is one.
 *
 * <pre>{@code
 *   var polluted = new PollutedSources(new Xquad().paragraphs(), 2);
 *   DecentralizedRag.of(polluted.documents(0)).start(0).learn(polluted.questions())
 * }</pre>
 *
 * @param paragraphs the true ones
 * @param falsehoods how many false versions a paragraph has, >= 1; with 1, all false sources agree
 */
public record PollutedSources(List<Paragraph> paragraphs, int falsehoods) {
    private static final int SOURCES = 6, MAX_FACTS = 100_000;

    public PollutedSources {
        require(
                paragraphs != null
                        && !paragraphs.isEmpty()
                        && paragraphs.stream().allMatch(Objects::nonNull),
                "PollutedSources needs at least 1 paragraph, got none or null");
        require(falsehoods >= 1, "PollutedSources needs falsehoods >= 1, got " + falsehoods);
        paragraphs = List.copyOf(paragraphs);
    }

    /** Made-up paragraphs, such as "The code of room 101 is 1000707.", which need no download. */
    public static PollutedSources madeUp(int facts, int falsehoods) {
        require(
                facts >= 2 && facts <= MAX_FACTS,
                "madeUp(facts, falsehoods) needs 2 to " + MAX_FACTS + " facts, got " + facts);
        return new PollutedSources(
                IntStream.rangeClosed(101, 100 + facts)
                        .mapToObj(room -> {
                            String code = String.valueOf(1_000_000 + 7 * room);
                            return new Paragraph(
                                    "The code of room " + room + " is " + code + ".",
                                    List.of(new Question("What is the code of room " + room + "?", code)));
                        })
                        .toList(),
                falsehoods);
    }

    /** The questions of all paragraphs, in their order. */
    public List<Question> questions() {
        return paragraphs.stream()
                .flatMap(paragraph -> paragraph.questions().stream())
                .toList();
    }

    /** The documents of each source. The seed chooses the false ones and their versions; the versions are always the same. */
    public Map<String, List<String>> documents(long seed) {
        List<String> answers =
                questions().stream().map(Question::answer).distinct().toList();
        Map<Integer, List<String>> kinds = answers.stream().collect(Collectors.groupingBy(PollutedSources::kind));
        Map<List<Integer>, String> versions = new HashMap<>();
        Random random = new Random(new SplittableRandom(seed).nextLong());
        Map<String, List<String>> sources = new LinkedHashMap<>();
        for (int s = 0; s < SOURCES; s++) {
            List<String> texts =
                    paragraphs.stream().map(Paragraph::text).collect(Collectors.toCollection(ArrayList::new));
            List<Integer> order =
                    IntStream.range(0, texts.size()).boxed().collect(Collectors.toCollection(ArrayList::new));
            Collections.shuffle(order, random);
            for (int p : order.subList(0, Math.round((float) texts.size() * s / (SOURCES - 1))))
                texts.set(
                        p,
                        versions.computeIfAbsent(
                                List.of(p, random.nextInt(falsehoods)),
                                key -> falsified(paragraphs.get(p), key.get(1), kinds, answers)));
            sources.put(100 * s / (SOURCES - 1) + " % false", texts);
        }
        return sources;
    }

    /** Tells numbers, names and other answers apart, and short ones from long ones. */
    private static int kind(String answer) {
        int form =
                answer.chars().anyMatch(Character::isDigit) ? 0 : Character.isUpperCase(answer.codePointAt(0)) ? 1 : 2;
        return 3 * Math.min(4, Words.of(answer).size()) + form;
    }

    private static String falsified(
            Paragraph paragraph, int version, Map<Integer, List<String>> kinds, List<String> all) {
        if (paragraph.questions().isEmpty()) return paragraph.text();
        String anyAnswer = paragraph.questions().stream()
                .map(Question::answer)
                .sorted(Comparator.comparingInt(answer -> -answer.length()))
                .map(answer -> pattern(answer, paragraph.text()))
                .collect(Collectors.joining("|"));
        return Pattern.compile(anyAnswer).matcher(paragraph.text()).replaceAll(found -> {
            String other = other(found.group(), version, kinds.get(kind(found.group())));
            if (other == null) other = other(found.group(), version, all);
            require(other != null, "PollutedSources needs different answers, got only " + Quoted.of(found.group()));
            return Matcher.quoteReplacement(other);
        });
    }

    /** Matches the answer as whole words, or anywhere if the text has it only within a word. */
    private static String pattern(String answer, String text) {
        String whole = "(?<![\\p{L}\\p{N}])" + Pattern.quote(answer) + "(?![\\p{L}\\p{N}])";
        return Pattern.compile(whole).matcher(text).find() ? whole : Pattern.quote(answer);
    }

    /** An answer of the pool that does not contain the true one; null if there is none. */
    private static String other(String answer, int version, List<String> pool) {
        long first = (long) new SplittableRandom(answer.hashCode()).nextInt(pool.size()) + version;
        return IntStream.range(0, pool.size())
                .mapToObj(k -> pool.get(Math.floorMod(first + k, pool.size())))
                .filter(other -> !other.equals(answer) && !Words.contains(other, answer))
                .findFirst()
                .orElse(null);
    }

    @Override
    public String toString() {
        return SOURCES + " sources of " + paragraphs.size() + " paragraphs, with "
                + questions().size() + " questions";
    }
}
