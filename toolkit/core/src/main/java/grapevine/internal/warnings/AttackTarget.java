package grapevine.internal.warnings;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import grapevine.core.Attack;
import grapevine.core.Engines;
import grapevine.core.OnUpdates;
import grapevine.core.ScheduledAttack;
import grapevine.core.internal.Contexts;
import grapevine.internal.code.Text;
import grapevine.internal.settings.Setup;
import grapevine.simulation.internal.AlgorithmUsage;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What an attack forges in one experiment of a comparison or sweep.
 *
 * @param attack as code
 * @param models false for updates
 */
public record AttackTarget(String attack, String algorithm, boolean models) {
    private static final int ROWS = 5, MOST_COLUMNS = 100_000;

    /** Empty without an attack, and if {@code onUpdates()} is chosen or would change nothing. */
    static Optional<AttackTarget> of(Setup setup, ObservedRun run) {
        if (setup.attack() == null || setup.centralized() || setup.attack().attack() instanceof OnUpdates)
            return Optional.empty();
        // An attack that sees the models at the start can work out the updates itself.
        if (Contexts.takenBy(setup.attack().underlying(), Attack.class)) return Optional.empty();
        AlgorithmUsage usage = run.usage();
        boolean models = usage.sendsModels() || (!setup.served() && usage.any(CompressionWarnings::sumsModels));
        if (usage.messages().isEmpty() || (models && sameOnUpdates(setup, run.weights()))) return Optional.empty();
        return Optional.of(new AttackTarget(
                Text.of(setup.attack().attack()), Text.name(setup.algorithm().getClass()), models));
    }

    /**
     * Tries whether forge(x + u) = x + forge(u). That holds if the attack only poisons data. It also holds if it follows
     * the honest rows and all clients have the same x, as at a server.
     */
    private static boolean sameOnUpdates(Setup setup, long parameters) {
        Attack attack = setup.attack().underlying();
        Shape shape = new Shape(2, ROWS, Math.min(parameters, MOST_COLUMNS));
        try (NDManager scope = Engines.manager(setup.runsOn())) {
            NDArray drawn = scope.create(
                    setup.streams().of("target").doubles(shape.size(), -1, 1).toArray(), shape);
            NDArray U = drawn.get(0),
                    X = setup.served() ? U.zerosLike().add(drawn.get(1).get("0:1")) : drawn.get(1);
            UnaryOperator<NDArray> forge = rows -> attack.forge(
                    rows.get(":2").duplicate(), rows.get("2:"), setup.streams().of("forged"));
            NDArray difference = forge.apply(X.add(U)).sub(X.get(":2")).sub(forge.apply(U));
            return difference.abs().max().toType(DataType.FLOAT64, false).getDouble() < 1e-4;
        } catch (RuntimeException unfit) {
            return false; // it needs other rows than these, so it does forge them
        }
    }

    /** Says that models are forged at a server, where most papers forge updates, unless the attack declares that. */
    Optional<String> note(Setup setup) {
        if (!models || !setup.served() || declared(setup)) return Optional.empty();
        return Optional.of(
                attack + " has forged the models of " + algorithm + ", while most papers with a server forge updates; "
                        + "call onUpdates() on the attack for that, or onModels() to keep it.");
    }

    /** Warns if an attack that is meant for models has got none. */
    Optional<String> unmet(Setup setup) {
        if (models || !declared(setup)) return Optional.empty();
        return Optional.of(
                "onModels() has had no effect, since " + algorithm + " sends updates, which were forged instead.");
    }

    private static boolean declared(Setup setup) {
        return ScheduledAttack.of(setup.attack().attack()).models();
    }

    /** One warning, which names the first attack that forges models here and updates there. */
    static Stream<String> warning(List<AttackTarget> targets) {
        return targets.stream()
                .filter(AttackTarget::models)
                .flatMap(one -> targets.stream()
                        .filter(other -> !other.models && other.attack.equals(one.attack))
                        .map(other -> one.attack + " forges the models of " + one.algorithm + " but the updates of "
                                + other.algorithm + ", so their results do not compare; " + one.attack
                                + ".onUpdates() forges updates in both."))
                .limit(1);
    }
}
