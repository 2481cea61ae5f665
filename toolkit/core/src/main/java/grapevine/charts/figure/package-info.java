/** Builds figures as plotly's JSON: traces, colours, titles and layouts. */
package grapevine.charts.figure;
