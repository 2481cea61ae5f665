package grapevine.simulation.network;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.types.DataType;
import grapevine.channel.Choco;
import grapevine.core.Compression;
import grapevine.core.Layout;
import grapevine.core.traits.Overrides;
import grapevine.simulation.plan.RunPlan;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/** Finds the tensors of a message for a compression that asks for them. */
public final class MessageLayouts {
    private MessageLayouts() {}

    /** Whether a compression, which may be null, has a method that takes a layout. */
    public static boolean areRead(Compression how) {
        if (how instanceof Choco choco) return areRead(choco.compressor());
        Class<?>[] ofSent = {NDArray.class, NDArray.class, Layout.class, IntFunction.class};
        return how != null
                && (Overrides.has(how, Compression.class, "sent", ofSent)
                        || Overrides.has(how, Compression.class, "bytes", Layout.class, DataType.class, boolean.class));
    }

    /** The layout that the sender has given a part, or else that of the models, or else one vector. */
    static Layout of(RunPlan plan, MessageSpec spec, int part, long width) {
        return Optional.ofNullable(spec.layouts().get(part))
                .or(() -> Optional.of(shared(plan)))
                .filter(layout -> layout.size() == width)
                .orElseGet(() -> Layout.flat(Math.toIntExact(width)));
    }

    /** The tensors of the models without their local layers. */
    private static Layout shared(RunPlan plan) {
        List<String> names = plan.task().parameterNames();
        List<String> local = plan.training().keepsLayersLocal()
                ? plan.training().localParameters().among(names)
                : List.of();
        return plan.parameters().where(name -> !local.contains(name)).layout();
    }
}
