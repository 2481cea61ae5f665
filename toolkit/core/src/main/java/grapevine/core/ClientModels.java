package grapevine.core;

import ai.djl.ndarray.NDArray;

/** The state of a {@link ClientAlgorithm}. The run keeps its memory and further networks beside it. */
record ClientModels(NDArray models) implements Algorithm.State {}
