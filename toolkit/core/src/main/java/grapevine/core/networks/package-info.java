/** What the simulation knows of neural networks and their parts. */
package grapevine.core.networks;
