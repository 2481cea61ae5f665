/** Reads the cells of a file as people save it: CSV, Excel, Parquet, JSON or ARFF. */
package grapevine.data.tables.formats;
