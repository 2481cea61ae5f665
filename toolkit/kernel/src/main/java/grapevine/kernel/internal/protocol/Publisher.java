package grapevine.kernel.internal.protocol;

import com.google.gson.JsonObject;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.dflib.jjava.jupyter.channels.JupyterSocket;
import org.dflib.jjava.jupyter.messages.Message;
import org.dflib.jjava.jupyter.messages.MessageContext;
import org.dflib.jjava.jupyter.messages.MessageType;
import org.dflib.jjava.jupyter.messages.publish.PublishClearOutput;
import org.dflib.jjava.jupyter.messages.publish.PublishStream;
import org.dflib.jjava.jupyter.messages.publish.PublishStream.StreamType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends what cells write and display, in order.
 *
 * <p>Text is collected for {@link #BATCH_MILLIS}. Only one separate thread sends, so user code that is stopped in the
 * middle of a print cannot break a message. If a cell writes more than {@link #LIMIT}, only the beginning and the end
 * are shown.
 */
public final class Publisher {
    private static final Logger LOG = LoggerFactory.getLogger("grapevine.kernel");

    /** How long text is collected before it is sent. */
    static final long BATCH_MILLIS = 50;

    /** How many bytes of text a cell may write; of what follows, only the end is shown. */
    public static final int LIMIT = 1_000_000;

    /** The note after the beginning of a long text. */
    public static final String CUT =
            "\n[this cell wrote 1 MB; of the rest, only the end is shown when the cell has ended]\n";

    private static final int WAITING = 1000;

    private final JupyterSocket socket;
    private final Deque<Entry> queue = new ArrayDeque<>();
    private final Set<MessageContext> placeholders = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Map<String, String> aliases = new HashMap<>(); // the slots of display ids
    private OutputSlots diverted; // null: outputs go to the cell
    private Text text;
    private Message<?> latest;
    private BooleanSupplier muted = () -> false;
    private long taken;
    private long sent;
    private boolean hurry;

    Publisher(JupyterSocket socket) {
        this.socket = socket;
        Thread.ofPlatform().daemon().name("publisher").start(this::work);
    }

    /**
     * Shows text under this cell from now on, even text from threads that an earlier cell started: the thread does not
     * tell for which cell it writes, since a pool's thread works for many.
     *
     * @return the text of the cell before
     */
    public synchronized Text begin(MessageContext cell) {
        finish();
        Text before = text;
        text = new Text(cell);
        latest = null;
        return before;
    }

    /**
     * Shows a line under a cell that has shown nothing yet, until it shows something itself or ends. If the cell waits
     * for another one, what that has displayed last follows the line, and is kept up to date there.
     */
    public synchronized void placeholder(MessageContext cell, String line) {
        boolean runs = text != null && text.cell == cell;
        if (runs && text.shown || placeholders.contains(cell)) return;
        queue(new Entry(
                new Message<>(cell, MessageType.PUBLISH_STREAM, new PublishStream(StreamType.OUT, line + "\n"))));
        if (!runs && latest != null) queue(new Entry(copy(latest, cell)));
        placeholders.add(cell);
    }

    /** Shows a placeholder unless another cell has begun since: nothing would remove it then. */
    public synchronized void placeholderIfRunning(MessageContext cell, String line) {
        if (text.cell == cell) placeholder(cell, line);
    }

    /** Removes the placeholder of a cell, if it has one. */
    synchronized void removePlaceholder(MessageContext cell, PublishClearOutput when) {
        if (placeholders.remove(cell)) queue(new Entry(new Message<>(cell, MessageType.PUBLISH_CLEAR_OUTPUT, when)));
    }

    @SuppressWarnings("unchecked") // the content is JSON, whatever the type says
    private static Message<?> copy(Message<?> display, MessageContext cell) {
        return new Message<>(
                cell, (MessageType<Object>) (MessageType<?>) MessageType.PUBLISH_DISPLAY_DATA, display.getContent());
    }

    /** Shows text under an earlier cell again, as before {@link #begin}. */
    public synchronized void resume(Text before) {
        finish();
        text = before;
    }

    /** Drops output from now on wherever the condition is true: on the thread of silent code. */
    public synchronized void mute(BooleanSupplier condition) {
        muted = condition;
    }

    /** Whether output of this thread is dropped. */
    synchronized boolean isMuted() {
        return muted.getAsBoolean();
    }

    /** Adds bytes of UTF-8; false before the first cell, when there is no place to show them. */
    synchronized boolean text(StreamType type, byte[] bytes, int offset, int length) {
        if (isMuted()) return true;
        if (text == null) return false;
        byte[] whole = text.characters.get(type).whole(bytes, offset, length);
        if (diverted != null) {
            diverted.write(type, whole);
            return true;
        }
        int room = text.tail.isEmpty() ? (int) Math.min(whole.length, LIMIT - text.written) : 0;
        if (room < whole.length) room = Characters.start(whole, room);
        if (room > 0) append(type, whole, room);
        text.written += room;
        if (room == whole.length) return true;
        if (text.tail.isEmpty()) note(CUT);
        text.tail.add(type, room == 0 ? whole : Arrays.copyOfRange(whole, room, whole.length));
        return true;
    }

    /** Adds a message other than text; waits if too many are still to be sent. */
    synchronized void message(Message<?> message) {
        while (taken - sent > WAITING && pause(0)) {}
        if (diverted != null && diverted.take(message)) return;
        if (message.getHeader().getType() == MessageType.PUBLISH_UPDATE_DISPLAY_DATA
                && message.getContent() instanceof JsonObject content) {
            String slot = aliases.get(OutputSlots.displayId(content));
            if (slot != null) OutputSlots.withDisplayId(content, slot);
        }
        send(message);
    }

    /** Sends text and outputs to these slots from now on, or with null to the cell; returns where they went before. */
    synchronized OutputSlots divert(OutputSlots slots) {
        OutputSlots before = diverted;
        diverted = slots;
        return before;
    }

    /** Sends the updates of a display id to a slot. */
    synchronized void alias(String id, String slot) {
        aliases.put(id, slot);
    }

    synchronized void forgetAliases(List<String> slots) {
        aliases.values().removeAll(slots);
    }

    /** Adds a message as it is. */
    synchronized void send(Message<?> message) {
        if (message.getHeader().getType() == MessageType.PUBLISH_CLEAR_OUTPUT && text != null) text.clear();
        if (isDisplay(message)) latest = message;
        add(new Entry(message));
        hurry = true;
        notifyAll();
    }

    private static boolean isDisplay(Message<?> message) {
        MessageType<?> type = message.getHeader().getType();
        return type == MessageType.PUBLISH_DISPLAY_DATA || type == MessageType.PUBLISH_UPDATE_DISPLAY_DATA;
    }

    /** Shows the end of a text that was too long, and waits until everything is sent. */
    public synchronized void end() {
        finish();
        if (text != null) {
            removePlaceholder(text.cell, PublishClearOutput.NOW);
            text.shown = true;
        }
        flush();
    }

    /** Waits until everything added so far is sent. */
    synchronized void flush() {
        hurry = true;
        notifyAll();
        long until = taken;
        while (sent < until && pause(0)) {}
    }

    private void finish() {
        if (text == null) return;
        text.characters.forEach((type, characters) -> append(type, characters.rest()));
        if (text.tail.isEmpty()) return;
        Deque<Tail.Part> parts = text.tail.parts();
        note(text.tail.note());
        for (Tail.Part part : parts) append(part.type(), part.text());
        text.clear(); // what its threads still write is shown
    }

    private void note(String words) {
        append(StreamType.ERR, words.getBytes(StandardCharsets.UTF_8));
    }

    private void append(StreamType type, byte[] bytes) {
        if (bytes.length > 0) append(type, bytes, bytes.length);
    }

    private void append(StreamType type, byte[] bytes, int length) {
        Entry last = queue.peekLast();
        if (last == null || !last.takes(type, text.cell)) add(last = new Entry(type, text.cell));
        last.text.write(bytes, 0, length);
    }

    private void add(Entry entry) {
        if (text != null) {
            removePlaceholder(text.cell, PublishClearOutput.BEFORE_NEXT_OUTPUT);
            text.shown = true;
        }
        queue(entry);
    }

    private void queue(Entry entry) {
        queue.add(entry);
        taken++;
        if (queue.size() == 1) notifyAll();
    }

    private void work() {
        while (true) {
            try {
                for (Entry entry : next()) sendOrDrop(entry);
            } catch (OutOfMemoryError e) {
                Thread.yield(); // the cells have filled the heap; without this thread the user would not see the error
            }
        }
    }

    /** Sends a message. Even if that fails it counts as sent, since others wait for it. */
    private void sendOrDrop(Entry entry) {
        try {
            socket.sendMessage(Wire.dated(entry.message()));
        } catch (OutOfMemoryError e) {
            Thread.yield(); // there is no memory even for a log line
        } catch (RuntimeException | Error e) {
            LOG.warn("a message to the notebook could not be sent", e);
        } finally {
            sent();
        }
    }

    private synchronized Entry[] next() {
        while (queue.isEmpty()) pause(0);
        long end = System.nanoTime() + BATCH_MILLIS * 1_000_000;
        for (long left = BATCH_MILLIS; left > 0 && !hurry; left = (end - System.nanoTime()) / 1_000_000) pause(left);
        Entry[] batch = queue.toArray(new Entry[0]);
        queue.clear();
        hurry = false;
        return batch;
    }

    private synchronized void sent() {
        sent++;
        notifyAll();
    }

    /** Waits to be notified; false if this thread was interrupted, which is left to its own code to handle. */
    private boolean pause(long millis) {
        try {
            wait(millis);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** The text that one cell has written. */
    public static final class Text {
        private final MessageContext cell;
        private final Map<StreamType, Characters> characters = new EnumMap<>(StreamType.class);
        private long written;
        private boolean shown;
        private Tail tail = new Tail();

        private Text(MessageContext cell) {
            this.cell = cell;
            for (StreamType type : StreamType.values()) characters.put(type, new Characters());
        }

        /** Resets the limit after the output was cleared, so the cell may write as much again. */
        private void clear() {
            written = 0;
            tail = new Tail();
        }
    }

    /** Either text that can still grow, or a message. */
    private static final class Entry {
        final StreamType type;
        final MessageContext cell;
        final ByteArrayOutputStream text = new ByteArrayOutputStream();
        private final Message<?> ready;

        Entry(StreamType type, MessageContext cell) {
            this.type = type;
            this.cell = cell;
            ready = null;
        }

        Entry(Message<?> message) {
            type = null;
            cell = null;
            ready = message;
        }

        boolean takes(StreamType type, MessageContext cell) {
            return ready == null && this.type == type && this.cell == cell;
        }

        Message<?> message() {
            if (ready != null) return ready;
            PublishStream content = new PublishStream(type, text.toString(StandardCharsets.UTF_8));
            return new Message<>(cell, MessageType.PUBLISH_STREAM, content);
        }
    }
}
