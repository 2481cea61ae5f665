/** Writes texts and tables as LaTeX. */
package grapevine.charts.latex;
