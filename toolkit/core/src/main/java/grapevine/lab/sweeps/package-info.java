/** The factors of a sweep, the tuning of its cells, and the tables and charts of their runs. */
package grapevine.lab.sweeps;
