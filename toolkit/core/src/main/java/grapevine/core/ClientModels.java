package grapevine.core;

import ai.djl.ndarray.NDArray;
import grapevine.base.stored.Persistent;

/** The state of a {@link ClientAlgorithm}. The run keeps its memory and further networks beside it. */
@Persistent("saved runs")
record ClientModels(NDArray models) implements Algorithm.State {}
