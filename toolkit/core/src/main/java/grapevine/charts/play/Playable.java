package grapevine.charts.play;

import java.util.List;

/** What a {@link PlayScreen} shows and steers. A refused choice or a failed round becomes its message. */
public interface Playable {

    /** The setting whose options are no client, and then each of them. */
    String CLIENT = "client";
    /**
     * A choice among labelled options.
     *
     * @param row 0 beside the buttons, 1 and 2 below them
     * @param ordered whether it is a slider, not a menu
     * @param index the chosen option; -1 if the choice does not apply now
     */
    record Setting(String name, int row, boolean ordered, List<String> labels, int index) {}

    /** The same settings in every call, as they are now. */
    List<Setting> settings();

    /** Chooses an option of a setting, if the run can go on with it. */
    void choose(String name, int index);

    /** Does up to this many rounds, but begins none after this much time; false if it has failed or was interrupted. */
    boolean advance(int rounds, long nanos);

    /** Goes back to round 0, with the present settings. */
    void reset();

    /** How many rounds a frame has at first. */
    int roundsPerFrame();

    /** The picture of this moment. */
    PlayFrame frame();

    /** The card of the chosen client as HTML; empty if none is chosen. */
    default String clientCard() {
        return "";
    }

    /** The lines that repeat what was played. */
    String code();

    /** What the last choice or round has to say; empty if nothing. */
    String message();

    /** Frees the runs. */
    void close();
}
