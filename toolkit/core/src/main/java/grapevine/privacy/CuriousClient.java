package grapevine.privacy;

import grapevine.charts.Chart;
import grapevine.charts.Pictures;
import java.util.List;
import tech.tablesaw.api.Table;

/**
 * What an honest-but-curious client can find out about the others; {@code run.curiousClient(client)} gives one.
 *
 * <pre>{@code
 *   Experiment.ring(8).consensusOnly().run(3).curiousClient(0).values();   // the numbers of six others
 *   Experiment.ring(8).run(1).curiousClient(0).images(1);                  // a neighbour's training images
 * }</pre>
 *
 * <p>It follows the protocol, and uses only its own model, the messages that it received, and the public settings, such as
 * the graph and weights of each round. With a server, the server is the curious one, whichever client is named. The truth
 * serves only to score the results and to show them.
 *
 * <p>Each answer comes from a copy that repeats the run as far as needed, and is kept. Rounds that the run does later do not
 * count. An attack that fails or is refused proves no safety, since a better one may succeed.
 *
 * <p>The values are reconstructed as in El Mrini, Cyffers, Bellet, <a href="https://arxiv.org/abs/2402.10001">Privacy
 * Attacks in Decentralized Learning</a>, ICML 2024. {@code docs/how-to/leakage.md} explains both attacks.
 *
 * <p>Both attacks need synchronous rounds, honest clients and messages without delay. The attack on values takes up to
 * 1,000 clients and a million numbers, and refuses training options, defences, {@code gossipUntil}, faults other than
 * duplicates, and forks that change a setting.
 *
 * <p>The attack on images needs one class for each image, and a dense first layer with a bias. It takes {@code
 * GossipSgd} in its default order, {@code DFedSam}, {@code ParallelSgd}, {@code FedAvg}, {@code FedProx}, {@code
 * FedNova} and {@code DpFedAvg}, whose server sees the updates without noise. Only in round 1, it also takes {@code
 * Scaffold}, {@code D2}, {@code PushSum}, {@code QuasiGlobalMomentum}, {@code Momentum} without a reset, {@code TopK}
 * and {@code Choco}. It refuses augmentations, local layers and your own optimizers. It separates at most 128 images,
 * which takes about ten seconds.
 */
public interface CuriousClient {

    /**
     * The other clients whose initial values its messages determine, in a run that averages by gossip. This is decided
     * without rounding.
     *
     * @throws IllegalArgumentException unless the task is {@code Agreement}, the algorithm gossip SGD, and the rounds
     *     synchronous and without faults
     */
    List<Integer> exposed();

    /**
     * Its estimate of each client's initial value, beside the true one. The other columns are:
     *
     * <ul>
     *   <li>{@code hops}: the fewest links from that client to the curious one;
     *   <li>{@code result}: {@code exposed}; {@code exposed, but blurred}, if the value is determined but the messages
     *       have too few digits to compute it; or {@code not determined};
     *   <li>{@code after round}: the first round after which the value is determined;
     *   <li>{@code uncertainty}: the expected error as a share of the standard deviation of independent values, so 1 if
     *       nothing is known;
     *   <li>{@code coordinate}, if a value has several numbers, each of which then has a row.
     * </ul>
     *
     * @throws IllegalArgumentException as for {@link #exposed()}
     */
    Table values();

    /**
     * Draws the links that were used, and colours the clients by their result in {@link #values()}.
     *
     * @throws IllegalArgumentException as for {@link #exposed()}
     */
    Chart valuesChart();

    /** The {@link #images(int, int)} from the first message that it received from this sender. */
    Pictures images(int sender);

    /**
     * Up to ten training images that a sender used in a round, and below each the most similar image that was recovered from
     * its message, labelled with their correlation.
     *
     * @param round from 1. The receiver must have the model that the sender started from: in round 1, at a server, or on a
     *     complete graph
     * @throws IllegalArgumentException if it has not, if no message came, if the batch was empty, if the model's first layer
     *     is not dense, or if the message is not known to be linear in the round's gradients
     */
    Pictures images(int sender, int round);

    /** The {@link #imageScores(int, int)} of the first message that it received from this sender. */
    Table imageScores(int sender);

    /**
     * A row for each training image that a sender used in a round. {@code correlation} is that with the most similar
     * recovered image. {@code control} is the mean of the same score over up to 50 images of the same class that were not
     * used. If the message tells nothing about the images themselves, the two columns have about the same mean.
     *
     * @throws IllegalArgumentException as for {@link #images(int, int)}
     */
    Table imageScores(int sender, int round);
}
