/** Assigns examples to clients, and to training and test sets. */
package grapevine.data.sampling;
