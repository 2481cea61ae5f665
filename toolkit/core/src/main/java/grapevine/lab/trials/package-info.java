/**
 * Does the runs that a sweep or a claim has planned, or finds them in a file. Read first: {@code Job}, {@code Trials}
 * and {@code RunStore}.
 */
package grapevine.lab.trials;
