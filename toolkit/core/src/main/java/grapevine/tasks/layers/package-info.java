/**
 * Common layers with their backward passes, computed by matrix products and fused loops instead of an engine's
 * operators. {@link grapevine.tasks.layers.DirectNetwork} is the entry.
 *
 * <p>Between layers, the b examples of a pass are the b columns of a matrix. So the numbers of an image are ordered by
 * channel, row, column and example, and whatever is done to one example is done to all by the same vector instruction.
 */
package grapevine.tasks.layers;
