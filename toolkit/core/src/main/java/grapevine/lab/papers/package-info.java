/** The folder in which a notebook keeps the results of a paper. */
package grapevine.lab.papers;
