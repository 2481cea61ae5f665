/** Gives the messages of a run to the attacks that measure what they reveal. */
package grapevine.lab.leakage;
