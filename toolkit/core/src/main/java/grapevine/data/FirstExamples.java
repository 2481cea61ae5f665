package grapevine.data;

import grapevine.base.Records;
import grapevine.data.io.PublishedFiles;
import java.util.stream.IntStream;

/**
 * The first training and test examples of another source, for data that are stored in random order. If they are sorted
 * by class, use {@link Few}.
 *
 * <pre>{@code new FirstExamples(new Mnist(), 10_000, 2_000)}</pre>
 *
 * @param source the examples
 * @param train the number of training examples, >= 1
 * @param test the number of test examples, >= 1
 */
public record FirstExamples(Source source, @PublishedFiles.Limit int train, int test) implements Derived {

    public FirstExamples {
        Records.require(source != null, "FirstExamples(source, train, test) needs a source, got null");
        Records.require(
                train >= 1 && test >= 1,
                "FirstExamples(source, train, test) needs train >= 1 and test >= 1, got " + train + " and " + test);
    }

    @Override
    public Dataset change(Dataset all) {
        Records.require(
                train <= all.train().size() && test <= all.test().size(),
                "FirstExamples(source, train, test) needs at most "
                        + all.train().size() + " and " + all.test().size() + ", which is all of " + all.name()
                        + ", got " + train + " and " + test);
        return all.keeping(
                IntStream.range(0, train).toArray(),
                all.test().at(IntStream.range(0, test).toArray()));
    }
}
