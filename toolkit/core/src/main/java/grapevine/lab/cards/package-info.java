/** The cards of an experiment, of a sweep and of a client's round. */
package grapevine.lab.cards;
