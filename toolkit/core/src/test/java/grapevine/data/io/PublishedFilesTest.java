package grapevine.data.io;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import grapevine.data.Banking77;
import grapevine.data.Cifar10;
import grapevine.data.Cifar100;
import grapevine.data.DataFolder;
import grapevine.data.FirstExamples;
import grapevine.data.KvasirSeg;
import grapevine.data.Magic;
import grapevine.data.Mnist;
import grapevine.data.Shakespeare;
import grapevine.data.Source;
import grapevine.data.Standardised;
import grapevine.fixtures.SmallDataFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PublishedFilesTest {
    private static final String A = "MD5:0cc175b9c0f1b6a831c399e269772661", // RFC 1321
            ABC = "MD5:900150983cd24fb0d6963f7d28e17f72";

    @TempDir
    Path folder;

    @Test
    void aFileDeviatesIfItIsMissingOrHasOtherContentsAndNotIfItIsPackedOtherwise() throws IOException {
        try (SmallDataFiles files = new SmallDataFiles(folder)) {
            for (String name : List.of("same", "inner/packed.gz", "unpacked", "sized.gz"))
                files.write("set/" + name, "abc");
            files.write("set/edited", "a");
            Map<String, String> published = Map.of(
                    "same",
                    ABC,
                    "packed",
                    ABC,
                    "unpacked.gz",
                    A,
                    "sized",
                    PublishedFiles.size(3),
                    "edited",
                    ABC,
                    "gone",
                    ABC);
            assertEquals(
                    List.of("set lacks gone", "set has another edited (" + A + ")"),
                    PublishedFiles.compare(DataFolder.path(), "set", published));
        }
    }

    @Test
    void onlyTheBatchesThatASourceReadsHaveToBeThere() throws IOException {
        try (SmallDataFiles files = new SmallDataFiles(folder)) {
            files.write("cifar-10/cifar-10-batches-bin/readme.html", "");
            assertEquals(
                    List.of("cifar-10 lacks data_batch_1.bin, data_batch_2.bin, test_batch.bin"),
                    PublishedFiles.deviations(new Standardised(new FirstExamples(new Cifar10(), 10_001, 1))));
            assertEquals(
                    PublishedFiles.deviations(new Cifar10()),
                    PublishedFiles.deviations(new FirstExamples(new Standardised(new Cifar10()), 1, 1)));
        }
    }

    /** Otherwise, a change to their loaders would pass for another copy. */
    @Test
    @Tag("long")
    void theRealDataSetsDoNotDeviate() {
        Map<String, Source> real = Map.of(
                "mnist", new Mnist(),
                "cifar-10", new FirstExamples(new Cifar10(), 10_000, 10_000),
                "cifar-100", new FirstExamples(new Cifar100(), 10_000, 10_000),
                "magic-gamma-telescope", new Magic(),
                "kvasir-seg", new KvasirSeg(),
                "banking77", new Banking77(),
                "shakespeare", new Shakespeare(8));
        assumeTrue(real.keySet().stream().allMatch(DataFolder::has), "no real data: GRAPEVINE_DATASETS names them");
        real.forEach((name, source) -> assertEquals(List.of(), PublishedFiles.deviations(source), name));
    }
}
