/** Scores on each site's own test rows, and what a site gains over training alone. */
package grapevine.lab.sites;
