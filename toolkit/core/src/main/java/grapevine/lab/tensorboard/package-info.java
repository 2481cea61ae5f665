/** Writes the measurements and factors of runs as TensorBoard's event files. */
package grapevine.lab.tensorboard;
