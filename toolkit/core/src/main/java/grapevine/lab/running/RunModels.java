package grapevine.lab.running;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import grapevine.base.Change;
import grapevine.core.Statistics;
import grapevine.inference.TrainedModel;
import grapevine.inference.models.InputEncoding;
import grapevine.inference.models.ModelDescription;
import grapevine.inference.models.Predictor;
import grapevine.inference.models.SpentPrivacy;
import grapevine.lab.code.CodeHash;
import grapevine.lab.setup.DataFiles;
import grapevine.lab.setup.FromData;
import grapevine.lab.store.RunResult;
import grapevine.simulation.clients.ClientRun;
import grapevine.simulation.clients.ClientRun.TestedNetwork;
import grapevine.tasks.models.ModelTask;
import grapevine.tasks.models.WholeModel;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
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
    private Optional<String> layers = Optional.empty(); // the hash of the code that has made them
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
     * What a change of the data has done to their encoding. The examples may still be the same numbers, as after a change
     * of a unit or of a word.
     *
     * @param known the change that is known already
     */
    public Optional<ChangedInputs> withEncoding(Optional<ChangedInputs> known, JsonObject saved, Path file) {
        if (!saved.has(NAME)) return known;
        JsonElement then = encoding(RunResult.GSON.fromJson(saved.get(NAME), ModelDescription.class)),
                now = encoding(describe.getFirst().get());
        if (!words(then).equals(words(now)))
            return Optional.of(ChangedInputs.ended(
                    file,
                    true,
                    "its columns, words or classes have changed; a new run can startFrom the file of"
                            + " run.model().save(path)"));
        return then.equals(now)
                ? known
                : known.filter(ChangedInputs::data)
                        .or(() -> Optional.of(ChangedInputs.forked(file, true, "other data")));
    }

    /** The scales of pretrained features are left out, since they round differently on another processor. */
    private static JsonElement encoding(ModelDescription model) {
        InputEncoding input = Change.of(model.input(), InputEncoding::ranges).to(null);
        boolean rounds = input.kind() == InputEncoding.Kind.PRETRAINED;
        return RunResult.GSON.toJsonTree(List.of(rounds ? input.shape() : input, model.output()));
    }

    private static List<String> words(JsonElement json) {
        return switch (json) {
            case JsonObject object ->
                object.asMap().values().stream()
                        .flatMap(part -> words(part).stream())
                        .toList();
            case JsonArray array ->
                array.asList().stream().flatMap(part -> words(part).stream()).toList();
            case JsonPrimitive text when text.isString() -> List.of(text.getAsString());
            default -> List.of();
        };
    }

    /**
     * Lets a frozen run give its models, unless the change may have altered their predictions.
     *
     * @param sameCode whether the user's code is the same for certain
     */
    public void outlast(ChangedInputs changed, JsonObject saved, boolean sameCode) {
        if (!(run.setup.learning() instanceof FromData from)) return;
        boolean sameLayers = sameCode || from.modelName() != null;
        Statistics statistics = run.loop.task().statistics(); // which are estimated from the examples
        otherData = changed.data();
        outlasts = sameLayers
                && !ClientRun.hasOwnPrediction(run.setup.algorithm())
                && (!otherData
                        || (saved.has(NAME)
                                && run.loop.privacy().isEmpty()
                                && statistics.sent() == 0
                                && !statistics.local()));
        if (outlasts && otherData)
            describe = List.of(() -> RunResult.GSON.fromJson(saved.get(NAME), ModelDescription.class));
    }

    /** Remembers the code of the user's own layers, unless it has done so before. */
    void noteLayers() {
        if (layers.isEmpty()) layers = layersHash();
    }

    private Optional<String> layersHash() {
        return run.setup.learning() instanceof FromData from
                        && from.model() instanceof FromData.Own own
                        && CodeHash.isFromCell(own.block())
                ? Optional.ofNullable(CodeHash.ofValues(List.of(own.block()), false, CodeHash.Basis.SOURCE)
                        .hash())
                : Optional.empty();
    }

    /** Takes one of the models, which a frozen run refuses unless they outlast its change. */
    public TrainedModel take(Function<RunModels, TrainedModel> which) {
        if (layers.isPresent() && !layers.equals(layersHash()))
            throw new IllegalStateException(
                    "model() needs the code of the model with which the run began, got other code;"
                            + " undo the edit, or run the experiment again");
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
