package grapevine.lab.running;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDArray;
import grapevine.charts.Chart;
import grapevine.charts.Pictures;
import grapevine.charts.Reliability;
import grapevine.charts.Trajectories;
import grapevine.charts.figure.ConfusionChart;
import grapevine.core.Classifier;
import grapevine.core.Messages.Message;
import grapevine.core.Snapshot;
import grapevine.core.Task;
import grapevine.core.measures.CrashedClients;
import grapevine.metrics.ClassificationReport;
import grapevine.metrics.DrawsPredictive;
import grapevine.metrics.Prediction;
import grapevine.simulation.clients.ClientRun;
import grapevine.tasks.Autoencoder;
import grapevine.tasks.Classification;
import grapevine.tasks.MultiLabelClassification;
import grapevine.tasks.Segmentation;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * What a run shows of its clients' models: scores per class, calibration and images.
 *
 * @param experiment for error messages
 */
public record RunViews(Runner run, Object experiment) {
    private static final int MOST_SAMPLES = 1000; // images on one page
    private static final int MOST_PER_SIDE = 100;
    private static final int RELIABILITY_BINS = 10;

    public Chart reliability() {
        Prediction.Bins bins = run.loop
                .read(now -> new DrawsPredictive().network(now.survivors()))
                .reliability(RELIABILITY_BINS);
        return Reliability.of("all draws of all clients", bins.counts(), bins.confidence(), bins.accuracy());
    }

    public Chart confusionChart() {
        boolean predicts = ClientRun.hasOwnPrediction(run.setup.algorithm());
        return confusionChart(predicts ? "the clients' predictions" : "the mean model", report("confusionChart()"));
    }

    public Chart confusionChart(String model, ClassificationReport report) {
        String title = "confusion matrix of " + model + " after round " + run.loop.round();
        return Chart.of(ConfusionChart.of(title, report.confusionMatrix(), report.classes()));
    }

    public ClassificationReport report(String call, int client) {
        run.requireClient(call, client);
        return report(call, now -> {
            int row = IntStream.range(0, (int) now.models().size(0))
                    .filter(one -> now.client(one) == client)
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException(
                            call + " needs an honest client, got " + client + ", which attacks"));
            return now.usedBy(row, now.models().get(row).expandDims(0));
        });
    }

    /** Scores the mean model, or the algorithm's {@code predict} if that gives the same for all tested clients. */
    public ClassificationReport report(String call) {
        run.models.requireSharedLayers(call);
        if (!ClientRun.hasOwnPrediction(run.setup.algorithm())) return report(call, Snapshot::meanModel);
        return report(call, now -> {
            Classifier task = (Classifier) now.task();
            List<NDArray> models = IntStream.of(testedClients(now))
                    .mapToObj(client -> task.statistics().append(run.loop.row(client), client))
                    .toList();
            float[][] first = task.probabilities(models.get(0));
            if (models.stream().skip(1).allMatch(other -> Arrays.deepEquals(first, task.probabilities(other))))
                return models.get(0);
            throw RunModels.noCommonModel(call, "clients that predict differently");
        });
    }

    /** The clients whose scores count. */
    static int[] testedClients(Snapshot now) {
        return IntStream.of(now.survivors().testedRows())
                .map(now.survivors()::client)
                .toArray();
    }

    private ClassificationReport report(String call, Function<Snapshot, NDArray> model) {
        if (!(run.loop.task() instanceof Classifier task))
            throw new IllegalArgumentException(call + " needs data with classes, got " + experiment);
        return run.loop.read(now -> ClassificationReport.evaluate(task, model.apply(now)));
    }

    public Pictures pictures(int images) {
        requireImages("pictures(images)", images, Integer.MAX_VALUE);
        Task task = run.loop.task();
        if (task instanceof Segmentation masks) return pictured("dice").masks(masks, images);
        if (task instanceof Autoencoder vae) return pictured("negativeElbo").again(vae, images);
        require(
                !(task instanceof MultiLabelClassification),
                "pictures(images) needs one class or mask per image, got several labels; model().predict(...) lists them");
        require(
                task instanceof Classification seen && seen.data().shape().size() == 3,
                "pictures(images) needs data with images, got " + experiment);
        return pictured("accuracy").mistakes((Classification) task, images);
    }

    public Pictures samples(int images) {
        Autoencoder task = autoencoder("samples(images)");
        requireImages("samples(images)", images, MOST_SAMPLES);
        return pictured("negativeElbo").samples(task, images);
    }

    public Pictures latentGrid(int images) {
        Autoencoder task = autoencoder("latentGrid(images)");
        require(
                task.latent() == 2,
                "latentGrid(images) needs 2 latent dimensions, got " + task.latent()
                        + "; model(\"vae(512, 256, 2)\") has as many, and samples(images) shows any number");
        requireImages("latentGrid(images)", images, MOST_PER_SIDE);
        return pictured("negativeElbo").plane(task, images);
    }

    private Autoencoder autoencoder(String call) {
        if (run.loop.task() instanceof Autoencoder task) return task;
        throw new IllegalArgumentException(call + " needs a variational autoencoder, got " + experiment
                + "; Experiment.ring(8).model(\"vae\") learns one");
    }

    private void requireImages(String call, int images, int most) {
        requireHonest(call);
        require(images >= 1, call + " needs images >= 1, got " + images);
        require(images <= most, call + " needs images <= " + most + ", got " + images);
    }

    /** Scores exclude attackers, so their positions would not be the clients' numbers. */
    private void requireHonest(String call) {
        require(run.setup.attackers() == null, call + " needs a run of honest clients, got " + experiment);
    }

    private ClientPictures pictured(String score) {
        double[][] models = run.loop.models(RunViews::used);
        CrashedClients crashed = run.loop.latest().crashed();
        return new ClientPictures(
                models,
                score,
                run.loop.latestOfEveryClient().values().get(score),
                crashed == null ? List.of() : crashed.clients());
    }

    /** All clients' models with their own statistics, if they have any. */
    private static NDArray used(Snapshot now) {
        return now.task()
                .statistics()
                .append(
                        now.models(),
                        IntStream.range(0, (int) now.models().size(0)).toArray());
    }

    /** The numbers of what a client has received from a sender, a row for each array. */
    public double[][] received(int client, int sender) {
        if (sender != Message.SERVER || run.setup.graph().participants() == 0)
            run.requireClient("received(client, sender)", sender);
        return run.received("received(client, sender)", client).stream()
                .filter(message -> message.sender() == sender)
                .flatMap(message -> message.parts().stream())
                .toArray(double[][]::new);
    }

    public Chart trajectories(String metric) {
        requireHonest("trajectories(metric)");
        return Trajectories.of(run.loop.history(), metric, run.setup.graph().clients());
    }

    public Chart film(String metric) {
        requireHonest("film(metric)");
        return Trajectories.film(run.loop.history(), metric, run.setup.graph().neighbors());
    }
}
