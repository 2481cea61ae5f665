package grapevine.simulation;

import grapevine.base.Records;
import grapevine.core.Attack;
import grapevine.core.RandomStreams;
import grapevine.core.ScheduledAttack;
import grapevine.simulation.plan.ByzantineClients;
import java.util.BitSet;
import java.util.List;

/**
 * Byzantine clients, drawn by the seed unless the attack names them.
 *
 * @param clients their number, >= 1
 * @param attack what they send
 */
public record Attackers(int clients, Attack attack) {

    public Attackers {
        if (clients < 1)
            throw new IllegalArgumentException("attack(clients, attack) needs clients >= 1, got " + clients);
        if (attack == null) throw new IllegalArgumentException("attack(clients, attack) needs an attack, got null");
        Records.require("attack(clients, attack)", attack, "Attack");
        List<Integer> named = ScheduledAttack.of(attack).clients();
        Records.require(
                named.isEmpty() || named.size() == clients,
                "attack(clients, attack) needs as many clients as the attack names, got " + clients + " and " + named);
    }

    /** The attack itself, whether it forges models or updates. */
    public Attack underlying() {
        return byzantine().underlying();
    }

    /** These attackers in all rounds. */
    Attackers always() {
        return new Attackers(clients, attack.fromRound(0).untilRound(Integer.MAX_VALUE));
    }

    /** The attackers among n clients. */
    public BitSet among(int n, RandomStreams streams) {
        return byzantine().among(n, streams);
    }

    ByzantineClients byzantine() {
        return new ByzantineClients(clients, attack);
    }
}
