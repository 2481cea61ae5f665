package grapevine.data;

import grapevine.core.Records;
import grapevine.data.internal.coupling.RowWise;
import grapevine.data.internal.sampling.EarlierDraw;

/**
 * Data whose test and validation rows are drawn as up to release 0.7.0, for the runs that were saved with them.
 *
 * <p>All rows with equal features stayed on one side, also those of different people. The test rows of a table with few,
 * coarse features were therefore unlike the others. A saved run gets this source by itself if its rows would change
 * otherwise. Use the source itself for new experiments.
 *
 * <pre>{@code Experiment.ring(8).data(new EarlierSplit(new Csv("survey.csv", "answer")))}</pre>
 *
 * @param source the data, with all sources that wrap them
 */
public record EarlierSplit(Source source) implements Derived, RowWise {
    /** Checks the source, and reads no file. */
    public EarlierSplit {
        Records.require(source != null, "EarlierSplit(source) needs a source, got null");
    }

    @Override
    public Dataset load() {
        return EarlierDraw.of(source::load);
    }

    @Override
    public Dataset change(Dataset all) {
        return all;
    }
}
