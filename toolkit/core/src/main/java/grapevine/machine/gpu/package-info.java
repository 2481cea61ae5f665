/** Chooses the device, and finds the driver and the build of PyTorch that a GPU needs. */
package grapevine.machine.gpu;
