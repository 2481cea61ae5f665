package grapevine.studies.internal.gbrl;

import grapevine.inference.models.StudyFile;
import java.util.List;

/** The function that PPO learns: maps an encoded state to one logit per action, followed by the state's value. */
public interface ActorCritic {

    /** The logits and the value. */
    double[] outputs(double[] state);

    /**
     * Makes one gradient update for each batch.
     *
     * @param batches positions of trials
     */
    void learn(List<Trial> trials, List<int[]> batches);

    /** Adds all that {@link #outputs} needs to a file. */
    void write(StudyFile file);
}
