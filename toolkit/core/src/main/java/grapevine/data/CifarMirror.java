package grapevine.data;

import grapevine.base.files.HeldFiles;
import grapevine.data.io.Archive;
import grapevine.data.io.Download;
import grapevine.data.io.Failover;
import grapevine.data.io.HubEndpoint;
import grapevine.data.io.PublishedFiles;
import grapevine.data.io.Reading;
import grapevine.data.io.Remote;
import grapevine.data.io.TimeBudget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.commons.io.file.PathUtils;

/**
 * The second source of a CIFAR data set: its copy on Hugging Face, from which the official binary files are rebuilt.
 * Each rebuilt file gets its name by its SHA-256. So the copy may hold whole batches in any order, and any other
 * difference is refused. A result therefore never depends on the source.
 *
 * <p>It is tried if the first source fails, or if that one's speed over the last 15 seconds leaves more than five
 * minutes. Its first use also fetches DuckDB. Of the hub's variables only {@code HF_ENDPOINT} applies, and no token is
 * sent.
 *
 * @param folder where the official files belong in the data folder
 * @param repository the path of the Parquet files' folder on the hub, at a fixed commit
 * @param labels the columns whose values come before the pixels of a record
 * @param names by column, the SHA-256 of the official class names, each on a line, if they are read from a file
 * @param splits the Parquet files
 */
record CifarMirror(
        String folder, String repository, List<String> labels, Map<String, String> names, List<Split> splits) {

    /**
     * One Parquet file.
     *
     * @param name "train" or "test"
     * @param rowsPerFile the number of examples in each official file
     * @param files the names of the official files, by their SHA-256
     */
    record Split(String name, int rowsPerFile, Map<String, String> files) {}

    /**
     * See {@link PublishedFiles#compare}. Training files are told by their size, since complete copies in another order
     * give the same data after {@link CanonicalOrder}.
     *
     * @param training the names of the training files that are read
     * @param rows of each of them
     */
    List<String> deviations(Stream<String> training, int rows) {
        Map<String, String> checksums = new HashMap<>();
        training.forEach(name -> checksums.put(name, PublishedFiles.size(rows * (labels.size() + 3L * 32 * 32))));
        splits.get(1).files().forEach((sum, name) -> checksums.put(name, "SHA-256:" + sum));
        return PublishedFiles.compare(DataFolder.path(), folder.substring(0, folder.indexOf('/')), checksums);
    }

    /** Completes the folder from the official archive, or from this copy if that fails or exceeds the budget. */
    void provide(Remote official, TimeBudget budget, BooleanSupplier complete) {
        Path target = DataFolder.path().resolve(folder), archive = target.resolveSibling(official.file());
        Path scratch = target.resolveSibling("mirror.part");
        Failover.Fetch first = limit -> DataFolder.fetchAndUnpack(official, archive, Map.of(), limit);
        Failover.Fetch second = limit -> Archive.move(rebuild(official, scratch, limit), target);
        DataFolder.provide(official, archive, complete, () -> {
            // An archive that the user has put there is also used offline, where no other source may be asked.
            Failover.fetch(official.name(), budget, Files.exists(archive) ? List.of(first) : List.of(first, second));
            HeldFiles.delete(Download.partOf(archive));
            if (Files.exists(scratch)) PathUtils.deleteDirectory(scratch);
        });
    }

    /** A folder with all official files. The downloads stay in the scratch folder, so that a later call goes on. */
    private Path rebuild(Remote official, Path scratch, TimeBudget budget) throws IOException {
        Path rebuilt = Files.createDirectories(scratch.resolve("rebuilt"));
        for (Split split : splits) {
            Remote remote = new Remote(official.name(), official.terms(), "", official.megabytes(), address(split));
            Path parquet = scratch.resolve(remote.file());
            if (!Files.exists(parquet)) new Download(remote).to(parquet, budget);
            try {
                decode(split, parquet, rebuilt);
            } catch (IllegalStateException noDuckDb) {
                throw new IOException(
                        "no reader for the copy on Hugging Face (" + noDuckDb.getMessage() + ")", noDuckDb);
            } catch (IOException e) {
                if (Thread.currentThread().isInterrupted()) throw e;
                PathUtils.deleteDirectory(scratch);
                throw new IOException("no usable file from " + address(split) + " (" + Reading.reason(e) + ")", e);
            }
        }
        return rebuilt;
    }

    private String address(Split split) {
        return HubEndpoint.of(System.getProperty("HF_ENDPOINT", System.getenv("HF_ENDPOINT"))) + "/datasets/"
                + repository + "/" + split.name() + "-00000-of-00001.parquet";
    }

    private void decode(Split split, Path parquet, Path rebuilt) throws IOException {
        Map<String, String> missing = new HashMap<>(split.files());
        List<Path> batches = IntStream.range(0, missing.size())
                .mapToObj(k -> parquet.resolveSibling("batch-" + k))
                .toList();
        CifarParquet.decode(parquet, labels, split.rowsPerFile(), batches);
        for (Path batch : batches) {
            String name = missing.remove(new DigestUtils("SHA-256").digestAsHex(batch));
            if (name == null) throw new IOException("its examples or their order differ from the official ones");
            HeldFiles.move(batch, rebuilt.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        }
        for (Map.Entry<String, String> column : names.entrySet()) {
            String lines = CifarParquet.classNames(parquet, column.getKey());
            if (!DigestUtils.sha256Hex(lines).equals(column.getValue()))
                throw new IOException("its class names differ from the official ones");
            Files.writeString(rebuilt.resolve(column.getKey() + "_names.txt"), lines);
        }
    }
}
