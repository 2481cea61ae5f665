package grapevine.kernel.internal.protocol;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.dflib.jjava.jupyter.messages.Message;
import org.dflib.jjava.jupyter.messages.MessageContext;
import org.dflib.jjava.jupyter.messages.MessageType;
import org.dflib.jjava.jupyter.messages.publish.PublishStream.StreamType;

/**
 * Outputs of a cell that are replaced as a whole whenever some code runs again: all that it prints and displays.
 *
 * <p>Jupyter can only clear all outputs of a cell, or update one that has an id. So each output of the code, also its
 * text, goes into a slot with an id. The next time the same slots are filled, and those that are left over are emptied.
 * The publisher's lock guards them.
 */
public final class OutputSlots {
    /** The key under which an output saves its id, for the extension that replaces it in a page that was reloaded. */
    public static final String SAVED_ID = "grapevine_output";

    private static final int MOST_CHARACTERS = 100_000;
    private static final String WIDGET = "application/vnd.jupyter.widget-view+json";
    private static final String CUT = "[only the end of this text is shown]\n";

    private final Publisher publisher;
    private final MessageContext cell;
    private final String panel;
    private final List<String> slots = new ArrayList<>();
    private final StringBuilder text = new StringBuilder(); // of the last slot that was filled
    private StreamType stream; // null if that slot has no text
    private boolean textWaits;
    private int used;
    private int stale; // slots that still show the time before

    /** Slots that will be added below a cell as they are needed, for the panel of controls with this id. */
    public OutputSlots(Publisher publisher, MessageContext cell, String panel) {
        this.panel = panel;
        this.publisher = publisher;
        this.cell = cell;
    }

    /** Runs code, whose outputs replace those of the last time as soon as the first one comes. */
    public void replaceBy(Runnable code) {
        OutputSlots outer;
        synchronized (publisher) {
            outer = publisher.divert(this);
            clear();
        }
        try {
            code.run();
        } finally {
            synchronized (publisher) {
                endText();
                emptyStale();
                publisher.divert(outer);
            }
        }
    }

    /** Ends later updates of what the code has displayed. */
    public void close() {
        publisher.forgetAliases(slots);
    }

    /** Takes a message if it displays something or clears the output. */
    boolean take(Message<?> message) {
        MessageType<?> type = message.getHeader().getType();
        if (type.equals(MessageType.PUBLISH_CLEAR_OUTPUT)) {
            clear();
            return true;
        }
        if (!type.equals(MessageType.PUBLISH_DISPLAY_DATA) || !(message.getContent() instanceof JsonObject content))
            return false;
        endText();
        String own = displayId(content);
        // JupyterLab would put a widget into the view of the last one, which it hid when that was closed.
        if (used < slots.size() && content.getAsJsonObject("data").has(WIDGET)) fill(used, content(""));
        fill(used++, content);
        if (own != null) publisher.alias(own, slots.get(used - 1));
        return true;
    }

    /** Takes whole characters of UTF-8, which are sent a moment later. */
    void write(StreamType type, byte[] bytes) {
        if (type != stream) {
            endText();
            stream = type;
            used++;
        }
        text.append(new String(bytes, StandardCharsets.UTF_8));
        if (text.length() > 2 * MOST_CHARACTERS) text.replace(0, text.length() - MOST_CHARACTERS, CUT);
        if (textWaits) return;
        textWaits = true;
        CompletableFuture.delayedExecutor(2 * Publisher.BATCH_MILLIS, TimeUnit.MILLISECONDS)
                .execute(this::sendText);
    }

    private void clear() {
        endText();
        close();
        stale = Math.max(stale, used);
        used = 0;
    }

    private void endText() {
        sendText();
        text.setLength(0);
        stream = null;
    }

    private void sendText() {
        synchronized (publisher) {
            if (!textWaits) return;
            textWaits = false;
            String lines = text.toString().stripTrailing();
            JsonObject content = content(lines);
            if (stream == StreamType.ERR) content.getAsJsonObject("data").addProperty("text/html", asError(lines));
            fill(used - 1, content);
        }
    }

    private static String asError(String lines) {
        return "<pre style=\"background:rgba(255,0,0,0.15);margin:0;padding:4px\">"
                + lines.replace("&", "&amp;").replace("<", "&lt;") + "</pre>";
    }

    private void emptyStale() {
        int end = stale;
        stale = 0;
        for (int slot = used; slot < end; slot++) fill(slot, content(""));
    }

    private void fill(int slot, JsonObject content) {
        emptyStale();
        boolean added = slot == slots.size();
        if (added) slots.add(panel + "/" + slot);
        MessageType<?> type = added ? MessageType.PUBLISH_DISPLAY_DATA : MessageType.PUBLISH_UPDATE_DISPLAY_DATA;
        publisher.send(message(cell, type, withDisplayId(content, slots.get(slot))));
    }

    private static JsonObject content(String plain) {
        JsonObject content = new JsonObject();
        content.add("data", new JsonObject());
        content.add("metadata", new JsonObject());
        content.getAsJsonObject("data").addProperty("text/plain", plain);
        return content;
    }

    /** Null if the output has none. */
    static String displayId(JsonObject content) {
        JsonElement id = content.get("transient") instanceof JsonObject parts ? parts.get("display_id") : null;
        return id == null || id.isJsonNull() ? null : id.getAsString();
    }

    /** The same object, with another id. */
    static JsonObject withDisplayId(JsonObject content, String id) {
        content.add("transient", new JsonObject());
        content.getAsJsonObject("transient").addProperty("display_id", id);
        if (!content.has("metadata")) content.add("metadata", new JsonObject());
        content.getAsJsonObject("metadata").addProperty(SAVED_ID, id);
        return content;
    }

    @SuppressWarnings("unchecked") // the content is JSON, whatever the type says
    private static Message<?> message(MessageContext cell, MessageType<?> type, JsonObject content) {
        return new Message<>(cell, (MessageType<Object>) type, content);
    }
}
