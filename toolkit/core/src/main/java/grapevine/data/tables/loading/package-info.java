/** Loads a table from start to end: finds its files, corrects its cells, and divides its rows for training and testing. */
package grapevine.data.tables.loading;
