package grapevine.data;

import static grapevine.base.Records.require;

import grapevine.data.formats.FileTree;
import grapevine.data.formats.IndexFile;
import grapevine.data.io.Memory;
import grapevine.data.privacy.RowWise;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * The split in a JSON file with a list of indices per client, so that programs in other languages train on the same one.
 *
 * <pre>{@code
 *   IndexPartition.write(Experiment.ring(8).dirichlet(0.1).partition(), Path.of("split.json"));
 *   Experiment.ring(8).partition(new IndexPartition(Path.of("split.json")))
 * }</pre>
 *
 * <p>The file has {@code [[0, 2], [1, 3]]} or {@code {"0": [0, 2], "1": [1, 3]}}. Indices count the training examples
 * from 0, in the order in which {@link Npz#write} writes them. Lists may overlap and leave examples out.
 *
 * <p>Numbered keys are sorted, and other keys keep their order. If the source has its own test data, the indices follow
 * the order of its training file; otherwise they follow the order after the test split. {@code centralized()} trains on
 * the union of the lists. The file may be compressed as {@code .gz}.
 *
 * @param file the JSON file; if it has changed, it is read again
 */
public record IndexPartition(Path file) implements Partition, RowWise {

    /**
     * Checks the value; the file is read when the data are split.
     *
     * @throws IllegalArgumentException if it is null
     */
    public IndexPartition {
        require(file != null, "IndexPartition(file) needs a file, got null");
    }

    /**
     * Writes the indices of each client, such as {@code experiment.partition()}, completely or not at all.
     *
     * @return the partition in that file
     * @throws IllegalArgumentException if a client has no index, or a negative one
     * @throws java.io.UncheckedIOException if the file cannot be written
     */
    public static IndexPartition write(List<int[]> indices, Path file) {
        IndexFile.write(indices, file);
        return new IndexPartition(file);
    }

    @Override
    public int dealt(int clients, int examples) {
        int listed = lists().size();
        require(
                listed == clients,
                file.getFileName() + " needs a list for each of " + clients + " clients, got " + listed
                        + "; use a graph of " + listed + " clients");
        return lists(examples).stream().mapToInt(list -> list.length).sum();
    }

    @Override
    public List<int[]> split(int[] labels, int[] sizes, RandomGenerator random) {
        require(
                Arrays.equals(sizes, Imbalance.equal(sizes.length, dealt(sizes.length, labels.length))),
                "IndexPartition(file) needs the client sizes of its file, got others; leave imbalance(beta) out");
        return lists().stream().map(int[]::clone).toList();
    }

    @Override
    public int[] pooled(int examples) {
        return lists(examples).stream()
                .flatMapToInt(Arrays::stream)
                .distinct()
                .sorted()
                .toArray();
    }

    @Override
    public String checksum() {
        return DigestUtils.sha256Hex(Arrays.deepToString(lists().toArray())).substring(0, 16);
    }

    private List<int[]> lists() {
        return Memory.recall(List.of(this, FileTree.state(List.of(file))), () -> IndexFile.read(file));
    }

    private List<int[]> lists(int examples) {
        List<int[]> lists = lists();
        int highest = lists.stream().flatMapToInt(Arrays::stream).max().orElseThrow();
        require(
                highest < examples,
                file.getFileName() + " needs indices of the training examples, 0 .. " + (examples - 1) + ", got "
                        + highest
                        + "; test examples do not count, and Npz.write(data, file) writes the others in their order");
        return lists;
    }

    /**
     * What each client keeps of its list while a sweep holds examples out to choose learning rates.
     *
     * @param partition whose indices count all training examples
     * @param validation which leaves some of them out and reorders the others
     */
    public record Remainder(IndexPartition partition, HeldOut validation) implements Partition, RowWise {
        /** The index that each remaining example had before. */
        @Override
        public int[] groups(Dataset dataset) {
            return validation.positions(validation.source().load()).get(1);
        }

        @Override
        public int dealt(int clients, int examples) {
            return partition.dealt(clients, all().size());
        }

        @Override
        public List<int[]> split(int[] labels, int[] sizes, RandomGenerator random) {
            int[] now = new int[all().size()];
            Arrays.fill(now, -1);
            for (int k = 0; k < labels.length; k++) now[labels[k]] = k;
            List<int[]> shares = partition.split(all().labels(), sizes, random).stream()
                    .map(list -> Arrays.stream(list)
                            .map(k -> now[k])
                            .filter(k -> k >= 0)
                            .toArray())
                    .toList();
            for (int i = 0; i < shares.size(); i++)
                require(
                        shares.get(i).length > 0,
                        "choosing a learning rate needs examples that are not held out for every client, got none for client "
                                + i);
            return shares;
        }

        @Override
        public int[] pooled(int examples) {
            int[] listed = partition.pooled(all().size()),
                    before = validation.positions(validation.source().load()).get(1);
            return IntStream.range(0, before.length)
                    .filter(k -> Arrays.binarySearch(listed, before[k]) >= 0)
                    .toArray();
        }

        @Override
        public String checksum() {
            return partition.checksum();
        }

        private Samples all() {
            return validation.source().load().train();
        }
    }
}
