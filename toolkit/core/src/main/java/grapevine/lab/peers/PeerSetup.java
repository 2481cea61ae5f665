package grapevine.lab.peers;

import grapevine.core.Task;
import grapevine.data.Source;
import grapevine.data.tables.loading.ReaderRules;
import grapevine.inference.TrainedModel;
import grapevine.simulation.Plan;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The settings of an experiment, on their way to real peers and inside one. {@code grapevine.PeerSetups} makes them.
 * They are an interface of this package so that these methods do not become public API.
 */
public interface PeerSetup {

    /**
     * Settings for other machines. They name no file and hold no example.
     *
     * @param settings JSON
     * @param call the same as Java
     * @param code the classes that were typed into cells; null if there are none
     * @param ownCode the names of these
     * @param sizes of the clients; empty if each site brings its own data
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared or changed
    record Portable(String settings, String call, byte[] code, List<String> ownCode, List<Integer> sizes) {}

    /** The experiment as Java; for a plan, without data if each site brings its own. */
    String call();

    /** What the start model of a plan reads and predicts, in words; empty if there is none. */
    Optional<String> encoding();

    /** Of the data; empty if there are none. */
    String checksum();

    /** Loads the data and builds the model; the plan owns its task. */
    Plan plan();

    /** The model of all clients before the first round; null: the task's own start. */
    float[] start();

    /** A row of X as a model, if the task learns from data. */
    Optional<TrainedModel> model(Task task, float[] row, OptionalInt client);

    /**
     * The same for real peers, whose model records epsilon, which may be infinite, and what that does not cover. It is the
     * client's own epsilon or, without a client, the largest of all.
     */
    Optional<TrainedModel> model(
            Task task, float[] row, OptionalInt client, double epsilon, double delta, List<String> notCovered);

    /** The first row of X as a plan holds it: with sorted categories, since a table has them in the order of its rows. */
    Optional<TrainedModel> startModel(Task task, float[] row);

    /** Lines that name the words, extremes and statistics of the sample that a plan for the sites' own data holds. */
    List<String> carried();

    /** For peers on this machine: a sentence if epsilon is infinite although the run has noise. */
    List<String> privacyWarnings();

    /** For the author of a plan: warnings about words and classes that few examples of the sample have. */
    List<String> rareWords();

    /** For a process on this machine: the settings with their code and, where possible, only this client's examples. */
    byte[] packFor(int client);

    /** For a plan that goes to other machines. */
    Portable portable();

    /**
     * The same settings for one client with data of its own. Under privacy, each example is held out by its own content,
     * and the task gives the plan's number of examples instead of the real one.
     *
     * @param sizes of all clients, as the plan says
     * @param table a file of labelled rows, read with the encoding of the start model; null if there is a source
     * @param test further rows to test on; null: a fifth of the table is held out
     * @param source examples that need no encoding; null if there is a table
     * @param splitByPosition whether the examples and the checksum are those of release 0.4.0, so that its checkpoints go
     *     on. It then takes every file that 0.4.0 took, and does not repeat the warning about the number of examples
     * @param rules how the examples of the site's checkpoint were read
     */
    PeerSetup atSite(
            int client,
            List<Integer> sizes,
            Path table,
            Path test,
            Source source,
            boolean splitByPosition,
            ReaderRules rules);

    /** After {@code atSite}, such as "north.csv: 803 rows to train on, and 197 to test"; empty before. */
    String examples();

    /** After {@code atSite}, sentences on what epsilon does not cover; empty usually, and without privacy. */
    List<String> notCovered();
}
