package grapevine.charts;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import grapevine.base.Notice;
import grapevine.charts.card.Cards;
import grapevine.charts.play.PlayHost;
import grapevine.charts.play.PlayScreen;
import grapevine.graph.MixingMatrix;
import java.lang.reflect.Field;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.dflib.jjava.jupyter.Extension;
import org.dflib.jjava.jupyter.kernel.BaseKernel;
import org.dflib.jjava.jupyter.kernel.display.DisplayData;
import org.dflib.jjava.jupyter.kernel.display.Renderer;
import org.dflib.jjava.jupyter.kernel.display.mime.MIMEType;
import tech.tablesaw.api.Table;
import tech.tablesaw.plotly.components.Figure;

/**
 * Shows charts, tables and cards in a Jupyter notebook. A Java kernel finds this class by itself if the toolkit is on its
 * class path; nothing else here depends on Jupyter.
 *
 * <p>With the system property {@code grapevine.charts=static} or the environment variable
 * {@code GRAPEVINE_CHARTS=static}, charts are still images: for notebooks that are kept under version control. With
 * {@code none}, they are a line of text, and runs show no progress. If the property becomes {@code none} later, only
 * the runs fall silent: the grader sets it for the teacher's cells.
 */
public final class Notebook implements Extension {

    /** The imports that cells need not write. This toolkit's kernel reads them itself, JJava's does not. */
    private static final String IMPORTS = "META-INF/grapevine/imports.jsh";

    /** Made by the kernel. */
    public Notebook() {}

    /** Teaches a kernel to show {@link Drawable} and tablesaw's tables and figures, and to follow running experiments. */
    @Override
    public void install(BaseKernel kernel) {
        String still = mode();
        Outlet outlet = outlet(kernel);
        Session session = new Session(outlet, "static".equals(still));
        boolean none = "none".equals(still);
        PlayHost playgrounds = new PlayHost(kernel, outlet::cell, none || "static".equals(still), DarkTheme::around);
        PlayScreen.showIn(playgrounds);
        session.leaveOut(playgrounds::isShowing);
        if (!none) register(kernel.getRenderer(), session);
        if (!none) showWhenDiscarded(kernel);
        CheckReport.install(kernel);
        Notice.inNotebookIf(() -> kernel.getIO().display.isAttached());
        if (!(kernel instanceof IntSupplier))
            evaluate(
                    kernel,
                    Notebook.class
                            .getClassLoader()
                            .resources(IMPORTS)
                            .map(Page::text)
                            .collect(Collectors.joining()));
        // a script that runs without a front end shows its progress in the terminal
        Supplier<Screen> terminal =
                kernel instanceof Executor afterScript ? new ScriptProgress(afterScript)::screen : Terminal::here;
        Live.showOn(() -> {
            if (none || "none".equals(mode())) return Screen.NONE;
            return kernel.getIO().display.isAttached() ? session.screen() : terminal.get();
        });
    }

    private static String mode() {
        return System.getProperty("grapevine.charts", System.getenv("GRAPEVINE_CHARTS"));
    }

    /** Not every {@link Drawable}: a run has shown its chart while it ran, and {@code save} returns it again. */
    @SuppressWarnings("unchecked") // as this toolkit's kernel declares it
    private static void showWhenDiscarded(BaseKernel kernel) {
        if (kernel instanceof Consumer)
            List.of(Chart.class, Figure.class, Pictures.class, Table.class).forEach((Consumer<Class<?>>) kernel);
    }

    @SuppressWarnings("removal")
    private static void evaluate(BaseKernel kernel, String code) {
        try {
            kernel.evalBuilder(code).eval();
        } catch (NoSuchMethodError earlierJJava) {
            kernel.eval(code);
        }
    }

    /** Lets a renderer show what a session does. */
    static void register(Renderer renderer, Session session) {
        renderer.createRegistration(Drawable.class)
                .preferring(MIMEType.TEXT_HTML, MIMEType.IMAGE_PNG)
                .register((drawing, context) -> context.getOutputContainer().assign(data(session.result(drawing))));
        renderer.createRegistration(Figure.class)
                .preferring(MIMEType.TEXT_HTML, MIMEType.IMAGE_PNG)
                .register((figure, context) ->
                        context.getOutputContainer().assign(data(session.result(Chart.of(figure)))));
        renderer.createRegistration(Pictures.class)
                .preferring(MIMEType.IMAGE_PNG)
                .register((pictures, context) -> {
                    session.collapse();
                    String png = Base64.getEncoder().encodeToString(pictures.png());
                    DisplayData data = new DisplayData(pictures.toString());
                    data.putData(MIMEType.IMAGE_PNG, png, size(pictures.width(), pictures.height()));
                    context.getOutputContainer().assign(data);
                });
        // Arrays are named, so that no renderer of all objects writes their text first, which is slow.
        for (Class<?> type : List.of(NDArray.class, NDList.class, MixingMatrix.class, Object.class))
            renderer.createRegistration(type)
                    .preferring(MIMEType.TEXT_HTML, MIMEType.TEXT_PLAIN)
                    .register((value, context) -> Cards.of(value).ifPresent(card -> {
                        session.collapse();
                        context.getOutputContainer().putHTML(card.html());
                        // The text of a Java array keeps all its digits.
                        if (!value.getClass().isArray())
                            context.getOutputContainer().putText(card.text());
                    }));
        renderer.createRegistration(Table.class)
                .preferring(MIMEType.TEXT_HTML)
                .register((table, context) -> context.renderIfRequested(MIMEType.TEXT_HTML, () -> TablePage.of(table)));
    }

    private static DisplayData data(Bundle bundle) {
        DisplayData data = new DisplayData(bundle.text());
        Chart chart = bundle.picture();
        if (bundle.html() != null) data.putHTML(bundle.html());
        if (chart != null && chart.isDrawn())
            data.putData(MIMEType.IMAGE_PNG, chart.base64(), size(chart.width(), chart.height()));
        return data;
    }

    /** The size on the page: half of the image's own, which has two dots per pixel. */
    private static Map<String, Integer> size(int width, int height) {
        return Map.of("width", width, "height", height);
    }

    /**
     * Counts the cells of a kernel. This toolkit's kernel does it itself; JJava shares its counter with subclasses
     * only. If neither works, charts are shown twice.
     */
    static IntSupplier cells(BaseKernel kernel) {
        if (kernel instanceof IntSupplier counter) return counter;
        try {
            Field field = BaseKernel.class.getDeclaredField("executionCount");
            field.setAccessible(true);
            return ((AtomicInteger) field.get(kernel))::get;
        } catch (ReflectiveOperationException | RuntimeException unreachable) {
            return () -> Outlet.UNKNOWN;
        }
    }

    private static Outlet outlet(BaseKernel kernel) {
        IntSupplier cells = cells(kernel);
        return new Outlet() {
            @Override
            public void display(String id, Bundle bundle) {
                DisplayData data = data(bundle);
                data.putTransientData("display_id", id); // setDisplayId differs between versions of the kernel library
                kernel.getIO().display.display(data);
            }

            @Override
            public void update(String id, Bundle bundle) {
                kernel.getIO().display.updateDisplay(id, data(bundle));
            }

            @Override
            public int cell() {
                return cells.getAsInt() + (kernel instanceof LongSupplier clears ? (int) clears.getAsLong() : 0);
            }
        };
    }
}
