/**
 * What the parts of the simulation share with each other and with the rest of the toolkit.
 *
 * <p>Each package below uses only those that follow it in this list: rounds, clients, network, local, cost, links,
 * plan.
 */
package grapevine.simulation.state;
