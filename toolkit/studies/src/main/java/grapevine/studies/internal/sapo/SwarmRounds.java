package grapevine.studies.internal.sapo;

import static grapevine.base.Records.require;

import grapevine.base.Quoted;
import grapevine.core.Measurement;
import grapevine.studies.SapoSwarm;
import grapevine.studies.TextPolicy;
import grapevine.studies.TextPolicy.Group;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CancellationException;
import java.util.function.LongFunction;
import java.util.function.ToDoubleBiFunction;

/** The clients of a {@link SapoSwarm} while they learn. */
public final class SwarmRounds {
    private final SapoSwarm swarm;
    private final SplittableRandom random;
    private final List<TextPolicy> policies = new ArrayList<>();
    private final double[] reward;
    private long messages, bytes;

    /** Makes the policies, and lets each check the prompts. */
    public SwarmRounds(SapoSwarm swarm, long seed) {
        this.swarm = swarm;
        random = new SplittableRandom(seed);
        Set<TextPolicy> made = Collections.newSetFromMap(new IdentityHashMap<>());
        for (LongFunction<? extends TextPolicy> client : swarm.clients()) {
            TextPolicy policy = client.apply(random.nextLong());
            require(
                    policy != null && made.add(policy),
                    "clients(count, policy) needs a new policy at each call, got "
                            + (policy == null ? "null" : "one that another client has"));
            swarm.prompts().forEach(policy::check);
            policies.add(policy);
        }
        reward = new double[policies.size()];
    }

    /** The policy of each client. */
    public List<TextPolicy> policies() {
        return List.copyOf(policies);
    }

    /** All clients answer and send, and then all learn. */
    public void round() {
        List<List<Group>> answered = new ArrayList<>();
        for (int i = 0; i < policies.size(); i++) answered.add(answer(i));
        for (int i = 0; i < policies.size(); i++) {
            List<Group> groups = lessons(answered, i);
            if (!groups.isEmpty()) policies.get(i).learn(groups); // (2)
        }
    }

    private List<Group> answer(int client) {
        if (Thread.currentThread().isInterrupted()) throw new CancellationException("SAPO was interrupted");
        List<String> prompts = random.ints(swarm.tasks(), 0, swarm.prompts().size())
                .mapToObj(swarm.prompts()::get)
                .toList();
        List<List<String>> answers = policies.get(client).sample(prompts, swarm.answers(), random.split());
        require(
                answers != null
                        && answers.size() == prompts.size()
                        && answers.stream().allMatch(some -> complete(some, swarm.answers())),
                "sample(prompts, count, random) needs to give " + swarm.answers() + " answers to each of "
                        + prompts.size() + " prompts, got " + Quoted.of(String.valueOf(answers)) + " from client "
                        + client);
        List<Group> groups = new ArrayList<>();
        for (int k = 0; k < prompts.size(); k++) {
            String prompt = prompts.get(k);
            double[] r = answers.get(k).stream()
                    .mapToDouble(answer -> verify(swarm.verifier(), prompt, answer))
                    .toArray();
            reward[client] += Arrays.stream(r).average().orElseThrow();
            groups.add(new Group(prompt, answers.get(k), advantages(r)));
        }
        if (swarm.shared() > 0) send(groups);
        return groups;
    }

    /** Whether a policy gave this many answers. */
    public static boolean complete(List<String> answers, int count) {
        return answers != null && answers.size() == count && answers.stream().allMatch(Objects::nonNull);
    }

    /**
     * The reward of an answer.
     *
     * @throws IllegalArgumentException unless it is finite
     */
    public static double verify(ToDoubleBiFunction<String, String> verifier, String prompt, String answer) {
        double reward = verifier.applyAsDouble(prompt, answer);
        if (Double.isFinite(reward)) return reward;
        throw new IllegalArgumentException("the verifier needs to give a finite reward, got " + reward
                + " for the answer " + Quoted.of(answer) + " to " + Quoted.of(prompt));
    }

    /** How much better each answer was than the average, (1); all 0 if the rewards are equal. */
    static List<Double> advantages(double... rewards) {
        if (Arrays.stream(rewards).allMatch(r -> r == rewards[0])) return Collections.nCopies(rewards.length, 0.0);
        double largest = Arrays.stream(rewards).map(Math::abs).max().orElseThrow();
        double[] r = Arrays.stream(rewards).map(x -> x / largest).toArray(); // keeps the squares finite and above 0
        double mean = Arrays.stream(r).average().orElseThrow();
        double deviation = Math.sqrt(
                Arrays.stream(r).map(x -> (x - mean) * (x - mean)).average().orElseThrow());
        return Arrays.stream(r).mapToObj(x -> (x - mean) / deviation).toList(); // (1)
    }

    private void send(List<Group> groups) {
        int receivers = policies.size() - 1;
        messages += receivers;
        for (Group group : groups) {
            String text = group.prompt() + String.join("", group.answers());
            bytes += (long) receivers * text.getBytes(StandardCharsets.UTF_8).length;
        }
    }

    /** The groups that a client learns from. Those without advantage are dropped: the others' before it draws some. */
    private List<Group> lessons(List<List<Group>> answered, int client) {
        List<Group> lessons = new ArrayList<>(instructive(answered.get(client).subList(0, swarm.own())));
        List<Group> others = new ArrayList<>();
        for (int j = 0; j < answered.size(); j++) if (j != client) others.addAll(instructive(answered.get(j)));
        for (int k = 0; k < swarm.shared() && !others.isEmpty(); k++)
            lessons.add(others.remove(random.nextInt(others.size())));
        return lessons;
    }

    private static List<Group> instructive(List<Group> groups) {
        return groups.stream()
                .filter(group -> group.advantages().stream().anyMatch(a -> a != 0))
                .toList();
    }

    /** What was sent and earned so far. */
    public Measurement measured(int round) {
        return new Measurement(round, messages, bytes, 0, Map.of("reward", reward.clone()));
    }
}
