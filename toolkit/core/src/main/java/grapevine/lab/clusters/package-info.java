/** Job files for schedulers: what one already holds, and the commands that do its jobs. */
package grapevine.lab.clusters;
