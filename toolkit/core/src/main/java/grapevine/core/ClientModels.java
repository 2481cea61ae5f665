package grapevine.core;

import grapevine.internal.stored.Persistent;
import ai.djl.ndarray.NDArray;

/** The state of a {@link ClientAlgorithm}. The run keeps its memory and further networks beside it. */
@Persistent("saved runs")
record ClientModels(NDArray models) implements Algorithm.State {}
