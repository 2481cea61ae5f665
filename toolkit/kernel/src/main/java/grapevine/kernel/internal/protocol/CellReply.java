package grapevine.kernel.internal.protocol;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.dflib.jjava.jupyter.channels.JupyterSocket;
import org.dflib.jjava.jupyter.channels.ShellChannel;
import org.dflib.jjava.jupyter.channels.ShellReplyEnvironment;
import org.dflib.jjava.jupyter.channels.StdinChannel;
import org.dflib.jjava.jupyter.kernel.display.DisplayData;
import org.dflib.jjava.jupyter.messages.Message;
import org.dflib.jjava.jupyter.messages.MessageContext;
import org.dflib.jjava.jupyter.messages.MessageType;
import org.dflib.jjava.jupyter.messages.publish.PublishClearOutput;
import org.dflib.jjava.jupyter.messages.publish.PublishStream.StreamType;
import org.dflib.jjava.jupyter.messages.reply.ErrorReply;

/** The answers to one request; what it publishes is sent after the text written before. */
public final class CellReply extends ShellReplyEnvironment {

    private static final Gson GSON = new Gson();

    private final Publisher publisher;
    private final Questions questions;

    CellReply(
            ShellChannel shell,
            StdinChannel stdin,
            JupyterSocket iopub,
            MessageContext request,
            Publisher publisher,
            Questions questions) {
        super(shell, stdin, iopub, request);
        this.publisher = publisher;
        this.questions = questions;
    }

    @Override
    public void publish(Message<?> message) {
        if (message.getContent() instanceof DisplayData data) {
            if (!publisher.isMuted()) publisher.message(frozen(message, data));
        } else {
            publisher.message(message);
        }
    }

    /** Sends the reply after everything published so far; its status is {@code ok} unless it has another. */
    @Override
    public void reply(Message<?> message) {
        publisher.flush();
        JsonObject content = GSON.toJsonTree(message.getContent()).getAsJsonObject();
        if (!content.has("status")) content.addProperty("status", "ok");
        super.reply(Wire.dated(json(message.getHeader().getType(), content)));
    }

    @Override
    public void writeToStdOut(String text) {
        write(StreamType.OUT, text);
    }

    @Override
    public void writeToStdErr(String text) {
        write(StreamType.ERR, text);
    }

    /** Nothing to do: every request stays busy until it is answered. */
    @Override
    public void setBusyDeferIdle() {}

    /** Allows questions to the user for this request until {@link Questions#cancel}. */
    public void beginQuestions() {
        questions.begin(getContext());
    }

    /** Asks the user for a line, after showing what was printed so far; returns it without its line end. */
    @Override
    public String readFromStdIn(String prompt, boolean password) {
        publisher.flush();
        try {
            return questions.ask(getContext(), prompt, password);
        } catch (InterruptedIOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Clears the output of the cell, now or, with {@code wait}, when the next output arrives. */
    void clear(boolean wait) {
        if (!publisher.isMuted()) publish(wait ? PublishClearOutput.BEFORE_NEXT_OUTPUT : PublishClearOutput.NOW);
    }

    /** Reports that the cell has run. */
    public void replyOk(int count, JsonObject expressions) {
        Map<String, ?> content =
                Map.of("execution_count", count, "user_expressions", expressions, "payload", List.of());
        reply(json(MessageType.EXECUTE_REPLY, content));
    }

    /** Tells the front end that the cell was not run because an earlier one failed. */
    void replyAborted(int count) {
        reply(json(MessageType.EXECUTE_REPLY, Map.of("status", "aborted", "execution_count", count)));
    }

    /** Answers a request for the history. */
    public void replyHistory(List<?> entries) {
        reply(json(MessageType.HISTORY_REPLY, Map.of("history", entries)));
    }

    /** Answers a request with an error; false if the library knows no reply to this type of request. */
    boolean replyRefused(String name, String message) {
        String request = getContext().getHeader().getType().getName();
        MessageType<?> type = MessageType.getType(request.replaceAll("_request$", "_reply"));
        if (!request.endsWith("_request") || type == MessageType.UNKNOWN) return false;
        replyError(type.error(), new ErrorReply(name, message, List.of(message)));
        return true;
    }

    private void write(StreamType type, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        publisher.text(type, bytes, 0, bytes.length);
    }

    /** Copies display data into the message, since the user may change it afterwards. */
    private Message<?> frozen(Message<?> message, DisplayData data) {
        return json(message.getHeader().getType(), json(data));
    }

    /** Display data in the JSON form that front ends read. */
    public static JsonObject json(DisplayData data) {
        JsonObject content = GSON.toJsonTree(data).getAsJsonObject();
        for (String part : List.of("data", "metadata")) if (!content.has(part)) content.add(part, new JsonObject());
        return content;
    }

    @SuppressWarnings("unchecked") // the library sends any content as JSON, whatever the type says
    private Message<?> json(MessageType<?> type, Object content) {
        return new Message<>(getContext(), (MessageType<Object>) type, content);
    }
}
