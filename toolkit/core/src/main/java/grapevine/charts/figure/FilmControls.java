package grapevine.charts.figure;

import grapevine.charts.json.ObjectNode;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** A film's buttons that play and pause, and its slider over the rounds. */
public final class FilmControls {

    private FilmControls() {}

    /**
     * The part of a layout that controls these frames.
     *
     * @param milliseconds for which each frame is shown
     * @param below the height of the plot's lower edge, in plotly's paper coordinates
     */
    public static ObjectNode of(List<String> frames, int milliseconds, double below) {
        return StrictJson.read(String.format(
                Locale.ROOT,
                """
                {updatemenus: [{type: 'buttons', direction: 'left', showactive: false,
                    x: 0.02, xanchor: 'left', y: %1$s, yanchor: 'top', pad: {t: 52, r: 10},
                    buttons: [%2$s, %3$s]}],
                 sliders: [{active: 0, x: 0.02, len: 0.95, y: %1$s, yanchor: 'top', pad: {t: 40, l: 168},
                    currentvalue: {prefix: 'round ', xanchor: 'left'}, transition: {duration: 0},
                    steps: [%4$s]}]}
                """,
                below,
                control("▶ play", "null", milliseconds), // all frames
                control("❚❚ pause", "[null]", 0), // none
                frames.stream()
                        .map(name -> control(name, "['" + name + "']", 0))
                        .collect(Collectors.joining(", "))));
    }

    private static String control(String label, String frames, int milliseconds) {
        return String.format(
                Locale.ROOT,
                """
                {label: '%s', method: 'animate', args: [%s, {mode: 'immediate', fromcurrent: true,
                    frame: {duration: %d, redraw: true}, transition: {duration: 0}}]}
                """,
                label,
                frames,
                milliseconds);
    }
}
