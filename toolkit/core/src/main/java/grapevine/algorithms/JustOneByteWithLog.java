package grapevine.algorithms;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import grapevine.algorithms.internal.SlopeLog;
import grapevine.core.Algorithm;
import grapevine.core.MessageKind;
import grapevine.core.Messages;
import grapevine.core.Messages.Message;
import grapevine.core.Promise;
import grapevine.core.Round;
import grapevine.core.traits.Condition;
import grapevine.core.traits.Guarantee;
import grapevine.core.traits.NoAbsentLosses;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Just One Byte for clients that join late or leave for a while: they replay the bytes that they have missed, and reach
 * the others' model to the last bit.
 *
 * <pre>{@code
 *   Experiment.complete(5).model("softmax").availability(a -> a.churn(0.1)).algorithm(new JustOneByteWithLog()).run(20)
 * }</pre>
 *
 * <p>The steps are those of {@link JustOneByte}, and each client logs the bytes of its last rounds. A client that has
 * missed rounds tells its neighbours the first of them. The neighbour that is furthest ahead answers with its log from
 * there on, and the client repeats these steps with directions from the shared seed, before its own step of this round.
 * If the log does not reach back far enough, or lacks the client's last step, the answer is the model itself.
 *
 * <p>Per round: as {@link JustOneByte}. Per return: 4 bytes to each neighbour, and an answer of n S + 8 bytes for each
 * missed round, of which 8 are the learning rate. Nobody catches up with a server, with local steps or in pairwise exchanges.
 *
 * <p>See {@link JustOneByte} for the paper. Differs: a machine that joins there always downloads the weights, as here
 * with {@code memory(0)}.
 *
 * @param learningRate eta, > 0
 * @param distance eps, > 0
 * @param directions S, >= 1
 * @param seed the shared seed of the directions
 * @param memory the most missed rounds that a client can replay, >= 0
 */
@Guarantee(
        to = Guarantee.EQUAL_MODELS,
        unless = {
            Condition.DROPS,
            Condition.REORDERING,
            Condition.STALENESS,
            Condition.DELAY,
            Condition.ROUNDING,
            Condition.ERROR_FEEDBACK,
            Condition.LOST_UPLOADS,
            Condition.PARTITIONS,
            Condition.CHANGING_GRAPH,
            Condition.PAIRS,
            Condition.LOCAL_STEPS,
            Condition.SPARSE_GRAPH,
            Condition.DIFFERENT_STARTS
        })
public record JustOneByteWithLog(double learningRate, double distance, int directions, long seed, int memory)
        implements Algorithm<JustOneByteWithLog.State>, NoAbsentLosses {
    private static final double MOST_BYTES = 1e9;

    /**
     * The models and the logs.
     *
     * @param models X, shape (n, d)
     * @param log the bytes of each client's last rounds, shape (n, (memory + 1) (n S + 8))
     * @param logged the first round in each client's log, and the first after it, shape (n, 2)
     */
    public record State(NDArray models, NDArray log, NDArray logged) implements Algorithm.State {}

    public JustOneByteWithLog {
        Hyperparameters.positive("JustOneByteWithLog", "learningRate", learningRate);
        Hyperparameters.positive("JustOneByteWithLog", "distance", distance);
        require(directions >= 1, "JustOneByteWithLog(directions) needs directions >= 1, got " + directions);
        require(memory >= 0, "JustOneByteWithLog(memory) needs memory >= 0, got " + memory);
    }

    /** Uses distance 0.01, 8 directions, seed 0, and a log of 100 rounds. */
    public JustOneByteWithLog(double learningRate) {
        this(learningRate, 0.01, 8, 0, 100);
    }

    /** Uses learningRate 0.1. */
    public JustOneByteWithLog() {
        this(0.1);
    }

    /** A copy whose clients can replay up to this many missed rounds; after more, they download the model. */
    public JustOneByteWithLog memory(int rounds) {
        return new JustOneByteWithLog(learningRate, distance, directions, seed, rounds);
    }

    /** Clients that start with different models never agree, and one that downloads a model moves their mean. */
    @Override
    public Set<Promise> promises() {
        return Set.of(Promise.CONSENSUS_STAYS);
    }

    @Override
    public boolean draws() {
        return true;
    }

    @Override
    public State init(NDArray X0) {
        long n = X0.size(0), width = SlopeLog.width(n, directions);
        require(
                (memory + 1.0) * width * n <= MOST_BYTES,
                "JustOneByteWithLog needs logs of at most 1 GB in all, got " + n + " logs of " + memory
                        + " rounds with " + width + " bytes each; choose a smaller memory(rounds)");
        long size = (memory + 1) * width;
        NDManager manager = X0.getManager();
        return new State(
                X0,
                manager.create(
                        ByteBuffer.allocate((int) (n * size)), new Shape(n, size), DataType.INT8), // MXNet lacks zeros
                manager.zeros(new Shape(n, 2), DataType.INT32));
    }

    private JustOneByte steps() {
        return new JustOneByte(learningRate, distance, directions, seed);
    }

    @Override
    public State step(State state, Round round) {
        int[] clients = round.messages().active(), logged = state.logged().toIntArray();
        int n = round.messages().clients(),
                t = round.local().t(),
                size = (int) state.log().size(1);
        ByteBuffer bytes = ByteBuffer.wrap(state.log().toByteArray().clone());
        List<SlopeLog> logs = IntStream.range(0, clients.length)
                .mapToObj(
                        i -> new SlopeLog(bytes.slice(i * size, size), n, directions, logged[2 * i], logged[2 * i + 1]))
                .toList();
        NDArray X = caughtUp(state.models(), logs, round.messages(), t);
        List<JustOneByte.Slopes> slopes = steps().exchange(X, round);
        for (int i = 0; i < clients.length; i++) {
            byte[][] codes = new byte[n][];
            for (int j = 0; j < clients.length; j++)
                codes[clients[j]] = slopes.get(i).codes()[j];
            logs.get(i).put(t, new SlopeLog.Entry(round.scheduled(learningRate), codes));
        }
        int[] spans = logs.stream()
                .flatMapToInt(log -> IntStream.of(log.from(), log.to()))
                .toArray();
        return new State(
                steps().stepped(X, slopes, round),
                X.getManager().create(bytes, state.log().getShape(), DataType.INT8),
                X.getManager().create(spans, state.logged().getShape()));
    }

    /** The models after those who have missed rounds have asked for them. */
    private NDArray caughtUp(NDArray X, List<SlopeLog> logs, Messages messages, int t) {
        int n = messages.clients();
        if (logs.size() < n
                || IntStream.range(0, n).allMatch(i -> messages.outNeighbors(i).isEmpty())) return X;
        List<List<Message>> requests = messages.named("first missed round")
                .send(
                        i -> logs.get(i).to() < t ? messages.outNeighbors(i) : List.of(),
                        (i, j) -> new NDList(
                                X.getManager().create(new int[] {logs.get(i).to()})));
        int[][] next = new int[n][n]; // the first round that j lacks, as far as i knows
        for (int i = 0; i < n; i++) {
            Arrays.fill(next[i], t);
            next[i][i] = Math.min(t, logs.get(i).to()); // local steps have logged t already
            for (Message request : requests.get(i))
                next[i][request.sender()] = (int) Math.max(0, Math.min(t, request.number(0)));
        }
        List<List<Message>> answers = messages.named("missed rounds", MessageKind.MODEL)
                .send(
                        i -> served(i, next[i], messages),
                        (i, j) -> new NDList(logs.get(i)
                                .since(next[i][j], j)
                                .map(log -> X.getManager().create(log, new Shape(log.limit()), DataType.INT8))
                                .orElseGet(() -> X.get(i))));
        if (answers.stream().allMatch(List::isEmpty)) return X;
        double[][] models = Rows.of(X);
        for (int i = 0; i < n; i++) {
            if (answers.get(i).isEmpty() || logs.get(i).to() >= t) continue;
            NDArray answer = answers.get(i).get(0).part(0);
            if (answer.getDataType() == DataType.INT8) {
                NDArray x = Rows.array(new double[][] {models[i]}, X);
                replay(x, ByteBuffer.wrap(answer.toByteArray()), logs.get(i), t);
                models[i] = Rows.of(x)[0];
            } else {
                models[i] = Rows.of(answer.reshape(1, -1))[0];
                logs.get(i).restart(t);
            }
        }
        return Rows.array(models, X);
    }

    /** Whom client i answers: all who are behind it, if it is the first of those who are furthest ahead. */
    private static List<Integer> served(int i, int[] next, Messages messages) {
        boolean leads =
                messages.inNeighbors(i).stream().allMatch(j -> next[j] < next[i] || (next[j] == next[i] && j > i));
        return messages.outNeighbors(i).stream()
                .filter(j -> leads && next[j] < next[i])
                .toList();
    }

    /** Takes the steps of these entries in place, up to round t, and logs them. */
    private void replay(NDArray x, ByteBuffer entries, SlopeLog log, int t) {
        for (int missed = log.to(); missed < t && entries.hasRemaining(); missed++) {
            SlopeLog.Entry entry = log.read(entries);
            byte[][] codes = entry.codes();
            long senders = Arrays.stream(codes).filter(Objects::nonNull).count();
            for (int j = 0; j < codes.length; j++) {
                if (codes[j] == null) continue;
                var term = new JustOneByte.Term(missed, j, ByteBuffer.wrap(codes[j]), entry.learningRate() / senders);
                try (NDArray step = term.of(seed, x)) {
                    x.subi(step);
                }
            }
            log.put(missed, entry);
        }
    }
}
