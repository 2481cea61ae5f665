package grapevine.lab.running;

import java.nio.file.Path;

/**
 * What a resumed run no longer has as it was saved. Such a run shows what its file holds, and only a fork goes on.
 *
 * @param data whether its data have changed; otherwise its code has
 * @param detail how that shows, in words
 * @param obstacle why no fork can go on either, in words that follow "since"; null if one can
 */
public record ChangedInputs(Path file, boolean data, String detail, String obstacle) {

    /** The message that refuses a call. */
    public String refusal(String call) {
        String remedy = obstacle != null
                ? "no fork can go on either, since " + obstacle + ". run.experiment().run(rounds) starts anew"
                : "run.fork(e -> e) goes on with "
                        + (data ? "these data, and may test on rows that it has trained on" : "this code");
        return call + " needs the " + (data ? "data" : "code") + " with which " + file + " was saved, got " + detail
                + "; " + remedy;
    }

    /** What charts call the change. */
    String label() {
        return data ? "other data" : "other code";
    }
}
