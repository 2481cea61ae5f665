package grapevine.lab.paths;

import static grapevine.base.Records.require;

import grapevine.charts.Chart;
import grapevine.charts.figure.Css;
import grapevine.charts.figure.FigureBuilder;
import grapevine.charts.figure.FilmControls;
import grapevine.charts.figure.JsonFigure;
import grapevine.charts.figure.Look;
import grapevine.charts.figure.StrictJson;
import grapevine.charts.figure.Theme;
import grapevine.charts.figure.Words;
import grapevine.charts.json.ArrayNode;
import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import grapevine.core.Task;
import grapevine.graph.MixingMatrix;
import grapevine.lab.paths.ClientPaths.Moves;
import grapevine.lab.running.Runner;
import grapevine.simulation.Simulation;
import grapevine.simulation.network.RoundLog;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The chart and the film of the clients' paths over the contours of their loss. */
public final class PathsChart {

    private static final int MOST_CLIENTS = 1000, NAMED = 8, FRAMES = 24, HEIGHT = 560;
    private static final int EARLY = 3; // rounds whose local steps stay in the picture
    private static final String BLACK = "#000000", GREY = "#777777";

    private final ClientPaths paths;
    private final Landscape landscape;
    private final FigureBuilder plot;
    private final boolean few, together;
    private final int fixed; // traces below the paths

    private PathsChart(ClientPaths paths, Landscape landscape, Simulation<?> loop, String mean) {
        this.paths = paths;
        this.landscape = landscape;
        few = paths.clients().size() <= NAMED;
        together = paths.together();
        plot = new FigureBuilder("paths", List.of(loop.recorded()), HEIGHT);
        plot.layout.put("showlegend", true);
        List<String> names = loop.task().parameterNames().size() == 2
                ? loop.task().parameterNames()
                : List.of("parameter 0", "parameter 1");
        // The axes end just inside the grid, along whose edges the contours close.
        landscape
                .grid()
                .across
                .widened(-0.025)
                .write(plot.axis("x", names.get(0)).put("showgrid", false).put("zeroline", false));
        landscape
                .grid()
                .up
                .widened(-0.025)
                .write(plot.axis("y", names.get(1)).put("showgrid", false).put("zeroline", false));
        plot.silent("contours", rounded(landscape.contours()), "#C8C8C8", 1);
        boolean rings = few && !landscape.own().isEmpty();
        if (rings)
            landscape.own().forEach((client, own) -> plot.silent("", rounded(own.ring()), color(client), 0)
                    .put("fill", "toself")
                    .put("fillcolor", Css.faded(color(client), 0.15)));
        fixed = plot.figure.path("data").size();
        moving(plot, paths.rounds().size() - 1, true);
        marks();
        Words.subtitle(
                plot.layout,
                (landscape.contours().isEmpty() ? mean + " is flat" : "grey: contours of " + mean)
                        + (rings ? "; shaded: a client's own bowl, narrow where it is steep" : ""));
        if (paths.clients().size() < loop.task().clients())
            Words.addLimit(
                    plot.layout, paths.clients().size() + " of " + loop.task().clients() + " clients");
    }

    /** Repeats a run for its paths. */
    public static PathsChart of(String call, Runner run) {
        Task task = run.loop.task();
        require(
                task.layout().size() == RoundLog.PLANE,
                call + " needs models of 2 parameters, got " + task.layout().size()
                        + "; task(Quadratic.of(curvature, center)) with two columns has them, and trajectories(metric) draws any run client by client");
        require(
                task.clients() <= MOST_CLIENTS,
                call + " needs at most " + MOST_CLIENTS + " clients, got " + task.clients());
        int[] honest = run.loop.plan().honest();
        ClientPaths paths = ClientPaths.of(call, run.replay(), honest);
        double[] weights = new double[task.clients()];
        MixingMatrix W = run.setup.weights();
        for (int i : honest) weights[i] = W.topology().participants() > 0 ? W.weight(0, i) : 1;
        boolean equal = IntStream.of(honest).allMatch(i -> weights[i] == weights[honest[0]]);

        Landscape landscape = run.loop.read(now -> Landscape.of(new LossSurface(task, now.models()), weights, paths));
        return new PathsChart(
                paths,
                landscape,
                run.loop,
                "the " + (honest.length < weights.length ? "honest clients' " : "") + (equal ? "" : "weighted ")
                        + "mean loss");
    }

    private String color(int client) {
        return Theme.palette(paths.clients().indexOf(client));
    }

    private List<double[]> rounded(List<double[]> points) {
        return points.stream()
                .map(point -> new double[] {
                    landscape.grid().across.rounded(point[0]),
                    landscape.grid().up.rounded(point[1])
                })
                .toList();
    }

    /** Adds the traces that change in a film, as they are after a round, or after only its local steps. */
    private void moving(FigureBuilder onto, int position, boolean exchanged) {
        List<Moves> done = paths.rounds().subList(0, exchanged ? position + 1 : position);
        Moves now = paths.rounds().get(position);
        List<double[]> heads = new ArrayList<>(), exchanges = new ArrayList<>();
        for (int k = 0; k < paths.clients().size(); k++) {
            int own = k, client = paths.clients().get(k);
            List<double[]>
                    models = done.stream().map(moves -> moves.models().get(own)).toList(),
                    steps = now.steps().get(k);
            heads.add(models.get(models.size() - 1));
            Look look = new Look(color(client), "solid", "circle");
            if (few || together)
                onto.silent("first rounds' local steps", rounded(earlySteps(done, k)), Css.faded(look.color(), 0.45), 1)
                        .put("showlegend", k == 0 && now.hasSteps());
            if (few || together)
                onto.curve(
                                "latest steps of client " + client,
                                FigureBuilder.BOTH,
                                rounded(steps),
                                look,
                                together ? 1.8 : 1,
                                4)
                        .put("showlegend", few && together);
            if (!together)
                onto.curve("client " + client, FigureBuilder.LINES, rounded(models), look, few ? 2.2 : 0.8, 4)
                        .put("showlegend", few);
            if (exchanged && !steps.isEmpty() && (few || together))
                exchanges.addAll(
                        List.of(steps.get(steps.size() - 1), now.models().get(k), FigureBuilder.gap()));
        }
        onto.curve("exchange", FigureBuilder.LINES, rounded(exchanges), new Look(GREY, "dot", "circle"), 1.4, 0)
                .put("showlegend", !exchanges.isEmpty());
        if (together)
            onto.curve(
                    "common model",
                    FigureBuilder.BOTH,
                    rounded(done.stream().map(moves -> moves.models().get(0)).toList()),
                    new Look(BLACK, "solid", "circle"),
                    2.2,
                    5);
        onto.curve(
                "latest model",
                FigureBuilder.DOTS,
                rounded(heads),
                new Look(BLACK, "solid", "circle"),
                0,
                few || together ? 10 : 5);
    }

    private List<double[]> earlySteps(List<Moves> done, int client) {
        return done.stream()
                .limit(EARLY + 1)
                .flatMap(moves -> Stream.concat(moves.steps().get(client).stream(), Stream.of(FigureBuilder.gap())))
                .toList();
    }

    private void marks() {
        plot.curve(
                "start",
                FigureBuilder.DOTS,
                rounded(paths.rounds().get(0).models()),
                new Look(GREY, "solid", "square"),
                0,
                few || together ? 8 : 3);
        if (!landscape.own().isEmpty()) {
            List<double[]> optima = landscape.own().values().stream()
                    .map(Landscape.OwnOptimum::point)
                    .toList();
            ArrayNode colors = plot.curve(
                            "a client's own optimum",
                            FigureBuilder.DOTS,
                            rounded(optima),
                            new Look(GREY, "solid", "diamond"),
                            0,
                            10)
                    .withObject("/marker")
                    .putArray("color");
            landscape.own().keySet().forEach(client -> colors.add(color(client)));
        }
        landscape
                .optimum()
                .ifPresent(point -> plot.curve(
                        "common optimum",
                        FigureBuilder.DOTS,
                        rounded(List.of(point)),
                        new Look("#D00000", "solid", "x"),
                        0,
                        12));
    }

    /** The whole paths, with the local steps of the first rounds and of the last one. */
    public Chart still() {
        return Chart.of(new JsonFigure(plot.figure));
    }

    /** A film that opens on its last frame. */
    public Chart film() {
        ObjectNode figure = plot.figure.deepCopy();
        for (int position : ClientPaths.earlyOnesFirst(paths.rounds().size() - 1, FRAMES)) {
            if (paths.rounds().get(position).hasSteps() && (few || together)) addFrame(figure, position, false);
            addFrame(figure, position, true);
        }
        List<String> names = figure.path("frames").findValuesAsText("name");
        ObjectNode layout = figure.withObject("/layout");

        layout.setAll(FilmControls.of(names, 400, -0.04));
        // The names of the frames are too long to stand below the slider.
        FigureBuilder.merge(
                layout.withObject("/sliders/0").put("active", names.size() - 1),
                StrictJson.read("{font: {color: '" + Theme.NO_COLOR + "', size: 1}, currentvalue: {font: {color: '"
                        + Theme.INK + "', size: 13}}}"));
        return Chart.of(new JsonFigure(figure));
    }

    private void addFrame(ObjectNode figure, int position, boolean exchanged) {
        FigureBuilder moment = new FigureBuilder("", 0, 0);
        moving(moment, position, exchanged);
        ObjectNode frame = figure.withArray("/frames")
                .addObject()
                .put("name", paths.rounds().get(position).round() + (exchanged ? "" : ", local steps"));
        for (JsonNode trace : moment.figure.path("data")) {
            frame.withArray("/traces").add(fixed + frame.path("data").size());
            ObjectNode points = ((ObjectNode) trace).retain("x", "y");
            for (JsonNode axis : points)
                if (axis.isEmpty()) ((ArrayNode) axis).addNull(); // or plotly drops it from the legend
            frame.withArray("/data").add(points);
        }
    }
}
