package grapevine.studies.internal.claims;

import grapevine.base.stored.Persistent;
import grapevine.graph.GraphSchedule;
import grapevine.graph.Participants;
import grapevine.graph.Topology;
import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;

/** A server that does not learn of crashes, and so draws its participants among all clients. */
@Persistent("the saved runs of claims")
record UninformedParticipants() implements GraphSchedule {
    @Override
    public boolean served() {
        return true;
    }

    @Override
    public Topology at(int t, Topology whole, RandomGenerator random) {
        return new Participants().at(t, whole, random);
    }

    @Override
    public Topology at(int t, Topology whole, IntPredicate there, RandomGenerator random) {
        return at(t, whole, random);
    }
}
