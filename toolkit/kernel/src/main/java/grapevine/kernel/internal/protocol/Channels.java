package grapevine.kernel.internal.protocol;

import java.security.GeneralSecurityException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.dflib.jjava.jupyter.channels.JupyterConnection;
import org.dflib.jjava.jupyter.channels.JupyterSocket;
import org.dflib.jjava.jupyter.channels.ShellChannel;
import org.dflib.jjava.jupyter.channels.ShellHandler;
import org.dflib.jjava.jupyter.kernel.KernelConnectionProperties;
import org.dflib.jjava.jupyter.messages.HMACGenerator;
import org.dflib.jjava.jupyter.messages.Message;
import org.dflib.jjava.jupyter.messages.MessageContext;
import org.dflib.jjava.jupyter.messages.MessageType;
import org.dflib.jjava.jupyter.messages.publish.PublishClearOutput;
import org.dflib.jjava.jupyter.messages.publish.PublishStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.zeromq.ZContext;
import org.zeromq.ZMQ;

/** The kernel's sockets. Requests are answered as they arrive; the library would look for them every 50 ms. */
public final class Channels extends JupyterConnection {
    private static final Logger LOG = LoggerFactory.getLogger("grapevine.kernel");

    private static final int LINGER_MILLIS = 500;
    private static final int PATIENCE_MILLIS = 200;
    private static final int ARRIVAL_MILLIS = 10;

    private final KernelConnectionProperties address;
    private final Wire wire;
    private final Publisher publisher = new Publisher(iopub);
    private final Questions questions;
    private final Outbox outbox;
    private final Deque<Message<?>> waiting = new ArrayDeque<>();
    private final CountDownLatch end = new CountDownLatch(1);
    private volatile Predicate<Message<?>> frequent = message -> false;

    public Channels(KernelConnectionProperties address) throws GeneralSecurityException {
        super(address);
        this.address = address;
        HMACGenerator signer = address.createHMACGenerator();
        wire = new Wire(signer);
        questions = new Questions(stdin, wire);
        outbox = new Outbox(ZMQ.context(1), signer, publisher);
    }

    public Publisher publisher() {
        return publisher;
    }

    public Questions questions() {
        return questions;
    }

    /** The socket to which the library's comms send their messages. */
    public JupyterSocket outbox() {
        return outbox;
    }

    /** Sets which requests come many times a second. They do not mark the kernel as busy, which would flicker. */
    public void frequent(Predicate<Message<?>> requests) {
        frequent = requests;
    }

    /** Opens the sockets and starts to answer requests; the handlers must be set. */
    @Override
    public void connect() {
        for (JupyterSocket socket : List.of(shell, control, stdin, iopub, heartbeat)) Frames.limit(socket);
        stdin.bind(address);
        iopub.bind(address);
        bind(heartbeat, address.getHbPort());
        bind(shell, address.getShellPort());
        bind(control, address.getControlPort());
        publisher.message(new Message<>((MessageContext) null, PublishStatus.MESSAGE_TYPE, PublishStatus.STARTING));
        questions.start();
        start("heartbeat", heartbeat, () -> heartbeat.send(heartbeat.recv()));
        start("control", control, () -> read(control).forEach(message -> answer(control, message)));
        start("shell", shell, () -> {
            arrived();
            while (!waiting.isEmpty()) answer(waiting.remove());
        });
    }

    @Override
    public CellReply prepareReplyEnv(ShellChannel channel, MessageContext request) {
        return new CellReply(channel, stdin, iopub, request, publisher, questions);
    }

    /**
     * Reads the requests that have arrived on the shell channel since the last call; they keep waiting for an answer.
     * Only for the thread that answers them.
     */
    public List<Message<?>> arrived() {
        List<Message<?>> arrived = new ArrayList<>();
        while ((shell.getEvents() & ZMQ.Poller.POLLIN) != 0) arrived.addAll(read(shell));
        waiting.addAll(arrived);
        return arrived;
    }

    /** All requests that wait on the shell channel; only for the thread that answers them. */
    public List<Message<?>> waiting() {
        arrived();
        return List.copyOf(waiting);
    }

    /** Whether such a request is among those that have {@link #arrived}; only for the thread that answers them. */
    public boolean hasWaiting(Predicate<Message<?>> request) {
        return waiting.stream().anyMatch(request);
    }

    /**
     * Tells a widget that its change has been read, since it holds back the next one until then. The kernel stays busy
     * until the request is answered.
     */
    public void acknowledge(Message<?> change) {
        CellReply reply = prepareReplyEnv(shell, change);
        reply.setStatusIdle();
        reply.setStatusBusy();
    }

    /** Takes the requests that wait on the shell channel; only for the thread that answers them. */
    public List<Message<?>> takeWaiting() {
        try (ZContext context = new ZContext();
                ZMQ.Poller poller = context.createPoller(1)) {
            poller.register(shell, ZMQ.Poller.POLLIN);
            while (poller.poll(ARRIVAL_MILLIS) > 0) arrived();
        }
        List<Message<?>> taken = List.copyOf(waiting);
        waiting.clear();
        return taken;
    }

    /** Answers a request that was taken from the shell channel. */
    public void answer(Message<?> message) {
        answer(shell, message);
    }

    /** Tells the front end that a cell was not run; {@code count} is the next execution count. */
    public void abort(Message<?> message, int count) {
        CellReply reply = prepareReplyEnv(shell, message);
        reply.setStatusBusy();
        publisher.removePlaceholder(message, PublishClearOutput.NOW);
        reply.replyAborted(count);
        reply.setStatusIdle();
    }

    /** Waits for a shutdown. */
    @Override
    public void waitUntilClose() {
        try {
            end.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Sends all pending messages and closes the sockets. */
    @Override
    public void close() {
        publisher.flush();
        for (JupyterSocket socket : new JupyterSocket[] {shell, control, stdin, iopub}) socket.setLinger(LINGER_MILLIS);
        super.close();
    }

    private void bind(JupyterSocket socket, int port) {
        socket.bind(address.getTransport() + "://" + address.getIp() + ":" + port);
    }

    /** Serves a socket on its own thread. */
    private void start(String name, JupyterSocket socket, Runnable whenSomethingCame) {
        Thread.ofPlatform().daemon().name(name).start(() -> serve(socket, whenSomethingCame));
    }

    private void serve(JupyterSocket socket, Runnable whenSomethingCame) {
        try (ZContext context = new ZContext();
                ZMQ.Poller poller = context.createPoller(1)) {
            poller.register(socket, ZMQ.Poller.POLLIN);
            while (end.getCount() > 0) look(poller, whenSomethingCame);
        }
    }

    /** Survives every error, even a full heap: if the thread ended, nobody would answer any more. */
    private static void look(ZMQ.Poller poller, Runnable whenSomethingCame) {
        try {
            if (poller.poll(PATIENCE_MILLIS) > 0) whenSomethingCame.run();
        } catch (OutOfMemoryError e) {
            Thread.yield(); // there is no memory even for a log line
        } catch (RuntimeException | Error e) {
            LOG.warn("a request could not be answered", e);
        }
    }

    /** The next message; an empty list if it was refused. */
    private List<Message<?>> read(ShellChannel channel) {
        try {
            return List.of(wire.read(channel));
        } catch (Wire.Refused e) {
            LOG.warn("a message was refused: {}", e.getMessage());
            if (e.request() != null)
                answer(channel, e.request(), reply -> reply.replyRefused("BadRequest", e.getMessage()));
        } catch (RuntimeException e) {
            LOG.warn("Bug: a message could not be read", e);
        }
        return List.of();
    }

    private <T> void answer(ShellChannel channel, Message<T> message) {
        MessageType<T> type = message.getHeader().getType();
        ShellHandler<T> handler = getHandler(type);
        answer(channel, message, reply -> {
            if (handler != null) handler.handle(reply, message);
            else LOG.warn("no answer is known to a message of type {}", type.getName());
        });
    }

    /** Marks a request as busy while it is answered, even one that has no answer. */
    private void answer(ShellChannel channel, Message<?> message, Consumer<CellReply> answer) {
        CellReply reply = prepareReplyEnv(channel, message);
        if (!frequent.test(message)) reply.setStatusBusy();
        try {
            answer.accept(reply);
        } catch (RuntimeException | Error e) {
            String type = message.getHeader().getType().getName();
            reply.replyRefused(e.getClass().getSimpleName(), "Bug: " + type + " could not be answered, " + e);
            LOG.warn("a request of type {} could not be answered", type, e);
        } finally {
            reply.resolveDeferrals();
            reply.setStatusIdle();
        }
        if (reply.isMarkedForShutdown()) end.countDown();
    }
}
