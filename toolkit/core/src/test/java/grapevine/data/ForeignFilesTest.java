package grapevine.data;

import static grapevine.fixtures.Refusals.refusal;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.Sweep;
import grapevine.graph.Topology;
import grapevine.inference.TrainedModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A file that is not what its name says is called what it is. */
class ForeignFilesTest {
    private static final String POINTER =
            "version https://git-lfs.github.com/spec/v1\noid sha256:" + "0".repeat(64) + "\nsize 11456\n";

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {"npz", "npy", "csv.gz", "parquet", "svm.gz", "json", "txt", "png", "edges.gz", "safetensors"})
    void aPointerOfGitLfsIsNamedByEveryReader(String extension) throws IOException {
        Map<String, Function<Path, ?>> readers = Map.of(
                "npz", file -> new Npz(file).load(),
                "npy", file -> new Npz(file).load(),
                "csv.gz", file -> new Csv(file, "label").load(),
                "parquet", file -> new Csv(file, "label").load(),
                "svm.gz", file -> new LibSvm(file).load(),
                "json", file -> new Leaf(file).load(),
                "txt", file -> new TextFiles(file.getParent()).texts(),
                "png", file -> new ImageFolder(folder).load(),
                "edges.gz", Topology::read,
                "safetensors", TrainedModel::load);
        for (String name : List.of("a", "b"))
            for (int k = 0; k < 5; k++)
                Files.writeString(Files.createDirectories(folder.resolve(name)).resolve(k + "." + extension), POINTER);
        String error = refusal(() -> readers.get(extension).apply(folder.resolve("a/0." + extension)));
        assertTrue(error.contains("a pointer of Git LFS instead of the file; run git lfs pull"), error);
    }

    @Test
    void aPointerOfGitLfsIsNamedInsteadOfSavedResults() throws IOException {
        Path file = Files.writeString(folder.resolve("saved"), POINTER);
        for (String error : List.of(refusal(() -> Run.resume(file)), refusal(() -> Sweep.of(Experiment.ring(3))
                .reuse(file))))
            assertTrue(error.contains("a pointer of Git LFS instead of the file; run git lfs pull"), error);
    }

    @Test
    void aPickledDictionaryIsNamedInAnNpzFileOrInsteadOfOne() throws IOException {
        String header = "{'descr': '|O', 'fortran_order': False, 'shape': (), }\n", pickle = "\200\4}.";
        Path archive = folder.resolve("0.npz"), bare = Files.writeString(folder.resolve("1.npz"), pickle, ISO_8859_1);
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive))) {
            zip.putNextEntry(new ZipEntry("data.npy"));
            zip.write(("\223NUMPY\1\0" + (char) header.length() + "\0" + header + pickle).getBytes(ISO_8859_1));
        }
        for (Npz source : List.of(new Npz(archive), new Npz(archive).arrays("x", "y"), new Npz(bare))) {
            String error = refusal(source::load);
            assertTrue(error.contains("pickled objects") && error.contains("numpy.savez(file, **dictionary)"), error);
            assertFalse(error.contains("arrays(x, y)"), error);
        }
    }
}
