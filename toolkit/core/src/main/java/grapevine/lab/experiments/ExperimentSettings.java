package grapevine.lab.experiments;

import static grapevine.base.Records.require;

import grapevine.base.Change;
import grapevine.base.Changeable;
import grapevine.base.Component;
import grapevine.charts.card.CardPart;
import grapevine.charts.card.HasCard;
import grapevine.core.Algorithm;
import grapevine.data.Dataset;
import grapevine.data.Source;
import grapevine.lab.cards.ExperimentCard;
import grapevine.lab.cards.LoadedData;
import grapevine.lab.code.Identified;
import grapevine.lab.setup.ChosenLearningRate;
import grapevine.lab.setup.ExperimentText;
import grapevine.lab.setup.FromData;
import grapevine.lab.setup.OwnTask;
import grapevine.lab.setup.Setup;
import grapevine.lab.setup.StartingWeights;
import grapevine.lab.warnings.ReplacedTasks;
import java.lang.ref.SoftReference;
import java.nio.file.Path;

/**
 * A {@link Setup}, with what its next changes and its runs need to know beside it. That is no part of {@code equals}, nor
 * of any key, file or picture.
 *
 * @param rate only for a warning; null unless {@code learningRate(eta)} has set the rate
 * @param partitionChosen then other data do not replace it, even if it equals the default
 * @param tensorBoard null: none
 */
public record ExperimentSettings(
        Setup setup, ChosenLearningRate rate, boolean partitionChosen, Path tensorBoard, LoadedData loaded)
        implements Changeable<ExperimentSettings>, HasCard, Identified {

    public static ExperimentSettings of(Setup setup) {
        return new ExperimentSettings(setup, null, false, null, LoadedData.NONE);
    }

    /** Other settings, with this folder for TensorBoard. */
    public ExperimentSettings withSetup(Setup other) {
        return new ExperimentSettings(other, null, false, tensorBoard, loaded);
    }

    /** A copy in which the user has chosen one setting. */
    public <G extends Record, T> Change<ExperimentSettings, T> choose(Component<G, T> setting) {
        String axis = Component.name(setting);
        return value -> {
            Setup next = setup.with(axis, value);
            if (setup.learning() instanceof OwnTask own && next.learning() instanceof FromData from)
                ReplacedTasks.tell(own, axis, from);
            boolean chosen = axis.equals("partition") || (partitionChosen && next.learning() instanceof FromData);
            if (chosen && axis.equals("data"))
                next = next.with(FromData::partition)
                        .to(setup.data("data(source)").partition());
            return new ExperimentSettings(next, rate, chosen, tensorBoard, loaded);
        };
    }

    /** With data that it loads at once. */
    public ExperimentSettings data(Source source) {
        Dataset dataset = source.load();
        require(dataset != null, "data(source) needs a source that loads a data set, got null");
        return with(ExperimentSettings::loaded)
                .to(new LoadedData(source, new SoftReference<>(dataset)))
                .choose(FromData::data)
                .to(source);
    }

    /** With weights to start from. That earlier ones were public says nothing about them. */
    public ExperimentSettings startFrom(StartingWeights weights) {
        boolean replaces = setup.learning() instanceof FromData from
                && from.startFrom() != null
                && !from.startFrom().equals(weights);
        return (replaces ? choose(FromData::publicStart).to(false) : this)
                .choose(FromData::startFrom)
                .to(weights);
    }

    /** With an algorithm, and a warning if that discards the rate. */
    public ExperimentSettings algorithm(Algorithm<?> algorithm) {
        ExperimentSettings chosen = choose(Setup::algorithm).to(algorithm);
        if (rate == null || rate.usedBy((Record) algorithm)) return chosen;
        rate.warnDiscardedBy((Record) algorithm);
        return chosen.with(ExperimentSettings::rate).to(null);
    }

    public ExperimentSettings learningRate(double eta) {
        return new ExperimentSettings(
                setup.hyperparameter("learningRate", eta),
                new ChosenLearningRate(eta),
                partitionChosen,
                tensorBoard,
                loaded);
    }

    @Override
    public Object identity() {
        return setup.unsaved();
    }

    @Override
    public CardPart card() {
        return ExperimentCard.of(toString(), setup, loaded);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ExperimentSettings that && setup.equals(that.setup);
    }

    @Override
    public int hashCode() {
        return setup.hashCode();
    }

    @Override
    public String toString() {
        return ExperimentText.withFolders(setup);
    }
}
