package grapevine.charts.play;

import grapevine.base.Notice;
import java.util.UUID;
import java.util.function.Supplier;

/** Where a playground is seen: with controls, as a still picture in a notebook that a program runs, or nowhere. */
public abstract class PlayScreen {
    private static final int PREVIEW_ROUNDS = 200;
    private static final long PREVIEW_NANOS = 2_000_000_000L;
    private static final String STILL = "This is a still picture. Run the cell in JupyterLab to play.";

    /** Shows nothing. */
    public static final PlayScreen NONE = new PlayScreen() {
        @Override
        public void refresh() {}
    };

    private static volatile PlayHost host;

    /** Shows playgrounds in a kernel from now on. */
    public static void showIn(PlayHost kernel) {
        host = kernel;
    }

    /**
     * Shows a playground below the running cell.
     *
     * @param value what the cell gets for it, which is not shown a second time
     * @param twin makes another one. Where nobody can play, the picture is that of its first rounds
     */
    public static PlayScreen open(Object value, Playable playable, Supplier<Playable> twin) {
        PlayHost kernel = host;
        if (kernel == null || !kernel.isAttached()) {
            Notice.NO_CONTROLS.print(
                    "A playground has its controls in JupyterLab. Here, step(rounds) and choose(control, option)"
                            + " play it, and save(\"playground.png\") writes its picture.");
            return NONE;
        }
        kernel.shows(value);
        return kernel.panel()
                .<PlayScreen>map(panel -> LiveScreen.open(kernel, panel, playable))
                .orElseGet(() -> still(kernel, playable, twin.get()));
    }

    private static PlayScreen still(PlayHost kernel, Playable playable, Playable twin) {
        String id = UUID.randomUUID().toString();
        try {
            twin.advance(PREVIEW_ROUNDS, PREVIEW_NANOS);
            kernel.picture(id, true, twin.frame(), PlayFrame.DOTS);
            kernel.text(id + "-text", true, (twin.message() + "\n" + STILL).strip());
        } finally {
            twin.close();
        }
        return new PlayScreen() {
            @Override
            public void refresh() {
                kernel.picture(id, false, playable.frame(), PlayFrame.DOTS);
                kernel.text(id + "-text", false, (playable.message() + "\n" + STILL).strip());
            }
        };
    }

    /** Shows the playground again, after code has changed it. */
    public abstract void refresh();

    /** Removes the controls. */
    public void close() {}
}
