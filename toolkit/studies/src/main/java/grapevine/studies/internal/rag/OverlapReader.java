package grapevine.studies.internal.rag;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;

/**
 * A reader without a model. The sentences that share the most words with the question vote, each with its part from the
 * first to the last word that the question lacks, and with the weight of its passage.
 */
public final class OverlapReader {
    private OverlapReader() {}

    /** The answer; empty if no sentence shares a word with the question and has another. */
    public static String answer(String question, List<String> passages, List<Double> weights) {
        Set<String> asked = Set.copyOf(Words.of(question));
        List<Scoring.Vote> votes = new ArrayList<>();
        long most = 1;
        for (int k = 0; k < passages.size(); k++)
            for (String sentence : Documents.sentences(passages.get(k))) {
                long shared = Words.of(sentence).stream()
                        .distinct()
                        .filter(asked::contains)
                        .count();
                String rest = shared < most ? "" : rest(sentence, asked);
                if (rest.isEmpty()) continue;
                if (shared > most) votes.clear();
                most = shared;
                votes.add(new Scoring.Vote(rest, weights.get(k)));
            }
        return Scoring.winner(votes);
    }

    private static String rest(String sentence, Set<String> asked) {
        List<MatchResult> others = Words.WORD
                .matcher(sentence)
                .results()
                .filter(word -> !asked.containsAll(Words.of(word.group())))
                .toList();
        return others.isEmpty()
                ? ""
                : sentence.substring(
                        others.get(0).start(), others.get(others.size() - 1).end());
    }
}
