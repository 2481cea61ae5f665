/** The parts of a saved run that have a form of their own: rows, graphs, and messages in transit. */
package grapevine.checkpoint.parts;
