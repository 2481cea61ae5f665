/** Writes tables as CSV that spreadsheets can open safely. */
package grapevine.charts.csv;
