/** What is known about metrics: their directions, the statistics over clients, and the costs until a target. */
package grapevine.core.measures;
