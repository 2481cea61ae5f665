package grapevine.simulation;

import grapevine.base.Changeable;
import grapevine.channel.Channel;
import grapevine.channel.Timing;
import grapevine.core.Algorithm;
import grapevine.core.Consensus;
import grapevine.core.RandomStreams;
import grapevine.core.Subject;
import grapevine.core.Task;
import grapevine.graph.MixingMatrix;
import grapevine.simulation.cost.Durations;
import grapevine.simulation.plan.RunPlan;
import grapevine.simulation.plan.Timeline;

/**
 * Everything that defines a run; equal plans give equal numbers.
 *
 * @param algorithm what the clients do in a round
 * @param mixing who receives from whom, with what weight
 * @param task what they learn
 * @param ownsTask whether the task is closed with the run
 * @param channel what links do to messages
 * @param timing when clients compute and exchange, and how long that takes
 * @param consensus how clients merge what they receive, if the algorithm averages; null: by the weighted mean
 * @param attackers the Byzantine clients; null: none
 * @param training how clients learn in each round
 * @param observation what is measured
 * @param streams the source of all randomness
 * @param engine the name of the DJL engine
 * @param subject its description in charts
 */
public record Plan(
        Algorithm<?> algorithm,
        Mixing mixing,
        Task task,
        boolean ownsTask,
        Channel channel,
        Timing timing,
        Consensus consensus,
        Attackers attackers,
        Training training,
        Observation observation,
        RandomStreams streams,
        String engine,
        Subject subject)
        implements Changeable<Plan> {

    /** Default settings on a fixed graph, with seed 0. */
    public Plan(Algorithm<?> algorithm, MixingMatrix mixing, Task task, String engine) {
        this(
                algorithm,
                new Mixing(mixing),
                task,
                true,
                new Channel(),
                new Timing(),
                null,
                null,
                new Training(),
                new Observation(),
                new RandomStreams(0),
                engine,
                Subject.NONE);
    }

    /** Rejects a task and a graph of different sizes, and whatever the algorithm rejects. */
    public Plan {
        int clients = mixing.usual().topology().clients();
        if (task.clients() != clients)
            throw new IllegalArgumentException("a run needs as many clients in the task as in the topology, got "
                    + task.clients() + " and " + clients);
        algorithm.check(mixing.usual());
        training.check(algorithm);
        training.settings().check(task);
    }

    /** The plan as the simulation's machinery reads it. */
    RunPlan forRun() {
        return new RunPlan(
                algorithm,
                mixing.schedule().with(Timeline.of(mixing.schedule(), timing, Durations.chosen(timing, channel))),
                task,
                channel,
                timing,
                consensus,
                attackers == null ? null : attackers.byzantine(),
                training.settings(),
                observation.draws() != null,
                streams,
                engine);
    }
}
