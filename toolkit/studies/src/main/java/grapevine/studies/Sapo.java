package grapevine.studies;

import grapevine.core.History;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * SAPO: clients train language models by reinforcement learning and share the answers that these give to their prompts,
 * so that all can learn from a correct answer that one of them has found.
 *
 * <p>This is the small example of {@link SapoSwarm}, which has the equations and takes your own language model, tasks and
 * verifier. Here, each of 8 clients is a {@link TextPolicy#table} that writes words of four letters, and each of 40 prompts
 * has one correct word. In each round, a client answers 8 prompts, 8 times each.
 *
 * @param own number of its own tasks that a client learns from, 0 to 8
 * @param shared number of other clients' tasks that it learns from, >= 0; with 0, nothing is sent
 * @param learningRate of the table, > 0
 */
public record Sapo(int own, int shared, double learningRate) implements Study {
    private static final int CLIENTS = 8, KINDS = 40, TASKS = 8, LENGTH = 4;
    private static final String LETTERS = "abcde";

    public Sapo {
        if (own < 0 || own > TASKS) throw new IllegalArgumentException("Sapo needs own from 0 to 8, got " + own);
        if (shared < 0) throw new IllegalArgumentException("Sapo needs shared >= 0, got " + shared);
        if (own + shared == 0)
            throw new IllegalArgumentException("Sapo needs tasks to learn from, got own 0 and shared 0");
        if (!(learningRate > 0) || learningRate == Double.POSITIVE_INFINITY)
            throw new IllegalArgumentException("Sapo needs a finite learningRate > 0, got " + learningRate);
    }

    /** Uses learningRate 8, since a table can learn from one correct answer without forgetting others. */
    public Sapo(int own, int shared) {
        this(own, shared, 8);
    }

    /** Learns from 4 own and 4 shared tasks. */
    public Sapo() {
        this(4, 4);
    }

    /** Measures the {@code reward} of each client, summed over its tasks so far. */
    @Override
    public History run(int steps, long seed) {
        if (steps < 1) throw new IllegalArgumentException("run needs at least one step, got " + steps);
        SplittableRandom random = new SplittableRandom(seed);
        Map<String, String> words = new LinkedHashMap<>();
        for (int kind = 0; kind < KINDS; kind++) {
            int[] word = random.ints(LENGTH, 0, LETTERS.length())
                    .map(LETTERS::charAt)
                    .toArray();
            words.put(Character.toString('0' + kind), new String(word, 0, LENGTH));
        }
        return new SapoSwarm(List.copyOf(words.keySet()), (prompt, answer) -> answer.equals(words.get(prompt)) ? 1 : 0)
                .clients(CLIENTS, TextPolicy.table(LETTERS, LENGTH, learningRate))
                .tasks(TASKS)
                .learnFrom(own, shared)
                .fit(steps, random.nextLong())
                .history();
    }
}
