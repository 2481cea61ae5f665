package grapevine.core;

import ai.djl.ndarray.NDArray;
import grapevine.base.Records;
import grapevine.graph.RoundContext;
import java.util.random.RandomGenerator;

/**
 * An attack that forges a client's update instead of its model: {@code new SignFlip().onUpdates()}.
 *
 * <pre>
 *   sent = x + forge(y - x)                                                       (1)
 * </pre>
 *
 * <p>Here y is the model that the client would send, and x the one that it had from the last exchange. The attack sees
 * the honest clients' updates, too. Gradients and updates are forged as they are, so an algorithm meets the same attack
 * whether it sends models or updates.
 *
 * @param attack forge in (1)
 */
public record OnUpdates(Attack attack) implements Attack {
    public OnUpdates {
        Records.require(attack != null, "onUpdates() needs an attack, got null");
        Records.require("onUpdates()", attack, "Attack");
        if (attack instanceof OnUpdates twice) attack = twice.attack();
    }

    @Override
    public NDArray forge(NDArray own, NDArray honest, RandomGenerator random) {
        return attack.forge(own, honest, random);
    }

    @Override
    public NDArray forge(NDArray own, NDArray honest, NDArray start, RoundContext at) {
        return attack.forge(own, honest, start, at);
    }

    @Override
    public Attack onUpdates() {
        return this;
    }
}
