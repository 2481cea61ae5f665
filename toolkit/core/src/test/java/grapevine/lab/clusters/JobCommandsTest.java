package grapevine.lab.clusters;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JobCommandsTest {
    @TempDir
    Path folder;

    @AfterEach
    void forget() {
        System.clearProperty("grapevine.device");
        System.clearProperty("HF_HUB_CACHE");
        System.clearProperty("grapevine.features");
    }

    private static String instructions(int jobs) {
        return JobCommands.instructions(
                Path.of("sweep.jobs"), jobs, IntStream.range(0, jobs).boxed().toList());
    }

    @Test
    void theCommandIsThatOfTheInstallation() throws IOException {
        Path lab = Files.createFile(folder.resolve("lab"));
        Path pip = Files.createFile(Files.createDirectory(folder.resolve("bin")).resolve("grapevine"));
        assertEquals(List.of(lab.toString(), "job"), JobCommands.program(folder.resolve("build/lib/grapevine.jar")));
        assertEquals(
                List.of(pip.toString(), "job"),
                JobCommands.program(folder.resolve("lib/python3.12/site-packages/grapevine_kernel/lib/grapevine.jar")));
    }

    @Test
    void windowsGetsCommandsForItsTwoShells() throws IOException {
        try (FileSystem windows = Jimfs.newFileSystem(Configuration.windows())) {
            String text = JobCommands.instructions(windows.getPath("C:\\Zoe's runs\\s.jobs"), 2, List.of(1));
            assertTrue(text.contains(" 'C:\\Zoe''s runs\\s.jobs' 1\nAnd this in the Command Prompt:\n"), text);
            assertTrue(text.endsWith(" \"C:\\Zoe's runs\\s.jobs\" 1\nThen run this cell again."), text);
        }
    }

    @Test
    void eachShellStartsAProgramWithBlanksInItsPathAndSetsVariables() {
        Map<String, String> variables = Map.of("HF_HOME", "D:\\my models");
        List<String> words = List.of("C:\\Program Files\\grapevine.exe", "job", "C:\\runs\\s.jobs");
        assertEquals(
                "$env:HF_HOME = 'D:\\my models'; & 'C:\\Program Files\\grapevine.exe' job C:\\runs\\s.jobs",
                Shell.POWERSHELL.command(variables, words));
        assertEquals(
                "set \"HF_HOME=D:\\my models\" && \"C:\\Program Files\\grapevine.exe\" job C:\\runs\\s.jobs",
                Shell.COMMAND_PROMPT.command(variables, words));
    }

    @Test
    void noArrayIsLongerThanSlurmAllows() {
        String text = instructions(1200);
        assertTrue(text.contains("--array=0-999 ") && text.contains("--array=0-199 "), text);
        assertTrue(text.contains(" $((SLURM_ARRAY_TASK_ID + 1000))'"), text);
    }

    @Test
    void jobsGetTheCachesThatTheNotebookChose() {
        System.setProperty("HF_HUB_CACHE", "/shared/my models");
        System.setProperty("grapevine.features", "features");
        String text = instructions(1);
        assertTrue(
                text.contains(" 'HF_HUB_CACHE=" + Path.of("/shared/my models").toAbsolutePath() + "' "), text);
        assertTrue(text.contains("GRAPEVINE_FEATURES=" + Path.of("features").toAbsolutePath()), text);
        System.setProperty("HF_HUB_CACHE", "$SCRATCH/models");
        assertTrue(instructions(1).contains("HF_HUB_CACHE=$SCRATCH/models"), instructions(1));
    }

    @Test
    void jobsGetTheChosenDevice() {
        System.setProperty("grapevine.device", "gpu");
        assertTrue(
                instructions(2)
                        .contains(
                                "--array=0-1 --cpus-per-task=2 --mem=4G --time=4:00:00 --gpus=1 --wrap 'env GRAPEVINE_DEVICE=gpu:0 "));
    }
}
