/**
 * Operator fusion: the element-wise algebra and the mixing of a step are recorded, and computed together in one pass
 * through memory. {@link grapevine.machine.fusion.Fusion} is the entry.
 */
package grapevine.machine.fusion;
