/** What the parts of the simulation share with each other and with the rest of the toolkit. */
package grapevine.simulation.internal;
