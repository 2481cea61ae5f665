/** The results of a sweep as columns, and which column plays which part in a plot. */
package grapevine.charts.tidy;
