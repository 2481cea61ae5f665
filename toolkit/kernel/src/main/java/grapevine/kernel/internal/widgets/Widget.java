package grapevine.kernel.internal.widgets;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.Map;
import java.util.function.Consumer;
import org.dflib.jjava.jupyter.kernel.comm.Comm;
import org.dflib.jjava.jupyter.kernel.comm.CommManager;
import org.dflib.jjava.jupyter.messages.Message;
import org.dflib.jjava.jupyter.messages.comm.CommCloseCommand;
import org.dflib.jjava.jupyter.messages.comm.CommMsgCommand;

/** One of Jupyter's standard widgets; the front end needs jupyterlab_widgets to draw it. */
final class Widget extends Comm {
    private static final Gson GSON = new Gson();
    private static final String TARGET = "jupyter.widget";
    private static final String MODULE = "@jupyter-widgets/controls";

    /** Colab draws only the controls of ipywidgets 7. Kaggle inherits its variables, but not its page. */
    private static final String VERSION =
            System.getenv("COLAB_RELEASE_TAG") != null && System.getenv("KAGGLE_KERNEL_RUN_TYPE") == null
                    ? "1.5.0"
                    : "2.0.0";

    private final JsonObject state;
    private Consumer<JsonObject> changed = change -> {};
    private Runnable clicked = () -> {};

    private Widget(CommManager comms, String id, JsonObject state) {
        super(comms, id, TARGET);
        this.state = state;
    }

    /** Opens a widget of a type such as {@code Dropdown}. */
    static Widget open(CommManager comms, String type, Map<String, ?> values) {
        JsonObject state = GSON.toJsonTree(values).getAsJsonObject();
        Map.of("_model", "Model", "_view", "View").forEach((part, suffix) -> {
            state.addProperty(part + "_module", MODULE);
            state.addProperty(part + "_module_version", VERSION);
            state.addProperty(part + "_name", type + suffix);
        });
        return comms.openComm(TARGET, (manager, id, target, message) -> {
            message.getContent().getData().add("state", state);
            message.getContent().getData().add("buffer_paths", new JsonArray());
            return new Widget(manager, id, state);
        });
    }

    /** How a box names this widget among its children. */
    String reference() {
        return "IPY_MODEL_" + getID();
    }

    /** Whether its element on the page has this class. */
    boolean hasClass(String name) {
        return state.getAsJsonArray("_dom_classes").contains(new JsonPrimitive(name));
    }

    /** Sets what receives the values that the reader has changed. */
    void onChange(Consumer<JsonObject> listener) {
        changed = listener;
    }

    void onClick(Runnable listener) {
        clicked = listener;
    }

    /** Sends those values that the browser does not have yet, so that a slider is not moved under the reader's hand. */
    void set(Map<String, ?> values) {
        JsonObject news = new JsonObject();
        values.forEach((name, value) -> {
            JsonElement json = GSON.toJsonTree(value);
            if (!json.equals(state.get(name))) news.add(name, json);
        });
        state.asMap().putAll(news.asMap());
        if (!news.isEmpty()) send("update", news);
    }

    private void send(String method, JsonObject values) {
        JsonObject update = new JsonObject();
        update.addProperty("method", method);
        update.add("state", values);
        update.add("buffer_paths", new JsonArray());
        if (!isClosed()) send(update);
    }

    @Override
    protected void onMessage(Message<CommMsgCommand> message) {
        JsonObject data = message.getContent().getData();
        switch (data.get("method").getAsString()) {
            case "request_state" -> send("update", state); // from a page that was reloaded
            case "custom" -> clicked.run();
            case "update" -> {
                state.asMap().putAll(data.getAsJsonObject("state").asMap());
                // The echo overrules an update that has crossed this change on its way.
                if (!hasClass(ControlPanel.CLOCK)) send("echo_update", data.getAsJsonObject("state"));
                changed.accept(data.getAsJsonObject("state"));
            }
            default -> {} // the protocol allows methods that a widget does not know
        }
    }

    @Override
    protected void onClose(Message<CommCloseCommand> message, boolean here) {
        changed = change -> {};
        clicked = () -> {};
    }
}
