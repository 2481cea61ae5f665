package grapevine.spark;

import grapevine.Cluster;
import java.nio.file.Path;
import java.util.AbstractMap.SimpleImmutableEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map.Entry;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.apache.spark.api.java.JavaFutureAction;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.util.CollectionAccumulator;

/** Apache Spark, with one task per run. It is started for each sweep, and stopped at its end. */
public final class SparkCluster implements Cluster {
    private static final int INTERVAL = 200; // milliseconds between looks for answers
    private static final int OLDEST_JAVA = 25; // for which the toolkit is compiled

    private static Thread stopping = new Thread();

    private final String master;

    /** For tests: Spark does the runs one by one in this process, and starts no others. */
    SparkCluster() {
        master = Settings.IN_THIS_PROCESS;
    }

    /** @param master its address, such as {@code spark://head:7077} */
    public SparkCluster(String master) {
        if (master.matches("local(\\[.*)?"))
            throw new IllegalArgumentException("Cluster.spark(master) needs processes of their own, got " + master
                    + "; local-cluster[2,1,2048] starts two");
        this.master = master;
    }

    @Override
    public void run(Supplier<List<byte[]>> ready, BiConsumer<Integer, String> answered) {
        List<byte[]> jobs = ready.get();
        if (jobs.isEmpty()) return;
        try {
            stopping.join(); // Java can have one Spark at a time
            System.out.println(jobs.size() + (jobs.size() == 1 ? " run is" : " runs are") + " ready for " + master
                    + "; Spark takes some seconds to start.");
            JavaSparkContext spark = Settings.start(master);
            try {
                prepareWorkers(spark);
                for (; !jobs.isEmpty(); jobs = ready.get()) run(spark, jobs, answered);
            } finally {
                stopping = new Thread(spark::close, "stopping Spark"); // takes a second or two
                stopping.start();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Asks the workers that are there what they are, and names the jars that come with their first run. */
    private void prepareWorkers(JavaSparkContext spark) throws InterruptedException {
        if (Settings.isEmbedded(master)) return;
        CollectionAccumulator<Entry<String, Integer>> answers = spark.sc().collectionAccumulator();
        JavaFutureAction<Void> asking = WorkerProbe.ask(spark, answers);
        boolean answered = false;
        while (!answered) answered = done(spark, asking);
        int java = answers.value().stream().mapToInt(Entry::getValue).min().orElseThrow();
        if (java < OLDEST_JAVA)
            throw new IllegalArgumentException("on(cluster) needs Java " + OLDEST_JAVA
                    + " or later on the workers, got " + java + "; install it there and set JAVA_HOME");
        if (!Settings.sendsJars(master)) return;
        for (String jar : Settings.jars()) spark.addJar(Path.of(jar).toUri().toString());
        for (String platform :
                answers.value().stream().map(Entry::getKey).distinct().toList())
            for (NativeJars.Artifact jar : NativeJars.missing(platform, Settings.classPath()))
                NativeJars.find(jar).ifPresent(path -> spark.addJar(path.toUri().toString()));
    }

    /** Does some jobs. Entries have their positions as keys, since Spark can read them without this module. */
    private void run(JavaSparkContext spark, List<byte[]> jobs, BiConsumer<Integer, String> answered)
            throws InterruptedException {
        List<Entry<Integer, byte[]>> tasks = new ArrayList<>();
        for (byte[] job : jobs) tasks.add(new SimpleImmutableEntry<>(tasks.size(), job));
        CollectionAccumulator<Entry<Integer, String>> answers = spark.sc().collectionAccumulator();
        JavaFutureAction<Void> running = spark.parallelize(tasks, tasks.size())
                .foreachAsync(task ->
                        answers.add(new SimpleImmutableEntry<>(task.getKey(), Cluster.answer(task.getValue()))));
        for (int taken = 0; ; ) {
            boolean done = running.isDone(); // then no more answers come
            List<Entry<Integer, String>> all = answers.value();
            for (; taken < all.size(); taken++)
                answered.accept(all.get(taken).getKey(), all.get(taken).getValue());
            if (done(spark, running) && done) return;
        }
    }

    /** Waits a moment, and throws if the jobs failed. */
    private boolean done(JavaSparkContext spark, JavaFutureAction<Void> running) throws InterruptedException {
        try {
            running.get(INTERVAL, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException notYet) {
            return false;
        } catch (ExecutionException e) {
            if (spark.sc().isStopped())
                throw new IllegalStateException(
                        "Cluster.spark(master) needs a Spark master that answers and can start processes, got "
                                + master,
                        e);
            throw new IllegalStateException(
                    "on(cluster) needs processes that survive a run, got \""
                            + e.getCause().getMessage().lines().findFirst().orElse("")
                            + "\"; if memory was short, System.setProperty(\"spark.executor.memoryOverhead\", \"8g\") asks"
                            + " for more",
                    e);
        }
    }
}
