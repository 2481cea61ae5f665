package grapevine.heap;

import ai.djl.engine.Engine;
import ai.djl.engine.EngineProvider;
import grapevine.machine.engines.NativeCallChecks;

/** Registers the engine {@code Java} with DJL. */
public final class HeapEngineProvider implements EngineProvider {

    /** For the service loader. DJL calls it before it loads any engine, also in a program that uses only DJL. */
    public HeapEngineProvider() {
        NativeCallChecks.install();
    }

    @Override
    public String getEngineName() {
        return HeapEngine.NAME;
    }

    @Override
    public int getEngineRank() {
        return HeapEngine.RANK;
    }

    @Override
    public Engine getEngine() {
        return HeapEngine.ONLY;
    }
}
