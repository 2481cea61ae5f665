package grapevine.benchmarks;

import grapevine.data.Mnist;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.openjdk.jmh.runner.options.Options;

/**
 * What a user waits for: cells in a real kernel from its start, beside a plain PyTorch notebook with the same work. The
 * system property {@code bench.jupyter} names a Python that can start kernels.
 */
final class NotebookReport extends Report {
    static final String NAME = "Notebook";

    private static final String LINE = "Experiment.ring(8).dirichlet(0.1).klAdam().run(100);";
    private static final String LE_NET = "leNet";
    private static final List<Cell> ALL = List.of(
            new Cell("first", LINE, "line()"),
            new Cell("second", LINE, "line()"),
            new Cell("third", LINE, "line()"),
            new Cell("fourth", LINE, "line()"),
            new Cell(
                    LE_NET,
                    "Experiment.ring(8).data(\"mnist\").model(\"leNet\").dirichlet(0.1).klAdam().run(100);",
                    "line(le_net, 10000)"),
            new Cell(
                    "compare",
                    "Experiment.ring(8).dirichlet(0.1)"
                            + ".compare(new GossipSgd(), new GradientTracking(), new KlAdam()).run(100);",
                    "compare()"),
            new Cell(
                    "sweep",
                    """
                    Sweep.of(Experiment.ring(8).data(new Digits(800, 200, 0)))
                            .vary("alpha", Experiment::dirichlet, 0.1, 1.0, 10.0)
                            .vary("algorithm", Experiment::algorithm, new GossipSgd(), new KlAdam())
                            .rates(0.01, 0.03, 0.1, 0.3).run(50)
                            .plot("alpha", "accuracy", "accuracy_min").colour("algorithm");""",
                    "sweep()"));

    private final List<Cell> cells;

    /** One cell in Java, and the call of {@code notebook_torch.py} that does the same work. */
    private record Cell(String name, String java, String python) {}

    /** The seconds until a cell has ended, and the processor seconds of its kernel. */
    record Wait(double seconds, double processor) {
        static final Wait NONE = new Wait(Double.NaN, Double.NaN);
    }

    NotebookReport(Options line) {
        super(NAME);
        cells = new Parameters(line).rows(ALL, Cell::name);
    }

    @Override
    String caption() {
        return """
                Seconds for cells that run in this order, from ten seconds after the start of a kernel. Each draws its chart.
                first to fourth: ring(8).dirichlet(0.1).klAdam() for 100 rounds. leNet: the same with LeNet on MNIST.
                compare: three algorithms. sweep: that of the guide. PyTorch's first cell includes its imports.
                """;
    }

    @Override
    TextTable measure(TrialProcesses processes) throws IOException, InterruptedException {
        if (cells.stream().anyMatch(cell -> cell.name().equals(LE_NET))) new Mnist().load(); // no download is timed
        List<Wait> ours = waits("grapevine", Cell::java), theirs = List.of();
        for (Peer torch : Peer.find("PyTorch", "torch"))
            if (!Peer.find("PyTorch's notebook", "ipykernel").isEmpty()
                    && !Peer.find("PyTorch's charts", "matplotlib").isEmpty())
                theirs = waits(torch.python(), cell -> "from notebook_torch import *; " + cell.python());
        return table(cells.stream().map(Cell::name).toList(), ours, theirs);
    }

    /** A row for each cell; PyTorch's are empty if it has no waits. */
    static TextTable table(List<String> names, List<Wait> ours, List<Wait> theirs) {
        return new TextTable(
                List.of("row", "seconds", "processor", "PyTorch's seconds", "PyTorch's processor", "ours / peer"),
                IntStream.range(0, names.size())
                        .mapToObj(k -> {
                            Wait own = ours.get(k), other = theirs.isEmpty() ? Wait.NONE : theirs.get(k);
                            return List.<Object>of(
                                    names.get(k),
                                    own.seconds(),
                                    own.processor(),
                                    other.seconds(),
                                    other.processor(),
                                    own.seconds() / other.seconds());
                        })
                        .toList());
    }

    private List<Wait> waits(String kernel, Function<Cell, String> code) throws IOException, InterruptedException {
        Path script = Path.of(System.getProperty("bench.script", "")).resolveSibling("notebook_waits.py");
        List<String> command = new ArrayList<>(
                List.of(System.getProperty("bench.jupyter", "python3"), "-B", script.toString(), kernel));
        cells.stream().map(code).forEach(command::add);
        Process process = Peer.start(command.toArray(String[]::new));
        try (BufferedReader out = process.inputReader(StandardCharsets.UTF_8)) {
            List<Wait> waits = out.lines()
                    .map(line -> line.split("\t", -1))
                    .map(fields -> new Wait(Double.parseDouble(fields[0]), Double.parseDouble(fields[1])))
                    .toList();
            if (process.waitFor() != 0) throw new IOException("a cell failed: see the error above");
            return waits;
        } finally {
            process.destroyForcibly();
        }
    }
}
