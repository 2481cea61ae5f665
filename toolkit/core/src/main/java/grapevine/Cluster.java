package grapevine;

import grapevine.base.files.FileNames;
import grapevine.lab.clusters.JobFile;
import grapevine.lab.clusters.SparkModule;
import grapevine.lab.setup.Arguments;
import grapevine.lab.trials.SentJobs;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Other machines that do the runs of a {@link Sweep}, as in {@code sweep.on(Cluster.spark("spark://head:7077"))}. The
 * results are the same as on one machine.
 */
public interface Cluster {

    /**
     * Does jobs, in any order. After an interrupt, it cancels them and returns.
     *
     * @param ready gives the jobs that can be done now; further ones may depend on their answers, and none are left if it
     *     gives none
     * @param answered is told the position of a job in the last list and what {@link #answer} returned for it, on the
     *     thread that called this method
     */
    void run(Supplier<List<byte[]>> ready, BiConsumer<Integer, String> answered);

    /**
     * Apache Spark, with one run per processor core.
     *
     * @param master the address of its master, such as {@code spark://head:7077}; or {@code local-cluster[2,1,2048]},
     *     which starts two processes with one core and 2048 MB each on this machine
     */
    static Cluster spark(String master) {
        return SparkModule.on(Arguments.required("Cluster.spark", master), Cluster.class);
    }

    /**
     * A file of jobs for schedulers such as Slurm: {@code ./lab job FILE N} does the N-th of them, on any machine that
     * sees the file. The sweep prints the commands; then run the same cell again.
     */
    static Cluster file(Path file) {
        return new JobFile(Arguments.required("Cluster.file", file), Contender.FUNCTIONS)::run;
    }

    /** As {@link #file(Path)}, by the file's name: {@code file("sweep.jobs")}. */
    static Cluster file(String file) {
        return file(FileNames.path("file(file)", file));
    }

    /** Does a job here. */
    static String answer(byte[] job) {
        return SentJobs.answer(job, Contender.FUNCTIONS);
    }
}
