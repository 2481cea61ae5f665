package grapevine.spark;

import java.util.AbstractMap.SimpleImmutableEntry;
import java.util.Collections;
import java.util.Map.Entry;
import org.apache.spark.api.java.JavaFutureAction;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.util.CollectionAccumulator;

/** Asks the workers what they are. They need only this module for it, so the other jars can be sent later. */
final class WorkerProbe {
    private WorkerProbe() {}

    /** Collects the platforms of the workers that are there, each with its version of Java. */
    static JavaFutureAction<Void> ask(JavaSparkContext spark, CollectionAccumulator<Entry<String, Integer>> answers) {
        int tasks = spark.defaultParallelism();
        return spark.parallelize(Collections.nCopies(tasks, 0), tasks)
                .foreachAsync(task -> answers.add(new SimpleImmutableEntry<>(
                        NativeJars.platform(), Runtime.version().feature())));
    }
}
