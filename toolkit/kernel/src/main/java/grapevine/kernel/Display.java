package grapevine.kernel;

import java.lang.ref.WeakReference;
import java.util.List;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.dflib.jjava.jupyter.kernel.BaseKernel;
import org.dflib.jjava.jupyter.kernel.comm.CommManager;
import org.dflib.jjava.jupyter.kernel.display.DisplayData;
import org.dflib.jjava.jupyter.kernel.display.mime.MIMEType;

/** The methods with which a cell shows things besides its last value; they have the same names as in JJava. */
public final class Display {

    private static volatile BaseKernel kernel;
    private static volatile String shown;
    private static volatile WeakReference<Object> last = new WeakReference<>(null);

    private Display() {}

    static void use(BaseKernel kernel) {
        Display.kernel = kernel;
    }

    /** Begins a statement, which has not displayed anything yet. */
    static void begin() {
        shown = null;
        last.clear();
    }

    /** Whether the value is the id of what this statement displayed, which need not be shown as well. */
    static boolean isShown(Object value) {
        return value == shown;
    }

    /** Whether the value is what this statement displayed last. */
    static boolean wasLast(Object value) {
        return last.get() == value;
    }

    /** The types whose values a cell shows even if a statement in its middle throws them away. */
    static List<Class<?>> shownWhenDiscarded() {
        return kernel instanceof GrapevineKernel own ? own.shownWhenDiscarded() : List.of();
    }

    /** Renders a value in the formats that its class prefers. */
    public static DisplayData render(Object value) {
        return value instanceof DisplayData data ? data : kernel.getRenderer().render(value);
    }

    /** Renders a value in the given MIME types, for example {@code "text/html"}. */
    public static DisplayData render(Object value, String... types) {
        return value instanceof DisplayData data ? data : kernel.getRenderer().renderAs(value, types);
    }

    /**
     * Shows a value below the cell.
     *
     * @return its id, for {@link #updateDisplay}; a cell that ends with this call does not print the id
     */
    public static String display(Object value) {
        return show(value, render(value));
    }

    /** Shows a value below the cell in the given MIME types. */
    public static String display(Object value, String... types) {
        return show(value, render(value, types));
    }

    /** Replaces what was displayed with this id. */
    public static void updateDisplay(String id, Object value) {
        kernel.getIO().display.updateDisplay(id, render(value));
    }

    /** Replaces what was displayed with this id, in the given MIME types. */
    public static void updateDisplay(String id, Object value, String... types) {
        kernel.getIO().display.updateDisplay(id, render(value, types));
    }

    /** The comms with front-end objects such as widgets, to register targets and open comms. */
    public static CommManager comms() {
        return kernel.getCommManager();
    }

    /**
     * Shows a slider, and below it what a function makes of the chosen value:
     *
     * <pre>{@code
     * interact("alpha", List.of(0.01, 0.1, 1.0, 10.0), alpha -> Experiment.ring(8).dirichlet(alpha).klAdam().run(60));
     * }</pre>
     *
     * @param name stands beside the slider
     * @param values the slider's positions; it starts at the first
     */
    public static <T> void interact(String name, List<T> values, Function<? super T, ?> show) {
        interact(Control.slider(name, values), show);
    }

    /**
     * Shows a control, and below it what a function makes of the chosen value. What the function prints, displays or
     * throws is replaced at each change too.
     */
    public static <T> void interact(Control<T> control, Function<? super T, ?> show) {
        interact(List.of(control), () -> show.apply(control.value()));
    }

    /** The same with two controls. */
    public static <A, B> void interact(Control<A> first, Control<B> second, BiFunction<? super A, ? super B, ?> show) {
        interact(List.of(first, second), () -> show.apply(first.value(), second.value()));
    }

    /** The same with any number of controls, which the function asks for their {@link Control#value}. */
    public static void interact(List<? extends Control<?>> controls, Supplier<?> show) {
        Interaction.start((GrapevineKernel) kernel, List.copyOf(controls), show);
    }

    /** Removes what the cell has shown so far. */
    public static void clearOutput() {
        clearOutput(false);
    }

    /**
     * Removes what the cell has shown so far.
     *
     * @param wait whether to wait for the next output, which avoids flicker
     */
    public static void clearOutput(boolean wait) {
        if (kernel instanceof GrapevineKernel grapevine) grapevine.clearOutput(wait);
    }

    /** HTML, to display or to return as a cell's last value. */
    public static DisplayData html(String html) {
        return text(MIMEType.TEXT_HTML, html, html);
    }

    /** Markdown, to display or to return as a cell's last value; {@code $x$} is a formula. */
    public static DisplayData markdown(String markdown) {
        return text(MIMEType.TEXT_MARKDOWN, markdown, markdown);
    }

    /** LaTeX, to display or to return as a cell's last value; without delimiters it becomes a displayed formula. */
    public static DisplayData latex(String latex) {
        boolean delimited =
                latex.contains("$") || latex.contains("\\(") || latex.contains("\\[") || latex.contains("\\begin");
        return text(MIMEType.TEXT_LATEX, delimited ? latex : "$$" + latex + "$$", latex);
    }

    /** An SVG picture, to display or to return as a cell's last value; it also works where only HTML is shown. */
    public static DisplayData svg(String svg) {
        String element = svg.replaceFirst("(?s)^.*?(?=<svg\\b)", "");
        return text(MIMEType.TEXT_HTML, "<div>" + element + "</div>", svg);
    }

    /** JavaScript, to display or to return as a cell's last value; the browser runs it. */
    public static DisplayData javascript(String script) {
        return text(MIMEType.APPLICATION_JAVASCRIPT, script, script);
    }

    private static DisplayData text(MIMEType type, String content, String plain) {
        DisplayData data = new DisplayData(plain);
        data.putData(type, content);
        return data;
    }

    private static String show(Object value, DisplayData data) {
        last = new WeakReference<>(value);
        if (!data.hasDisplayId()) data.setDisplayId(UUID.randomUUID().toString());
        kernel.display(data);
        shown = data.getDisplayId();
        return shown;
    }
}
