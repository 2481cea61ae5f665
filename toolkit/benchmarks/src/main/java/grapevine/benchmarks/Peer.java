package grapevine.benchmarks;

import grapevine.pretrained.Exported;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;

/**
 * Another library, whose script times the rows of a {@link Report} in several forms.
 *
 * @param name of the library
 * @param python a Python that has it
 * @param script prints a line for each form: its name and the milliseconds per round of each block, separated by tabs
 */
record Peer(String name, String python, Path script) {

    /** One way to write a round with a library, and its time. */
    record Form(String name, TrialResult result) {

        /** Reads a line of the script, for a form with this peak memory; NaN if it is unknown. */
        static Form parse(String line, double mebibytes) {
            String[] fields = line.split("\t", -1);
            List<Double> blocks =
                    Arrays.stream(fields, 1, fields.length).map(Double::valueOf).toList();
            return new Form(fields[0], TrialResult.of(blocks, List.of(), mebibytes));
        }
    }

    /** PyTorch and JAX where a Python has them; prints a line for each that is missing. */
    static List<Peer> installed() throws InterruptedException {
        List<Peer> peers = new ArrayList<>(find("PyTorch", "torch"));
        peers.addAll(find("JAX", "jax"));
        return peers;
    }

    /** This library if a Python has it; otherwise prints a line. */
    static List<Peer> find(String name, String module) throws InterruptedException {
        Path script = Path.of(System.getProperty("bench.script", "")).resolveSibling("headline_" + module + ".py");
        List<String> pythons = Stream.of(System.getProperty("bench.python", ""), "python3")
                .filter(python -> !python.isEmpty())
                .toList();
        String reason = "no python3 has " + module;
        try {
            for (String python : pythons) if (has(python, module)) return List.of(new Peer(name, python, script));
        } catch (IOException e) {
            reason = e.getMessage();
        }
        System.out.println("left out: " + name + ", since " + reason);
        return List.of();
    }

    private static boolean has(String python, String module) throws IOException, InterruptedException {
        String question = "import importlib.util, sys; sys.exit(not importlib.util.find_spec(sys.argv[1]))";
        return start(python, "-c", question, module).waitFor() == 0;
    }

    /** Times all forms of a row, with their peak memory if rounds take seconds. If the script fails, a last form says so. */
    List<Form> measure(String row, Budget budget, boolean withMemory) throws IOException, InterruptedException {
        System.out.println("    the same in " + name);
        Process process = start(
                python,
                "-B",
                script.toString(),
                row,
                String.valueOf(budget.warmup()),
                String.valueOf(budget.blocks()),
                String.valueOf(budget.block()));
        List<Form> forms = new ArrayList<>();
        try (BufferedReader out = process.inputReader(StandardCharsets.UTF_8);
                ProcessTreeMemory memory = withMemory ? new ProcessTreeMemory(process.toHandle()) : null) {
            for (String line = out.readLine(); line != null; line = out.readLine()) {
                if (line.startsWith(name) && line.contains("\t"))
                    forms.add(Form.parse(line, withMemory ? memory.takePeak() : Double.NaN));
                else System.out.println(line);
            }
            if (process.waitFor() != 0)
                forms.add(new Form(name + ": other forms", TrialResult.failed("failed: see the error above")));
        } finally {
            process.destroyForcibly();
        }
        return forms;
    }

    /** The network of this name, as a script of the peers' folder exports it. */
    static Exported exported(String script, String network) {
        try {
            Path file = Files.createTempFile(network, ".pt2");
            file.toFile().deleteOnExit();
            Peer torch = find("PyTorch", "torch").stream()
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException("only PyTorch can export the network"));
            torch.run(script, network, file.toString());
            return new Exported(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException();
        }
    }

    /** Runs another script of its folder. */
    private void run(String other, String... arguments) throws IOException, InterruptedException {
        Stream<String> program =
                Stream.of(python, "-B", script.resolveSibling(other).toString());
        if (start(Stream.concat(program, Stream.of(arguments)).toArray(String[]::new))
                        .waitFor()
                != 0) throw new IOException(other + " failed: see the error above");
    }

    /** Starts a Python without our allocator. */
    static Process start(String... command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().keySet().removeAll(List.of("LD_PRELOAD", "MALLOC_CONF"));
        return builder.start();
    }
}
