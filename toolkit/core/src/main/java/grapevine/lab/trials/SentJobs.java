package grapevine.lab.trials;

import static grapevine.base.Records.require;

import grapevine.lab.code.CodeHash;
import grapevine.lab.keys.StoredKey;
import grapevine.lab.migration.OldData;
import grapevine.lab.setup.Setup;
import grapevine.lab.store.JobContents;
import grapevine.lab.store.JobParcel;
import grapevine.lab.store.RunIdentity;
import grapevine.lab.store.RunNoise;
import grapevine.lab.store.RunResult;
import grapevine.lab.tensorboard.RunFolder;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;

/** Packs a job for another machine, and does it there. */
public final class SentJobs {
    private SentJobs() {}

    /** What another machine needs. A function that no cell has defined is identified by what is sent. */
    public static JobContents contents(Job job) {
        Scoring scoring = job.scoring();
        Setup setup = scoring == null ? job.setup() : scoring.tested(job);
        Object function = scoring == null ? null : scoring.function();
        StoredKey key = function == null || CodeHash.isFromCell(function)
                ? job.key()
                : StoredKey.unidentified(null, job.key().pieces());
        Setup sent = setup == null ? null : setup.with(Setup::engine).to(setup.runsOn());
        String data = setup == null ? null : RunNoise.forJob(setup);
        return new JobContents(
                key,
                RunIdentity.files(setup, function),
                scoring == null ? values(job, sent, data) : List.of(ClaimJob.of(job, sent, data)));
    }

    /** The last values are left out where they are the defaults. */
    private static List<Object> values(Job job, Setup sent, String data) {
        RunFolder folder = job.folder().get();
        int needed = !job.targets().isEmpty() ? 6 : folder != null ? 5 : job.budget() != Job.UNLIMITED ? 4 : 3;
        return Arrays.<Object>asList(
                        sent,
                        data,
                        job.rounds(),
                        job.budget(),
                        folder,
                        job.targets().toArray(String[]::new))
                .subList(0, needed);
    }

    /** A job that was sent here, with its own copy of the notebook's code. Rejects data that differ from the sender's. */
    public static Job unpack(JobParcel parcel, OwnFunctions functions) {
        Object[] parts = parcel.unpack();
        Job job = parts[0] instanceof ClaimJob claim ? claim.job(functions) : job(parts);
        if (job.setup() == null) return job;
        String checksum = RunNoise.checksumOfJob(job.data());
        Setup setup = OldData.find(job.setup(), checksum);
        String here = setup.learning().checksum();
        require(
                here.equals(checksum),
                "on(cluster) needs the same data on all machines, got the checksum " + here + " instead of "
                        + checksum);
        return job.with(Job::setup).to(setup);
    }

    private static Job job(Object[] values) {
        long budget = values.length > 3 ? (Long) values[3] : Job.UNLIMITED;
        RunFolder folder = values.length > 4 ? (RunFolder) values[4] : null;
        List<String> targets = values.length > 5 ? List.of((String[]) values[5]) : List.of();
        return new Job(
                "",
                (Setup) values[0],
                (String) values[1],
                (Integer) values[2],
                budget,
                0,
                () -> folder,
                targets,
                false,
                null);
    }

    /** Does a job that was sent here. Its failure is an answer, too. */
    public static String answer(byte[] bytes, OwnFunctions functions) {
        RunResult answer;
        try {
            answer = unpack(JobParcel.of(bytes), functions).run();
        } catch (CancellationException interrupted) {
            throw interrupted;
        } catch (RuntimeException | Error failure) {
            String text = failure.toString(), message = Objects.requireNonNullElse(failure.getMessage(), text);
            answer = new RunResult("", 0, null, null, new RunResult.Failure(text, message));
        }
        if (answer == null) throw new CancellationException("the job was cancelled");
        return RunResult.GSON.toJson(answer);
    }
}
