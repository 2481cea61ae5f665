package grapevine.simulation.internal.rounds;

import java.util.BitSet;
import java.util.stream.IntStream;

/** The clients of which a server has received an upload. Nothing is saved: a resumed run decides its rounds again. */
final class Uploaders {
    private final Execution<?> run;
    private final BitSet arrived = new BitSet();
    private int rounds;

    Uploaders(Execution<?> run) {
        this.run = run;
    }

    /** Those among some clients, after the rounds so far; without a server, all of them. */
    synchronized IntStream among(int... clients) {
        if (!run.plan.served()) return IntStream.of(clients);
        if (rounds > run.round()) { // the run was taken back
            rounds = 0;
            arrived.clear();
        }
        for (; rounds < run.round() && arrived.cardinality() < run.plan.clients(); rounds++)
            run.decide(rounds).delivery().arrivalsAt(0).forEach(arrived::set);
        return IntStream.of(clients).filter(arrived::get);
    }
}
