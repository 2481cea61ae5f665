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
     * <p>Stop any Spark session of your own first, since a process can have only one. Spark must
     * accept Jackson 2.21, as Spark 4.3 does. After a run has killed its process four times, the
     * sweep stops, and keeps what is done.
     *
     * <p>Each sweep sends each machine 230 MB of jars, with PyTorch's library, and a process needs
     * about 800 MB of disk. The library is that for the platforms of the first workers that
     * connect, and only their Java is checked. Add any other, as in {@code %maven
     * ai.djl.pytorch:pytorch-native-cpu:jar:linux-aarch64:2.7.1}. Jars are sent as they are, so
     * compile your own with {@code --release 25}.
     *
     * <p>Arrays lie outside Java's heap. On YARN and Kubernetes, a process may take 2 GB more than
     * its heap, and the system property {@code spark.executor.memoryOverhead} allows more. For
     * GPUs, run {@code grapevine gpu} on each worker, as the user that runs Spark. The property
     * {@code spark.executorEnv.GRAPEVINE_NOISE_SECRET} names the workers' copy of your secret.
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
     *
     * <p>A job's exit status is 0 if its run ended or diverged, 1 if it failed, and 2 if the file
     * or the job does not exist. Waiting jobs keep their numbers, and a killed
     * one still waits. A relative name in your own code is looked for in the folder in which the
     * job starts.
     *
     * <p>For your own code, the notebook computes the first rounds of one job itself. If they
     * differ from its answer, all jobs have to be run again. If the new answers differ too, they
     * are used with a warning. After a change that the hash of your code cannot see, use another
     * file.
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
