package grapevine.core;

import ai.djl.ndarray.NDArray;
import grapevine.base.Change;
import grapevine.base.Component;
import grapevine.base.Records;
import grapevine.base.stored.Added;
import grapevine.graph.RoundContext;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * An attack by named clients, or in some rounds only: {@code new SignFlip().by(0, 3).fromRound(20).untilRound(30)}.
 *
 * @param attack what the attackers do in these rounds; in the others they are honest
 * @param clients the attackers; empty: the seed draws them
 * @param from the first round of the attack, counted from 0
 * @param until the first round after it; {@code Integer.MAX_VALUE}: it never ends
 * @param models whether {@link Attack#onModels} has declared that it is meant for models
 */
public record ScheduledAttack(Attack attack, List<Integer> clients, int from, int until, @Added("false") boolean models)
        implements Attack {
    public ScheduledAttack {
        Records.require(attack != null && clients != null, "ScheduledAttack needs an attack and clients, got null");
        Records.require("ScheduledAttack", attack, "Attack");
        Records.require(
                !(attack instanceof OnUpdates || attack instanceof ScheduledAttack),
                "ScheduledAttack needs a plain attack, got " + attack + "; call by, fromRound or untilRound on it");
        Records.require(
                clients.stream().filter(i -> i != null && i >= 0).distinct().count() == clients.size(),
                "by(clients) needs different clients >= 0, got " + clients);
        Records.require(from >= 0, "fromRound(round) needs round >= 0, got " + from);
        Records.require(until > from, "untilRound(round) needs a round after fromRound(" + from + "), got " + until);
        clients = clients.stream().sorted().toList();
    }

    /** The clients and rounds of any attack, without {@code onUpdates()}. */
    public static ScheduledAttack of(Attack attack) {
        if (attack instanceof OnUpdates updates) return of(updates.attack());
        return attack instanceof ScheduledAttack given
                ? given
                : new ScheduledAttack(attack, List.of(), 0, Integer.MAX_VALUE, false);
    }

    /** The attack with another part of its schedule, in its simplest form. */
    static <T> Change<Attack, T> with(Attack attack, Component<ScheduledAttack, T> component) {
        return value -> {
            ScheduledAttack changed = Change.of(of(attack), component).to(value);
            Attack simplest =
                    changed.clients.isEmpty() && !changed.timed() && !changed.models ? changed.attack : changed;
            return attack instanceof OnUpdates ? simplest.onUpdates() : simplest;
        };
    }

    @Override
    public Attack onUpdates() {
        return new OnUpdates(with(this, ScheduledAttack::models).to(false));
    }

    /** Whether there are rounds without the attack. */
    public boolean timed() {
        return from > 0 || until < Integer.MAX_VALUE;
    }

    /** Whether the attackers attack in a round. */
    public boolean activeIn(int round) {
        return from <= round && round < until;
    }

    @Override
    public NDArray forge(NDArray own, NDArray honest, RandomGenerator random) {
        return attack.forge(own, honest, random);
    }

    @Override
    public NDArray forge(NDArray own, NDArray honest, NDArray start, RoundContext at) {
        return activeIn(at.round()) ? attack.forge(own, honest, start, at) : own;
    }
}
