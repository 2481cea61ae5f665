/** The keys under which sweeps, claims and job files store their runs, and the values that a key is made of. */
package grapevine.lab.keys;
