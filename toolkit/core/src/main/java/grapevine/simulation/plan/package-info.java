/** The settings of a run as its machinery reads them: the weights of each round, the training options, the attackers. */
package grapevine.simulation.plan;
