package grapevine.charts.play;

import grapevine.charts.figure.Html;
import grapevine.charts.play.Playable.Setting;
import grapevine.core.text.NumberText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.ObjIntConsumer;

/**
 * A playground with its controls. The browser asks for each frame, so it plays only while it is in sight. A still picture
 * and the code are kept behind the controls, for the saved notebook.
 */
final class LiveScreen extends PlayScreen {
    private static final String PLAY = "play", STEP = "step", RESET = "reset", SPEED = "speed", PICTURE = "picture";
    private static final List<Integer> SPEEDS = List.of(1, 2, 5, 10, 20, 50, 100, 200);
    private static final long FRAME = TimeUnit.MILLISECONDS.toNanos(150); // then controls and cells get their turn
    private static final long SAVE = TimeUnit.SECONDS.toNanos(30);
    private static final int UNTOUCHED_MINUTES = 15;
    private static final String OVERLAY =
            "<div style=\"position:absolute;z-index:1;width:100%;pointer-events:none;will-change:transform\">";
    private static final String COPY = "<button class=\"jupyter-button widget-button grapevine-copy\""
            + " style=\"float:right;width:auto;margin:2px 0;border-radius:4px\" onclick=\"getSelection().selectAllChildren("
            + "this.closest('.grapevine-controls').querySelector('.grapevine-code'));"
            + " document.execCommand('copy')\">Copy code</button>";

    /** Each frame replaces the client's card, also during a click. So the controls remember which folds are open. */
    private static final String FOLDS =
            """
            <div onclick="if (event.detail &amp;&amp; event.target.closest('summary')) event.preventDefault()" onpointerdown="
              const panel = this.closest('.grapevine-controls'), line = event.target.closest('summary');
              if (!line) return;
              const show = () => panel.querySelectorAll('summary').forEach(s => s.parentNode.open = panel.folds[s.textContent]);
              if (!panel.folds) new MutationObserver(show).observe(panel, {childList: true, subtree: true});
              panel.folds = {...panel.folds, [line.textContent]: !line.parentNode.open};
              show();">""";

    private final String id = "grapevine-" + UUID.randomUUID();
    private final Consumer<Map<String, Object>> panel;
    private final BiConsumer<String, PlayFrame> still;
    private final Playable playable;
    private final LongSupplier clock;
    private boolean playing;
    private boolean closed;
    private int speed;
    private long touched;
    private long saved;
    private String savedCode;
    private String note = "";

    /**
     * Shows the controls, paused.
     *
     * @param still shows the picture for the saved notebook, given the id of the controls
     */
    LiveScreen(
            Consumer<Map<String, Object>> panel,
            BiConsumer<String, PlayFrame> still,
            Playable playable,
            LongSupplier clock) {
        this.panel = panel;
        this.still = still;
        this.playable = playable;
        this.clock = clock;
        speed = (int) SPEEDS.stream()
                .skip(1)
                .filter(rounds -> rounds <= playable.roundsPerFrame())
                .count();
        refresh();
    }

    static LiveScreen open(PlayHost kernel, Consumer<Map<String, Object>> panel, Playable playable) {
        boolean[] first = {true};
        BiConsumer<String, PlayFrame> still = (id, frame) -> {
            kernel.pictureBehindControls(id, first[0], frame);
            first[0] = false;
        };
        return new LiveScreen(panel, still, playable, System::nanoTime);
    }

    /** Answers a click, a choice, or the request for a frame. Whatever goes wrong, the controls stay true. */
    private void answer(String name, int index) {
        if (closed || (name.equals(PICTURE) && !playing)) return;
        try {
            if (name.equals(PICTURE)) nextFrame();
            else touch(name, index);
        } catch (RuntimeException | Error failure) {
            note = failure.toString();
            playing = false;
            throw failure;
        } finally {
            if (Thread.interrupted()) playing = false; // the interrupt has ended the rounds, and would end the drawing
            refresh();
        }
    }

    private void nextFrame() {
        if (clock.getAsLong() - touched > TimeUnit.MINUTES.toNanos(UNTOUCHED_MINUTES)) {
            note = "Paused after " + UNTOUCHED_MINUTES + " minutes without a change.";
            playing = false;
        } else playing = playable.advance(SPEEDS.get(speed), FRAME);
    }

    private void touch(String name, int index) {
        touched = clock.getAsLong();
        note = "";
        switch (name) {
            case PLAY -> playing = !playing;
            case SPEED -> speed = index;
            case RESET -> playable.reset();
            case STEP -> {
                playing = false;
                playable.advance(1, FRAME);
            }
            default -> playable.choose(name, index);
        }
    }

    @Override
    public void refresh() {
        if (closed) return;
        PlayFrame frame = playable.frame();
        String code = playable.code();
        boolean saves = !playing || clock.getAsLong() - saved > SAVE;
        if (saves) savedCode = code;
        ObjIntConsumer<String> listener = this::answer;
        Runnable closer = this::closed;
        panel.accept(Map.of(
                "rows", rows(frame, code), "label", savedCode, "listener", listener, "id", id, "closed", closer));
        if (!saves) return;
        still.accept(id, frame);
        saved = clock.getAsLong();
    }

    private List<List<Map<String, Object>>> rows(PlayFrame frame, String code) {
        List<List<Map<String, Object>>> rows = List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        rows.get(0).add(item("BUTTON", PLAY, 0, playing ? "Pause" : "Play"));
        rows.get(0).add(item("BUTTON", STEP, 0, "Step"));
        rows.get(0).add(item("BUTTON", RESET, 0, "Reset"));
        List<String> speeds = SPEEDS.stream()
                .map(rounds -> NumberText.count(rounds, "round") + " a frame")
                .toList();
        rows.get(0).add(item(new Setting(SPEED, 0, false, speeds, speed)));
        for (Setting setting : playable.settings()) rows.get(setting.row()).add(item(setting));
        rows.get(0).add(item("HTML", "copy", 0, COPY));
        return List.of(
                rows.get(0),
                rows.get(1),
                rows.get(2),
                List.of(item("HTML", "message", 0, message())),
                List.of(item("HTML", "overlay", 0, OVERLAY + frame.overlay() + "</div>")),
                List.of(item("ANIMATION", PICTURE, playing ? 1 : 0, frame.svg() + card() + code(code))));
    }

    private String card() {
        String card = playable.clientCard();
        return card.isEmpty() ? "" : FOLDS + card + "</div>";
    }

    private String message() {
        String words = (playable.message() + "\n" + note).strip();
        if (words.isEmpty()) return "";
        return "<div role=\"alert\" style=\"white-space:pre-wrap;overflow-wrap:anywhere;margin:2px 0;padding:3px 8px;"
                + "border-left:4px solid #D55E00;background:var(--jp-layout-color2)\">" + Html.escaped(words)
                + "</div>";
    }

    private static String code(String code) {
        return "<pre class=\"grapevine-code\" aria-label=\"the code that repeats what was played\" style=\"margin:2px 0;"
                + "padding:4px 8px;white-space:pre-wrap;word-break:normal;overflow-wrap:anywhere;"
                + "font:12px/1.4 var(--jp-code-font-family,monospace);background:var(--jp-cell-editor-background)\">"
                + Html.escaped(code).replace(").", ")<wbr>.") + "</pre>";
    }

    private static Map<String, Object> item(Setting setting) {
        return Map.of(
                "kind",
                setting.ordered() ? "SLIDER" : "MENU",
                "name",
                setting.name(),
                "labels",
                setting.labels(),
                "index",
                Math.max(0, setting.index()),
                "text",
                "",
                "disabled",
                setting.index() < 0);
    }

    private static Map<String, Object> item(String kind, String name, int index, String text) {
        return Map.of("kind", kind, "name", name, "labels", List.of(), "index", index, "text", text, "disabled", false);
    }

    /** The cell has run again, or is gone. */
    private void closed() {
        closed = true;
        playable.close();
    }

    @Override
    public void close() {
        if (closed) return;
        playing = false;
        refresh();
        closed = true;
        panel.accept(Map.of());
    }
}
