package grapevine.lab.running;

import com.google.gson.JsonObject;
import grapevine.base.Change;
import grapevine.core.Statistics;
import grapevine.inference.TrainedModel;
import grapevine.inference.models.ModelDescription;
import grapevine.inference.models.Predictor;
import grapevine.inference.models.SpentPrivacy;
import grapevine.lab.setup.DataFiles;
import grapevine.lab.setup.FromData;
import grapevine.lab.store.RunResult;
import grapevine.simulation.clients.ClientRun;
import grapevine.simulation.clients.ClientRun.TestedNetwork;
import grapevine.tasks.models.ModelTask;
import grapevine.tasks.models.WholeModel;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The trained models of a run, with the encoding of the examples on which they were trained. */
public final class RunModels {
    private static final String NAME = "model";

    private final Runner run;
    private List<Supplier<ModelDescription>> describe; // the models that clients have in turn; none for a task
    private ModelDescription stored; // for the run's file; null until it is saved
    private boolean outlasts, otherData; // the former: whether a frozen run has its models

    RunModels(Runner run) {
        this.run = run;
        describe = run.setup.learning() instanceof FromData from
                ? IntStream.range(0, from.architectures())
                        .mapToObj(i -> from.ofClient(i).description(run.setup.seed()))
                        .toList()
                : List.of();
    }

    /** Adds the encoding to a run that is being saved, if it comes from the user's files, which may change. */
    public void describe(JsonObject saved) {
        if (!(run.setup.learning() instanceof FromData from)
                || from.architectures() > 1
                || from.encoder().isPresent()
                || !DataFiles.namesFiles(from.data())) return;
        if (stored == null) stored = describe.getFirst().get();
        saved.add(NAME, RunResult.GSON.toJsonTree(stored));
    }

    /**
     * Lets a frozen run give its models, unless the change may have altered their predictions.
     *
     * @param sameCode whether the user's code is the same for certain
     */
    public void outlast(ChangedInputs changed, JsonObject saved, boolean sameCode) {
        if (!(run.setup.learning() instanceof FromData from) || !changed.forks()) return;
        boolean sameLayers = sameCode || from.modelName() != null;
        Statistics statistics = run.loop.task().statistics(); // which are estimated from the examples
        otherData = changed.data();
        outlasts = sameLayers
                && !ClientRun.hasOwnPrediction(run.setup.algorithm())
                && (!otherData || (saved.has(NAME) && statistics.sent() == 0 && !statistics.local()));
        if (outlasts && otherData)
            describe = List.of(() -> RunResult.GSON.fromJson(saved.get(NAME), ModelDescription.class));
    }

    /** Takes one of the models, which a frozen run refuses unless they outlast its change. */
    public TrainedModel take(Function<RunModels, TrainedModel> which) {
        return outlasts ? run.loop.unfrozen(() -> which.apply(this)) : which.apply(this);
    }

    /** The mean model, or the one network with which the algorithm's {@code predict} tests all clients. */
    public TrainedModel model() {
        FromData from = fromData("model()");
        requireSharedLayers("model()");
        if (!ClientRun.hasOwnPrediction(run.setup.algorithm()))
            return trained(from, run.loop.meanModel(), OptionalInt.empty());
        int[] clients = run.loop.read(RunViews::testedClients);
        TestedNetwork first = tested("model()", clients[0]);
        boolean ownStatistics =
                !first.atServer() && run.loop.task().statistics().local();
        if (IntStream.of(clients)
                .skip(1)
                .anyMatch(i -> ownStatistics || !tested("model()", i).equals(first)))
            throw noCommonModel("model()", "clients that predict differently");
        return model(clients[0]);
    }

    /** The model with which a client is tested. */
    public TrainedModel model(int client) {
        FromData from = fromData("model(client)");
        run.requireClient("model(client)", client);
        TestedNetwork tested = tested("model(client)", client);
        return trained(
                from, tested.weights().array(), tested.atServer() ? OptionalInt.empty() : OptionalInt.of(client));
    }

    public TrainedModel personalModel(int client) {
        FromData from = fromData("personalModel(client)");
        run.requireClient("personalModel(client)", client);
        return trained(from, run.loop.model(client), OptionalInt.of(client));
    }

    private FromData fromData(String call) {
        if (run.setup.learning() instanceof FromData from) return from;
        throw new IllegalArgumentException(call + " needs a run on data, got one on a task; models() has its numbers");
    }

    private TestedNetwork tested(String call, int client) {
        return run.loop
                .testedNetwork(client)
                .orElseThrow(() -> new IllegalArgumentException(call
                        + " needs predictions that are the outputs of one copy of the experiment's model, got others from"
                        + " the algorithm's predict; scores(client) follows these, and personalModel(client) is the"
                        + " client's model() alone"));
    }

    private TrainedModel trained(FromData from, float[] row, OptionalInt client) {
        ModelDescription description = Change.of(
                        describe.get(client.orElse(0) % describe.size()).get(), ModelDescription::privacy)
                .to(spent(from));
        WholeModel model = ((ModelTask) run.loop.task()).whole(row, client);
        Predictor predictor = Predictor.of(
                description, from.ofClient(client.orElse(0)).blocks(description), model, run.setup.runsOn());
        return new TrainedModel(
                from.shift() == null && !otherData ? predictor.showing(run.dataset.orElseThrow()) : predictor);
    }

    /** Null unless the run is private and its noise is secret, which it is for a user's data. */
    private SpentPrivacy spent(FromData from) {
        return run.loop
                .privacy()
                .filter(any -> from.isProtected())
                .map(ledger -> new SpentPrivacy(
                        Double.toString(ledger.worst()),
                        ledger.delta(),
                        ledger.why().stream().toList(),
                        true))
                .orElse(null);
    }

    void requireSharedLayers(String call) {
        if (run.setup.training().keepsLayersLocal() && !run.setup.centralized())
            throw noCommonModel(call, "clients with local layers");
    }

    static IllegalArgumentException noCommonModel(String call, String got) {
        return new IllegalArgumentException(
                call + " needs one model for all clients, got " + got + "; call " + call.replace("()", "(client)"));
    }
}
