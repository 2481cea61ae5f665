/** Readers of graph files. Not part of the API. */
package grapevine.graph.files;
