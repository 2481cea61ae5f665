package grapevine.combinations;

import grapevine.Experiment;
import grapevine.channel.Clocks;
import grapevine.channel.ExponentialTime;
import grapevine.channel.Stragglers;
import grapevine.channel.Times;
import grapevine.consensus.Bucketing;
import grapevine.core.Attack;
import grapevine.core.Compression;
import grapevine.core.Consensus;
import grapevine.core.Schedule;
import grapevine.core.TrainingOption;
import grapevine.graph.GraphSchedule;
import grapevine.graph.ServerWeights;
import grapevine.graph.Weights;
import java.util.function.IntUnaryOperator;

/** One call on an experiment. The name is the one that warnings use. */
record Option(String name, Object value) {

    /** The client that crashes or is slow. */
    static final int FAULTY = 1;

    /** Makes the call, in which client i has the number that {@code number} gives it. */
    Experiment applyTo(Experiment e, IntUnaryOperator number) {
        int faulty = number.applyAsInt(FAULTY);
        return switch (name) {
            case "staleness" -> e.channel(c -> c.staleness((int) value));
            case "delay" -> e.channel(c -> c.delay((int) value));
            case "drop" -> e.channel(c -> c.drop((double) value));
            case "reorder" -> e.channel(c -> c.reorder((double) value));
            case "duplicate" -> e.channel(c -> c.duplicate((double) value));
            case "flipBits" -> e.channel(c -> c.flipBits((double) value).checksums(true));
            case "corrupt" -> e.channel(c -> c.corrupt((double) value).checksums(true));
            case "compress" -> e.channel(c -> c.compress((Compression) value));
            case "bandwidth" -> e.channel(c -> c.bandwidth((double) value));
            case "churn" -> e.availability(a -> a.churn((double) value));
            case "away" -> e.availability(a -> a.away((int) value));
            case "split" -> e.availability(a -> a.split((int) value, (int) value + 4, faulty, number.applyAsInt(2)));
            case "crash" -> e.availability(a -> a.crash((int) value, faulty));
            case "asynchronous" -> e.timing(t -> t.clocks((Clocks) value));
            case "trigger" -> e.timing(t -> t.trigger((double) value));
            case "compute" -> e.timing(t -> t.compute(new Stragglers((Times) value, 3, faulty)));
            case "link" -> e.timing(t -> t.link((Times) value));
            case "graphs" -> e.graphs((GraphSchedule) value);
            case "mixing" ->
                e.mixing(value instanceof ServerWeights given ? renumbered(given, number) : (Weights) value);
            case "attack" -> e.attack(1, (Attack) value);
            case "consensus" -> e.consensus((Consensus) value);
            case "schedule" -> e.schedule((Schedule) value);
            case "localSteps" -> e.localSteps((int) value);
            case "trainWith" -> e.trainWith((TrainingOption) value);
            case "gossipUntil" -> e.gossipUntil((double) value);
            case "differentStarts" -> e.differentStarts();
            default -> throw new AssertionError("Bug: no option " + name);
        };
    }

    private static Weights renumbered(ServerWeights given, IntUnaryOperator number) {
        double[] weights = new double[given.weights().size()];
        for (int i = 0; i < weights.length; i++)
            weights[number.applyAsInt(i)] = given.weights().get(i);
        return new ServerWeights(weights);
    }

    /** Whether it picks clients or links by their numbers, as random draws do. */
    boolean usesClientNumbers() {
        return name.matches("drop|reorder|duplicate|flipBits|corrupt|churn|asynchronous|graphs|attack")
                || value instanceof ExponentialTime
                || value instanceof Bucketing;
    }
}
