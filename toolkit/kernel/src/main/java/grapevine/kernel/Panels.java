package grapevine.kernel;

import grapevine.kernel.internal.widgets.ControlPanel;
import grapevine.kernel.internal.widgets.PanelItem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import org.dflib.jjava.jupyter.kernel.BaseKernel;
import org.dflib.jjava.jupyter.messages.Message;
import org.dflib.jjava.jupyter.messages.request.ExecuteRequest;

/**
 * The controls that cells have opened. Those of a cell are closed when it runs again or is deleted. JupyterLab sends the
 * ids of its cells; for other front ends, a cell is known by its code.
 */
final class Panels {
    private final Map<Object, List<Runnable>> closers = new HashMap<>();
    private Message<ExecuteRequest> cell;
    private Message<?> request;
    private Object owner;

    /** Closes what the last execution of this cell has left. */
    synchronized void beginCell(Message<ExecuteRequest> message) {
        Map<String, Object> metadata = message.getNonNullMetadata();
        if (metadata.get("deletedCells") instanceof List<?> deleted) deleted.forEach(this::close);
        cell = message;
        request = message;
        owner = metadata.get("cellId") instanceof String id
                ? id
                : message.getContent().getCode();
        close(owner);
    }

    /** Notes the comm message that is answered now. */
    synchronized void beginComm(Message<?> message) {
        request = message;
    }

    /** The request of the running cell, or of the last one; null in a script. */
    synchronized Message<ExecuteRequest> cell() {
        return cell;
    }

    /** Whether somebody can use controls: programs that run notebooks allow no input. */
    synchronized boolean somebodyIsThere() {
        return request != null
                && !(request.getContent() instanceof ExecuteRequest running && !running.isStdinEnabled());
    }

    /** A new panel below the running cell. */
    ControlPanel open(BaseKernel kernel, String id, ObjIntConsumer<String> listener) {
        Message<?> opening = request();
        return new ControlPanel(kernel, id, listener, () -> !comesFromPageOf(opening));
    }

    /** The message that is answered now. */
    synchronized Message<?> request() {
        return request;
    }

    private synchronized boolean comesFromPageOf(Message<?> other) {
        return request.getHeader().getSessionId().equals(other.getHeader().getSessionId());
    }

    /** Runs a task when the controls of the running cell are closed. */
    synchronized void onClose(Runnable closer) {
        closers.computeIfAbsent(owner, key -> new ArrayList<>()).add(closer);
    }

    /** Runs code as if it were a cell with this id, which runs again. */
    void runAs(Object id, Runnable code) {
        close(id);
        Object outer = own(id);
        try {
            code.run();
        } finally {
            own(outer);
        }
    }

    private synchronized Object own(Object id) {
        Object before = owner;
        owner = id;
        return before;
    }

    synchronized void close(Object id) {
        List<Runnable> left = closers.remove(id);
        if (left != null) left.forEach(Runnable::run);
    }

    /** A panel for an extension, which describes it as {@link GrapevineKernel#get} says. */
    Consumer<Map<String, Object>> described(BaseKernel kernel) {
        ControlPanel[] panel = {null};
        return description -> {
            if (panel[0] == null) {
                @SuppressWarnings("unchecked") // as the kernel documents it
                ObjIntConsumer<String> listener = (ObjIntConsumer<String>) description.get("listener");
                panel[0] = open(kernel, (String) description.get("id"), listener);
                onClose(panel[0]::close);
                onClose((Runnable) description.get("closed"));
            }
            if (description.get("rows") instanceof List<?> rows)
                panel[0].show(rows.stream().map(Panels::items).toList(), (String) description.get("label"));
            else panel[0].close();
        };
    }

    private static List<PanelItem> items(Object row) {
        return ((List<?>) row)
                .stream().map(item -> PanelItem.of((Map<?, ?>) item)).toList();
    }
}
