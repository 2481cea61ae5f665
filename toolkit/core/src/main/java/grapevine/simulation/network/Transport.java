package grapevine.simulation.network;

import ai.djl.ndarray.NDList;
import grapevine.checkpoint.parts.SavedNetwork.Kept;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** The last step of a delivery. By default the simulated links deliver; a {@link PeerTransport} has real ones. */
public interface Transport {
    Transport SIMULATED = new Transport() {};

    /**
     * What arrives of rows that go to all neighbours.
     *
     * @param simulated gives what the simulated links make of some rows
     */
    default Arrival rows(Exchange exchange, NDList sent, NDList forged, Function<NDList, Arrival> simulated) {
        return simulated.apply(forged);
    }

    /** What arrives of a message for each link. */
    default Collection<Kept> relayed(Exchange exchange, List<Envelope> sent, Supplier<Collection<Kept>> simulated) {
        return simulated.get();
    }

    /** Whether clients may choose their receivers, and mix in the sender's memory. */
    default boolean simulated() {
        return true;
    }
}
