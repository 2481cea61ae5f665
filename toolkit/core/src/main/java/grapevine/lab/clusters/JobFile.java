package grapevine.lab.clusters;

import static grapevine.base.Records.require;

import grapevine.base.Notice;
import grapevine.base.files.WholeFile;
import grapevine.checkpoint.parts.KeptCopies;
import grapevine.data.io.FileLocks;
import grapevine.lab.store.JobContents;
import grapevine.lab.store.JobParcel;
import grapevine.lab.store.Parcel;
import grapevine.lab.store.RunResult;
import grapevine.lab.trials.Machines;
import grapevine.lab.trials.OwnFunctions;
import grapevine.lab.trials.SentJobs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Jobs in a file, which a scheduler starts one by one, and their answers in a folder beside it. */
public record JobFile(Path file, OwnFunctions functions) implements Machines {

    @Override
    public void run(Supplier<List<byte[]>> ready, BiConsumer<Integer, String> answered) {
        try {
            Answers answers = new Answers(file);
            List<byte[]> jobs = ready.get();
            while (take(jobs, ready, answers, answered)) jobs = ready.get();
            if (jobs.isEmpty()) return;
            List<ByteBuffer> waiting = jobs.stream().map(ByteBuffer::wrap).toList();
            FileLocks.update(file, () -> write(waiting));
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "Cluster.file(path) needs a place that can be written, got " + file + ": " + e, e);
        }
    }

    /** Puts the jobs into the file, and prints how to do them. */
    private void write(List<ByteBuffer> waiting) throws IOException {
        if (JobFileMerge.isForeign(file)) Notice.KEPT_COPY.print(new KeptCopies(file).keepUnknown());
        List<ByteBuffer> all = JobFileMerge.merged(file, waiting);
        byte[] packed = Parcel.pack(all.stream().map(ByteBuffer::array).toArray());
        WholeFile.write(file, beside -> Files.write(beside, packed));
        Set<ByteBuffer> unanswered = Set.copyOf(waiting);
        List<Integer> numbers = IntStream.range(0, all.size())
                .filter(n -> unanswered.contains(all.get(n)))
                .boxed()
                .toList();
        System.out.println(JobCommands.instructions(file, all.size(), numbers));
    }

    /** Hands over the answers that are there, and returns whether there are any. */
    private boolean take(
            List<byte[]> jobs, Supplier<List<byte[]>> ready, Answers answers, BiConsumer<Integer, String> answered)
            throws IOException {
        boolean some = false;
        for (int k = 0; k < jobs.size(); k++) {
            JobParcel job = JobParcel.of(jobs.get(k));
            int position = k;
            Supplier<Optional<JobContents>> contents = () ->
                    ready instanceof JobContents.Ready known ? Optional.of(known.contents(position)) : Optional.empty();
            Optional<String> answer = answers.find(job, contents, () -> SentJobs.unpack(job, functions));
            if (answer.isEmpty()) continue;
            answered.accept(k, answer.get());
            some = true;
        }
        return some;
    }

    /**
     * Does a job and writes its answer; returns its failure, or null.
     *
     * @param worker is {@code Cluster::answer}
     */
    public static RunResult.Failure work(Path file, int n, Function<byte[], String> worker) throws IOException {
        require(Files.exists(file), "job needs a file that Cluster.file(path) wrote, got " + file);
        Object[] jobs = Parcel.unpack(Files.readAllBytes(file));
        require(n < jobs.length, "job needs N in 0 .. " + (jobs.length - 1) + ", got " + n);
        byte[] job = (byte[]) jobs[n];
        String batch = Long.toString(Files.getLastModifiedTime(file).toMillis(), Character.MAX_RADIX);
        RunResult answer = RunResult.parse(worker.apply(job)).inBatch(batch); // the jobs that one cell has written
        new Answers(file).write(JobParcel.of(job), answer);
        return answer.failed();
    }
}
