/** Copies and sums of the rows of arrays, in the memory of an engine. */
package grapevine.machine.rows;
