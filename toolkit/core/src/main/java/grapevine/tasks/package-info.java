/**
 * What clients learn: DJL models on data, and small tasks with a known solution. Apart from the root package,
 * its settings and {@code inference}, the only one of this module that knows DJL blocks.
 *
 * <p>A task with a model has three layers: {@code DataTask} holds the clients' examples, {@code BlockTask} computes
 * gradients, losses and outputs, and {@code ScoredTask} tests models.
 *
 * <p>Read first: {@link grapevine.core.Task}, {@link grapevine.tasks.Quadratic}, {@link grapevine.tasks.Classification}.
 */
package grapevine.tasks;
