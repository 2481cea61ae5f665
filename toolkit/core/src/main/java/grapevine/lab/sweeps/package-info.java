/**
 * Sweeps as a pipeline: {@code SweepSettings} become a {@code SweepPlan}, {@code SweepTrials} does the runs of each {@code
 * Cell}, and a {@code SweepView} makes their tables and charts.
 */
package grapevine.lab.sweeps;
