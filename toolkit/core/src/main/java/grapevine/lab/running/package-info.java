/**
 * The state behind a run: how it goes on, stops and is repeated, and its tables and pictures.
 *
 * <p>A {@code Run} delegates to {@code Runner}, which holds its state, and to {@code RunViews}. {@code Replay} repeats
 * a run on a copy.
 */
package grapevine.lab.running;
