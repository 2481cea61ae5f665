package grapevine.internal.migration;

import java.util.Map;

/**
 * The schedules and times that releases up to 0.8.0 also had under a second name. A file has such a name if the value
 * was a part of another, such as a curriculum.
 */
final class OldRecords {
    private static final Map<String, String> REPLACED = Map.of(
            "grapevine.core.Schedule$Constant", "grapevine.schedules.ConstantRate",
            "grapevine.core.Schedule$Cosine", "grapevine.schedules.CosineDecay",
            "grapevine.core.Schedule$Inverse", "grapevine.schedules.InverseDecay",
            "grapevine.core.Schedule$Steps", "grapevine.schedules.StepDecay",
            "grapevine.core.Schedule$Warmup", "grapevine.schedules.Warmup",
            "grapevine.channel.DeprecatedTimes$Constant", "grapevine.channel.ConstantTime",
            "grapevine.channel.DeprecatedTimes$Exponential", "grapevine.channel.ExponentialTime",
            "grapevine.channel.DeprecatedTimes$LogNormal", "grapevine.channel.LogNormalTime",
            "grapevine.channel.DeprecatedTimes$Stragglers", "grapevine.channel.Stragglers");

    private OldRecords() {}

    /** Today's stored name of a record. The components are the same. */
    static String presentName(String stored) {
        return REPLACED.getOrDefault(stored, stored);
    }
}
