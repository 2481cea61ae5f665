/**
 * Arithmetic on floats in native memory, without an engine's operators: matrix products ({@link
 * grapevine.machine.vector.Products}) and element-wise loops ({@link
 * grapevine.machine.vector.Loop}). All of it runs on the calling thread.
 */
package grapevine.machine.vector;
