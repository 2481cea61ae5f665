package grapevine.channel;

import static grapevine.base.Records.require;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;

/**
 * Some clients are slower than the others, always the same ones.
 *
 * @param usual the durations of the other clients
 * @param factor how many times as long the slow clients take, >= 1
 * @param clients the slow clients
 */
public record Stragglers(Times usual, double factor, List<Integer> clients) implements Times {
    public Stragglers {
        require(usual != null, "Stragglers(usual, factor, clients) needs usual times, got null");
        require("Stragglers(usual, factor, clients)", usual, "Times");
        require(clients != null, "Stragglers(usual, factor, clients) needs clients, got null");
        require(
                clients.stream().noneMatch(Objects::isNull),
                "Stragglers(usual, factor, clients) needs clients, got null");
        for (int client : clients)
            require(client >= 0, "Stragglers(usual, factor, clients) needs clients >= 0, got " + client);
        require(
                factor >= 1 && Double.isFinite(factor),
                "Stragglers(usual, factor, clients) needs a finite factor >= 1, got " + factor);
        clients = List.copyOf(clients);
    }

    /** The same with the slow clients listed one by one. */
    public Stragglers(Times usual, double factor, int... clients) {
        this(
                usual,
                factor,
                clients == null ? null : Arrays.stream(clients).boxed().toList());
    }

    @Override
    public void check(int all) {
        for (int client : clients)
            require(client < all, "Stragglers(usual, factor, clients) needs clients < " + all + ", got " + client);
    }

    @Override
    public double draw(RandomGenerator random, int... who) {
        double time = usual.draw(random, who);
        return Arrays.stream(who).anyMatch(clients::contains) ? factor * time : time;
    }
}
