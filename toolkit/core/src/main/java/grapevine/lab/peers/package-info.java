/** What the module {@code grapevine-peers} needs from an experiment. */
package grapevine.lab.peers;
