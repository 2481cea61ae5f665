package grapevine.lab.setup;

import ai.djl.nn.Parameter;

/** Looks into the blocks of a user's model. */
public final class OwnBlocks {
    private OwnBlocks() {}

    /** Whether they keep the statistics of batch normalisation. It builds them, without their weights. */
    public static boolean normaliseBatches(FromData.Own model) {
        return model.block().get().getParameters().values().stream()
                .anyMatch(parameter -> parameter.getType() == Parameter.Type.RUNNING_MEAN);
    }
}
