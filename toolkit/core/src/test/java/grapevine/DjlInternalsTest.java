package grapevine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDScope;
import ai.djl.nn.Blocks;
import ai.djl.nn.LambdaBlock;
import ai.djl.nn.ParallelBlock;
import ai.djl.nn.norm.Dropout;
import ai.djl.pytorch.engine.PtNDArray;
import grapevine.data.Digits;
import grapevine.machine.engines.PinnedOperands;
import grapevine.tasks.models.BlockFields;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.SimpleRemapper;

/** The private fields of DJL that are read. If a new version changes one, a test here fails, and training goes on. */
class DjlInternalsTest {
    private static final Map<Class<?>, String> FIELDS = Map.of(
            LambdaBlock.class, "lambda",
            ParallelBlock.class, "function",
            Dropout.class, "rate",
            NDScope.class, "resources",
            PtNDArray.class, "dataRef");

    /** Prints how a residual network trains. */
    public static final class Training {
        private Training() {}

        static Run run() {
            return Experiment.ring(3)
                    .data(new Digits(30, 10, 0))
                    .model("patchResNet")
                    .batch(4)
                    .gossipSgd(0.01)
                    .run(2);
        }

        public static void main(String[] none) {
            try (Run run = run()) {
                System.out.println("\n" + run.gradientPath() + "\n" + run.value("loss"));
            }
        }
    }

    @Test
    void thisVersionHasAllOfThem() {
        Function<NDList, NDList> lambda = x -> x;
        Function<List<NDList>, NDList> join = parts -> parts.get(0);
        assertEquals(Optional.of(lambda), BlockFields.lambda(new LambdaBlock(lambda)));
        assertEquals(Optional.of(join), BlockFields.join(new ParallelBlock(join)));
        assertEquals(
                Optional.of(0.25f),
                BlockFields.rate(Dropout.builder().optRate(0.25f).build()));
        assertTrue(
                BlockFields.function((LambdaBlock) Blocks.batchFlattenBlock()).isPresent());
        assertTrue(PinnedOperands.possible());
    }

    @Test
    @SuppressWarnings("deprecation") // later versions of ASM have a constructor with an API level
    @Tag("slow")
    void aVersionWithOtherNamesGivesTheSameLossOnTheGeneralPath(@TempDir Path changed) throws Exception {
        for (var field : FIELDS.entrySet()) {
            String name = Type.getInternalName(field.getKey());
            ClassWriter renamed = new ClassWriter(0);
            new ClassReader(read(name))
                    .accept(new ClassRemapper(renamed, new SimpleRemapper(name + "." + field.getValue(), "other")), 0);
            write(changed, name, renamed.toByteArray());
        }
        assertTrainsAlike(changed, "layer 1 (LambdaBlock) cannot be read in this version");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    @Tag("slow")
    void aPyTorchWithoutTheRoutineGivesTheSameLossOnTheGeneralPath(@TempDir Path changed) throws Exception {
        String name = "grapevine/machine/vector/NativeRoutines";
        String code = new String(read(name), StandardCharsets.ISO_8859_1);
        write(changed, name, code.replace("6brgemmE", "6absentE").getBytes(StandardCharsets.ISO_8859_1));
        assertTrainsAlike(changed, "this version of PyTorch lacks a routine");
    }

    /** Trains in another process, in which the changed classes come first. */
    private static void assertTrainsAlike(Path changed, String reason) throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        changed + File.pathSeparator + System.getProperty("java.class.path"),
                        Training.class.getName())
                .redirectErrorStream(true)
                .start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), said);
        assertTrue(said.contains("and not directly, because " + reason), said);
        assertFalse(said.contains("this version of DJL cannot"), said);
        try (Run run = Training.run()) {
            List<String> lines = said.lines().toList();
            assertEquals(run.value("loss"), Double.parseDouble(lines.get(lines.size() - 1)), 1e-4);
        }
    }

    private static byte[] read(String name) throws IOException {
        try (InputStream code = ClassLoader.getSystemResourceAsStream(name + ".class")) {
            return code.readAllBytes();
        }
    }

    private static void write(Path folder, String name, byte[] code) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        Files.write(folder.resolve(name + ".class"), code);
    }
}
