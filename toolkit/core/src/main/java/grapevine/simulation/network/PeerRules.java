package grapevine.simulation.network;

import grapevine.channel.Availability;
import grapevine.channel.Channel;
import grapevine.channel.Timing;
import grapevine.core.LinkAttack;
import grapevine.core.traits.MixedArchitectures;
import grapevine.graph.SamplingProtocol;
import grapevine.simulation.plan.RunPlan;
import grapevine.simulation.plan.TrainingSettings;

/** Refuses the settings that real peers cannot have. A simulation of their first rounds finds the algorithms and attacks. */
public final class PeerRules {

    private PeerRules() {}

    public static void check(RunPlan plan) {
        String simulate = "leave it out, or simulate the experiment with run(rounds)";
        TrainingSettings training = plan.training();
        if (plan.clients() < 2) throw refusal("several clients", "centralized()", simulate);
        if (plan.served() || plan.mixing().graphs() instanceof SamplingProtocol)
            throw refusal("a graph without a server", "a server", "Experiment.complete(clients) links all clients");
        if (MixedArchitectures.in(plan.task())) throw refusal("one architecture", "model(architectures)", simulate);
        if (plan.attackers() != null && plan.attackers().underlying() instanceof LinkAttack)
            throw refusal("attackers that send all neighbours the same", "a LinkAttack", simulate);
        if (plan.pairwise()) throw refusal("synchronous rounds", "pairwise exchanges", simulate);
        if (!plan.timing().equals(new Timing()))
            throw refusal("no simulated durations, since their time is real", "timing(...)", simulate);
        if (plan.channel().compress() != null)
            throw refusal("plain messages, since they send every number", "compress(...)", simulate);
        if (!plan.channel().equals(new Channel()))
            throw refusal("no simulated faults, since their links are real", "channel(...)", simulate);
        if (!plan.mixing().availability().equals(new Availability()))
            throw refusal("no simulated absences, since they fail for real", "availability(...)", simulate);
        if (training.gossipsOn())
            throw refusal(
                    "a fixed number of exchanges, since none of them sees all models", "gossipUntil(V)", simulate);
    }

    public static IllegalArgumentException refusal(String needed, String got, String remedy) {
        return new IllegalArgumentException("real peers need " + needed + ", got " + got + "; " + remedy);
    }

    static IllegalArgumentException chosenMessages(RunPlan plan, String does) {
        return refusal(
                "messages of one size to all neighbours, since each waits for those",
                plan.algorithm().getClass().getSimpleName() + ", which " + does,
                "use mix or received, or simulate the experiment with run(rounds)");
    }
}
