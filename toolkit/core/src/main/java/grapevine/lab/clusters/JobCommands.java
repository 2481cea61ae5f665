package grapevine.lab.clusters;

import com.google.gson.JsonPrimitive;
import grapevine.machine.gpu.Devices;
import java.io.File;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The commands that do the jobs in a file. They can be pasted into the system's shell in any folder. */
final class JobCommands {
    private static final int LONGEST_ARRAY = 1000; // Slurm's default allows the indices 0 to 1000
    private static final String RESOURCES = " --cpus-per-task=2 --mem=4G --time=4:00:00";

    private JobCommands() {}

    /**
     * What to do next.
     *
     * @param waiting the numbers of the jobs without an answer, ascending; at least one
     */
    public static String instructions(Path file, int jobs, List<Integer> waiting) {
        List<String> words = new ArrayList<>(program(
                path(JobCommands.class.getProtectionDomain().getCodeSource().getLocation())));
        words.add(file.toAbsolutePath().toString());
        boolean windows = file.getFileSystem().getSeparator().equals("\\");
        return file.toAbsolutePath() + " has " + jobs + (jobs == 1 ? " job" : " jobs") + "; waiting: "
                + ranges(waiting, 0) + ". "
                + (windows ? onWindows(words, waiting.get(0)) : onPosix(words, waiting))
                + "Then run this cell again.";
    }

    /** Windows has two shells, and no Slurm. */
    private static String onWindows(List<String> words, int job) {
        String powerShell = Shell.POWERSHELL.command(environment(), words) + " " + job + "\n",
                prompt = Shell.COMMAND_PROMPT.command(environment(), words) + " " + job + "\n";
        if (powerShell.equals(prompt)) return "This does one:\n    " + prompt;
        return "This does one in PowerShell:\n    " + powerShell + "And this in the Command Prompt:\n    " + prompt;
    }

    private static String onPosix(List<String> words, List<Integer> waiting) {
        String command = Shell.POSIX.command(environment(), words);
        String options = Devices.chosen()
                .filter(device -> device.isGpu())
                .map(gpu -> " --gpus=" + (gpu.getDeviceId() + 1))
                .orElse("");
        StringBuilder text = new StringBuilder("This does one:\n    " + command + " " + waiting.get(0)
                + "\nOn Slurm, this does all; adjust its cores, memory and time:\n");
        waiting.stream()
                .collect(Collectors.groupingBy(n -> n - n % LONGEST_ARRAY, TreeMap::new, Collectors.toList()))
                .forEach((first, some) -> {
                    String n = first == 0 ? "$SLURM_ARRAY_TASK_ID" : "$((SLURM_ARRAY_TASK_ID + " + first + "))";
                    text.append("    sbatch --array=" + ranges(some, first) + RESOURCES + options + " --wrap "
                            + Shell.POSIX.quoted(command + " " + n) + "\n");
                });
        return text + onKubernetes(command, waiting);
    }

    /** An indexed Job counts from 0, so a shell picks the number. Kubernetes itself reads $$ as $, and expands $(NAME). */
    private static String onKubernetes(String command, List<Integer> waiting) {
        String start = "exec " + command.replace("$", "$$");
        String script = waiting.get(waiting.size() - 1) == waiting.size() - 1
                ? start + " $JOB_COMPLETION_INDEX"
                : "set -- " + ranges(waiting, 0).replace(',', ' ').replaceAll("(\\d+)-(\\d+)", "`seq $1 $2`")
                        + "; shift $JOB_COMPLETION_INDEX; " + start + " $1";
        return "On Kubernetes, an indexed Job with backoffLimitPerIndex and these two fields does all:\n"
                + "    completions: " + waiting.size() + "\n"
                + "    command: [\"sh\", \"-c\", " + new JsonPrimitive(script) + "]\n";
    }

    /** Passes on this process's device, and the folders that it was told to keep models and features in. */
    private static Map<String, String> environment() {
        Map<String, String> variables = new LinkedHashMap<>();
        Devices.chosen().ifPresent(device -> variables.put("GRAPEVINE_DEVICE", Devices.shortName(device)));
        for (String variable : List.of("HF_HOME", "HF_HUB_CACHE", "HUGGINGFACE_HUB_CACHE", "GRAPEVINE_FEATURES")) {
            String property = variable.equals("GRAPEVINE_FEATURES") ? "grapevine.features" : variable;
            String folder = System.getProperty(property, System.getenv(variable));
            if (folder == null || folder.isBlank()) continue;
            variables.put(variable, folder.matches("[~$].*") ? folder : new File(folder).getAbsolutePath());
        }
        return variables;
    }

    /** Such as {@code 0-3,7}. */
    private static String ranges(List<Integer> numbers, int origin) {
        List<String> ranges = new ArrayList<>();
        for (int from = 0, to = 0; from < numbers.size(); from = ++to) {
            while (to + 1 < numbers.size() && numbers.get(to + 1) == numbers.get(to) + 1) to++;
            ranges.add((numbers.get(from) - origin) + (to > from ? "-" + (numbers.get(to) - origin) : ""));
        }
        return String.join(",", ranges);
    }

    private static Path path(URL jar) {
        try {
            return Path.of(jar.toURI());
        } catch (URISyntaxException unescaped) {
            return new File(jar.getPath()).toPath();
        }
    }

    /** The command of the checkout or pip installation that this jar belongs to; in another program, Java itself. */
    static List<String> program(Path jar) {
        return script(jar).map(script -> List.of(script.toString(), "job")).orElseGet(JobCommands::java);
    }

    private static Optional<Path> script(Path jar) {
        Path folder = jar.getParent();
        if (folder.endsWith(Path.of("build", "lib")))
            return Optional.of(folder.getParent().resolveSibling("lab")).filter(Files::isRegularFile);
        if (!folder.endsWith(Path.of("grapevine_kernel", "lib"))) return Optional.empty();
        return Stream.iterate(folder, above -> above != null, Path::getParent)
                .flatMap(above -> Stream.of(above.resolve("bin/grapevine"), above.resolve("Scripts/grapevine.exe")))
                .filter(Files::isRegularFile)
                .findFirst();
    }

    private static List<String> java() {
        Stream<URL> loaded = JobCommands.class.getClassLoader() instanceof URLClassLoader loader // as in mvn exec:java
                ? Arrays.stream(loader.getURLs())
                : Stream.empty();
        String classPath = Stream.concat(
                        loaded.map(url -> path(url).toString()),
                        Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator)))
                .map(entry -> new File(entry).getAbsolutePath())
                .distinct()
                .collect(Collectors.joining(File.pathSeparator));
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                classPath,
                "grapevine.commands.JobCommand");
    }
}
