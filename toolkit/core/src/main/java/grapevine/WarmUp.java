package grapevine;

import grapevine.charts.Curves;
import grapevine.charts.Size;
import grapevine.core.Engines;
import grapevine.data.Digits;
import grapevine.machine.gpu.CudaDriver;
import grapevine.simulation.Simulation;
import java.util.Map;

/** Loads and draws what first cells need, while the kernel starts and the reader reads. */
public final class WarmUp implements Runnable {
    @Override
    public void run() {
        if (Scale.chosen() != Scale.QUICK) load();
    }

    static void load() {
        // A process can load one build of PyTorch, and the first cell may ask for the GPU's.
        if (!CudaDriver.installed()) Engines.manager(Engines.standard()).close();
        new Digits().load();
        // Without a model: that would draw from PyTorch's random numbers, which a cell may be using by now.
        Experiment small = Experiment.ring(3).consensusOnly().engine("Java");
        try (Simulation<?> run = Simulation.of(small.setup().plan())) {
            run.run(1, round -> {});
            Curves.growing(Map.of(small.toString(), run.history()), "value", 2)
                    .size(Size.inches(2, 2).dpi(72))
                    .png();
        }
    }

    /** The call that makes it. */
    @Override
    public String toString() {
        return "new WarmUp()";
    }
}
