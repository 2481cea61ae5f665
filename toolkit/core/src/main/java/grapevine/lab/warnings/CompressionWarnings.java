package grapevine.lab.warnings;

import grapevine.core.Compression;
import grapevine.core.MessageKind;
import grapevine.lab.code.Text;
import grapevine.lab.setup.Setup;
import grapevine.simulation.state.AlgorithmUsage.Sent;
import java.util.Optional;

/** Says where the error of a compression can grow. */
final class CompressionWarnings {

    private CompressionWarnings() {}

    /** An error in an update is made once. In a model or a memory, it is compressed again and grows. */
    static Optional<String> of(Setup setup, ObservedRun run) {
        Compression compression = setup.channel().compress();
        if (compression == null
                || !run.usage().any(Sent::compressed)
                || !(compression.squaredError(run.weights()) >= 1)) return Optional.empty();
        String large = "compress(" + Text.of(compression) + ") can make an error as large as what it compresses, so ";
        if (compression.remembers())
            return Optional.of(
                    large + "its error feedback may diverge at any learning rate; choose a finer compressor.");
        boolean models = !setup.served() && run.usage().any(message -> !message.shares() || sumsModels(message));
        if (!models) return Optional.empty();
        String remedy = compression.unbiased()
                ? "new Choco(" + Text.of(compression) + ", 0.1) shrinks the error."
                : "choose a finer compressor.";
        return Optional.of(large + "the models may diverge at any learning rate; " + remedy);
    }

    /** Shares with a counter are sums of models, as in push-sum. */
    static boolean sumsModels(Sent message) {
        return message.shares() && message.kinds().contains(MessageKind.COUNTER);
    }
}
