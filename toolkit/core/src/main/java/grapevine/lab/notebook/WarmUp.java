package grapevine.lab.notebook;

import grapevine.charts.Curves;
import grapevine.charts.Size;
import grapevine.core.Engines;
import grapevine.data.Digits;
import grapevine.graph.Topology;
import grapevine.lab.setup.ExperimentText;
import grapevine.lab.setup.Setup;
import grapevine.machine.gpu.CudaDriver;
import grapevine.simulation.Simulation;
import java.util.Map;

/** Loads and draws what first cells need, while the kernel starts and the reader reads. */
public final class WarmUp implements Runnable {
    @Override
    public void run() {
        if (!System.getenv().getOrDefault("GRAPEVINE_SCALE", "").strip().equalsIgnoreCase("quick")) load();
    }

    public static void load() {
        // A process can load one build of PyTorch, and the first cell may ask for the GPU's.
        if (!CudaDriver.installed()) Engines.manager(Engines.standard()).close();
        new Digits().load();
        // Without a model: that would draw from PyTorch's random numbers, which a cell may be using by now.
        Topology ring = Topology.ring(3);
        Setup small = Setup.on(ring)
                .with(Setup::learning)
                .to(Setup.averaging(ring))
                .with(Setup::engine)
                .to("Java");
        try (Simulation<?> run = Simulation.of(small.plan())) {
            run.run(1, round -> {});
            Curves.growing(Map.of(ExperimentText.of(small), run.history()), "value", 2)
                    .size(Size.inches(2, 2).dpi(72))
                    .png();
        }
    }
}
