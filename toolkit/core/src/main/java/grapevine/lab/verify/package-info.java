/** Recomputes a sample of saved results within a time limit, for the command {@code verify}. */
package grapevine.lab.verify;
