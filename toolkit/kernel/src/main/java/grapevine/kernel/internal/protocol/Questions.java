package grapevine.kernel.internal.protocol;

import java.io.InterruptedIOException;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import org.dflib.jjava.jupyter.channels.StdinChannel;
import org.dflib.jjava.jupyter.messages.Header;
import org.dflib.jjava.jupyter.messages.Message;
import org.dflib.jjava.jupyter.messages.MessageContext;
import org.dflib.jjava.jupyter.messages.MessageType;
import org.dflib.jjava.jupyter.messages.reply.InputReply;
import org.dflib.jjava.jupyter.messages.request.InputRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.zeromq.ZContext;
import org.zeromq.ZMQ;

/**
 * Asks the user one question after the other. Only one separate thread uses the socket, so code that waits for an
 * answer can be interrupted; an answer that arrives after that is dropped.
 */
public final class Questions {
    private static final Logger LOG = LoggerFactory.getLogger("grapevine.kernel");

    private static final int LOOK_MILLIS = 20;

    private final StdinChannel socket;
    private final Wire wire;
    private final BlockingQueue<Question> queue = new LinkedBlockingQueue<>();
    private final Set<Question> open = ConcurrentHashMap.newKeySet();
    private volatile MessageContext asking;

    Questions(StdinChannel socket, Wire wire) {
        this.socket = socket;
        this.wire = wire;
    }

    /** Starts the thread that asks; the socket must be bound. */
    void start() {
        Thread.ofPlatform().daemon().name("stdin").start(this::work);
    }

    /**
     * Asks the user and waits for the answer.
     *
     * @param cell the request that asks
     * @param password whether the front end hides what is typed
     * @throws InterruptedIOException if this thread is interrupted, or the cell ends
     */
    String ask(MessageContext cell, String prompt, boolean password) throws InterruptedIOException {
        Question question = new Question(cell, new InputRequest(prompt, password), new CompletableFuture<>());
        open.add(question);
        if (asking != cell) question.answer().cancel(false); // the cell has ended meanwhile
        queue.add(question);
        try {
            return question.answer().get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the question was interrupted");
        } catch (CancellationException e) {
            throw new InterruptedIOException("the cell has ended before the user answered");
        } catch (ExecutionException e) {
            throw new IllegalStateException("the question cannot be asked", e.getCause());
        } finally {
            question.answer().cancel(false);
            open.remove(question);
        }
    }

    /** Allows questions for this request only. */
    void begin(MessageContext cell) {
        asking = cell;
    }

    /** Withdraws all questions, since the request is answered. */
    public void cancel() {
        asking = null;
        open.forEach(question -> question.answer().cancel(false));
    }

    private void work() {
        try (ZContext context = new ZContext();
                ZMQ.Poller poller = context.createPoller(1)) {
            poller.register(socket, ZMQ.Poller.POLLIN);
            while (true) ask(poller, queue.take());
        } catch (InterruptedException e) {
            LOG.warn("the user is no longer asked", e);
        }
    }

    private void ask(ZMQ.Poller poller, Question question) {
        if (question.answer().isDone()) return; // withdrawn
        try {
            while (poller.poll(0) > 0) read(null); // answers to questions that were withdrawn
            Message<?> request = new Message<>(question.cell(), MessageType.INPUT_REQUEST, question.request());
            socket.sendMessage(Wire.dated(request));
            while (!question.answer().isDone()) {
                if (poller.poll(LOOK_MILLIS) > 0) question.take(read(request));
            }
        } catch (RuntimeException | Error e) {
            question.answer().completeExceptionally(e);
        }
    }

    /** The answer that has arrived; null if it belongs to another question or cannot be read. */
    private String read(Message<?> request) {
        try {
            Message<?> message = wire.read(socket);
            boolean ours = request != null && answers(message.getParentHeader(), request.getHeader());
            return ours && message.getContent() instanceof InputReply reply ? reply.getValue() : null;
        } catch (Wire.Refused e) {
            LOG.warn("an answer of the user could not be read: {}", e.getMessage());
            return null;
        }
    }

    /** Whether a message answers the request; some front ends do not say which, or name the cell instead. */
    private static boolean answers(Header<?> parent, Header<?> request) {
        return parent == null
                || parent.getType() != MessageType.INPUT_REQUEST
                || parent.getId().equals(request.getId());
    }

    private record Question(MessageContext cell, InputRequest request, CompletableFuture<String> answer) {

        void take(String line) {
            if (line != null) answer.complete(line);
        }
    }
}
