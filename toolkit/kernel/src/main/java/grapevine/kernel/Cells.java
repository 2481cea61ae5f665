package grapevine.kernel;

import com.google.gson.JsonObject;
import grapevine.kernel.internal.jshell.Failure;
import grapevine.kernel.internal.protocol.CellIO;
import grapevine.kernel.internal.protocol.CellReply;
import grapevine.kernel.internal.protocol.Channels;
import grapevine.kernel.internal.protocol.History;
import grapevine.kernel.internal.protocol.Publisher;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.dflib.jjava.jupyter.channels.ShellReplyEnvironment;
import org.dflib.jjava.jupyter.kernel.display.DisplayData;
import org.dflib.jjava.jupyter.kernel.display.mime.MIMEType;
import org.dflib.jjava.jupyter.messages.Message;
import org.dflib.jjava.jupyter.messages.MessageType;
import org.dflib.jjava.jupyter.messages.publish.PublishError;
import org.dflib.jjava.jupyter.messages.publish.PublishExecuteInput;
import org.dflib.jjava.jupyter.messages.publish.PublishExecuteResult;
import org.dflib.jjava.jupyter.messages.reply.ErrorReply;
import org.dflib.jjava.jupyter.messages.request.ExecuteRequest;
import org.dflib.jjava.jupyter.messages.request.HistoryRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the cells that a front end sends. After a failure that is not silent, those already waiting are not run. */
final class Cells {
    private static final Logger LOG = LoggerFactory.getLogger("grapevine.kernel");

    private static final int PATIENCE_MILLIS = 200;
    private static final String STARTING = "Java is starting: the first cell takes a few seconds.";

    private final GrapevineKernel kernel;
    private final CellIO io;
    private final Channels channels;
    private final Publisher publisher;
    private final AtomicInteger nextCount;
    private final AtomicInteger shown = new AtomicInteger();
    private final History history = new History();
    private volatile boolean running;

    Cells(GrapevineKernel kernel, CellIO io, Channels channels, AtomicInteger nextCount) {
        this.kernel = kernel;
        this.io = io;
        this.channels = channels;
        publisher = channels.publisher();
        this.nextCount = nextCount;
    }

    /**
     * The number of cells started so far, without silent ones but with those that have no execution count of their own.
     */
    int shown() {
        return shown.get();
    }

    /** Whether a cell is running, or waiting for the startup code. */
    boolean isRunning() {
        return running;
    }

    /** Answers a request to run a cell. */
    void execute(ShellReplyEnvironment environment, Message<ExecuteRequest> message) {
        CellReply reply = (CellReply) environment;
        ExecuteRequest request = message.getContent();
        boolean stored = isStored(request);
        Run run = new Run(reply, request, stored ? nextCount.getAndIncrement() : lastCount());
        Optional<Failure> failure;
        JsonObject values;
        try {
            begin(run, message);
            failure = run.evaluate();
            values = failure.isEmpty() ? run.expressions() : new JsonObject();
        } finally {
            end();
        }
        if (stored) history.add(run.count, request.getCode(), run.result);
        if (failure.isEmpty()) reply.replyOk(run.count, values);
        else fail(run, failure.get());
    }

    private static boolean isStored(ExecuteRequest request) {
        return request.shouldStoreHistory() && !request.isSilent();
    }

    /** The count of the last cell that has one, which the protocol prescribes for requests that get none. */
    private int lastCount() {
        return nextCount.get() - 1;
    }

    /** Answers a request for the history. */
    void history(ShellReplyEnvironment environment, Message<HistoryRequest> request) {
        ((CellReply) environment).replyHistory(history.answer(request.getContent()));
    }

    /** Begins a cell. Silent code shows nothing; what other threads write meanwhile belongs to the previous cell. */
    private void begin(Run run, Message<ExecuteRequest> message) {
        running = true;
        run.reply.beginQuestions();
        io.beginInput(run.reply, run.request.isStdinEnabled());
        if (run.request.isSilent()) return;
        shown.incrementAndGet();
        kernel.getCommManager().setMessageContext(message);
        kernel.panels().beginCell(message);
        run.reply.publish(new PublishExecuteInput(run.request.getCode(), run.count));
        publisher.begin(message);
        io.attach(run.reply);
        if (shown.get() == 1 && run.request.isStdinEnabled()) sayThatJavaStarts(message); // somebody is there
    }

    private void sayThatJavaStarts(Message<ExecuteRequest> first) {
        CompletableFuture.delayedExecutor(PATIENCE_MILLIS, TimeUnit.MILLISECONDS)
                .execute(() -> publisher.placeholderIfRunning(first, STARTING));
    }

    /** Shows that notice below a first cell that waits behind another request, such as JupyterLab's for widgets. */
    void sayThatJavaStarts() {
        for (Message<?> request : channels.waiting())
            if (request.getContent() instanceof ExecuteRequest cell && !cell.isSilent()) {
                running = true; // so that an interrupt ends the startup code
                if (cell.isStdinEnabled()) publisher.placeholder(request, STARTING);
                return;
            }
    }

    /**
     * Shows the running cell's chart below the next one too if that was sent from another page: after a reload, it is the only
     * place where the chart can grow.
     */
    private void showBelowNext(String page) {
        for (Message<?> request : channels.arrived())
            if (request.getHeader().getType() == MessageType.EXECUTE_REQUEST
                    && !request.getHeader().getSessionId().equals(page))
                publisher.placeholder(request, "An earlier cell is still running.");
    }

    private void end() {
        io.endInput();
        channels.questions().cancel();
        publisher.end();
        publisher.mute(() -> false);
        running = false;
    }

    private void fail(Run run, Failure failure) {
        boolean stops = run.request.shouldStopOnError() && !run.request.isSilent();
        List<Message<?>> waiting = stops ? channels.takeWaiting() : List.of();
        List<String> lines = failure.wrapped();
        if (!run.request.isSilent()) run.reply.publish(new PublishError(failure.name(), failure.message(), lines));
        ErrorReply error = new ErrorReply(failure.name(), failure.message(), lines);
        error.setExecutionCount(run.count);
        run.reply.replyError(MessageType.EXECUTE_REPLY.error(), error);
        waiting.forEach(this::skip);
    }

    private void skip(Message<?> request) {
        if (request.getHeader().getType() == MessageType.EXECUTE_REQUEST) channels.abort(request, lastCount());
        else channels.answer(request);
    }

    /** One request while it runs. */
    private final class Run {
        final CellReply reply;
        final ExecuteRequest request;
        final int count;
        private String result;

        Run(CellReply reply, ExecuteRequest request, int count) {
            this.reply = reply;
            this.request = request;
            this.count = count;
        }

        /** Answers even if the evaluator fails: without a reply the front end would wait forever. */
        Optional<Failure> evaluate() {
            try {
                Evaluator evaluator = kernel.evaluator();
                Thread here = Thread.currentThread();
                if (request.isSilent())
                    publisher.mute(() -> evaluator.isOnItsThread() || Thread.currentThread() == here);
                else kernel.startFailures().forEach(f -> System.err.println(f.plain()));
                String page = reply.getContext().getHeader().getSessionId();
                evaluator.meanwhile(() -> showBelowNext(page));
                Optional<Failure> failure =
                        evaluator.run(label(), request.getCode(), new CellOutput(this::show, this::showDiscarded));
                kernel.endCell();
                return failure;
            } catch (RuntimeException | Error e) {
                LOG.warn("cell {} could not be evaluated", count, e);
                String message = "Bug: the kernel could not evaluate the cell, " + e;
                return Optional.of(new Failure(e.getClass().getSimpleName(), message, List.of(Failure.bold(message))));
            }
        }

        /** Errors name a cell by its count, which must not be that of another. */
        private String label() {
            return isStored(request) ? "cell " + count : "a cell without a number";
        }

        JsonObject expressions() {
            if (request.getUserExpr().isEmpty()) return new JsonObject();
            return new Expressions(kernel).values(request.getUserExpr());
        }

        private void showDiscarded(Object value) {
            if (!request.isSilent() && kernel.showsDiscarded(value) && !Display.wasLast(value)) Display.display(value);
        }

        private void show(Object value) {
            if (request.isSilent()) return;
            DisplayData data = kernel.render(value);
            if (data.getData(MIMEType.TEXT_PLAIN) instanceof String text) result = text;
            reply.publish(new PublishExecuteResult(count, data));
        }
    }
}
