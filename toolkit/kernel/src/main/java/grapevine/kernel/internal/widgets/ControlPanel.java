package grapevine.kernel.internal.widgets;

import grapevine.kernel.internal.protocol.OutputSlots;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import org.dflib.jjava.jupyter.kernel.BaseKernel;
import org.dflib.jjava.jupyter.kernel.comm.CommManager;
import org.dflib.jjava.jupyter.kernel.display.DisplayData;
import org.dflib.jjava.jupyter.messages.Message;
import org.dflib.jjava.jupyter.messages.comm.CommMsgCommand;

/**
 * Rows of controls below a cell, for {@code interact} and for extensions.
 *
 * <p>Widgets do not outlive their kernel. So a second output, the label, says in words how the controls stand. It is
 * saved with the notebook, and hidden as long as the widgets are there.
 *
 * <p>An animation has no timer in the kernel. The browser asks for the next frame when it has shown one, and only if
 * that is in sight. So frames never pile up, cells run between them, and nothing is computed for nobody.
 */
public final class ControlPanel implements AutoCloseable {
    static final String CLOCK = "grapevine-clock";
    private static final String STYLE = resource("controls.html");
    private static final String NEXT_FRAME = resource("next-frame.html");
    private static final String LABEL = resource("label.html");
    private static final String RELOADED =
            "<p role=\"alert\" class=\"grapevine-reloaded\">This page was reloaded, so the outputs of this cell"
                    + " are no longer renewed or saved. Run the cell again.</p>";

    private final BaseKernel kernel;
    private final ObjIntConsumer<String> listener;
    private final BooleanSupplier reloaded;
    private final String id;
    private final List<Widget> all = new ArrayList<>();
    private final Map<String, Widget> byName = new ConcurrentHashMap<>();
    private Widget note;
    private String label;
    private long frame;
    private boolean closed;

    /**
     * A panel that shows nothing yet.
     *
     * @param id a CSS class. Outputs with the class {@code ID-saved} are hidden like the label, such as a still picture
     * @param listener receives the name of a control and its new index; 0 for a click, and for the next frame
     * @param reloaded whether the present request comes from another page than that which ran the cell
     */
    public ControlPanel(BaseKernel kernel, String id, ObjIntConsumer<String> listener, BooleanSupplier reloaded) {
        this.kernel = kernel;
        this.listener = listener;
        this.id = id;
        this.reloaded = reloaded;
    }

    /** Shows the controls in this state. Later calls need the same items, whose names differ from each other. */
    public void show(List<List<PanelItem>> rows, String words) {
        if (closed) return;
        if (all.isEmpty()) open(rows);
        else
            rows.stream().flatMap(List::stream).forEach(item -> byName.get(item.name())
                    .set(values(item)));
        if (reloaded.getAsBoolean()) note.set(Map.of("value", RELOADED));
        if (words.equals(label)) return;
        DisplayData saved = new DisplayData(words);
        saved.putHTML(LABEL.replace("PANEL", id).replace("WORDS", escaped(words)));
        saved.setDisplayId(id);
        saved.putMetaData(OutputSlots.SAVED_ID, id);
        if (label == null) kernel.display(saved);
        else kernel.getIO().display.updateDisplay(id, saved);
        label = words;
    }

    private void open(List<List<PanelItem>> rows) {
        List<String> children = new ArrayList<>();
        String style = STYLE.replace("PANEL", id);
        children.add(widget("HTML", Map.of("value", style), "grapevine-unseen").reference());
        for (List<PanelItem> row : rows) {
            List<String> items = new ArrayList<>();
            row.forEach(item -> open(item, widget -> items.add(widget.reference())));
            children.add(
                    widget("HBox", Map.of("children", items), "grapevine-row").reference());
        }
        note = widget("HTML", Map.of("value", ""));
        children.add(note.reference());
        Widget box = widget("VBox", Map.of("children", children), "grapevine-controls", id);
        DisplayData view = new DisplayData("Run this cell to use its controls.");
        view.putData(
                "application/vnd.jupyter.widget-view+json",
                Map.of("model_id", box.getID(), "version_major", 2, "version_minor", 0));
        kernel.display(view);
    }

    private void open(PanelItem item, Consumer<Widget> add) {
        String kind = "grapevine-" + item.kind().name().toLowerCase(Locale.ROOT);
        Widget widget = widget(item.kind().widget(), values(item), kind);
        widget.onClick(() -> listener.accept(item.name(), 0));
        widget.onChange(change -> item.chosen(change).ifPresent(index -> listener.accept(item.name(), index)));
        byName.put(item.name(), widget);
        add.accept(widget);
        if (item.kind() != PanelItem.Kind.ANIMATION) return;
        Widget clock = widget("Text", Map.of("value", ""), CLOCK, "grapevine-unseen");
        clock.onChange(
                change -> { // an older number is from a second view, or was overtaken by a change
                    if (change.has("value") && change.get("value").getAsString().equals(Long.toString(frame)))
                        listener.accept(item.name(), 0);
                });
        add.accept(clock);
    }

    /** Whether a message is an animation's request for its next frame. */
    public static boolean asksForFrame(CommManager comms, Message<?> message) {
        return message.getContent() instanceof CommMsgCommand command
                && comms.getCommByID(command.getCommID()) instanceof Widget widget
                && widget.hasClass(CLOCK);
    }

    /** Whether a message brings a new value of one of its controls. Any thread may ask. */
    public boolean isChangedBy(Message<?> message) {
        return message.getContent() instanceof CommMsgCommand command
                && command.getData().has("state")
                && byName.values().stream().anyMatch(widget -> widget.getID().equals(command.getCommID()));
    }

    private Map<String, Object> values(PanelItem item) {
        if (item.kind() != PanelItem.Kind.ANIMATION) return item.values();
        frame++;
        String next = item.index() == 1 ? NEXT_FRAME.replace("FRAME", Long.toString(frame)) : "";
        return Map.of("value", item.text() + next);
    }

    private Widget widget(String type, Map<String, Object> values, String... classes) {
        Map<String, Object> state = new HashMap<>(values);
        state.put("_dom_classes", List.of(classes));
        Widget widget = Widget.open(kernel.getCommManager(), type, state);
        all.add(widget);
        return widget;
    }

    /** Removes the widgets, the boxes first. */
    @Override
    public void close() {
        closed = true;
        for (int i = all.size() - 1; i >= 0; i--) all.get(i).close();
        all.clear();
        byName.clear();
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }

    private static String resource(String name) {
        try (InputStream in = ControlPanel.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("Bug: the kernel's jar lacks " + name, e);
        }
    }
}
