package grapevine.charts.play;

import java.lang.ref.WeakReference;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.dflib.jjava.jupyter.kernel.BaseKernel;
import org.dflib.jjava.jupyter.kernel.display.DisplayData;
import org.dflib.jjava.jupyter.kernel.display.mime.MIMEType;

/** The kernel in which playgrounds are shown. Only this toolkit's kernel has controls; any shows a still picture. */
public final class PlayHost {
    private final BaseKernel kernel;
    private final IntSupplier cells;
    private final boolean still;
    private final UnaryOperator<String> themed;
    private WeakReference<Object> shown = new WeakReference<>(null);
    private int cell;

    /**
     * A host in which nothing was shown yet.
     *
     * @param cells gives the number of the running cell
     * @param still whether to show no controls
     * @param themed makes the HTML of an image follow a dark theme
     */
    public PlayHost(BaseKernel kernel, IntSupplier cells, boolean still, UnaryOperator<String> themed) {
        this.kernel = kernel;
        this.cells = cells;
        this.still = still;
        this.themed = themed;
    }

    /** Whether a front end shows what is displayed, which is not so in a script. */
    boolean isAttached() {
        return kernel.getIO().display.isAttached();
    }

    /** A new panel of controls, which takes descriptions of its state; empty if nobody could use it. */
    @SuppressWarnings("unchecked") // as this toolkit's kernel declares it
    Optional<Consumer<Map<String, Object>>> panel() {
        return !still && kernel instanceof Supplier<?> panels
                ? (Optional<Consumer<Map<String, Object>>>) panels.get()
                : Optional.empty();
    }

    /** Notes that the running cell shows a playground. */
    synchronized void shows(Object playground) {
        shown = new WeakReference<>(playground);
        cell = cells.getAsInt();
    }

    /** Whether a value is a playground that this cell shows already. */
    @SuppressWarnings("ReferenceEquality")
    public synchronized boolean isShowing(Object value) {
        return shown.get() == value && cells.getAsInt() == cell;
    }

    /** Shows a picture with so many dots per pixel, or replaces the one with this id. */
    void picture(String id, boolean first, PlayFrame frame, int dots) {
        send(id, first, data(frame, dots));
    }

    /** The picture that a panel of controls hides. It is redrawn during play, so it has to be quick and small. */
    void pictureBehindControls(String panel, boolean first, PlayFrame frame) {
        String id = panel + "/picture";
        DisplayData data = data(frame, 1);
        data.putHTML("<div class=\"" + panel + "-saved\">" + themed.apply(frame.images()) + "</div>");
        data.putMetaData("grapevine_output", id); // by which a page that was reloaded finds it
        send(id, first, data);
    }

    private static DisplayData data(PlayFrame frame, int dots) {
        DisplayData data = new DisplayData(frame.description());
        String png = Base64.getEncoder().encodeToString(frame.png(dots));
        data.putData(MIMEType.IMAGE_PNG, png, Map.of("width", PlayFrame.WIDTH));
        return data;
    }

    /** Shows a text, or replaces the one with this id. */
    void text(String id, boolean first, String text) {
        send(id, first, new DisplayData(text));
    }

    private void send(String id, boolean first, DisplayData data) {
        data.putTransientData("display_id", id); // setDisplayId differs between versions of the kernel library
        if (first) kernel.getIO().display.display(data);
        else kernel.getIO().display.updateDisplay(id, data);
    }
}
