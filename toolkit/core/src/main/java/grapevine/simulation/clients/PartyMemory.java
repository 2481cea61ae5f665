package grapevine.simulation.clients;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDArray;
import grapevine.base.Quoted;
import grapevine.checkpoint.parts.SavedNetwork.Use;
import grapevine.core.Memory;
import grapevine.machine.fusion.LazyCopy;
import grapevine.simulation.local.ClientMemory.MemoryKey;
import grapevine.simulation.state.Rows;

/** The memory of a party, or what it keeps about one other client. */
record PartyMemory(RoundParty party, int other) implements Memory {

    private MemoryKey key(String name) {
        party.arrays();
        return new MemoryKey(Use.MEMORY, RoundParty.named("memory()", name), party.id, other);
    }

    @Override
    public NDArray get(String name) {
        NDArray kept = party.round
                .memory()
                .get(key(name))
                .orElseThrow(() ->
                        new IllegalArgumentException("get(name) needs a name that was put into this memory, got \""
                                + Quoted.of(name) + "\"; get(name, initial) gives a value for the first round"));
        return LazyCopy.of(kept, kept.getShape(), party.manager());
    }

    @Override
    public double get(String name, double initial) {
        if (!has(name)) return initial;
        try (NDArray kept = get(name)) {
            require(
                    kept.size() == 1,
                    "get(name, number) needs one number, got the shape " + kept.getShape() + " under \""
                            + Quoted.of(name) + "\"; give an array as the initial value");
            return Rows.doubles(kept)[0];
        }
    }

    @Override
    public void put(String name, NDArray value) {
        PhaseArrays.given("put(name, value)", value);
        party.round.keep(changed(name), party.inLoss.isPresent() ? value.stopGradient() : value);
    }

    @Override
    public void put(String name, double value) {
        try (NDArray number = party.manager().create(new double[] {value})) {
            put(name, number);
        }
    }

    @Override
    public boolean has(String name) {
        return party.round.memory().get(key(name)).isPresent();
    }

    @Override
    public void remove(String name) {
        party.round.memory().remove(changed(name));
    }

    private MemoryKey changed(String name) {
        if (party.inLoss.isPresent()) party.guard.refuse("writes to its memory inside a loss");
        return key(name);
    }
}
