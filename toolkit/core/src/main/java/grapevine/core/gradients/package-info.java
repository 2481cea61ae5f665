/** Shortcuts that a task may offer to the simulation. */
package grapevine.core.gradients;
