package grapevine.charts;

import java.io.OutputStream;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * The progress of a script's runs: one line for all calls by which a statement, such as a loop, continues a run.
 *
 * <p>A log cannot replace a line, so the last line of such a call is held back. To keep the order of the output, the
 * standard streams are watched meanwhile. The line is written before anything that a later statement prints, before a
 * warning or the line of a new run, and at the latest when the script ends.
 */
final class ScriptProgress {
    private final Executor afterScript;
    private final Map<Line, String> held = new LinkedHashMap<>();
    private Streams watched; // null while no line is held
    private boolean releasesAtExit;

    ScriptProgress(Executor afterScript) {
        this.afterScript = afterScript;
    }

    /** A screen for a call that runs rounds. */
    Screen screen() {
        String statement = runningStatement();
        return statement.isEmpty() ? Terminal.here() : new Line(statement);
    }

    /** The class that JShell made of the top-level statement that this thread runs; empty on other threads. */
    private static String runningStatement() {
        return StackWalker.getInstance()
                .walk(frames -> frames.filter(frame -> frame.getMethodName().startsWith(CheckReport.TOP_LEVEL))
                        .map(StackWalker.StackFrame::getClassName)
                        .findFirst()
                        .orElse(""));
    }

    private synchronized void hold(Line line, String text) {
        releaseUnlessIn(line.statement);
        if (watched == null) {
            watched = new Streams(line.statement);
            afterScript.execute(this::release);
        }
        if (!releasesAtExit) Runtime.getRuntime().addShutdownHook(new Thread(this::release, "last progress"));
        releasesAtExit = true;
        held.put(line, text);
        if (watched.terminal.wantsProgress()) watched.terminal.progress(text, () -> null);
    }

    private synchronized void releaseUnlessIn(String statement) {
        if (watched != null && !watched.statement.equals(statement)) release();
    }

    private synchronized void beforeOutput() {
        releaseUnlessIn(runningStatement());
        if (watched != null) watched.terminal.erase();
    }

    private synchronized void release() {
        if (watched == null) return;
        Streams streams = watched;
        watched = null;
        streams.restore();
        held.values().forEach(text -> streams.terminal.end(text, () -> null));
        held.clear();
    }

    private final class Line implements Screen {
        private final String statement;
        private final Terminal terminal = Terminal.here();
        private boolean continues, ended;

        Line(String statement) {
            this.statement = statement;
            releaseUnlessIn(statement);
        }

        @Override
        public Screen continuing(Screen earlier) {
            if (!(earlier instanceof Line same && same.statement.equals(statement))) {
                continues = true;
                return this;
            }
            if (!same.ended) return this; // the first call on a run that this statement has made
            same.continues = true;
            return same;
        }

        @Override
        public boolean wantsProgress() {
            return terminal.wantsProgress();
        }

        @Override
        public void progress(String line, Supplier<Chart> chart) {
            if (continues) hold(this, line);
            else terminal.progress(line, chart);
        }

        @Override
        public void end(String line, Supplier<Chart> chart) {
            if (continues) hold(this, line);
            else terminal.end(line, chart);
            ended = true;
        }
    }

    /** Replaces the standard streams by ones that tell before they write. */
    private final class Streams {
        private final PrintStream out = System.out, err = System.err;
        private final PrintStream watchedOut = watch(out, ScriptProgress.this::beforeOutput);
        private final PrintStream watchedErr = watch(err, ScriptProgress.this::release);
        private final Terminal terminal = Terminal.on(err);
        private final String statement;

        Streams(String statement) {
            this.statement = statement;
            System.setOut(watchedOut);
            System.setErr(watchedErr);
        }

        /** Leaves a stream that the script has set meanwhile. */
        void restore() {
            if (watchedOut.equals(System.out)) System.setOut(out);
            if (watchedErr.equals(System.err)) System.setErr(err);
        }
    }

    private static PrintStream watch(PrintStream stream, Runnable before) {
        OutputStream telling = new OutputStream() {
            @Override
            public void write(int value) {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) {
                before.run();
                stream.write(bytes, offset, length);
            }

            @Override
            public void flush() {
                stream.flush();
            }
        };
        return new PrintStream(telling, true, stream.charset());
    }
}
