/**
 * Writes values as Java expressions, and collects a notebook's classes for other machines.
 *
 * <p>{@code CodeHash} identifies the code of a notebook's cells, so that stored results are found again.
 */
package grapevine.lab.code;
