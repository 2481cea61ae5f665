/** Turns the files of tables into cells, for data sets, graphs, measured networks and results. Not part of the API. */
package grapevine.base.tables;
