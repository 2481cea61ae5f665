package grapevine.simulation.plan;

import grapevine.core.Attack;
import grapevine.core.OnUpdates;
import grapevine.core.RandomStreams;
import grapevine.core.ScheduledAttack;
import java.util.BitSet;

/** Who attacks, and when. The components are those of the public record {@code Attackers}. */
public record ByzantineClients(int clients, Attack attack) {
    /** The attack itself, whether it forges models or updates. */
    public Attack underlying() {
        return unwrapped() instanceof ScheduledAttack some ? some.attack() : unwrapped();
    }

    private Attack unwrapped() {
        return attack instanceof OnUpdates updates ? updates.attack() : attack;
    }

    public boolean activeIn(int round) {
        return !(unwrapped() instanceof ScheduledAttack some) || some.activeIn(round);
    }

    /** The attackers among n clients. */
    public BitSet among(int n, RandomStreams streams) {
        var random = streams.of("attackers");
        BitSet drawn = new BitSet(n);
        if (unwrapped() instanceof ScheduledAttack some) some.clients().forEach(drawn::set);
        while (drawn.cardinality() < Math.min(clients, n)) drawn.set(random.nextInt(n));
        return drawn;
    }
}
