package grapevine.kernel;

import grapevine.kernel.internal.jshell.Failure;
import grapevine.kernel.internal.jshell.UnresolvedMagics;
import grapevine.kernel.internal.protocol.CellIO;
import grapevine.kernel.internal.protocol.Channels;
import grapevine.kernel.internal.protocol.KernelVersion;
import grapevine.kernel.internal.widgets.ControlPanel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.dflib.jjava.jupyter.channels.JupyterConnection;
import org.dflib.jjava.jupyter.channels.ShellReplyEnvironment;
import org.dflib.jjava.jupyter.kernel.BaseKernel;
import org.dflib.jjava.jupyter.kernel.HelpLink;
import org.dflib.jjava.jupyter.kernel.JupyterIO;
import org.dflib.jjava.jupyter.kernel.LanguageInfo;
import org.dflib.jjava.jupyter.kernel.ReplacementOptions;
import org.dflib.jjava.jupyter.kernel.comm.CommManager;
import org.dflib.jjava.jupyter.kernel.display.DisplayData;
import org.dflib.jjava.jupyter.kernel.display.Renderer;
import org.dflib.jjava.jupyter.kernel.display.mime.MIMEType;
import org.dflib.jjava.jupyter.kernel.magic.MagicsRegistry;
import org.dflib.jjava.jupyter.kernel.util.StringStyler;
import org.dflib.jjava.jupyter.messages.Message;
import org.dflib.jjava.jupyter.messages.MessageType;
import org.dflib.jjava.jupyter.messages.reply.CompleteReply;
import org.dflib.jjava.jupyter.messages.request.CompleteRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Java in Jupyter.
 *
 * <p>Extensions receive this object as a {@link BaseKernel}. From any thread they can call {@code display(data)}, give
 * the data an id, and replace it later with {@code getIO().display.updateDisplay(id, data)}. Since the kernel is an
 * {@link IntSupplier}, they can also ask which cell is running. As an {@link Executor} it runs their tasks when
 * that cell ends, and as a {@link Function} it tells them the cell and line of a stack frame. As a {@link Consumer} it
 * takes the types whose values are shown even if a statement in the middle of a cell throws them away. As a
 * {@link LongSupplier} it counts how often outputs were cleared. As a {@link Supplier} it gives them controls.
 */
@SuppressWarnings("overloads") // Function and Consumer both have andThen, of which JDK 21 warns
public final class GrapevineKernel extends BaseKernel
        implements IntSupplier,
                LongSupplier,
                Executor,
                Function<StackTraceElement, String>,
                Consumer<Class<?>>,
                Supplier<Optional<Consumer<Map<String, Object>>>> {
    private static final Logger LOG = LoggerFactory.getLogger("grapevine.kernel");

    /** The oldest version of Java that runs notebooks. */
    private static final String OLDEST = "25";

    private static final long POLL_NANOS = 20_000_000;

    private final CellIO io;
    private final CompletableFuture<Evaluator> evaluator = new CompletableFuture<>();
    private final CompletableFuture<List<Failure>> started = new CompletableFuture<>();
    private final Queue<Runnable> afterCell = new ConcurrentLinkedQueue<>();
    private final Queue<Class<?>> alwaysShown = new ConcurrentLinkedQueue<>();
    private final AtomicLong clears = new AtomicLong();
    private final Panels panels = new Panels();
    private Channels channels;
    private Cells cells;
    private Assistant assistant;

    /** Creates a kernel that shows values as text, unless an extension registers something better. */
    public GrapevineKernel() {
        super(
                "grapevine",
                KernelVersion.read(),
                null,
                null,
                null,
                new CellIO(),
                new CommManager(),
                new Renderer(),
                new UnresolvedMagics(),
                new MagicsRegistry(),
                false, // Startup installs the extensions
                new StringStyler.Builder().build());
        io = (CellIO) super.getIO();
        getRenderer()
                .createRegistration(Object.class)
                .preferring(MIMEType.TEXT_PLAIN)
                .register((value, context) -> context.getOutputContainer().putText(ValueText.of(value)));
    }

    /** The number of the running cell, or of the last one; 0 before the first. Silent code is not counted. */
    @Override
    public int getAsInt() {
        return cells == null ? 0 : cells.shown();
    }

    /** How often {@link #clearOutput} was called; what was shown before can no longer be updated. */
    @Override
    public long getAsLong() {
        return clears.get();
    }

    /** Runs a task once, when the running cell or script ends; what it shows belongs to that cell. */
    @Override
    public void execute(Runnable task) {
        afterCell.add(task);
    }

    /** Where the code of a stack frame was typed, such as {@code cell 3, line 2}; empty if it was not in a cell. */
    @Override
    public String apply(StackTraceElement frame) {
        return evaluator.join().place(frame).map(Object::toString).orElse("");
    }

    /** From now on, shows the values of this type that statements in the middle of a cell make and throw away. */
    @Override
    public void accept(Class<?> type) {
        alwaysShown.add(type);
    }

    /**
     * A new panel of controls below the running cell; empty if nobody could use it, as in a script. Its protocol is
     * internal to this toolkit.
     *
     * <p>The panel accepts descriptions of its state: {@code rows} of items, and the {@code label} that is saved with
     * the notebook. One without rows closes it. The first also has the {@code listener}, the panel's
     * {@code id}, and what to run when they are {@code closed}.
     */
    @Override
    public Optional<Consumer<Map<String, Object>>> get() {
        return panels.somebodyIsThere() ? Optional.of(panels.described(this)) : Optional.empty();
    }

    Panels panels() {
        return panels;
    }

    Channels channels() {
        return channels;
    }

    /** Tells extensions that what was shown before can no longer be updated. */
    void countClear() {
        clears.incrementAndGet();
    }

    List<Class<?>> shownWhenDiscarded() {
        return List.copyOf(alwaysShown);
    }

    boolean showsDiscarded(Object value) {
        return alwaysShown.stream().anyMatch(type -> type.isInstance(value));
    }

    /** Runs the tasks that wait for the end of the cell, but none that are added meanwhile. */
    void endCell() {
        for (int waiting = afterCell.size(); waiting > 0; waiting--)
            afterCell.remove().run();
    }

    /** Runs what jars offer as a service of type {@link Runnable}, such as loading what first cells need. */
    private static void warmUp() {
        try {
            ServiceLoader.load(Runnable.class).forEach(Runnable::run);
        } catch (RuntimeException | Error e) { // the cell that needs it will say so
            LOG.debug("the warm-up failed", e);
        }
    }

    /** Starts the evaluator; until that is done, {@link #evaluator()} waits. */
    void start(Settings settings) {
        Thread.ofPlatform().daemon().name("warm-up").start(GrapevineKernel::warmUp);
        try {
            Evaluator created = new Evaluator(settings);
            evaluator.complete(created);
            started.complete(new ArrayList<>(new Startup(created, this).run(settings)));
        } catch (RuntimeException | Error e) {
            evaluator.completeExceptionally(e);
            started.completeExceptionally(e);
        }
    }

    /** The evaluator; waits until the startup code has run. */
    Evaluator evaluator() {
        started.join();
        return evaluator.join();
    }

    /** Waits for the evaluator on the thread that answers requests, and shows a notice below a cell that arrives. */
    Evaluator evaluatorForRequest() {
        while (!started.isDone()) {
            cells.sayThatJavaStarts();
            LockSupport.parkNanos(POLL_NANOS);
        }
        return evaluator();
    }

    /** Returns what went wrong before the first cell, once. */
    List<Failure> startFailures() {
        List<Failure> failures = started.join();
        List<Failure> taken = List.copyOf(failures);
        failures.clear();
        return taken;
    }

    @Override
    public void becomeHandlerForConnection(JupyterConnection connection) {
        super.becomeHandlerForConnection(connection);
        channels = (Channels) connection;
        cells = new Cells(this, io, channels, executionCount);
        connection.setHandler(MessageType.EXECUTE_REQUEST, cells::execute);
        connection.setHandler(MessageType.HISTORY_REQUEST, cells::history);
        getCommManager().setIOPubChannel(channels.outbox());
        new Comms(this, io, channels.publisher()).handle(connection);
        channels.frequent(message -> ControlPanel.asksForFrame(getCommManager(), message));
        connection.setHandler(MessageType.COMPLETE_REQUEST, this::complete);
        io.replaceSystemStreams(channels.publisher());
    }

    @Override
    public JupyterIO getIO() {
        return io;
    }

    /** Shows data below the cell; without a notebook, its text is printed. */
    @Override
    public void display(DisplayData data) {
        if (cells != null) io.display.display(data);
        else System.out.println(data.getData(MIMEType.TEXT_PLAIN));
    }

    /**
     * Removes what the cell has shown so far; does nothing without a notebook.
     *
     * @param wait whether to wait for the next output, which avoids flicker
     */
    public void clearOutput(boolean wait) {
        countClear();
        io.clear(wait);
    }

    /** Renders a value; display data is returned as it is. */
    DisplayData render(Object value) {
        return value instanceof DisplayData data ? data : getRenderer().render(value);
    }

    @Override
    @SuppressWarnings("removal") // the library gives it up, this class keeps it
    public DisplayData eval(String code) {
        return evaluate(code, this::render);
    }

    @Override
    protected Object doEval(String code) {
        return evaluate(code, value -> value);
    }

    /** What the function makes of the code's last value, on the user's thread; null if there is none. */
    private <T> T evaluate(String code, Function<Object, T> show) {
        List<T> shown = new ArrayList<>();
        Optional<Failure> failure = evaluator.join().run("evaluated code", code, value -> shown.add(show.apply(value)));
        failure.ifPresent(f -> {
            throw new IllegalStateException(f.plain());
        });
        return shown.isEmpty() ? null : shown.get(0);
    }

    @Override
    public DisplayData inspect(String code, int at, boolean extraDetail) {
        return assistant().inspect(code, at, extraDetail).orElse(null);
    }

    @Override
    public ReplacementOptions complete(String code, int at) {
        Completion completion = assistant().complete(code, at);
        return new ReplacementOptions(completion.texts(), completion.start(), completion.end());
    }

    /** Replaces the library's own answer, which has no room for kinds and signatures. */
    private void complete(ShellReplyEnvironment reply, Message<CompleteRequest> message) {
        CompleteRequest request = message.getContent();
        reply.setBusyDeferIdle();
        Completion found = assistant().complete(request.getCode(), request.getCursorPos());
        reply.reply(new CompleteReply(found.texts(), found.start(), found.end(), found.metadata()));
    }

    private synchronized Assistant assistant() {
        if (assistant == null) assistant = new Assistant(evaluator());
        return assistant;
    }

    @Override
    public String isComplete(String code) {
        return switch (evaluator().pieces().state(code)) {
            case COMPLETE -> IS_COMPLETE_YES;
            case INVALID -> IS_COMPLETE_BAD;
            case INCOMPLETE -> Assistant.indent(code);
        };
    }

    @Override
    public LanguageInfo getLanguageInfo() {
        return new LanguageInfo.Builder("java")
                .version(OLDEST) // saved in notebooks; the current version would change them when opened elsewhere
                .mimetype("text/x-java-source")
                .fileExtension(".jsh")
                .pygments("java")
                .codemirror("text/x-java")
                .build();
    }

    @Override
    public String getBanner() {
        return "Grapevine: Java " + Runtime.version() + " in a notebook";
    }

    @Override
    public List<HelpLink> getHelpLinks() {
        return List.of(new HelpLink("Java API", "https://docs.oracle.com/en/java/javase/25/docs/api/index.html"));
    }

    /** Prints the exception that ended one of the user's threads, unless its cell was interrupted. */
    void uncaught(Thread thread, Throwable e) {
        if (e instanceof Cancellation.Cancelled) return;
        System.err.println("Exception in thread " + thread.getName());
        if (evaluator.isDone()) System.err.println(evaluator.join().describe(e).plain());
        else e.printStackTrace();
    }

    /** Interrupts the running cell; variables are kept. Startup code is interrupted only if a cell waits for it. */
    @Override
    public void interrupt() {
        boolean wanted = started.isDone() || cells != null && cells.isRunning();
        if (wanted && evaluator.isDone()) evaluator.join().interrupt();
    }
}
