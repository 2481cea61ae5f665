package grapevine;

import static grapevine.base.Records.require;

import grapevine.base.files.WholeFile;
import grapevine.base.stored.Persistent;
import grapevine.checkpoint.parts.KeptCopies;
import grapevine.data.io.FileLocks;
import grapevine.lab.clusters.Answers;
import grapevine.lab.clusters.JobCommands;
import grapevine.lab.clusters.JobFileMerge;
import grapevine.lab.store.JobContents;
import grapevine.lab.store.JobParcel;
import grapevine.lab.store.Parcel;
import grapevine.lab.store.SavedRuns;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Jobs in a file, which a scheduler starts one by one, and their answers in a folder beside it. */
@Persistent("the script lab, which starts it by name")
record JobFile(Path file) implements Cluster {

    @Override
    public void run(Supplier<List<byte[]>> ready, BiConsumer<Integer, String> answered) {
        try {
            Answers answers = new Answers(file);
            List<byte[]> jobs = ready.get();
            while (take(jobs, ready, answers, answered)) jobs = ready.get();
            if (jobs.isEmpty()) return;
            List<ByteBuffer> waiting = jobs.stream().map(ByteBuffer::wrap).toList();
            System.out.print(JobParcel.javaNeeds(jobs).note());
            FileLocks.update(file, () -> write(waiting));
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "Cluster.file(path) needs a place that can be written, got " + file + ": " + e, e);
        }
    }

    /** Puts the jobs into the file, and prints how to do them. */
    private void write(List<ByteBuffer> waiting) throws IOException {
        if (JobFileMerge.isForeign(file)) System.err.println(new KeptCopies(file).keepUnknown());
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
    private static boolean take(
            List<byte[]> jobs, Supplier<List<byte[]>> ready, Answers answers, BiConsumer<Integer, String> answered)
            throws IOException {
        boolean some = false;
        for (int k = 0; k < jobs.size(); k++) {
            JobParcel job = JobParcel.of(jobs.get(k));
            int position = k;
            Supplier<Optional<JobContents>> contents = () ->
                    ready instanceof JobContents.Ready known ? Optional.of(known.contents(position)) : Optional.empty();
            Optional<String> answer =
                    answers.find(job, contents, first -> Job.unpack(job).difference(first));
            if (answer.isEmpty()) continue;
            answered.accept(k, answer.get());
            some = true;
        }
        return some;
    }

    /** Does one job: {@code ./lab job FILE N}. Exits with 1 if its run fails; one that diverges is a result. */
    public static void main(String[] args) throws IOException {
        try {
            require(args.length == 2 && args[1].matches("\\d{1,9}"), "job needs FILE N, got " + List.of(args));
            SavedRuns.Failure failure = new JobFile(Path.of(args[0])).run(Integer.parseInt(args[1]));
            if (failure != null) {
                System.err.println("job " + args[1] + " failed: " + failure.text());
                System.exit(1);
            }
        } catch (IllegalArgumentException refused) {
            System.err.println(refused.getMessage());
            System.exit(2);
        }
        System.exit(0); // engines leave threads behind
    }

    /** Does a job and writes its answer; returns its failure, or null. */
    SavedRuns.Failure run(int n) throws IOException {
        require(Files.exists(file), "job needs a file that Cluster.file(path) wrote, got " + file);
        Object[] jobs = Parcel.unpack(Files.readAllBytes(file));
        require(n < jobs.length, "job needs N in 0 .. " + (jobs.length - 1) + ", got " + n);
        byte[] job = (byte[]) jobs[n];
        JobParcel.of(job).javaNeeds().requireHere("job " + n); // no answer, so it waits for another machine
        String batch = Long.toString(Files.getLastModifiedTime(file).toMillis(), Character.MAX_RADIX);
        SavedRuns.Whole answer =
                SavedRuns.Whole.parse(Job.answer(job)).inBatch(batch); // the jobs that one cell has written
        new Answers(file).write(JobParcel.of(job), answer);
        return answer.failed();
    }
}
