package grapevine.lab.warnings;

import grapevine.channel.Choco;
import grapevine.channel.TopK;
import grapevine.core.Compression;
import grapevine.core.MessageKind;
import grapevine.lab.code.Text;
import grapevine.lab.setup.Setup;
import grapevine.simulation.state.AlgorithmUsage.Sent;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks what a compression declares against the messages to which it applies. */
record CompressionWarnings(Setup setup, ObservedRun run) {

    List<String> warnings() {
        Compression compression = setup.channel().compress();
        if (compression == null) return List.of();
        if (run.usage().none(Sent::compressed))
            return List.of(
                    call() + " has had no effect, since " + algorithm() + " has sent only integers or counters.");
        return Stream.of(unusedStep(compression), innerStep(compression), growingError(compression))
                .flatMap(Optional::stream)
                .toList();
    }

    private String call() {
        return "compress(" + Text.of(setup.channel().compress()) + ")";
    }

    private String algorithm() {
        return Text.name(setup.algorithm().getClass());
    }

    private Optional<String> unusedStep(Compression compression) {
        if (compression.step() == 1 || !run.usage().none(Sent::stepped)) return Optional.empty();
        return chosenStep(
                compression,
                setup.served()
                        ? "a server merges the uploads as they arrive"
                        : algorithm() + " takes each message as it arrives");
    }

    private static Optional<String> innerStep(Compression compression) {
        return compression instanceof Choco choco
                ? chosenStep(choco.compressor(), "Choco uses its own")
                : Optional.empty();
    }

    /** Nobody needs to hear of a gamma that a constructor has filled in. */
    private static Optional<String> chosenStep(Compression compression, String reason) {
        boolean filledIn =
                compression.step() == 1 || (compression instanceof TopK top && top.gamma() == top.fraction());
        return filledIn ? Optional.empty() : Optional.of(noStep(compression, reason));
    }

    private static String noStep(Compression compression, String reason) {
        return "The gamma of " + Text.of(compression) + " has no effect, since " + reason + ".";
    }

    /** An error in an update is made once. In a model or a memory, it is compressed again and grows. */
    private Optional<String> growingError(Compression compression) {
        if (!run.usage().any(Sent::compressed) || !(compression.squaredError(run.weights()) >= 1))
            return Optional.empty();
        String large = call() + " can make an error as large as what it compresses, so ";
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
