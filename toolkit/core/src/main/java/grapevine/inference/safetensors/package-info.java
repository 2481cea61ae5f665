/**
 * The safetensors format: the length of a JSON header in 8 bytes, the header, then the tensors, little-endian and
 * row-major. Files are checked and decoded on the heap, so that none reaches an engine's native code.
 */
package grapevine.inference.safetensors;
