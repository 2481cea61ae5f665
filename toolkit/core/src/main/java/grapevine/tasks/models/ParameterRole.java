package grapevine.tasks.models;

import ai.djl.nn.Parameter;

/** What a run does with a parameter of a block. */
public enum ParameterRole {
    /** It has columns in X. */
    TRAINED,
    /** It keeps its initial value, is held once for all clients, and is never sent. */
    FROZEN,
    /** It is a mean or a variance of batch normalisation, estimated before each test. */
    STATISTIC;

    /** The role of a parameter. */
    public static ParameterRole of(Parameter parameter) {
        return switch (parameter.getType()) {
            case RUNNING_MEAN, RUNNING_VAR -> STATISTIC;
            default -> parameter.requiresGradient() ? TRAINED : FROZEN;
        };
    }
}
