/**
 * Writes the results of sweeps as LaTeX tables and checklists.
 *
 * <p>It also writes the folders of a paper's figures, and finds failed training.
 */
package grapevine.lab.report;
