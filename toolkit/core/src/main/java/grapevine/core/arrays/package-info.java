/** Moves the rows of arrays between an engine and Java, and works on them in parallel. */
package grapevine.core.arrays;
