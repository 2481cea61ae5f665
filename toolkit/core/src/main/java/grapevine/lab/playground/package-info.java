/** The state and the controls of a playground, and what it reads from a run to draw it. */
package grapevine.lab.playground;
