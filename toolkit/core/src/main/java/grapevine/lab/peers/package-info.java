/** What the module {@code grapevine-peers} needs from an experiment, whose settings only the root package can get. */
package grapevine.lab.peers;
