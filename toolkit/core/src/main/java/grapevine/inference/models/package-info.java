/** The parts of a trained model: its network, the encoding of its inputs and outputs, and its file. */
package grapevine.inference.models;
