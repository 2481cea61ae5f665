package grapevine.benchmarks;

import grapevine.Run;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.openjdk.jmh.runner.options.Options;

/** Each {@link Feature} at two sizes, beside NumPy, pandas or Matplotlib where they do the same job. */
final class FeaturesReport extends Report {
    static final String NAME = "Features";

    private static final int GROWTH = 10;
    private static final double ENOUGH = 3000; // milliseconds, after which a job is not repeated
    private static final List<String> COLUMNS =
            List.of("row", "input", "small", "ms", "ms of large", "growth", "peer's ms", "ours / peer", "note");

    private final List<Feature> features;

    FeaturesReport(Options line) {
        super(NAME);
        List<Feature> all = Stream.of(DataFeatures.ALL, RunFeatures.ALL, ProtocolFeatures.ALL, StudyFeatures.ALL)
                .flatMap(List::stream)
                .toList();
        features = new Parameters(line).rows(all, Feature::name);
        budget = new Budget(0, 0, 3, 0, 0, 0).with(line);
    }

    @Override
    String caption() {
        return """
                The median of three calls, after one that is not counted. The large input is ten times the small one,
                and growth is the ratio of their times. The peer's fastest form gets the large input.
                """;
    }

    @Override
    TextTable measure(TrialProcesses processes) throws IOException, InterruptedException {
        List<Peer> peers = Peer.find("Python", "pandas");
        List<List<Object>> rows = new ArrayList<>();
        for (Feature feature : features) {
            System.out.println(feature.name());
            int size = GROWTH * feature.small();
            TrialResult small = timed(feature, feature.small()), large = timed(feature, size);
            List<Peer.Form> forms = new ArrayList<>();
            if (feature.hasPeer())
                for (Peer peer : peers) forms.addAll(peer.measure(feature.name() + "/" + size, budget, false));
            rows.add(row(feature, small, large, forms));
        }
        return new TextTable(COLUMNS, rows);
    }

    static List<Object> row(Feature feature, TrialResult small, TrialResult large, List<Peer.Form> forms) {
        Peer.Form fastest = forms.stream()
                .min(Comparator.comparingDouble(form -> form.result().milliseconds()))
                .orElse(new Peer.Form("", TrialResult.failed("")));
        double ours = large.milliseconds(), theirs = fastest.result().milliseconds();
        return List.of(
                feature.name(),
                feature.input(),
                feature.small(),
                small.milliseconds(),
                ours,
                ours / small.milliseconds(),
                theirs,
                ours / theirs,
                large.measured() ? fastest.name() : large.note());
    }

    /** Each call gets an input of its own, since the toolkit remembers files that it has read. */
    TrialResult timed(Feature feature, int size) throws IOException {
        List<Double> times = new ArrayList<>();
        try {
            do times.add(once(feature, size));
            while (times.size() <= budget.blocks() && times.getLast() < ENOUGH);
        } catch (RuntimeException | OutOfMemoryError failure) {
            return TrialResult.failed("failed: " + failure);
        }
        return TrialResult.of(times.subList(times.size() > 1 ? 1 : 0, times.size()), List.of(), Double.NaN);
    }

    private static double once(Feature feature, int size) throws IOException {
        Path folder = Files.createTempDirectory("features");
        PrintStream out = System.out;
        System.setOut(new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8)); // progress
        try {
            Feature.Job job = feature.preparation().of(size, folder);
            System.gc();
            long start = System.nanoTime();
            Object made = job.run();
            double milliseconds = (System.nanoTime() - start) / 1e6;
            if (made instanceof Run run) run.close();
            return milliseconds;
        } finally {
            System.setOut(out);
            PathUtils.deleteDirectory(folder);
        }
    }
}
