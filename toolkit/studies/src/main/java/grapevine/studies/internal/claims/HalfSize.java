package grapevine.studies.internal.claims;

import grapevine.base.stored.Persistent;
import grapevine.data.Dataset;
import grapevine.data.Derived;
import grapevine.data.Samples;
import grapevine.data.Source;
import java.util.List;

/** Images with half the width and height, on which long runs take a quarter of the time. A pixel is the mean of four. */
@Persistent("the saved runs of claims")
record HalfSize(Source source) implements Derived {

    @Override
    public Dataset change(Dataset all) {
        int width = all.shape().get(2);
        return new Dataset(
                all.name() + " at half size",
                List.of(all.shape().get(0), all.shape().get(1) / 2, width / 2),
                all.classes(),
                halved(all.train(), width),
                halved(all.test(), width));
    }

    /** The rows of all images follow each other, and their number in an image is even. */
    private static Samples halved(Samples images, int width) {
        float[] large = images.features(), small = new float[large.length / 4];
        for (int k = 0; k < large.length; k++) small[k / width / 2 * (width / 2) + k % width / 2] += large[k] / 4;
        return new Samples(small, images.labels());
    }
}
